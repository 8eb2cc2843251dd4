# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/virtual_ip.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    changed,
    fact,
    interface,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, deployed

VIP, MAC = "10.0.0.100", "52:54:00:12:34:56"
FREE = value("kube_api_vip", "10.0.0.101")
ANSWERED = fact("lb1", "vip_neighbor", MAC)


def peers() -> World:
    """lb1 and lb2 have each other as VRRP peers."""
    made = deployed()
    for host, peer in (("lb1", "lb2"), ("lb2", "lb1")):
        vrrp = {"interface": "eth0", "source": made.address(host), "peers": [made.address(peer)]}
        made.facts[host]["load_balancer"].update(vrrp, keepalived_active=True, running_peers=vrrp["peers"])
    return made


def balancers(*hosts: str, excluded: str = "") -> Callable[[World], None]:
    def change(made: World) -> None:
        made.add("lb3", "10.0.0.7").set("kube_api_vip", VIP).group("load_balancer", *hosts)
        made.facts = {host: facts for host, facts in made.facts.items() if host in made.inventory.hosts}
        made.delegates = frozenset(excluded.split())

    return change


WRONG = [
    Case("E0408", interface("w1", "eth0", VIP, 24), "kube_api_vip", "address of w1 on eth0", behind_a_vip, fix=FREE),
    Case("E0408", value("kube_api_vip", "10.0.0.2"), "kube_api_vip", "a name server of cp1", behind_a_vip, fix=FREE),
    Case("E0408", value("kube_api_vip", "10.0.0.255"), "kube_api_vip", "broadcast address", behind_a_vip, fix=FREE),
    Case("E0408", value("kube_api_vip", "10.0.0.0"), "kube_api_vip", "network address", behind_a_vip, fix=FREE),
    Case("E0408", interface("lb2", "eth0", VIP, 24), "kube_api_vip", "address of lb2 on eth0", behind_a_vip, fix=FREE),
    Case("E0476", ANSWERED, "kube_api_vip", MAC, behind_a_vip),
    Case(
        "E0478",
        balancers("lb1", "lb2", "lb3", excluded="lb2"),
        "lb3",
        "keepalived on lb2",
        peers,
        lambda made: setattr(made, "delegates", frozenset()),
    ),
    Case(
        "E0478",
        balancers("lb1", "lb3"),
        "lb3",
        "keepalived on 10.0.0.6",
        peers,
        lambda made: made.facts["lb1"]["load_balancer"].update(running_peers=[]),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a load balancer is added": lambda: changed(peers, balancers("lb1", "lb2", "lb3")),
    "the VIP responds after an interrupted installation": lambda: changed(
        behind_a_vip, ANSWERED, fact("lb2", "load_balancer", {"addresses": [f"{VIP}/24 dev eth0"]})
    ),
    "the VIP responds from a load balancer": lambda: changed(behind_a_vip, ANSWERED, interface("lb2", "eth0", VIP, 32)),
    "the VIP responds from the user's keepalived": lambda: changed(
        behind_a_vip, ANSWERED, fact("lb2", "theirs", {"keepalived": {"vrrp_instance VI_1": [VIP]}})
    ),
    "the VIP responds to a new load balancer": lambda: changed(deployed, ANSWERED, fact("lb1", "load_balancer", {})),
    "the VIP of a running cluster is also a name server": lambda: changed(deployed, fact("w1", "resolvers", [VIP])),
    "a point-to-point subnet has no broadcast address": lambda: changed(
        behind_a_vip, interface("w1", "eth1", "10.0.0.101", 31)
    ),
}
