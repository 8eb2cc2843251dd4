# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Tests the flannel overlay network between this node and its peers, which are taken from the routing table."""

from __future__ import annotations

import socket
import struct
from collections.abc import Sequence
from typing import TypedDict

from ..core.disk import Disk
from ..core.runner import Runner
from .network import Address

INTERFACE = "flannel.1"
BRIDGE = "cni0"
LEASE = "/run/flannel/subnet.env"
#: Nothing listens on this port, so the peer refuses at once and no service logs the connection.
CLOSED_PORT = 9
SECONDS = 2.0
MAX_PEERS = 3
_UP = 1  # IFF_UP of linux/if.h
_HEADERS = 28  # IP and ICMP, in bytes


class State(TypedDict):
    """This node's overlay address (`own`) and MTU, the interfaces that are down, and the peers it has routes to."""

    own: str
    mtu: int
    down: list[str]
    routes: list[str]


def state(addresses: Sequence[Address], disk: Disk) -> State:
    """The state of the overlay network on this node."""
    own = next((address for address in addresses if address["interface"] == INTERFACE), None)
    flags = {name: disk.read(f"/sys/class/net/{name}/flags").strip() for name in (INTERFACE, BRIDGE)}
    return {
        "own": own["address"] if own else "",
        "mtu": own["mtu"] if own else 0,
        "down": [name for name, value in flags.items() if value and not int(value, 16) & _UP],
        "routes": neighbours(disk),
    }


def neighbours(disk: Disk) -> list[str]:
    """The addresses of other nodes in the pod network, from /proc/net/route (proc(5))."""
    rows = [line.split() for line in disk.read("/proc/net/route").splitlines()]
    gateways = {row[2] for row in rows if row[:1] == [INTERFACE]} - {"00000000"}
    return sorted(socket.inet_ntoa(struct.pack("=L", int(gateway, 16))) for gateway in gateways)


def peers_to_probe(others: list[str], own: list[str]) -> list[str]:
    """The peers to probe: the next three in address order, so that every node is probed by some other node."""
    after = [address for address in others if address > min(own, default="")]
    return [*after, *(address for address in others if address not in after)][:MAX_PEERS]


def reaches(runner: Runner, address: str, port: int = CLOSED_PORT, seconds: float = SECONDS) -> bool:
    """Whether the address is reachable by TCP or ICMP. A firewall may block one of them."""
    try:
        with socket.create_connection((address, port), timeout=seconds):
            return True
    except ConnectionRefusedError:
        return True
    except OSError:
        return runner.run(["ping", "-c", "1", "-W", "1", address], timeout=5).ok


def passes_full_mtu(runner: Runner, address: str, mtu: int) -> bool:
    """Whether a packet of the full MTU arrives. Also true if the peer does not respond to ping at all."""

    def ping(size: int) -> bool:
        return runner.run(["ping", "-c", "1", "-W", "1", "-M", "do", "-s", str(size), address], timeout=5).ok

    return ping(mtu - _HEADERS) or ping(mtu - _HEADERS) or not ping(0)
