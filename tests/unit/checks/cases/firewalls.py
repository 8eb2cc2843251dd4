# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/firewalls.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.module_utils._network import packet_filter
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    joins,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, behind_a_vip, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.network.test_packet_filter import FIREWALLD, OWN, UFW
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_firewall import opened, with_ufw
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_tunnel_filter import filtered

CLOSED = OWN.replace("@open", "443")
PLAIN = "\n".join(line for line in UFW.splitlines() if "ufw" not in line)
REJECTS_ROUTED = """
add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }
add rule ip filter FORWARD counter jump ufw-reject-forward
add rule ip filter ufw-reject-forward counter reject
"""


def behind(rules: str, *hosts: str) -> Change:
    """These hosts have a firewall."""
    return both(*(fact(host, "packet_filter", packet_filter.read(rules)) for host in hosts))


def ufw(*allowed: str) -> str:
    """ufw with additional allow rules."""
    return UFW + "".join(f"add rule ip filter ufw-user-input {what} counter accept\n" for what in allowed)


def delegates(*hosts: str) -> Change:
    """--limit excludes these hosts, which are only queried."""
    return lambda made: setattr(made, "delegates", frozenset(hosts))


WRONG = [
    Case(
        "E0850",
        behind(UFW, "w1", "w2"),
        "w1, w2 firewall",
        "10250/tcp, 8472/udp. Fix: ufw allow 10250/tcp; ufw allow 8472/udp, or set kube_allow_closed_ports: true.",
    ),
    Case(
        "E0850",
        behind(ufw("ip saddr 10.0.0.0/24"), "cp1"),
        "cp1 firewall",
        "pod traffic. Fix: ufw allow from 10.244.0.0/16",
    ),
    Case("E0850", behind(UFW, "lb1"), "lb1 firewall", "VRRP. Fix: ufw allow from 10.0.0.6", behind_a_vip),
    Case("E0850", behind(UFW, "etcd1"), "etcd1 firewall", "ufw allow 2379/tcp; ufw allow 2380/tcp", external_etcd),
    Case(
        "E0850",
        behind(FIREWALLD, "w1"),
        "w1 firewall",
        "firewall-cmd --permanent --add-port=8472/udp; firewall-cmd --reload",
    ),
    Case("E0850", behind(UFW + REJECTS_ROUTED, "w1"), "w1 firewall", "ufw route allow from 10.244.0.0/16"),
    Case("E0850", behind(PLAIN, "w1"), "w1 firewall", "iptables -I INPUT -p udp --dport 8472 -j ACCEPT"),
    Case("E0850", behind(CLOSED, "w1"), "w1 firewall", "nft insert rule inet filter input tcp dport 10250 accept"),
    Case(
        "E0850",
        behind(OWN, "w1"),
        "w1 firewall",
        "nft insert rule inet filter forward ip saddr 10.244.0.0/16 accept;"
        " nft insert rule inet filter forward ip daddr 10.244.0.0/16 accept",
    ),
    Case("E0850", both(behind(UFW, "w1"), fact("w1", "firewall", {"active": ["ufw"]})), "w1", "kube_firewall: open"),
    Case(
        "E0850",
        both(behind(FIREWALLD, "w1"), fact("w1", "firewall", {"active": ["firewalld"]})),
        "w1",
        "kube_firewall: open",
    ),
    Case("E0850", both(with_ufw, behind(UFW + CLOSED, "w1")), "w1 firewall", "Fix: nft insert"),
    Case(
        "E1270",
        value("kube_firewall_api_clients", ["192.0.2.1/24"]),
        "kube_firewall_api_clients",
        "192.0.2.1/24",
        fix=value("kube_firewall_api_clients", ["192.0.2.0/24"]),
    ),
    Case("E1271", both(joins("w3"), delegates("cp1", "cp2", "cp3")), "cp1", "w3", opened, fix=delegates()),
    Case("W1272", both(joins("w3"), lambda made: made.facts.pop("w2")), "w2 firewall", "w3", opened, fix=repaired),
    Case(
        "E1271", both(joins("w3", "11.0.0.31"), delegates("cp1", "cp2", "cp3")), "cp1", "w3", filtered, fix=delegates()
    ),
    Case(
        "W1272", both(joins("w3", "11.0.0.31"), lambda made: made.facts.pop("w2")), "w2", "w3", filtered, fix=repaired
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "ufw that knows the hosts": lambda: changed(world, behind(ufw("ip saddr 10.0.0.0/24"), "w1", "w2")),
    "ufw that knows hosts and pods": lambda: changed(
        world, behind(ufw("ip saddr 10.0.0.0/24", "ip saddr 10.244.0.0/16"), "cp1")
    ),
    "ufw with ports of which one was changed": lambda: changed(
        world,
        value("kube_api_port", 7443),
        behind(ufw("tcp dport { 2379,2380,7443,10250 }", "udp dport 8472"), "cp1", "cp2"),
    ),
    "ufw that rejects routed traffic until it is opened": lambda: changed(
        world, with_ufw, behind(UFW + REJECTS_ROUTED, "w1")
    ),
    "a closed firewall, allowed": lambda: changed(world, behind(UFW, "w1"), value("kube_allow_closed_ports", True)),
    "a load balancer that serves already": lambda: changed(
        lambda: deployed(behind_a_vip()), behind(UFW, "lb1"), fact("lb1", "ports", {"6443": {"process": "haproxy"}})
    ),
    "another pod network": lambda: changed(
        world,
        value("kube_network_plugin", "none"),
        behind(ufw("tcp dport 10250"), "w1"),
    ),
}
