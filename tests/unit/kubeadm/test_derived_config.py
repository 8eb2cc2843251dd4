# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""ClusterConfiguration is derived from a control plane's files when kubeadm-config is missing."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import derived_config
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.lifecycle.test_repair import Cluster


def test_settings_that_the_files_lack_are_omitted(tmp_path: Path) -> None:
    assert derived_config.read(Host(tmp_path).disk) == {}


def test_node_mask_and_external_etcd_are_read_from_the_manifests(tmp_path: Path) -> None:
    disk = Cluster(tmp_path).host.disk
    assert "etcd" not in derived_config.read(disk)
    Path(disk.path(paths.manifest("etcd"))).unlink()
    found = derived_config.read(disk)
    assert found["controllerManager"] == {"extraArgs": [{"name": "node-cidr-mask-size", "value": "25"}]}
    assert found["etcd"]["external"]["caFile"] == "/etc/kubernetes/pki/etcd/ca.crt"
    assert found["imageRepository"] == "mirror.example.com/k8s"


def test_the_tag_of_stacked_etcd_is_read_from_its_manifest(tmp_path: Path) -> None:
    disk = Cluster(tmp_path).host.disk
    Path(disk.path(paths.manifest("etcd"))).write_text("spec:\n  containers:\n  - image: r.lan:5000/etcd:3.5.26-0\n")
    assert derived_config.read(disk)["etcd"] == {"local": {"imageTag": "3.5.26-0"}}
