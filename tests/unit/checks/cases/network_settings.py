# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/network_settings.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.pod_network import on_calico, on_cilium
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, Case, changed, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

VALUES = "kube_cilium_values"


def without_kube_proxy() -> World:
    """Cilium replaces kube-proxy."""
    return changed(on_cilium, value(CONF, {"proxy": {"disabled": True}}))


def behind_own_endpoint() -> World:
    """A new cluster with Cilium whose workers have no local load balancer."""
    made = world().set("kube_network_plugin", "cilium").set("kube_cilium_version", "1.21.0")
    return made.set("kube_api_endpoint", "api.example.com:6443")


def wrong(code: str, text: str, values: dict[str, object], right: Callable[[], World] = on_cilium) -> Case:
    """Values for Cilium's chart that are reported."""
    return Case(code, value(VALUES, values), VALUES, text, right, fix=unset(VALUES))


def pool(*cidrs: str) -> dict[str, object]:
    """Values for Cilium's own IPAM."""
    return {"ipam": {"mode": "cluster-pool", "operator": {"clusterPoolIPv4PodCIDRList": list(cidrs)}}}


WRONG = [
    wrong("E0453", 'kubeProxyReplacement: "strict"', {"kubeProxyReplacement": "strict"}),
    wrong("E0453", 'tunnel: "disabled"', {"tunnel": "disabled"}),
    wrong("E0453", "ipv4NativeRoutingCIDR: 10.244.0.0/16", {"routingMode": "native"}),
    wrong("E0454", "kubeProxyReplacement: false", {"kubeProxyReplacement": False}, without_kube_proxy),
    wrong("E0454", 'kubeProxyReplacement: "false"', {"kubeProxyReplacement": "false"}, without_kube_proxy),
    wrong("E0454", "agent: false", {"agent": False}, without_kube_proxy),
    wrong("E0454", 'k8sServiceHost: ""', {"k8sServiceHost": ""}, without_kube_proxy),
    wrong(
        "W0455",
        'k8sServiceHost: "localhost"',
        {"k8sServiceHost": "localhost", "k8sServicePort": 6443},
        behind_own_endpoint,
    ),
    wrong("W0455", "k8sServicePort: 7445", {"k8sServiceHost": "api.example.com", "k8sServicePort": 7445}),
    wrong("W0455", "clusterPoolIPv4PodCIDRList: [10.244.0.0/16]", {"ipam": {"mode": "cluster-pool"}}),
    wrong("W0455", "outside kube_pod_subnet", pool("10.244.0.0/17", "10.0.0.0/8")),
    wrong("W0455", "has no effect", {"ipam": {"operator": {"clusterPoolIPv4PodCIDRList": ["10.42.0.0/16"]}}}),
    wrong("W0455", "kube_node_cidr_mask", {"ipam": {"operator": {"clusterPoolIPv4MaskSize": 26}}}),
    wrong("W0455", "does not contain", {"routingMode": "native", "ipv4NativeRoutingCIDR": "10.200.0.0/16"}),
    wrong("W0455", "10.244.0.0/17", {"routingMode": "native", "ipv4NativeRoutingCIDR": "10.244.0.0/17"}),
    wrong("W0455", "ipv6.enabled: true", {"ipv6": {"enabled": True}}),
    Case(
        "E0456",
        value("kube_calico_ip_autodetection", "eth1"),
        "kube_calico_ip_autodetection",
        "'eth1'",
        on_calico,
        fix=value("kube_calico_ip_autodetection", "interface=eth1"),
    ),
    Case("W0940", value(VALUES, {"encryption": {"enabled": True}}), VALUES, "kube_network_plugin is flannel"),
    Case("W0940", value("kube_calico_vxlan", "CrossSubnet"), "kube_calico_vxlan", "kube_network_plugin is flannel"),
    Case("W0940", value("kube_flannel_interface", "eth0"), "kube_flannel_interface", "is cilium", on_cilium),
]

RIGHT = {
    "native routing in a wider CIDR": lambda: on_cilium().set(
        VALUES, {"routingMode": "native", "ipv4NativeRoutingCIDR": "10.0.0.0/8"}
    ),
    "native routing for a cluster pool that is part of the pod CIDR": lambda: on_cilium().set(
        VALUES, {**pool("10.244.0.0/17"), "routingMode": "native", "ipv4NativeRoutingCIDR": "10.244.0.0/17"}
    ),
    "an unused cluster pool that equals the pod CIDR": lambda: on_cilium().set(
        VALUES, {"ipam": {"operator": {"clusterPoolIPv4PodCIDRList": ["10.244.0.0/16"]}}}
    ),
    "native routing with its CIDR": lambda: on_cilium().set(
        VALUES, {"routingMode": "native", "ipv4NativeRoutingCIDR": "10.244.0.0/16"}
    ),
    "native routing without masquerading": lambda: on_cilium().set(
        VALUES, {"routingMode": "native", "enableIPv4Masquerade": False}
    ),
    "a cluster pool inside the pod CIDR": lambda: on_cilium().set(VALUES, pool("10.244.0.0/17")),
    "the API address from cluster-info": lambda: without_kube_proxy().set(VALUES, {"k8sServiceHost": "auto"}),
    "a mirror of a CNI that is not chosen": lambda: on_cilium().set("kube_flannel_image", "mirror.example/flannel:v1"),
}
