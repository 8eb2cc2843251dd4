# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognizing kubespray's files."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import kubespray, os_family
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import HEADER
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import kubelet_config

NODE = {"/etc/kubernetes/kubelet.env": "", "/etc/systemd/system/kubelet.service": ""}
MEMBER = {"/etc/etcd.env": "", "/etc/systemd/system/etcd.service": "[Service]\nEnvironmentFile=/etc/etcd.env\n"}
CA = {"/etc/ssl/etcd/ssl/ca.pem": "certificate", "/etc/ssl/etcd/ssl/ca-key.pem": "key"}
REPOSITORY = {os_family.of("debian").repository_file("kubernetes"): HEADER}


def disk_with(root: Path, files: dict[str, str]) -> Disk:
    for name, text in files.items():
        (root / name[1:]).parent.mkdir(parents=True, exist_ok=True)
        (root / name[1:]).write_text(text)
    return Disk(str(root))


@pytest.mark.parametrize(
    ("files", "state"),
    [
        (NODE, "managed"),
        (MEMBER, "managed"),
        (NODE | REPOSITORY, "managed"),
        ({paths.ADOPTION_UNFINISHED: ""}, "adopting"),
        (NODE | {paths.ADOPTION_UNFINISHED: ""}, "adopting"),
        *(({name: text}, "") for name, text in (NODE | MEMBER).items()),
        (MEMBER | {kubespray.ETCD_UNIT: "EnvironmentFile=/etc/etcd/etcd.env\n"}, ""),
        (NODE | REPOSITORY | {kubespray.KUBEADM_DROP_IN: ""}, ""),
    ],
)
def test_state(tmp_path: Path, files: dict[str, str], state: str) -> None:
    assert kubespray.state(disk_with(tmp_path, files)) == state


def test_the_kubelet_configuration_in_use_is_read(tmp_path: Path) -> None:
    files = {kubespray.KUBELET_CONFIG: 'address: "10.0.0.11"\n', paths.KUBELET_CONFIG: "port: 10250\n"}
    assert kubelet_config.read(disk_with(tmp_path, files)).address == "127.0.0.1"
    assert kubelet_config.read(disk_with(tmp_path, NODE)).address == "10.0.0.11"


def test_a_leftover_etcd_ca_never_replaces_the_current_one(tmp_path: Path) -> None:
    assert kubespray.etcd_ca(disk_with(tmp_path, CA), "/pki") == {}
    assert kubespray.etcd_ca(disk_with(tmp_path, MEMBER), "/pki") == {
        "/pki/ca.crt": "certificate",
        "/pki/ca.key": "key",
    }
    assert kubespray.etcd_ca(disk_with(tmp_path, {"/pki/ca.crt": "new", "/pki/ca.key": "new"}), "/pki") == {}


def test_a_file_is_named_through_the_link_if_there_is_one(tmp_path: Path) -> None:
    path = "/etc/kubernetes/ssl/secrets_encryption.yaml"
    disk = disk_with(tmp_path, NODE | {path: "keys"})
    assert kubespray.in_pki(disk, path) == path
    Path(disk.path(paths.PKI)).symlink_to("ssl")
    assert [kubespray.in_pki(disk, one) for one in (path, "")] == ["/etc/kubernetes/pki/secrets_encryption.yaml", ""]


def test_an_adopted_control_plane_refuses_a_backup_from_before(tmp_path):
    old = f"caFile: {kubespray.ETCD_PKI}/ca.pem"
    kubespray.refuse_backup_from_before_adoption(disk_with(tmp_path, {}), old)
    adopted = disk_with(tmp_path, {"/etc/kubernetes/manifests/kube-apiserver.yaml": "--etcd-cafile=/etc/etcd/ca.crt"})
    kubespray.refuse_backup_from_before_adoption(adopted, "local: {}")
    with pytest.raises(QuorumError, match="E2973"):
        kubespray.refuse_backup_from_before_adoption(adopted, old)
