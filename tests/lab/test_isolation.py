# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the machine forwards for nodes. The kernel is asked in a network namespace of its own; no packet is sent."""

from __future__ import annotations

import subprocess
from collections.abc import Callable, Iterator

import pytest

from lab import isolation, process
from lab.isolation import Destination

Shell = Callable[[str], str]

MIRROR = Destination("198.51.100.7", "tcp", 80, "deb.example.com")
NETWORK = """
ip link set lo up
echo 1 >/proc/sys/net/ipv4/ip_forward
echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter
echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
for link in lab0:10.77.0.1 lab1:10.77.1.1 out:192.0.2.2; do
    ip link add "${link%:*}" type veth peer name "peer-${link%:*}"
    ip address add "${link#*:}/24" dev "${link%:*}"
    ip link set "${link%:*}" up
    ip link set "peer-${link%:*}" up
done
ip route add default via 192.0.2.1
ip -6 route add default dev out
"""


@pytest.fixture
def machine(monkeypatch: pytest.MonkeyPatch) -> Iterator[Shell]:
    """A machine with two clusters and a default route, on which the lab's commands run."""
    argv = ["unshare", "--map-root-user", "--net", "sh", "-c", "echo ready; exec cat"]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        assert holder.stdout and holder.stdout.readline(), "this user cannot create network namespaces"
        inside = ["nsenter", f"--target={holder.pid}", "--user", "--net", "--preserve-credentials"]
        monkeypatch.setattr(isolation, "run", lambda argv: process.run([*inside, *argv]))
        monkeypatch.setattr(isolation, "attempt", lambda argv: process.attempt([*inside, *argv]))
        process.run([*inside, "sh", "-ec", NETWORK])
        yield lambda script: process.attempt([*inside, "sh", "-c", script]).stdout


def routed(machine: Shell, target: str, port: int = 80, source: str = "10.77.0.21 iif lab0", by: str = "tcp") -> bool:
    return bool(machine(f"ip route get {target} from {source} ipproto {by} dport {port}"))


def test_nodes_reach_this_machine_and_the_allowed_destinations_only(machine: Shell) -> None:
    closed = [("198.51.100.7", 22), ("198.51.100.8", 80), ("10.96.0.1", 81), ("10.77.1.21", 22), ("198.51.100.53", 80)]
    assert all(routed(machine, *target) for target in closed)
    isolation.restrict("lab0", [MIRROR, *isolation.name_servers("nameserver 198.51.100.53")], dual_stack=False)
    assert [target for target in closed if routed(machine, *target)] == []
    assert routed(machine, MIRROR.address)
    assert routed(machine, "198.51.100.53", 53, by="udp")
    assert routed(machine, "10.77.0.1", 5000)


def test_the_machine_itself_and_other_networks_are_not_restricted(machine: Shell) -> None:
    isolation.restrict("lab0", [], dual_stack=True)
    assert routed(machine, "198.51.100.8", source="192.0.2.2")
    assert routed(machine, "198.51.100.8", source="10.77.1.21 iif lab1")


def test_ipv6_is_restricted_too(machine: Shell) -> None:
    assert routed(machine, "2001:db8::1", source="fd10:77::21 iif lab0")
    isolation.restrict("lab0", [MIRROR], dual_stack=True)
    assert not routed(machine, "2001:db8::1", source="fd10:77::21 iif lab0")


def test_a_second_call_replaces_the_destinations(machine: Shell) -> None:
    isolation.restrict("lab0", [MIRROR], dual_stack=False)
    isolation.restrict("lab0", [Destination("198.51.100.8", "tcp", 80)], dual_stack=False)
    assert (routed(machine, MIRROR.address), routed(machine, "198.51.100.8")) == (False, True)


def test_release_removes_the_rules_of_that_bridge_and_no_others(machine: Shell) -> None:
    isolation.restrict("lab1", [MIRROR], dual_stack=True)
    before = machine("ip -4 rule; ip -6 rule")
    isolation.restrict("lab0", [MIRROR, Destination("2001:db8::53", "udp", 53)], dual_stack=True)
    machine("ip link delete lab0")  # podman removes the bridge with the last container
    isolation.release("lab0")
    isolation.release("lab0")
    assert machine("ip -4 rule; ip -6 rule") == before
