# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Evaluating the rules of ufw, firewalld, iptables and nftables."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import packet_filter
from ansible_collections.quorum.kubernetes.plugins.module_utils._network.packet_filter import Packet
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

#: Rules as ufw has them, after iptables-restore-translate.
UFW = """\
# Translated
add table ip filter
add chain ip filter INPUT { type filter hook input priority 0; policy drop; }
add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }
add chain ip filter ufw-not-local
add rule ip filter INPUT counter jump ufw-before-input
add rule ip filter ufw-before-input iifname "lo" counter accept
add rule ip filter ufw-before-input ct state related,established counter accept
add rule ip filter ufw-before-input ct state invalid counter drop
add rule ip filter ufw-before-input ip protocol icmp icmp type echo-request counter accept
add rule ip filter ufw-before-input udp sport 67 udp dport 68 counter accept
add rule ip filter ufw-before-input counter jump ufw-not-local
add rule ip filter ufw-before-input counter jump ufw-user-input
add rule ip filter ufw-not-local fib daddr type local counter return
add rule ip filter ufw-not-local limit rate 3/minute burst 10 packets counter jump ufw-logging-deny
add rule ip filter ufw-not-local counter drop
add rule ip filter ufw-user-input tcp dport 22 counter accept
add rule ip filter ufw-user-input ip saddr 10.0.0.0/24 ip protocol tcp tcp dport { 80,6443-6500 } counter accept
add rule ip filter ufw-unused tcp dport 1 counter accept
"""
#: The rules of an administrator, as nft lists them.
OWN = """\
table inet filter {
\tset open {
\t\ttype inet_service
\t\telements = { 80, 443,
\t\t\t     8000 }
\t}

\tchain input {
\t\ttype filter hook input priority filter; policy drop;
\t\tct state vmap { invalid : drop, established : accept, related : accept }
\t\tip saddr != { 10.0.0.0/24, fd00::/64 } drop
\t\ttcp dport 22 counter packets 3 bytes 180 comment "drop later"
\t\ttcp dport 22 ct state new accept comment "ssh; drop { more }"
\t\tiifname "eth*" udp dport != 25 log prefix "in { drop } " level info accept
\t\ttcp dport @open accept
\t\tmeta l4proto vrrp accept
\t}

\tchain forward {
\t\ttype filter hook forward priority filter; policy drop;
\t}
}
"""
#: firewalld's style: the chain's policy is accept, and its last rule rejects.
FIREWALLD = """\
table inet firewalld {
\tchain filter_INPUT {
\t\ttype filter hook input priority filter + 10; policy accept;
\t\tct state { established, related } accept
\t\tct status dnat accept
\t\tiifname "lo" accept
\t\tjump filter_INPUT_ZONES
\t\treject with icmpx admin-prohibited
\t}

\tchain filter_INPUT_ZONES {
\t\tiifname "eth1" goto filter_IN_trusted
\t\tgoto filter_IN_public
\t}

\tchain filter_IN_trusted {
\t\taccept
\t}

\tchain filter_IN_public {
\t\ttcp dport 22 accept
\t}
}
"""


def to(port: int, source: str = "10.0.0.12", protocol: str = "tcp", interface: str = "eth0") -> Packet:
    """An incoming packet from another host."""
    return Packet(protocol, port, source, "10.0.0.11", interface)


@pytest.mark.parametrize(
    ("rules", "packet", "refused"),
    [
        ("", to(6443), ""),
        (UFW, to(22), ""),
        (UFW, to(80), ""),
        (UFW, to(6450), ""),
        (UFW, to(6443, "10.7.0.12"), "ip filter INPUT"),
        (UFW, to(10250), "ip filter INPUT"),
        (UFW, to(8472, protocol="udp"), "ip filter INPUT"),
        (UFW, to(10250, interface="lo"), ""),
        (UFW, Packet("tcp", 10250, "fd00::2", "fd00::1", "eth0"), ""),
        (UFW, Packet("tcp", 80, "10.244.1.2", "10.244.2.2", "cni0", "flannel.1"), ""),
        (OWN, to(22), ""),
        (OWN, to(22, "10.7.0.12"), "inet filter input"),
        (OWN, to(443), ""),
        (OWN, to(8472, protocol="udp"), ""),
        (OWN, to(8472, protocol="udp", interface="wg0"), "inet filter input"),
        (OWN.replace("@open", "443"), to(10250), "inet filter input"),
        (OWN, Packet("tcp", 22, "fd00::2", "fd00::1", "eth0"), ""),
        (OWN.replace("tcp dport 22 ct", "ip saddr 10.0.0.9-10.0.0.30 ct").replace("@open", "443"), to(10250), ""),
        (OWN.replace("tcp dport @open", "iifname @near"), to(10250), ""),
        (OWN, to(0, protocol="vrrp"), ""),
        (OWN, Packet("tcp", 80, "10.244.1.2", "10.244.2.2", "cni0", "flannel.1"), "inet filter forward"),
        (FIREWALLD, to(22), ""),
        (FIREWALLD, to(6443), "inet firewalld filter_INPUT"),
        (FIREWALLD, to(6443, interface="eth1"), ""),
    ],
)
def test_packet_verdicts(rules: str, packet: Packet, refused: str) -> None:
    assert packet_filter.refused_by(packet_filter.read(rules), packet) == refused


def test_only_reachable_chains_are_gathered_from_all_tools() -> None:
    runner = FakeRunner().on("nft list ruleset", Result(0, OWN)).on("iptables-save", Result(0, "*filter"))
    found: dict[str, Any] = packet_filter.chains(runner.on("iptables-restore-translate", Result(0, UFW)))
    assert {"inet filter input", "ip filter INPUT", "ip filter ufw-user-input"} < set(found)
    assert "ip filter ufw-unused" not in found
    assert [call.stdin for call in runner.calls if "iptables-restore-translate" in call.argv] == ["*filter"]
    assert packet_filter.chains(FakeRunner()) == {}
