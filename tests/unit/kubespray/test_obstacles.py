# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What cannot be adopted is refused with its own subject."""

from datetime import date

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import layout, node
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.reading import inventory_of
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import obstacles
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.cluster import Cluster
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.description import describe
from ansible_collections.quorum.kubernetes.tests.unit.adoption.hosts import (
    ADDRESSES,
    KEY_FILE,
    SERVERS,
    changed,
    cluster,
    etcd_environment,
)

ETCD = etcd_environment("10.0.0.2")
DROP_IN = f"{layout.KUBELET_UNIT}.d/mine.conf"


def found(base):
    return [(one.code, one.subject) for one in (*obstacles.of_hosts(base), *obstacles.of_cluster(base))]


def test_the_default_layout_has_none_even_after_a_rollback():
    assert found(cluster()) == []
    assert found(changed(cluster(), *ADDRESSES, begun=True, unfinished=True, texts={node.MASK: node.MASK_TEXT})) == []


@pytest.mark.parametrize(
    ("change", "code", "subject"),
    [
        ({"ca_sha256": "other"}, "E1320", "inventory"),
        ({"pending": []}, "E1320", ""),
        ({"cluster_error": "refused"}, "E1321", "API server"),
        ({"has_etcd_ca_key": False}, "E1322", layout.ETCD_CA_KEY),
        ({"flags": ["--etcd-servers-overrides=/events#x"]}, "E1322", "etcd_events_cluster_enabled"),
        ({"texts": {layout.KUBELET_CONFIG: "containerRuntimeEndpoint: crio.sock"}}, "E1322", "container runtime"),
        ({"texts": {layout.KUBELET_CONFIG: "a: ["}}, "E1322", layout.KUBELET_CONFIG),
        ({"texts": {layout.KUBELET_UNIT: "ExecStart=/opt/bin/kubelet"}}, "E1322", "bin_dir"),
        ({"texts": {DROP_IN: "ExecStart=/x"}}, "E1322", DROP_IN),
        ({"texts": {"/etc/default/kubelet": "KUBELET_EXTRA_ARGS=--v=9"}}, "E1322", "/etc/default/kubelet"),
        ({"texts": {layout.PROXY_CONFIG: "listen 127.0.0.1:8443;"}}, "E1322", "loadbalancer_apiserver_port"),
        ({"texts": {layout.ETCD_UNIT: "Wants=docker.socket"}}, "E1322", "etcd_deployment_type"),
        ({"texts": {layout.ETCD_ENVIRONMENT: f"{ETCD}ETCD_DATA_DIR=/data"}}, "E1322", "etcd_data_dir"),
        ({"texts": {layout.ETCD_ENVIRONMENT: f"{ETCD}ETCD_LOG_LEVEL=debug"}}, "E1323", "kube_etcd_config"),
        ({"flags": ["--v=4"]}, "E1323", "kube_apiserver_extra_args"),
    ],
)
def test_a_host_that_differs(change, code, subject):
    assert found(changed(cluster(), "cp2", **change)) == [(code, subject)]


def test_different_keys_are_reported_without_their_content():
    base = changed(cluster(), "cp2", files={**cluster().hosts["cp2"].files, KEY_FILE: "secret: hunter3"})
    assert found(base) == [("E1323", KEY_FILE)]
    assert "hunter" not in str(obstacles.of_cluster(base))


def test_a_node_that_the_inventory_lacks():
    assert found(Cluster({name: cluster().hosts[name] for name in SERVERS})) == [("E1320", "inventory")]


@pytest.mark.parametrize(
    ("status", "expected"),
    [({"agreement": False}, ("E1321", "etcd")), ({"versions": ["3.5.26"]}, ("E1322", "etcd_version"))],
)
def test_the_state_of_etcd(status, expected):
    base = cluster()
    base.api.etcd.update(status)
    assert found(base) == [expected]


@pytest.mark.parametrize(
    ("name", "value", "allowed", "is_refused"),
    [
        ("kube_kubelet_config", {"maxPods": 50}, [], True),
        ("kube_kubelet_config", {"maxPods": 50}, ["kube_kubelet_config"], False),
        ("kube_control_plane_files", [], [], True),
        ("kube_containerd_config", {}, [], True),
        ("kube_http_proxy", "http://proxy:3128", [], False),
    ],
)
def test_an_inventory_that_overrides_a_variable(name, value, allowed, is_refused):
    edited = describe(cluster())
    edited.variables[name] = value
    actual, described = (inventory_of(one.raw(), date(2026, 12, 1)) for one in (edited, describe(cluster())))
    subjects = {one.subject for one in obstacles.of_inventory(actual, described, allowed)}
    assert subjects == ({name} if is_refused else set())
