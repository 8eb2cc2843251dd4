# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read values from the snapshots of a real etcd."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.snapshot_content import (
    peer_urls,
    summary,
    values,
)

from tests.etcd.cluster import RealEtcd
from tests.etcd.test_members import PUT, coded
from tests.etcd.test_snapshots import fill, save


def test_only_current_values_are_read(etcd: RealEtcd, tmp_path: Path) -> None:
    path = tmp_path / "snapshot.db"
    fill(etcd, "other", 1)
    save(etcd, path)
    assert values(str(path), b"") == {b"other0000": b"other0000"}  # an inline bucket

    written = {f"a{number:04d}": str(number) * 5000 for number in range(30)}  # branch and overflow pages
    fill(etcd, "a", 3)
    for key, value in written.items():
        etcd.gateway.call(etcd.endpoints[0], PUT, {"key": coded(key), "value": coded(value)})
    etcd.gateway.call(etcd.endpoints[0], "/v3/kv/deleterange", {"key": coded("a0001")})
    del written["a0001"]
    save(etcd, path)
    assert values(str(path), b"a") == {key.encode(): value.encode() for key, value in written.items()}
    assert values(str(path), b"a0002", 3) == {b"a0002": b"222"}


def test_the_members_and_the_kubernetes_version_are_read(etcd: RealEtcd, tmp_path: Path) -> None:
    path, key = tmp_path / "snapshot.db", "/registry/configmaps/kube-system/kubeadm-config"
    configuration = "kind: ClusterConfiguration\nkubernetesVersion: v1.37.3\n"
    etcd.gateway.call(etcd.endpoints[0], PUT, {"key": coded(key), "value": coded(configuration)})
    save(etcd, path)
    members = etcd.gateway.call(etcd.endpoints[0], "/v3/cluster/member/list", {})["members"]
    assert peer_urls(str(path)) == {member["peerURLs"][0]: member["name"] for member in members}
    assert summary(str(path))[0] == "v1.37.3"
