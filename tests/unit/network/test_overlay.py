"""A node finds its peers in the routing table and probes three of them."""

from __future__ import annotations

import socket
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import overlay
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

ROUTES = """\
Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
eth0\t00000000\t01004D0A\t0003\t0\t0\t0\t00000000\t0\t0\t0
cni0\t0003F40A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
flannel.1\t0002F40A\t0002F40A\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0
flannel.1\t0001F40A\t0001F40A\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0
"""


def test_peers_are_read_from_the_routes(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/proc/net/route", ROUTES)
    assert overlay.neighbours(host.disk) == ["10.244.1.0", "10.244.2.0"]
    assert overlay.neighbours(Host(tmp_path / "without").disk) == []


def test_every_node_is_probed_by_a_peer() -> None:
    nodes = [f"10.244.{number}.0" for number in range(6)]
    requests = [overlay.peers_to_probe([other for other in nodes if other != node], [node]) for node in nodes]
    assert requests[0] == nodes[1:4]
    assert requests[4] == [nodes[5], *nodes[:2]]
    assert all(sum(node in found for found in requests) == overlay.MAX_PEERS for node in nodes)


def test_any_tcp_response_means_reachable() -> None:
    silent = FakeRunner().on("ping", Result(1))
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        assert overlay.is_reachable(silent, "127.0.0.1", port)
    assert overlay.is_reachable(silent, "127.0.0.1", port), "refused"
    assert silent.lines() == []


def test_tcp_timeout_falls_back_to_ping(monkeypatch: pytest.MonkeyPatch) -> None:
    def lost(*_unused: object, **_more: object) -> None:
        raise TimeoutError

    monkeypatch.setattr(overlay.socket, "create_connection", lost)
    assert not overlay.is_reachable(FakeRunner().on("ping", Result(1)), "10.244.1.0")
    assert overlay.is_reachable(FakeRunner().on("ping", Result(0)), "10.244.1.0")


def test_state_has_interfaces_and_routes(tmp_path: Path) -> None:
    addresses = [{"interface": "flannel.1", "mtu": 1450, "address": "10.244.0.0"}]
    host = Host(tmp_path).write("/proc/net/route", ROUTES)
    host.write("/sys/class/net/flannel.1/flags", "0x1043\n").write("/sys/class/net/cni0/flags", "0x1002\n")
    found = overlay.state(addresses, host.disk)
    assert not found.pop("has_lease")
    assert found == {"address": "10.244.0.0", "mtu": 1450, "down": ["cni0"], "routes": ["10.244.1.0", "10.244.2.0"]}
    nothing = overlay.state([], Host(tmp_path / "without").write(overlay.LEASE, "FLANNEL_SUBNET=10.244.0.1/24").disk)
    assert nothing == {"has_lease": True, "address": "", "mtu": 0, "down": [], "routes": []}


def test_mtu_test_fails_only_if_small_packets_pass() -> None:
    small = FakeRunner().on("ping -s 1422", Result(1)).on("ping -s 0", Result(0))
    assert not overlay.passes_full_mtu(small, "10.244.1.0", 1450)
    assert overlay.passes_full_mtu(FakeRunner().on("ping", Result(1)), "10.244.1.0", 1450)
    assert overlay.passes_full_mtu(FakeRunner().on("ping", Result(0)), "10.244.1.0", 1450)


def test_a_refusal_is_a_response_and_silence_is_a_loss(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(overlay, "TIMEOUT_SECONDS", 0.2)
    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", 0))
        port = silent.getsockname()[1]
        assert overlay.lost_protocol("127.0.0.1", port) == "UDP"
    assert overlay.lost_protocol("127.0.0.1", port) == ""
    monkeypatch.setattr(overlay.tcp, "connect", lambda *_unused: "timed out")
    assert overlay.lost_protocol("127.0.0.1", port) == "TCP"
