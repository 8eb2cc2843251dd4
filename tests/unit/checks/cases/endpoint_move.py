# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/endpoint_move.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    grouped,
    interface,
    moved,
    repaired,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    Change,
    World,
    behind_a_vip,
    clusters,
    deployed,
    node,
    world,
)


def one_balancer() -> World:
    """A running cluster whose endpoint is the address of its load balancer."""
    return deployed(world(load_balancers=1))


def began_alone() -> World:
    """A running cluster whose endpoint is the address of its only control plane."""
    return deployed(world(1, 1))


def more_control_planes(made: World) -> None:
    """Two more control planes."""
    made.group("kube_control_plane", "cp1", "cp2", "cp3")


moves = both(value("kube_api_vip", "10.0.0.101"), value("kube_confirm_endpoint", "10.0.0.101:6443"))


def behind_a_name() -> World:
    """A running cluster whose endpoint is a name of the virtual IP."""
    return changed(lambda: deployed(behind_a_vip().set("kube_api_endpoint", "api.lab:6443")), resolves("10.0.0.100"))


def resolves(address: str) -> Change:
    """The endpoint's name has this address on all hosts."""
    return lambda made: [facts.update(resolved={"api.lab": [address]}) for facts in made.facts.values()]


def second_address(made: World) -> None:
    """The load balancers still have the virtual IP from before a move."""
    for host in ("lb1", "lb2"):
        made.facts[host]["load_balancer"]["addresses"].append("10.0.0.99/24 dev eth0")


WRONG = [
    Case(
        "E0412",
        moved("lb1", "10.0.0.55"),
        "API endpoint",
        "or set kube_api_vip: 10.0.0.5.",
        one_balancer,
        fix=value("kube_confirm_endpoint", "10.0.0.55:6443"),
    ),
    Case(
        "E0412",
        both(value("kube_api_vip", "10.0.0.101")),
        "API endpoint",
        "would move from 10.0.0.100:6443 to 10.0.0.101:6443, which changes certificates and kubeconfigs."
        " Fix: to move the endpoint, run cluster.yml with -e kube_confirm_endpoint=10.0.0.101:6443; or set",
        deployed,
        fix=value("kube_confirm_endpoint", "10.0.0.101:6443"),
    ),
    Case(
        "E0412",
        more_control_planes,
        "API endpoint",
        "10.0.0.11:6443, the address of cp1, so it cannot fail over to the other control planes."
        " Fix: to move the endpoint, run cluster.yml with -e kube_confirm_endpoint=127.0.0.1:8443; or set"
        " kube_api_endpoint: '10.0.0.11:6443' and kube_allow_single_endpoint: true",
        began_alone,
        fix=value("kube_confirm_endpoint", "127.0.0.1:8443"),
    ),
    Case(
        "E0412",
        both(value("kube_api_vip", "10.0.0.101"), value("kube_confirm_endpoint", "10.0.0.110:6443")),
        "API endpoint",
        "and kubeconfigs; kube_confirm_endpoint is 10.0.0.110:6443.",
        deployed,
        fix=value("kube_confirm_endpoint", "10.0.0.101:6443"),
    ),
    Case(
        "E0440",
        both(moves, lambda made: made.facts.pop("w2")),
        "API endpoint",
        "cannot move from 10.0.0.100:6443 while these nodes are unreachable: w2",
        deployed,
        fix=repaired,
    ),
    Case(
        "E0440",
        both(moves, lambda made: [one["nodes"].append(node("w9", "1.37.1")) for one in clusters(made)]),
        "API endpoint",
        "these nodes are not in the inventory: w9",
        deployed,
        fix=grouped("kube_node", "w1", "w2", "w9"),
    ),
    Case(
        "E0440",
        both(moves, reset("cp3")),
        "API endpoint",
        "are waiting to rejoin: cp3. Fix: join these nodes first, with kube_api_endpoint: '10.0.0.100:6443'",
        deployed,
        fix=repaired,
    ),
    Case(
        "W0441",
        value("kube_api_vip", "10.0.0.101"),
        "API endpoint",
        "10.0.0.100:6443",
        behind_a_name,
        fix=resolves("10.0.0.101"),
    ),
    Case(
        "W0441",
        value("kube_load_balancer_port", 8443),
        "API endpoint",
        "10.0.0.100:6443",
        behind_a_name,
        fix=value("kube_load_balancer_port", 6443),
    ),
    Case(
        "W0442", both(second_address, lambda made: made.facts.pop("w2")), "API endpoint", "w2", deployed, fix=repaired
    ),
    Case(
        "E0443",
        both(value("kube_api_vip", "fd00::100"), value("kube_allow_vip_outside_subnet", True)),
        "kube_api_vip",
        "no IPv6 address on eth0",
        behind_a_vip,
        fix=both(interface("lb1", "eth0", "fd00::5", 64), interface("lb2", "eth0", "fd00::6", 64)),
    ),
    Case(
        "E0443",
        both(
            both(interface("lb1", "eth0", "fd00::5", 64), interface("lb2", "eth0", "fd00::6", 64)),
            interface("lb1", "eth0", "10.0.0.100", 24),
            both(value("kube_api_vip", "fd00::100"), value("kube_confirm_endpoint", "[fd00::100]:6443")),
        ),
        "kube_api_vip",
        "10.0.0.100",
        deployed,
        fix=value("kube_api_vip", "10.0.0.100"),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a cluster that began alone and goes on without fail-over": lambda: changed(
        began_alone,
        more_control_planes,
        value("kube_api_endpoint", "10.0.0.11:6443"),
        value("kube_allow_single_endpoint", True),
    ),
    "a cluster that began alone with a name, and gets load balancers": lambda: changed(
        lambda: deployed(world(1, 1).set("kube_api_endpoint", "api.example.com:6443")),
        more_control_planes,
        lambda made: made.group("load_balancer", "lb1", "lb2").set("kube_api_endpoint", "api.example.com:6443"),
        value("kube_api_vip", "10.0.1.100"),
    ),
    "a virtual address that moves, confirmed": lambda: changed(deployed, moves),
}
