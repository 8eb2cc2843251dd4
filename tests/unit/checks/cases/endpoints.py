# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/endpoints.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, grouped, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import ipv6, with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world

WRONG = [
    Case(
        "E1325",
        value("kube_api_on_localhost", True),
        "kube_api_on_localhost",
        "load_balancer",
        behind_a_vip,
        fix=unset("kube_api_on_localhost"),
    ),
    Case("E0401", value("kube_api_endpoint", "api.example.com"), "kube_api_endpoint", "form host:port"),
    Case("E0401", value("kube_api_endpoint", "https://api.example.com:6443"), "kube_api_endpoint", "scheme"),
    Case("E0401", value("kube_api_endpoint", "fd00::1:6443"), "kube_api_endpoint", "[address]:port"),
    Case("E0401", value("kube_api_endpoint", "cp1:6443,cp2:6443"), "kube_api_endpoint", "one host:port"),
    Case("E0401", value("kube_api_endpoint", "10.0.0.300:6443"), "kube_api_endpoint", "DNS name"),
    Case("E0401", value("kube_api_endpoint", "api_1:6443"), "kube_api_endpoint", "DNS name"),
    Case(
        "E0402",
        value("kube_api_vip", "10.0.0.100"),
        "kube_api_vip",
        "load_balancer group is empty",
        fix=(
            both(grouped("load_balancer", "lb1"), value("kube_api_vip", "10.0.1.100")),
            both(unset("kube_api_vip"), value("kube_api_endpoint", "10.0.0.100:6443")),
        ),
    ),
    Case(
        "E0402",
        value("kube_api_vip", "10.0.0.100"),
        "kube_api_vip",
        "'[load_balancer:children]' and 'kube_control_plane' to the inventory, and 'kube_load_balancer_port: 8443'",
        fix=(both(grouped("load_balancer", "cp1", "cp2", "cp3"), value("kube_load_balancer_port", 8443)),),
    ),
    Case("E0403", value("kube_api_port", 0), "kube_api_port", "1-65535"),
    Case("E0403", value("kube_api_port", 70000), "kube_api_port", "1-65535"),
    Case("E0403", value("kube_load_balancer_port", -1), "kube_load_balancer_port", "1-65535", behind_a_vip),
    Case("E0403", value("kube_api_endpoint", "api.example.com:70000"), "kube_api_endpoint", "1-65535"),
    Case(
        "E0404",
        value("kube_api_vip", "vip.example.com"),
        "kube_api_vip",
        "'vip.example.com'",
        behind_a_vip,
        fix=value("kube_api_vip", "10.0.0.100"),
    ),
    Case(
        "E0404",
        value("kube_api_vip", "127.0.0.1"),
        "kube_api_vip",
        "'127.0.0.1'",
        behind_a_vip,
        fix=value("kube_api_vip", "10.0.0.100"),
    ),
    Case("E0407", value("kube_api_endpoint", "10.0.0.11:6443"), "kube_api_endpoint", "to cp1"),
    Case(
        "E0407",
        value("kube_api_endpoint", "10.0.0.12:6443"),
        "kube_api_endpoint",
        "set kube_allow_single_endpoint: true",
    ),
    Case("E0407", value("kube_api_endpoint", "cp3:6443"), "kube_api_endpoint", "to cp3"),
    Case(
        "E0408",
        value("ansible_host", "10.0.0.100", "lb1"),
        "kube_api_vip",
        "address of lb1",
        behind_a_vip,
        fix=value("kube_api_vip", "10.0.0.101"),
    ),
    Case("E0410", value("kube_api_vip_router_id", 256), "kube_api_vip_router_id", "1-255", behind_a_vip),
    Case("E0410", value("kube_api_vip_router_id", 0), "kube_api_vip_router_id", "1-255", behind_a_vip),
    Case("E0411", value("kube_api_endpoint", "127.0.0.1:6443"), "kube_api_endpoint", "is a loopback address"),
    Case("E0411", value("kube_api_endpoint", "localhost:6443"), "kube_api_endpoint", "is a loopback address"),
    Case(
        "E0413",
        value("kube_cert_extra_sans", ["*.ex ample"]),
        "kube_cert_extra_sans",
        "neither an IP address nor a DNS name",
    ),
    Case("E0413", value("kube_cert_extra_sans", ["api.*.example.com"]), "kube_cert_extra_sans", "neither"),
    Case(
        "E0413",
        value("kube_cert_extra_sans", ["https://api.example.com"]),
        "kube_cert_extra_sans",
        "Fix: change it to 'api.example.com'",
    ),
    Case("E0413", value("kube_cert_extra_sans", ["10.0.0.300"]), "kube_cert_extra_sans", "neither"),
    Case(
        "W0414",
        value("kube_api_endpoint", "10.0.0.200:6443"),
        "kube_api_endpoint",
        "kube_api_vip 10.0.0.100",
        behind_a_vip,
        fix=(unset("kube_api_endpoint"), unset("kube_api_vip")),
    ),
    Case("E0415", value("kube_api_port", 10250), "kube_api_port", "the kubelet"),
    Case("E0415", value("kube_local_load_balancer_port", 2379), "kube_local_load_balancer_port", "etcd"),
    Case(
        "E0416",
        value("kube_api_vip_interface", "eth0/1", "lb1"),
        "lb1 kube_api_vip_interface",
        "'eth0/1'",
        behind_a_vip,
    ),
    Case("W0417", value("kube_api_port", 30443), "kube_api_port", "30000-32767"),
]

RIGHT: dict[str, Callable[[], World]] = {
    "an endpoint by address": lambda: world().set("kube_api_endpoint", "10.0.0.200:6443"),
    "an IPv6 endpoint in brackets": lambda: ipv6().set("kube_api_endpoint", "[fd00::aaaa]:6443"),
    "an endpoint by name in front of load balancers": lambda: changed(
        with_endpoint, lambda made: made.group("load_balancer", "lb1", "lb2")
    ),
    "one control plane's own name as the endpoint": lambda: world(1).set("kube_api_endpoint", "10.0.0.11:6443"),
    "one of three as the endpoint, allowed": lambda: (
        world().set("kube_api_endpoint", "10.0.0.11:6443").set("kube_allow_single_endpoint", True)
    ),
    "highest port": lambda: world().set("kube_api_port", 65535),
    "lowest port": lambda: world().set("kube_api_port", 1),
    "router id 255": lambda: behind_a_vip().set("kube_api_vip_router_id", 255),
    "router id 1": lambda: behind_a_vip().set("kube_api_vip_router_id", 1),
    "wildcard and addresses in the certificate": lambda: world().set(
        "kube_cert_extra_sans", ["*.example.com", "203.0.113.7", "2001:db8::7", "API.example.com"]
    ),
}
