# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Tests the overlay network between this node and its peers. Those of flannel are taken from the routing table."""

from __future__ import annotations

import socket
import struct
from collections.abc import Sequence
from typing import TypedDict

from .._core.disk import Disk
from .._core.runner import Runner
from .._host import tcp
from .._host.network import Address

INTERFACE = "flannel.1"
BRIDGE = "cni0"
LEASE = "/run/flannel/subnet.env"
#: Nothing listens on this port, so the peer refuses at once and no service logs the connection.
CLOSED_PORT = 9
TIMEOUT_SECONDS = 2.0
MAX_PEERS = 3
#: VMware's NICs and NSX treat the standard VXLAN ports specially. Other NICs need the offload turned off.
FIX = (
    "check what filters the tunnel between these nodes. On VMware, set kube_network_port to an unused UDP port such as "
    "8473, and run cluster.yml -e network_verify_traffic=false; if only ping passes on that port too, turn off "
    "checksum offload as docs/troubleshooting.md describes"
)
_IFF_UP = 1  # from linux/if.h
_HEADER_BYTES = 28  # the IP and ICMP headers


class State(TypedDict):
    """This node's overlay address and MTU, the interfaces that are down, and the peers it has routes to."""

    has_lease: bool  # whether flannel has assigned an IPv4 subnet to this node
    address: str
    mtu: int
    down: list[str]
    routes: list[str]


def state(addresses: Sequence[Address], disk: Disk) -> State:
    local = next((address for address in addresses if address["interface"] == INTERFACE), None)
    flags = {name: disk.read(f"/sys/class/net/{name}/flags").strip() for name in (INTERFACE, BRIDGE)}
    return {
        "has_lease": "FLANNEL_SUBNET=" in disk.read(LEASE),
        "address": local["address"] if local else "",
        "mtu": local["mtu"] if local else 0,
        "down": [name for name, value in flags.items() if value and not int(value, 16) & _IFF_UP],
        "routes": neighbours(disk),
    }


def neighbours(disk: Disk) -> list[str]:
    """The addresses of other nodes in the pod network, from /proc/net/route (proc(5))."""
    rows = [line.split() for line in disk.read("/proc/net/route").splitlines()]
    gateways = {row[2] for row in rows if row[:1] == [INTERFACE]} - {"00000000"}
    return sorted(socket.inet_ntoa(struct.pack("=L", int(gateway, 16))) for gateway in gateways)


def peers_to_probe(peers: list[str], local_addresses: list[str]) -> list[str]:
    """The peers to probe: the next three in address order, so that every node is probed by some other node."""
    following = [address for address in peers if address > min(local_addresses, default="")]
    return [*following, *(address for address in peers if address not in following)][:MAX_PEERS]


def is_reachable(runner: Runner, address: str, port: int = CLOSED_PORT) -> bool:
    """Whether the address is reachable by TCP or ICMP. A firewall may block one of them."""
    return tcp.connect(address, port, TIMEOUT_SECONDS) in ("", tcp.REFUSED) or pings(runner, address)


def pings(runner: Runner, address: str, *options: str) -> bool:
    return runner.run(["ping", "-c", "1", "-W", "1", *options, address], timeout=5).ok


def lost_protocol(address: str, port: int = CLOSED_PORT) -> str:
    """The first of TCP and UDP that gets no response, or "". A refusal is a response."""
    if tcp.connect(address, port, TIMEOUT_SECONDS) not in ("", tcp.REFUSED):
        return "TCP"
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as stream:
        stream.settimeout(TIMEOUT_SECONDS / 2)
        for _attempt in range(2):
            try:
                stream.connect((address, port))
                stream.send(b"probe")
                stream.recv(1)
            except OSError as error:
                if not isinstance(error, ConnectionRefusedError):
                    continue
            return ""
    return "UDP"


def passes_full_mtu(runner: Runner, address: str, mtu: int) -> bool:
    """Whether a packet of the full MTU arrives. Also true if the peer does not respond to ping at all."""

    def ping(size: int) -> bool:
        return pings(runner, address, "-M", "do", "-s", str(size))

    # Try twice, because a single packet may be lost.
    return ping(mtu - _HEADER_BYTES) or ping(mtu - _HEADER_BYTES) or not ping(0)
