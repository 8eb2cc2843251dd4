# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan and the backup role agree on each host's snapshot timer, so an unchanged run has no task for it."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import restic, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import timers
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_snapshot_timer
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import PASSPHRASE, make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import IDLE
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

pytestmark = pytest.mark.usefixtures("root_owns_files", "quick_password_hash")

REPOSITORY = {
    "kube_backup_repository": "rest:http://backup.example.com/",
    "kube_backup_repository_password": PASSPHRASE,
}


@pytest.mark.parametrize(("external", "host"), [(False, "cp1"), (True, "cp1"), (True, "etcd2")])
def test_each_change_selects_a_host_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, external: bool, host: str
) -> None:
    make_keys_quickly(monkeypatch)
    made, disk, variables = external_etcd() if external else world(), Disk(str(tmp_path / "root")), {}
    runner = FakeRunner(SubprocessRunner()).on(restic.BINARY).on("systemd-analyze")
    runner.on("systemctl").on("systemctl show", Result(0, IDLE))
    for path in (restic.BINARY, str(tmp_path / "100%")):
        Path(disk.path(path)).mkdir(parents=True)
    task = load(ROOT / "roles/backup/tasks/schedule.yml")[-1]["quorum.kubernetes.etcd_snapshot_timer"]

    def is_selected() -> bool:
        found = timers.fingerprints(runner, disk)
        made.facts[host].update(timers=found, snapshot_timer=bool(found))
        return "quorum_etcd_snapshot" in made.plan()["hosts"][host]["groups"]

    def run_role() -> object:
        scope = {**variables, "quorum_plan": made.plan(), "inventory_hostname": host}
        if external and host == "cp1" and variables.get("kube_backup_repository"):
            archive = sealed.seal(runner, sealed.pack([], {"key": "x"}), variables["kube_backup_repository_password"])
            scope["__backup_etcd_files"] = {"results": [{}, {"paths": ["/etc/etcd/pki/ca.key"], "sealed": archive}]}
        params = render("backup", f"dict({', '.join(f'{k}=({v[2:-2]})' for k, v in task.items())})", **scope)
        return etcd_snapshot_timer.run(FakeModule({**params, "service": "", "timer": "", "delete": {}}), runner, disk)[
            "changed"
        ]

    changed = []
    for change in (
        {"kube_etcd_snapshot_schedule": "daily", "kube_backup_directory": str(tmp_path / "100%")},
        REPOSITORY,
        {},
        {"kube_backup_repository_password": "another password"},
        {"kube_etcd_snapshot_schedule": ""},
    ):
        variables.update(change)
        for name, value in change.items():
            made.set(name, value)
        changed.append(is_selected())
        assert run_role() == changed[-1]
        assert not is_selected()
    assert changed == [not external or host != "cp1", host == "cp1", False, host == "cp1", True]
    assert not disk.exists(timers.SETTINGS)


def test_the_default_is_a_timer_on_every_member_but_none_for_unmanaged_etcd() -> None:
    made = deployed()
    assert made.plan()["etcd"]["snapshot_hosts"] == ["cp1", "cp2", "cp3"]
    assert external_etcd().plan()["etcd"]["snapshot_hosts"] == ["etcd1", "etcd2", "etcd3"]
    etcd = {"external": {"endpoints": ["https://etcd.example.com:2379"], "caFile": "/etc/ssl/own/ca.crt"}}
    for host in ("cp1", "cp2", "cp3"):
        made.facts[host].update(snapshot_timer=False, timers={})
        made.facts[host]["cluster"]["cluster_configuration"]["etcd"] = etcd
    assert made.plan()["etcd"]["snapshot_hosts"] == []
