# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Deriving the inventory lines that preserve the settings of an unmanaged CNI."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import FIELD_MANAGER
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import pod_network
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import UnmanagedCni
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cni_takeover
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

NAMES = {"cilium": "cilium", "calico": "calico-node", "flannel": "kube-flannel-ds"}
HELM_DEFAULTS = {"ipam": "cluster-pool", "cluster-pool-ipv4-cidr": "10.0.0.0/8", "routing-mode": "tunnel"}


def fact(plugin: str, data: dict[str, str], manager: str = "helm", **container: Any) -> Any:
    metadata = {"name": NAMES[plugin], "namespace": "x", "managedFields": [{"manager": manager}]}
    daemon_set = {"metadata": metadata, "spec": {"template": {"spec": {"containers": [container]}}}}
    runner = FakeRunner().on("get configmap", Result(0, json.dumps({"data": data})))
    return pod_network.unmanaged_cni(kubectl_of(runner), [daemon_set])


def flannel(*arguments: str, **backend: object) -> Any:
    config = {"Network": "10.244.0.0/16", "EnableNFTables": False, "Backend": {"Type": "vxlan", **backend}}
    return fact("flannel", {"net-conf.json": json.dumps(config)}, args=["--ip-masq", "--kube-subnet-mgr", *arguments])


@pytest.mark.parametrize(
    ("cni", "lines"),
    [
        (fact("cilium", HELM_DEFAULTS), {"kube_cilium_values": {"ipam": {"mode": "cluster-pool"}}}),
        (
            fact("cilium", {"enable-wireguard": "true", "kube-proxy-replacement": "true", "cluster-id": "3"}),
            {
                "kube_cilium_values": {
                    "encryption": {"enabled": True, "type": "wireguard"},
                    "kubeProxyReplacement": True,
                    "cluster": {"id": 3},
                }
            },
        ),
        (
            fact("cilium", {"cluster-pool-ipv4-cidr": "10.1.0.0/16 10.2.0.0/16"}),
            {
                "kube_cilium_values": {
                    "ipam": {"operator": {"clusterPoolIPv4PodCIDRList": ["10.1.0.0/16", "10.2.0.0/16"]}}
                }
            },
        ),
        (fact("cilium", {}, image="quay.io/cilium/cilium:v1.20.99"), {"kube_cilium_version": "1.20.99"}),
        (fact("calico", {"veth_mtu": "1380", "calico_backend": "vxlan"}), {"kube_network_mtu": 1380}),
        (flannel("--iface=eth1", MTU=1400), {"kube_network_mtu": 1350, "kube_flannel_interface": "eth1"}),
        (flannel("--iface", "eth1"), {"kube_flannel_interface": "eth1"}),
        (flannel(Port=4789), {"kube_network_port": 4789}),
        (flannel(), {}),
        (flannel(VNI=1, DirectRouting=False), {}),
    ],
)
def test_the_advised_lines_keep_the_settings(cni: UnmanagedCni, lines: dict[str, object]) -> None:
    made = world().set("kube_network_plugin", cni.plugin)
    advice = cni_takeover.advice(cni_takeover.changes(made.inventory, cni))
    assert (yaml.safe_load("\n".join(re.findall("`(.*?)`", advice))) or {}) == lines
    for name, value in lines.items():
        made.set(name, value)
    assert cni_takeover.changes(made.inventory, cni) == []


@pytest.mark.parametrize(
    ("cni", "setting"),
    [
        (flannel(VNI=4096), "Backend.VNI=4096"),
        (flannel("--iface-regex=^ens"), "--iface-regex=^ens"),
        (flannel("--iface=a", "--iface=b"), "--iface=a,b"),
        (fact("calico", {"calico_backend": "bird"}), "calico_backend=bird"),
    ],
)
def test_a_setting_without_a_variable_is_kept_by_not_taking_over(cni: UnmanagedCni, setting: str) -> None:
    found = cni_takeover.changes(world().set("kube_network_plugin", cni.plugin).inventory, cni)
    assert cni_takeover.describe(found) == setting
    assert "kube_network_plugin: none" in cni_takeover.advice(found)


def test_a_cni_that_the_collection_has_applied_follows_the_inventory() -> None:
    assert fact("cilium", HELM_DEFAULTS, FIELD_MANAGER) is None


def test_facts_contain_no_credentials() -> None:
    assert "hunter2" not in str([fact("cilium", {"kvstore-opt": "hunter2"}), flannel(Type="wireguard", PSK="hunter2")])


@pytest.mark.parametrize(
    "variables",
    [
        {},
        {"kube_network_mtu": 1400, "kube_cilium_hubble": True, "kube_pod_subnet": "fd00::/56"},
        {"kube_network_mtu": 1400, "kube_cluster_configuration": {"proxy": {"disabled": True}}},
    ],
)
def test_the_comparison_knows_the_values_of_the_role(variables: dict[str, object]) -> None:
    values = render("network", "__network_cilium_values", "cilium.yml", quorum_plan={"endpoint": "a:1"}, **variables)
    rendered = world().set("kube_cilium_values", json.loads(json.dumps(values))).inventory
    settings = {
        key: cni_takeover.as_text(cni_takeover.cilium_value(rendered, path, default))
        for key, (path, default) in pod_network.CILIUM_VALUES.items()
    }
    made = world().set("kube_network_plugin", "cilium")
    for name, value in variables.items():
        made.set(name, value)
    assert cni_takeover.changes(made.inventory, UnmanagedCni("cilium", settings=settings)) == []


@pytest.mark.parametrize("method", ["", "interface=eth1", "cidr=10.0.0.0/24", "can-reach=10.0.0.1"])
def test_a_dual_stack_calico_keeps_its_ipv6_detection(method: str) -> None:
    cidrs = "10.244.0.0/16,fd00:10:244::/56"
    inventory = world().set("kube_network_plugin", "calico").set("kube_pod_subnet", cidrs).inventory
    given = {"kube_pod_subnet": cidrs, "__network_calico_ip_autodetection": method}
    same = render("network", "__network_calico_environment", "calico.yml", **given)
    assert cni_takeover.changes(inventory, fact("calico", {}, env=same)) == []
    other = fact("calico", {}, env=[*same, {"name": "IP6_AUTODETECTION_METHOD", "value": "interface=eth2"}])
    assert cni_takeover.describe(cni_takeover.changes(inventory, other)) == "IP6_AUTODETECTION_METHOD=interface=eth2"
