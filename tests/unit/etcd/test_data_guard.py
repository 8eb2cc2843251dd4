# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A stacked etcd member does not start without its data."""

from __future__ import annotations

import json
import os
import stat
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

WAL = f"{paths.ETCD_DATA}/member/wal"
INIT = ["--initial-cluster=cp1=https://10.0.0.11:2380"]
JOIN = ["--initial-cluster=cp1=https://10.0.0.11:2380,cp2=https://10.0.0.12:2380", "--initial-cluster-state=existing"]
CHANGED = [*INIT, "--initial-cluster-state=existing"]


def test_empty_directory_is_not_data(tmp_path: Path) -> None:
    host = Host(tmp_path)
    data_guard.prepare(host.disk)
    assert host.disk.exists(WAL) and not data_guard.has_data(host.disk)
    assert data_guard.has_data(host.write(f"{WAL}/0.wal").disk)


@pytest.mark.parametrize(
    ("flags", "folder"),
    [("--data-dir=/data/etcd", "/data/etcd/member/wal"), ("--data-dir=/data/etcd\n    - --wal-dir=/fast", "/fast")],
)
def test_data_directory_is_read_from_the_manifest(tmp_path: Path, flags: str, folder: str) -> None:
    host = Host(tmp_path).write(f"{folder}/0.wal").write(data_guard.MANIFEST, f"    - {flags}\n")
    assert data_guard.has_data(host.disk, host.disk.read(data_guard.MANIFEST))
    assert not data_guard.has_data(host.disk)
    data_guard.protect(host.disk)
    assert os.readlink(host.disk.path(data_guard.LINK)) == folder


MOVED = {
    "spec": {
        "containers": [
            {
                "name": "etcd",
                "command": ["etcd", "--data-dir=/var/lib/etcd"],
                "volumeMounts": [
                    {"name": "above", "mountPath": "/var/lib"},
                    {"name": "etcd-data", "mountPath": "/var/lib/etcd/"},
                ],
                "livenessProbe": {"httpGet": {"path": "/livez"}},
            }
        ],
        "volumes": [
            {"name": "etcd-data", "hostPath": {"path": "/srv/restored", "type": "DirectoryOrCreate"}},
            {"name": "above", "hostPath": {"path": "/srv/other"}},
        ],
    }
}


@pytest.mark.parametrize(
    "manifest",
    [
        yaml.safe_dump(MOVED),
        yaml.safe_dump(MOVED, sort_keys=False, indent=4),
        yaml.safe_dump(MOVED, default_flow_style=None),
        yaml.safe_dump(MOVED).replace(
            "      path: /srv/restored", "      # path: /var/lib/etcd\n      path: /srv/restored"
        ),
        json.dumps(MOVED, indent=2),
    ],
    ids=["kubeadm", "unsorted", "flow", "comment", "json"],
)
def test_the_data_directory_is_found_through_its_volume(tmp_path: Path, manifest: str) -> None:
    assert data_guard.wal_directory(manifest) == "/srv/restored/member/wal"
    assert data_guard.data_problem(Host(tmp_path).write("/srv/restored/member/wal/0.wal").disk, manifest) == ""


def test_new_data_directory_is_private(tmp_path: Path) -> None:
    data_guard.prepare(Host(tmp_path).disk)
    for folder in (paths.ETCD_DATA, f"{paths.ETCD_DATA}/member", WAL):
        assert stat.S_IMODE(os.stat(tmp_path / folder.lstrip("/")).st_mode) == 0o700


def test_protecting_an_existing_member_creates_no_wal_directory(tmp_path: Path) -> None:
    host = Host(tmp_path)
    data_guard.protect(host.disk)
    assert not host.disk.exists(paths.ETCD_DATA)
    assert os.readlink(host.disk.path(data_guard.LINK)) == WAL


@pytest.mark.parametrize("name", ["backup.tar", "member/snap/db", "member/wal/notes"])
def test_new_member_rejects_a_directory_with_other_files(tmp_path: Path, name: str) -> None:
    host = Host(tmp_path).write(f"{paths.ETCD_DATA}/{name}")
    with pytest.raises(QuorumError, match=rf"^E2122 .*/var/lib/etcd .*: {name.rpartition('/')[0]}"):
        data_guard.require_no_other_files(host.disk, [])
    data_guard.require_no_other_files(host.disk, ["dirAvailable--var-lib-etcd"])
    data_guard.require_no_other_files(host.disk, ["all"])


def test_lost_and_found_is_allowed(tmp_path: Path) -> None:
    host = Host(tmp_path)
    (tmp_path / "var/lib/etcd/lost+found").mkdir(parents=True)
    data_guard.require_no_other_files(host.disk, [])


@pytest.mark.parametrize(
    ("checks", "passed"), [(["ALL", "Swap"], ["ALL"]), (["Swap"], ["Swap", data_guard.PREFLIGHT_CHECK])]
)
def test_ignoring_all_preflight_checks_is_passed_alone(checks: list[str], passed: list[str]) -> None:
    assert data_guard.ignored_preflight_checks(checks, [data_guard.PREFLIGHT_CHECK]) == passed


