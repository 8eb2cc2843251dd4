# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the machine forwards for nodes. The kernel is asked in a network namespace of its own; no packet is sent."""

from __future__ import annotations

import socket
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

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
        if not (holder.stdout and holder.stdout.readline()):
            pytest.skip("this user cannot create network namespaces")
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


@pytest.mark.parametrize(
    ("mirror", "settings", "expected"),
    [
        ("http://deb.example.com", "", [("192.0.2.7", 80), ("192.0.2.8", 80)]),
        ("https://deb.example.com:8443/pub", "", [("192.0.2.7", 8443), ("192.0.2.8", 8443)]),
        ("http://unresolved.example.com", 'Acquire::http::Proxy "http://me:pw@proxy:3128/";', [("192.0.2.9", 3128)]),
        ("http://localhost", 'Acquire::http::Proxy::localhost "DIRECT";', []),
    ],
)
def test_packages_come_from_the_mirror_or_through_the_proxy(
    monkeypatch: pytest.MonkeyPatch, mirror: str, settings: str, expected: list[tuple[str, int]]
) -> None:
    known = {"deb.example.com": ["192.0.2.7", "192.0.2.8"], "proxy": ["192.0.2.9"], "localhost": ["127.0.0.1"]}

    def resolve(name: str) -> tuple[str, list[str], list[str]]:
        if name not in known:
            raise socket.gaierror
        return name, [], known[name]

    monkeypatch.setattr(socket, "gethostbyname_ex", resolve)
    assert [(one.address, one.port) for one in isolation.package_sources(mirror, settings)] == expected


def test_name_servers_on_loopback_are_left_out() -> None:
    found = isolation.name_servers("nameserver 127.0.0.53\n# nameserver 192.0.2.1\nnameserver 2001:db8::53\n")
    assert {one.address for one in found} == {"2001:db8::53"}


def test_pinned_names_replace_the_earlier_ones(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "apt" / "apt.conf.d").mkdir(parents=True)
    (tmp_path / "hosts").write_text("127.0.0.1 localhost\n", encoding="utf-8")

    def in_node(*arguments: str, stdin: str) -> str:
        return process.run(["sh", "-ec", arguments[-1].replace("/etc/", f"{tmp_path}/")], stdin=stdin)

    monkeypatch.setattr(isolation, "podman", in_node)
    isolation.pin_names("node", [Destination("198.51.100.6", "tcp", 80, MIRROR.name)])
    isolation.pin_names("node", [MIRROR, Destination("198.51.100.53", "udp", 53)])
    lines = (tmp_path / "hosts").read_text(encoding="utf-8").splitlines()
    assert [line.split()[:2] for line in lines] == [["127.0.0.1", "localhost"], [MIRROR.address, MIRROR.name]]
