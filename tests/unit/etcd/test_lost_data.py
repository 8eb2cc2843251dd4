# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A member of etcd that kubeadm runs does not start without its data."""

from __future__ import annotations

import json
import os
import stat
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils.core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.etcd import lost_data
from ansible_collections.quorum.kubernetes.plugins.module_utils.kubeadm import drift
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

WAL = f"{paths.ETCD_DATA}/member/wal"
INIT = ["--initial-cluster=cp1=https://10.0.0.11:2380"]
JOIN = ["--initial-cluster=cp1=https://10.0.0.11:2380,cp2=https://10.0.0.12:2380", "--initial-cluster-state=existing"]
CHANGED = [*INIT, "--initial-cluster-state=existing"]


def test_an_empty_folder_is_no_data(tmp_path: Path) -> None:
    host = Host(tmp_path)
    lost_data.prepare(host.disk)
    assert host.disk.exists(WAL) and not lost_data.is_there(host.disk)
    assert lost_data.is_there(host.write(f"{WAL}/0.wal").disk)


@pytest.mark.parametrize(
    ("flags", "folder"),
    [("--data-dir=/data/etcd", "/data/etcd/member/wal"), ("--data-dir=/data/etcd\n    - --wal-dir=/fast", "/fast")],
)
def test_data_are_looked_for_where_the_member_has_them(tmp_path: Path, flags: str, folder: str) -> None:
    host = Host(tmp_path).write(f"{folder}/0.wal").write(lost_data.MANIFEST, f"    - {flags}\n")
    assert lost_data.is_there(host.disk, host.disk.read(lost_data.MANIFEST))
    assert not lost_data.is_there(host.disk)
    lost_data.protect(host.disk)
    assert os.readlink(host.disk.path(lost_data.LINK)) == folder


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
    assert lost_data.log_folder(manifest) == "/srv/restored/member/wal"
    assert lost_data.loss(Host(tmp_path).write("/srv/restored/member/wal/0.wal").disk, manifest) == ""


def test_only_its_owner_reads_the_folder_of_a_new_member(tmp_path: Path) -> None:
    lost_data.prepare(Host(tmp_path).disk)
    for folder in (paths.ETCD_DATA, f"{paths.ETCD_DATA}/member", WAL):
        assert stat.S_IMODE(os.stat(tmp_path / folder.lstrip("/")).st_mode) == 0o700


def test_protecting_a_living_member_makes_no_folder_that_would_pass_for_its_data(tmp_path: Path) -> None:
    host = Host(tmp_path)
    lost_data.protect(host.disk)
    assert not host.disk.exists(paths.ETCD_DATA)
    assert os.readlink(host.disk.path(lost_data.LINK)) == WAL


@pytest.mark.parametrize("name", ["backup.tar", "member/snap/db", "member/wal/notes"])
def test_a_new_member_does_not_move_in_with_files_of_somebody_else(tmp_path: Path, name: str) -> None:
    host = Host(tmp_path).write(f"{paths.ETCD_DATA}/{name}")
    with pytest.raises(QuorumError, match=rf"^E2122 .*/var/lib/etcd .*: {name.rpartition('/')[0]}"):
        lost_data.refuse_other_files(host.disk, [])
    lost_data.refuse_other_files(host.disk, ["dirAvailable--var-lib-etcd"])
    lost_data.refuse_other_files(host.disk, ["all"])


def test_a_disk_of_its_own_is_empty_though_it_has_lost_and_found(tmp_path: Path) -> None:
    host = Host(tmp_path)
    (tmp_path / "var/lib/etcd/lost+found").mkdir(parents=True)
    lost_data.refuse_other_files(host.disk, [])


@pytest.mark.parametrize(
    ("checks", "passed"), [(["ALL", "Swap"], ["ALL"]), (["Swap"], ["Swap", lost_data.PREFLIGHT_CHECK])]
)
def test_kubeadm_takes_no_check_beside_all_of_them(checks: list[str], passed: list[str]) -> None:
    assert lost_data.ignored(checks, [lost_data.PREFLIGHT_CHECK]) == passed