def test_kubelet_waits_for_the_data_mount(tmp_path: Path) -> None:
    host = Host(tmp_path).write(data_guard.MANIFEST, "    - --data-dir=/data/etcd\n")
    data_guard.protect(host.disk)
    assert host.disk.read(data_guard.KUBELET_DROP_IN) == "[Unit]\nRequiresMountsFor=/data/etcd/member/wal\n"


def test_patch_mounts_the_wal_as_drift_detection_expects(tmp_path: Path) -> None:
    host = Host(tmp_path)
    data_guard.protect(host.disk)
    patch = json.loads(host.disk.read(data_guard.PATCH))
    assert data_guard.MOUNT in drift.pod_settings(patch)
    assert patch["spec"]["volumes"][0]["hostPath"]["type"] == "Directory"


def test_unprotected_members_are_detected() -> None:
    assert not data_guard.is_protected(INIT)
    assert not data_guard.is_protected(JOIN)
    assert data_guard.is_protected(CHANGED)
    assert data_guard.is_protected([*INIT, data_guard.MOUNT])


def test_stored_configuration_prevents_a_new_bootstrap() -> None:
    kept = [{"kind": "ClusterConfiguration", "etcd": {"local": {"extraArgs": [{"name": "a", "value": "b"}]}}}]
    once = data_guard.for_existing_cluster(kept)
    assert once[0]["etcd"]["local"]["extraArgs"] == [{"name": "a", "value": "b"}, data_guard.EXISTING]
    assert data_guard.for_existing_cluster(once) == once
    external = [{"kind": "ClusterConfiguration", "etcd": {"external": {}}}]
    assert data_guard.for_existing_cluster(external) == external


@pytest.mark.parametrize("kind", ["InitConfiguration", "JoinConfiguration"])
def test_patches_directory_is_added_to_the_configuration(kind: str) -> None:
    kubelet = {"kind": "KubeletConfiguration"}
    patched, other = data_guard.with_patches([{"kind": kind}, kubelet])
    assert patched["patches"] == {"directory": data_guard.PATCHES} and other == kubelet


def test_patches_directory_is_added_to_both_upgrade_commands() -> None:
    (patched,) = data_guard.with_patches([{"kind": "UpgradeConfiguration", "node": {"imagePullPolicy": "Never"}}])
    assert patched["apply"]["patches"] == patched["node"]["patches"] == {"directory": data_guard.PATCHES}
    assert patched["node"]["imagePullPolicy"] == "Never"


def _log(host: Host, number: int, text: str, modified: float) -> None:
    path = f"{data_guard.POD_LOGS}/kube-system_etcd-cp2_0123/etcd/{number}.log"
    host.write(path, text)
    os.utime(host.disk.path(path), (modified, modified))


PANIC = "2026-12-18T10:00:00Z stderr F panic: tocommit(26) is out of range [lastIndex(5)]. Was the raft log lost?\n"


@pytest.mark.parametrize(
    ("logs", "outdated"),
    [
        ([(0, "ready\n", 100)], False),
        ([(0, PANIC, 100)], True),
        ([(0, PANIC, 100), (1, "starting\n", 110)], True),
        ([(0, PANIC, 100), (1, "serving\n", 5000)], False),
    ],
    ids=["well", "ended", "begun again", "corrected since"],
)
def test_stale_data_is_detected_from_the_crash_log(
    tmp_path: Path, logs: list[tuple[int, str, float]], outdated: bool
) -> None:
    host = Host(tmp_path).write(f"{WAL}/0.wal")
    for log in logs:
        _log(host, *log)
    assert data_guard.data_problem(host.disk, "x") == (data_guard.STALE_DATA if outdated else "")


@pytest.mark.parametrize(("written", "problem"), [(50, data_guard.STALE_DATA), (105, "")])
def test_the_crash_of_a_replaced_member_is_not_data_loss(tmp_path: Path, written: float, problem: str) -> None:
    host = Host(tmp_path).write(f"{WAL}/0.wal").write(data_guard.MANIFEST)
    os.utime(host.disk.path(data_guard.MANIFEST), (written, written))
    _log(host, 0, PANIC, 100)
    _log(host, 1, "serving\n", 110)
    assert data_guard.data_problem(host.disk, "x") == problem


def test_the_crash_of_another_etcd_pod_is_not_data_loss(tmp_path: Path) -> None:
    log = f"{data_guard.POD_LOGS}/kube-system_etcd-0_0b0c3f5e-7a11-4c52-9d3e-5f6a7b8c9d0e/etcd/0.log"
    assert data_guard.data_problem(Host(tmp_path).write(f"{WAL}/0.wal").write(log, PANIC).disk, "x") == ""


def test_missing_data_is_reported_with_its_path(tmp_path: Path) -> None:
    assert data_guard.data_problem(Host(tmp_path).disk, "x") == "has no data in /var/lib/etcd/member/wal"


def test_results_share_no_mutable_state() -> None:
    (first,) = data_guard.for_existing_cluster([{"kind": "ClusterConfiguration"}])
    first["etcd"]["local"]["extraArgs"][0]["name"] = "changed"
    (second,) = data_guard.for_existing_cluster([{"kind": "ClusterConfiguration"}])
    assert second["etcd"]["local"]["extraArgs"][0]["name"] == "initial-cluster-state"
