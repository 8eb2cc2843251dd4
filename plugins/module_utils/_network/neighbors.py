# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds the machine that has an IP address on the local link, with ARP or IPv6 neighbor discovery.

Unlike a ping, this finds machines behind a host firewall. Unlike the neighbor cache, it never finds a former owner.
"""

from __future__ import annotations

import select
import socket
import struct
import time
from collections.abc import Callable, Sequence
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_interface

from .._host.network import Address

ATTEMPTS, ATTEMPT_SECONDS = 3, 0.3
_ETH_P_ARP, _ETH_P_IP, _ARPHRD_ETHER = 0x0806, 0x0800, 1
_ARP = struct.Struct("!HHBBH6s4s6s4s")  # RFC 826
_SOLICITATION, _ADVERTISEMENT = 135, 136  # RFC 4861
_SOLICITED_NODE = int(IPv6Address("ff02::1:ff00:0"))


def owner(address: str, own: Sequence[Address]) -> str:
    """The MAC address of another machine that has `address` in a subnet of this host, "" if none responds.

    An IPv6 neighbor that does not tell its MAC address is returned as its IP address.
    """
    try:
        target = ip_address(address)
    except ValueError:  # the inventory check reports it
        return ""
    subnets = (one for one in own if target in ip_interface(f"{one['address']}/{one['prefix']}").network)
    answers = (_probe(interface, target) for interface in dict.fromkeys(one["interface"] for one in subnets))
    return next(filter(None, answers), "")


def _probe(interface: str, target: IPv4Address | IPv6Address) -> str:
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.bind((interface, _ETH_P_ARP))
        hardware_type, mac = link.getsockname()[3:]
        if hardware_type != _ARPHRD_ETHER:
            return ""
        if isinstance(target, IPv6Address):
            return _solicit(interface, mac, target)
        # A probe has no sender address (RFC 5227). It changes no ARP cache, and Linux's proxy ARP ignores it.
        request = _ARP.pack(_ARPHRD_ETHER, _ETH_P_IP, 6, 4, 1, mac, bytes(4), bytes(6), target.packed)

        def sender(packet: bytes) -> str:
            return packet[8:14].hex(":") if packet[14:18] == target.packed else ""

        return _exchange(link, request, (interface, _ETH_P_ARP, 0, 0, b"\xff" * 6), sender)


def _solicit(interface: str, mac: bytes, target: IPv6Address) -> str:
    def advertiser(packet: bytes) -> str:
        is_answer = packet[8:24] == target.packed and packet[0] == _ADVERTISEMENT
        return packet[26:32].hex(":") or str(target) if is_answer else ""

    request = struct.pack("!B7x16sBB6s", _SOLICITATION, target.packed, 1, 1, mac)  # the kernel adds the checksum
    group = IPv6Address(_SOLICITED_NODE | int(target) & 0xFFFFFF)
    with socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as icmp:
        icmp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        icmp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
        return _exchange(icmp, request, (str(group), 0, 0, socket.if_nametoindex(interface)), advertiser)


def _exchange(
    channel: socket.socket, request: bytes, destination: tuple[object, ...], parse: Callable[[bytes], str]
) -> str:
    for _attempt in range(ATTEMPTS):
        channel.sendto(request, destination)
        deadline = time.monotonic() + ATTEMPT_SECONDS
        while (seconds := deadline - time.monotonic()) > 0 and select.select([channel], [], [], seconds)[0]:
            if answer := parse(channel.recv(128)):
                return answer
    return ""
