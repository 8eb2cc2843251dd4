# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_snapshot_timer: installing and removing the timer idempotently."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.snapshot_timer import PATHS
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.timers import Paths
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_snapshot_info, etcd_snapshot_timer
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import IDLE
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_cluster_restore import certificate

TIMER = "quorum-etcd-snapshot.timer"
UNIT_NOT_FOUND = Result(0, "LoadState=not-found\nActiveState=inactive\nUnitFileState=\n")


class Host:
    """A host simulated by a directory, with a fake systemd."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.disk = folder, Disk(str(folder))
        self.paths = Paths(*map(self.disk.path, PATHS))

    def apply(self, state: str, runner: FakeRunner, check_mode: bool = False, **overrides: Any) -> list[str]:
        params = {"state": state, "schedule": "daily", "directory": str(self.folder / "saved")}
        params |= {
            "cluster": "",
            "keep": 2,
            "etcd_version": "",
            "external_etcd": False,
            "repository": "",
            "etcd_ca": "",
            "initialize": False,
            "delete": {},
        }
        params.update({"service": "[Service]\n", "timer": "[Timer]\nOnCalendar=daily\n"}, **overrides)
        result = etcd_snapshot_timer.run(FakeModule(params, check_mode), runner, self.disk)
        assert result["changed"] == bool(result["changes"])
        changes: list[str] = result["changes"]
        return changes

    def files(self) -> list[str]:
        return sorted(str(path.relative_to(self.folder)) for path in self.folder.rglob("*") if path.is_file())


@pytest.fixture
def host(tmp_path: Path, root_owns_files: None, quick_password_hash: None) -> Host:
    return Host(tmp_path)


def systemd(*shown: Any) -> FakeRunner:
    return FakeRunner().on("systemctl").on("systemctl show", *shown).on("systemd-analyze calendar")


def test_check_mode_and_idempotence(host: Host) -> None:
    predicted = host.apply("present", systemd(UNIT_NOT_FOUND), check_mode=True)
    assert host.files() == []
    runner = systemd(UNIT_NOT_FOUND)
    assert host.apply("present", runner) == predicted
    assert [line for line in runner.lines() if "show" not in line] == [
        "systemd-analyze calendar daily",
        f"systemctl enable {TIMER}",
        f"systemctl start {TIMER}",
    ]
    assert host.files() == [path[1:] for path in (PATHS.service, PATHS.timer, PATHS.program)]
    assert (host.folder / "saved").stat().st_mode & 0o777 == 0o700
    for check_mode in (True, False):
        assert host.apply("present", systemd(Result(0, IDLE)), check_mode) == []


def test_schedule_change_restarts_the_timer(host: Host) -> None:
    host.apply("present", systemd(UNIT_NOT_FOUND))
    changes = host.apply("present", systemd(Result(0, IDLE)), timer="[Timer]\nOnCalendar=hourly\n")
    assert changes == [f"write {host.paths.timer}", f"restart {TIMER}"]


def test_outdated_program_is_replaced(host: Host) -> None:
    host.apply("present", systemd(UNIT_NOT_FOUND))
    Path(host.paths.program).write_bytes(b"of an older release")
    assert host.apply("present", systemd(Result(0, IDLE))) == [f"write {host.paths.program}"]
    assert host.apply("present", systemd(Result(0, IDLE))) == []


def test_invalid_schedule_changes_nothing(host: Host) -> None:
    runner = systemd(UNIT_NOT_FOUND).on("systemd-analyze calendar 25:00", Result(1, "", "Failed to parse '25:00'"))
    with pytest.raises(QuorumError, match=r"E2404 .*Failed to parse"):
        host.apply("present", runner, schedule="25:00")
    assert host.files() == []


def test_removal_keeps_only_the_snapshots(host: Host) -> None:
    host.apply("present", systemd(UNIT_NOT_FOUND))
    Path(host.paths.stamp).parent.mkdir(parents=True)
    Path(host.paths.stamp).write_text("")
    (host.folder / "saved" / "snapshot").write_text("")
    predicted = host.apply("absent", systemd(), check_mode=True)
    assert len(host.files()) == 5
    runner = systemd()
    assert host.apply("absent", runner) == predicted
    assert runner.lines() == [
        f"systemctl disable --now {TIMER}",
        "systemctl stop quorum-etcd-snapshot.service",
        "systemctl daemon-reload",
    ]
    assert host.files() == ["saved/snapshot"]
    assert host.apply("absent", systemd()) == []


def save(host: Host, name: str, etcd_ca: str = "") -> str:
    path, manifest = host.folder / "saved" / name, host.folder / "manifest"
    path.parent.mkdir(parents=True, exist_ok=True)
    manifest.write_text(json.dumps({"etcd_ca": etcd_ca}))
    backups.bundle(str(path), {backups.MANIFEST: str(manifest)})
    return str(path)


def test_a_new_timer_saves_at_once_unless_there_is_a_snapshot(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    start, warnings = "systemctl start quorum-etcd-snapshot.service", []
    monkeypatch.setattr(etcd_snapshot_timer, "warn", warnings.append)

    def saves(check_mode: bool = False, status: int = 0) -> bool:
        runner = systemd(UNIT_NOT_FOUND).on(start, Result(status, "")).on("journalctl")
        host.apply("present", runner, check_mode, cluster="k8s", initialize=True)
        return start in runner.lines()

    assert (saves(check_mode=True), saves(), warnings) == (False, True, [])
    assert saves(status=1)
    assert [warning[:5] for warning in warnings] == ["W2374"]
    save(host, "k8s-20270101T000000Z-a.snapshot.tar")
    assert not saves()


def test_a_reset_deletes_only_the_clusters_snapshots(host: Host) -> None:
    ca = Path(host.disk.path("/etc/kubernetes/pki/etcd/ca.crt"))
    ca.parent.mkdir(parents=True)
    certificate(ca)
    directory = str(host.folder / "saved")
    (etcd_ca,) = etcd_snapshot_info.run("cp1", "k8s", directory, host.disk)["etcd_cas"]
    names = ("k8s-20270101T000000Z-a", "upgrades/k8s-20270102T000000Z-b", "removals/k8s-20270103T000000Z-c")
    shared, *own = (save(host, f"{name}.snapshot.tar", etcd_ca) for name in names)
    kept = [shared, save(host, "k8s-20270104T000000Z-a.snapshot.tar", "other"), save(host, "k8s-20270101T000000Z.tar")]
    save(host, ".quorum-snapshot-killed/snapshot.db")
    found = etcd_snapshot_info.run("cp1", "k8s", directory, host.disk)
    assert [one["path"] for one in found["snapshots"]] == [shared, *own]
    ca.unlink()
    options = {"cluster": "k8s", "delete": {"etcd_cas": found["etcd_cas"], "shared": [shared]}}
    assert host.apply("absent", systemd(), True, **options) == host.apply("absent", systemd(), **options)
    assert sorted(str(path) for path in Path(directory).rglob("*") if path.is_file()) == sorted(kept)
    assert etcd_snapshot_info.run("cp1", "staging", directory, host.disk)["snapshots"] == []
