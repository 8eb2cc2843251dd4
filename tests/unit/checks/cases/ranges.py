# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/ranges.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    KUBELET,
    Case,
    both,
    changed,
    interface,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, ipv6
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, deployed, world

WRONG = [
    Case("E0301", value("kube_pod_subnet", "10.244.0.0"), "kube_pod_subnet", "prefix length"),
    Case("E0301", value("kube_pod_subnet", "10.244.0.0/33"), "kube_pod_subnet", "'10.244.0.0/33'"),
    Case("E0301", value("kube_pod_subnet", "10.244.0.1/16"), "kube_pod_subnet", "e.g. 10.244.0.0/16"),
    Case("E0301", value("kube_service_subnet", "10.96.0.0/255.240.0.0"), "kube_service_subnet", "e.g. 10.96.0.0/12"),
    Case("E0301", value("kube_service_subnet", "services"), "kube_service_subnet", "'services'"),
    Case("E0302", value("kube_pod_subnet", ""), "kube_pod_subnet", "is empty"),
    Case(
        "E0302",
        value("kube_pod_subnet", "10.1.0.0/16,10.2.0.0/16,10.3.0.0/16"),
        "kube_pod_subnet",
        "more than two",
    ),
    Case(
        "E0303",
        both(value("kube_service_subnet", "10.16.0.0/12"), value("kube_pod_subnet", "10.17.0.0/16")),
        "kube_service_subnet",
        "10.16.0.0/12 contains kube_pod_subnet 10.17.0.0/16",
    ),
    Case(
        "E0303",
        value("kube_pod_subnet", "10.96.0.0/11"),
        "kube_pod_subnet (group_vars/all/cluster.yml)",
        "contains kube_service_subnet 10.96.0.0/12. Fix: choose CIDRs that do not overlap, e.g. 10.244.0.0/16",
    ),
    Case("E0303", value("kube_pod_subnet", "10.96.0.0/12"), "kube_pod_subnet", "is the same as kube_service_subnet"),
    Case("E0304", value("kube_pod_subnet", "10.0.0.0/16"), "kube_pod_subnet", "contains 10.0.0.11, the address of cp1"),
    Case("E0304", value("kube_service_subnet", "10.0.0.0/20"), "kube_service_subnet", "the address of"),
    Case(
        "E0304",
        both(value("kube_api_vip", "10.96.0.200"), value("kube_allow_vip_outside_subnet", True)),
        "kube_service_subnet",
        "contains 10.96.0.200, the address of kube_api_vip",
        behind_a_vip,
    ),
    Case(
        "E0304",
        value("kube_api_endpoint", "10.96.0.100:6443"),
        "kube_service_subnet",
        "the address of kube_api_endpoint",
    ),
    Case(
        "E0304",
        both(interface("w1", "eth1", "10.244.3.1", 24), value("kube_node_ip", "10.244.3.1", "w1")),
        "kube_pod_subnet",
        "contains 10.244.3.1, the address of w1",
    ),
    Case(
        "W0418",
        value("kube_registry_mirrors", {"registry.k8s.io": ["http://10.96.0.5:5000"]}),
        "kube_registry_mirrors",
        "10.96.0.5 is in kube_service_subnet 10.96.0.0/12",
        fix=value("kube_registry_mirrors", {"registry.k8s.io": ["http://10.0.0.3:5000"]}),
    ),
    Case(
        "W0418",
        value("kube_package_repository", "http://[fd00:10:96::7]/deb/"),
        "kube_package_repository",
        "fd00:10:96::7 is in kube_service_subnet",
        dual_stack,
        fix=value("kube_package_repository", "http://[fd00::7]/deb/"),
    ),
    Case("E0307", value("kube_service_subnet", "10.96.0.0/11"), "kube_service_subnet", "use a mask from /12 to /28"),
    Case("E0307", value("kube_service_subnet", "10.96.0.0/29"), "kube_service_subnet", "accepts /12 to /28"),
    Case(
        "E0307",
        value("kube_service_subnet", "10.96.0.0/12,fd00:10:96::/107"),
        "kube_service_subnet",
        "/108",
        dual_stack,
    ),
    Case(
        "E0307",
        value("kube_service_subnet", "10.96.0.0/12,fd00:10:96::/125"),
        "kube_service_subnet",
        "/124",
        dual_stack,
    ),
    Case("E0308", value("kube_node_cidr_mask", 16), "kube_node_cidr_mask", "(16) and at most 30"),
    Case("E0308", value("kube_node_cidr_mask", 12), "kube_node_cidr_mask", "out of range"),
    Case("E0308", value("kube_node_cidr_mask", 32), "kube_node_cidr_mask", "at most 30"),
    Case("E0308", value("kube_pod_subnet", "32.0.0.0/7"), "kube_node_cidr_mask", "more than the 16 bits"),
    Case("E0308", value("kube_node_cidr_mask_ipv6", 56), "kube_node_cidr_mask_ipv6", "out of range", dual_stack),
    Case(
        "E0309",
        value("kube_pod_subnet", "10.244.0.0/22"),
        "kube_pod_subnet",
        "4 node CIDRs of /24, but there are 5 nodes",
    ),
    Case(
        "E0310",
        value(KUBELET, {"maxPods": 300}),
        KUBELET,
        "254 usable addresses of a /24",
    ),
    Case("E0311", value("kube_pod_subnet", "10.1.0.0/16,10.2.0.0/16"), "kube_pod_subnet", "two IPv4"),
    Case(
        "E0311",
        value("kube_service_subnet", "fd00:1::/112,fd00:2::/112"),
        "kube_service_subnet",
        "two IPv6",
        dual_stack,
    ),
    Case(
        "E0312", value("kube_service_subnet", "fd00:10:96::/112"), "kube_service_subnet", "is IPv6, but kube_pod_subnet"
    ),
    Case(
        "E0313",
        both(
            value("kube_pod_subnet", "fd00:10:244::/56"),
            value("kube_service_subnet", "fd00:10:96::/112"),
            value("kube_node_ip", "10.0.0.11", "cp1"),
        ),
        "cp1",
        "is IPv6 only",
        fix="the hosts have no IPv6 address, as in a network without one",
    ),
    Case("E0314", value(KUBELET, {"clusterDNS": ["10.95.0.10"]}), KUBELET, "clusterDNS 10.95.0.10 is outside"),
    Case("E0314", value(KUBELET, {"clusterDNS": ["10.96.0.1"]}), KUBELET, "Service 'kubernetes'"),
    Case("W0318", value(KUBELET, {"clusterDNS": ["fd00:53::a"]}), KUBELET, "NodeLocal DNSCache", dual_stack),
    Case("W0317", value("kube_kubelet_extra_args", [{"name": "max-pods", "value": "300"}]), "extra_args", "max-pods"),
    Case("E0308", value("kube_pod_subnet", "10.244.0.0/16,fd00:1::/64"), "mask_ipv6", "mask_ipv6 to 80", dual_stack),
    Case("E0315", value("kube_pod_subnet", "127.0.0.0/16"), "kube_pod_subnet", "127.0.0.0/8"),
    Case("E0315", value("kube_pod_subnet", "224.0.0.0/8"), "kube_pod_subnet", "range 224.0.0.0/4"),
    Case("W0317", value("kube_node_cidr_mask", 26), KUBELET, "maxPods 110 exceeds the 62"),
]