def test_the_kubelet_waits_for_the_disk_that_is_to_be_mounted(tmp_path: Path) -> None:
    host = Host(tmp_path).write(lost_data.MANIFEST, "    - --data-dir=/data/etcd\n")
    lost_data.protect(host.disk)
    assert host.disk.read(lost_data.DISK_FIRST) == "[Unit]\nRequiresMountsFor=/data/etcd/member/wal\n"


def test_the_patch_mounts_the_log_in_the_words_that_a_manifest_is_compared_by(tmp_path: Path) -> None:
    host = Host(tmp_path)
    lost_data.protect(host.disk)
    patch = json.loads(host.disk.read(lost_data.PATCH))
    assert lost_data.MOUNT in drift.pod_settings(patch)
    assert patch["spec"]["volumes"][0]["hostPath"]["type"] == "Directory"


def test_members_that_could_start_without_data_are_told_from_others() -> None:
    assert not lost_data.is_protected(INIT)
    assert not lost_data.is_protected(JOIN)
    assert lost_data.is_protected(CHANGED)
    assert lost_data.is_protected([*INIT, lost_data.MOUNT])


def test_what_the_cluster_keeps_lets_no_member_form_another() -> None:
    kept = [{"kind": "ClusterConfiguration", "etcd": {"local": {"extraArgs": [{"name": "a", "value": "b"}]}}}]
    once = lost_data.of_living_cluster(kept)
    assert once[0]["etcd"]["local"]["extraArgs"] == [{"name": "a", "value": "b"}, lost_data.EXISTING]
    assert lost_data.of_living_cluster(once) == once
    external = [{"kind": "ClusterConfiguration", "etcd": {"external": {}}}]
    assert lost_data.of_living_cluster(external) == external


@pytest.mark.parametrize("kind", ["InitConfiguration", "JoinConfiguration"])
def test_kubeadm_is_told_where_the_patches_are(kind: str) -> None:
    kubelet = {"kind": "KubeletConfiguration"}
    patched, other = lost_data.with_patches([{"kind": kind}, kubelet])
    assert patched["patches"] == {"directory": lost_data.PATCHES} and other == kubelet


def test_both_commands_of_an_upgrade_are_told_too() -> None:
    (patched,) = lost_data.with_patches([{"kind": "UpgradeConfiguration", "node": {"imagePullPolicy": "Never"}}])
    assert patched["apply"]["patches"] == patched["node"]["patches"] == {"directory": lost_data.PATCHES}
    assert patched["node"]["imagePullPolicy"] == "Never"


def _log(host: Host, number: int, text: str, modified: float) -> None:
    path = f"{lost_data.POD_LOGS}/kube-system_etcd-cp2_0123/etcd/{number}.log"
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
    ids=["well", "ended", "begun again", "mended since"],
)
def test_a_member_whose_data_are_older_than_its_word_is_known_by_how_it_ends(
    tmp_path: Path, logs: list[tuple[int, str, float]], outdated: bool
) -> None:
    host = Host(tmp_path).write(f"{WAL}/0.wal")
    for log in logs:
        _log(host, *log)
    assert lost_data.loss(host.disk, "x") == (lost_data.OUTDATED if outdated else "")


def test_a_member_without_data_is_told_where_they_should_be(tmp_path: Path) -> None:
    assert lost_data.loss(Host(tmp_path).disk, "x") == "has no data in /var/lib/etcd/member/wal"


def test_who_changes_the_documents_of_one_cluster_changes_no_other() -> None:
    (first,) = lost_data.of_living_cluster([{"kind": "ClusterConfiguration"}])
    first["etcd"]["local"]["extraArgs"][0]["name"] = "changed"
    (second,) = lost_data.of_living_cluster([{"kind": "ClusterConfiguration"}])
    assert second["etcd"]["local"]["extraArgs"][0]["name"] == "initial-cluster-state"
