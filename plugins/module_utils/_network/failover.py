# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves the virtual IP away from a load balancer before it is taken out of service.

TCP connections do not survive the move: requests in flight would fail, and idle watches would hang until their next
ping. So the holder first ignores new connections, lets the requests in flight finish, and closes the rest. Clients
retransmit their SYN after a second, and then reach the new holder.
"""

from __future__ import annotations

import socket
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from ipaddress import ip_address, ip_interface

from .._core.addresses import join_host_port
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._host import network
from . import balancer_files, haproxy

#: A peer takes over within a second. The API is down until this time has passed if none does.
TAKEOVER_SECONDS = 10.0
IN_FLIGHT_SECONDS = 0.5
# IP_MINTTL and IPV6_MINHOPCOUNT of Linux (RFC 5082), which Python does not define.
_MINIMUM_TTL = {socket.AF_INET: (socket.IPPROTO_IP, 21), socket.AF_INET6: (socket.IPPROTO_IPV6, 73)}


def held_endpoints(runner: Runner, disk: Disk) -> list[str]:
    """The ``host:port`` of the API on each virtual IP that this host holds now."""
    listeners = balancer_files.read(disk)
    vips = [ip_interface(line.split()[0]).ip for line in listeners["addresses"] if not line.startswith(("#", "!"))]
    assigned = {ip_address(one["address"]) for one in network.addresses(runner)} if vips else set()
    ports = [bind.rpartition(":")[2] for bind in listeners["binds"][:1]]
    return [join_host_port(str(vip), port) for vip in vips if vip in assigned for port in ports]


def hand_over(
    runner: Runner, disk: Disk, peers: Sequence[str], api_problem: Callable[[str], str], check_mode: bool
) -> list[str]:
    """Move this host's virtual IPs to one of the `peers`, and return the endpoints that moved."""
    endpoints = held_endpoints(runner, disk)
    if not endpoints:
        return []
    problems = [api_problem(peer) for peer in peers]
    if all(problems):
        raise QuorumError(
            "E2805",
            f"no other load balancer can serve {endpoints[0]}: {'; '.join(problems) or 'none runs keepalived'}",
            "start haproxy and keepalived on another host of load_balancer (cluster.yml does that), then run again",
        )

    def endpoint_problem() -> str:
        return "it is still on this host" if held_endpoints(runner, disk) else api_problem(endpoints[0])

    if not check_mode:
        leave(runner, disk, endpoints, endpoint_problem)
        rejoin(runner)
    return endpoints


def leave(
    runner: Runner,
    disk: Disk,
    held: Sequence[str],
    endpoint_problem: Callable[[], str],
    timeout: float = TAKEOVER_SECONDS,
) -> None:
    """Stop keepalived, which hands the `held` endpoints over. Start it again and raise QuorumError if that fails."""
    with _quiesced(disk, held):
        _keepalived(runner, "stop")
    try:
        wait_until(
            endpoint_problem,
            lambda reason: [reason] if reason else [],
            timeout,
            "E2805",
            "repair keepalived on another load balancer (check.yml shows the cause), then run again",
            summary="this host keeps the virtual IP, because no other load balancer took it over",
        )
    except QuorumError:
        rejoin(runner)
        raise


def rejoin(runner: Runner) -> None:
    """Start keepalived. It does not take the virtual IP back from a healthy peer."""
    _keepalived(runner, "start")


@contextmanager
def ignoring_connections(endpoint: str) -> Iterator[None]:
    """Drop the SYNs to this ``host:port``. Established connections are not affected.

    The kernel prefers a socket on one address to haproxy's wildcard socket, and this one demands a TTL that clients do
    not use. Unlike a firewall rule, it cannot outlive the process.
    """
    host, _colon, port = endpoint.rpartition(":")
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    with socket.socket(family) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
        listener.setsockopt(*_MINIMUM_TTL[family], 255)
        listener.bind((host.strip("[]"), int(port)))
        listener.listen()
        yield


@contextmanager
def _quiesced(disk: Disk, endpoints: Sequence[str]) -> Iterator[None]:
    """Keep the virtual IPs of this host free of connections."""
    with ExitStack() as stack:
        if endpoints:
            with suppress(OSError, QuorumError):  # best effort: otherwise the new holder resets the connections
                for endpoint in endpoints:
                    stack.enter_context(ignoring_connections(endpoint))
                time.sleep(IN_FLIGHT_SECONDS)
                haproxy.close_connections(haproxy.connect_local(disk))
        yield


def _keepalived(runner: Runner, verb: str) -> None:
    run_checked(
        runner, ["systemctl", verb, "keepalived.service"], "E2805", "read journalctl -u keepalived", timeout=120
    )