RIGHT: dict[str, Callable[[], World]] = {
    "blanks round a range": lambda: deployed(world().set("kube_pod_subnet", " 10.244.0.0/16 ")),
    "service range /12": lambda: world().set("kube_service_subnet", "10.96.0.0/12"),
    "service range /28": lambda: world().set("kube_service_subnet", "10.96.0.0/28"),
    "pod range /8 with /24 for nodes": lambda: world().set("kube_pod_subnet", "11.0.0.0/8"),
    "pod range just large enough": lambda: world(3, 1).set("kube_pod_subnet", "10.244.0.0/22"),
    "many pods without node CIDRs": lambda: (
        world()
        .set(KUBELET, {"maxPods": 300})
        .set("kube_network_plugin", "none")
        .set("kube_controller_manager_extra_args", [{"name": "allocate-node-cidrs", "value": "false"}])
    ),
    "node range /25": lambda: world().set("kube_node_cidr_mask", 25),
    "a DNS cache on every node": lambda: world().set(KUBELET, {"clusterDNS": ["169.254.20.10"]}),
    "most pods of a /24": lambda: world().set(KUBELET, {"maxPods": 254}),
    "neighbouring ranges": lambda: (
        world().set("kube_pod_subnet", "10.112.0.0/16").set("kube_service_subnet", "10.96.0.0/12")
    ),
    "dual stack, IPv6 first": lambda: changed(
        dual_stack,
        value("kube_pod_subnet", "fd00:10:244::/56,10.244.0.0/16"),
        value("kube_service_subnet", "fd00:10:96::/112,10.96.0.0/12"),
    ),
    "dual stack pods with IPv4 services": lambda: changed(dual_stack, value("kube_service_subnet", "10.96.0.0/12")),
    "blanks behind the comma": lambda: changed(dual_stack, value("kube_pod_subnet", "10.244.0.0/16, fd00:10:244::/56")),
    "IPv6 service range /108": lambda: ipv6().set("kube_service_subnet", "fd00:10:96::/108"),
    "IPv6 service range /124": lambda: ipv6().set("kube_service_subnet", "fd00:10:96::/124"),
    "IPv6 pod range /48": lambda: ipv6().set("kube_pod_subnet", "fd00:10:244::/48"),
}
