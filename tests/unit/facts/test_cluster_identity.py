# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The facts that tie a host to its cluster."""

import base64
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client, data_directory
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import gather
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import Peer
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import balancer_files, haproxy
from ansible_collections.quorum.kubernetes.plugins.modules import user_kubeconfig


def disk_with(root, path, text):
    disk = Disk(str(root))
    Path(disk.path(path)).parent.mkdir(parents=True)
    Path(disk.path(path)).write_text(text)
    return disk


def test_a_load_balancer_reports_the_health_of_its_backends(tmp_path, monkeypatch):
    disk = disk_with(
        tmp_path, balancer_files.HAPROXY, "backend kube_api\n server a [fd00::1]:6443\n server b 10.0.0.2:6443\n"
    )
    assert gather.api_servers(disk, True) == []  # haproxy is stopped
    state = "1\n# srv_name srv_op_state srv_admin_state\na 2 0\nb 0 0"
    monkeypatch.setattr(haproxy, "connect", lambda _path: lambda _command: state)
    assert gather.api_servers(disk, True) == [Peer("a", "fd00::1", False, True), Peer("b", "10.0.0.2", False, False)]


def test_an_etcd_host_reports_the_api_servers_with_a_lease(tmp_path, monkeypatch):
    response = {"kvs": [{"key": base64.b64encode(b"/registry/masterleases/10.0.0.1")}]}
    monkeypatch.setattr(client.HttpGateway, "__init__", lambda *_arguments: None)
    monkeypatch.setattr(client.HttpGateway, "call", lambda *_arguments: response)
    assert gather.api_servers(disk_with(tmp_path, data_directory.ENVIRONMENT, "x"), False) == [
        Peer("", "10.0.0.1", False, True)
    ]


def test_no_kubeconfig_is_issued_by_a_cluster_of_another_name(tmp_path):
    disk = disk_with(tmp_path, paths.ADMIN_CONF, "current-context: kubernetes-admin@prod\n")
    with pytest.raises(QuorumError, match="E1023"):
        user_kubeconfig.run({"kubeconfig": paths.ADMIN_CONF, "expected_cluster": "staging"}, False, None, disk)
