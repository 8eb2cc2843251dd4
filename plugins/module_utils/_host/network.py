# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Network facts of a host: IP addresses, resolvers, name resolution and listening ports."""

from __future__ import annotations

import json
import os
import re
import socket
from collections.abc import Sequence
from typing import TypedDict

from .._core.disk import Disk
from .._core.runner import Runner

SYSTEMD_STUB = "127.0.0.53"
RESOLVER_FILE = "/etc/resolv.conf"
SYSTEMD_RESOLVER_FILE = "/run/systemd/resolve/resolv.conf"
_RTF_ADDRCONF = 0x00040000  # route learned from a router advertisement (linux/ipv6_route.h)
_ACCEPT_RA = re.compile(r"^net/ipv6/conf/(.+)/accept_ra = 2$", re.MULTILINE)
_SSH_CONNECTION = re.compile(r"(?:^|\0)SSH_CONNECTION=\S+ \d+ (\S+) \d+")
_PARENT = re.compile(r"^PPid:\s*(\d+)", re.MULTILINE)
_PROCESS = re.compile(r'\("([^"]+)",pid=(\d+)')


class Address(TypedDict):
    """An IP address of an interface."""

    interface: str
    address: str
    prefix: int
    mtu: int


class DefaultRoute(TypedDict):
    """The interface of a default route, and its IP version."""

    interface: str
    family: int


class Listener(TypedDict):
    """The process that listens on a TCP port, its systemd unit, and the local addresses."""

    process: str
    pid: int
    addresses: list[str]
    unit: str


def addresses(runner: Runner) -> list[Address]:
    """The addresses of all interfaces, except loopback and link-local addresses."""
    return parse_addresses(runner.run(["ip", "-json", "address", "show"], timeout=10).stdout)


def parse_addresses(text: str) -> list[Address]:
    """Parse the output of ``ip -json address show``."""
    try:
        interfaces = json.loads(text)
    except ValueError:
        return []
    return [
        Address(
            interface=interface.get("ifname", ""),
            address=address["local"],
            prefix=address.get("prefixlen", 0),
            mtu=interface.get("mtu", 0),
        )
        for interface in interfaces
        for address in interface.get("addr_info", [])
        if address.get("scope") not in ("host", "link") and address.get("local")
    ]


def default_routes(runner: Runner) -> list[DefaultRoute]:
    """The default routes of the main table. Raises OSError if they are unknown."""
    routes = []
    for family in (4, 6):
        result = runner.run(["ip", "-json", f"-{family}", "route", "show", "default"], timeout=10)
        if not result.ok and family == 4:  # IPv6 may be disabled
            raise OSError(f"ip route failed: {result.reason()}")
        for route in json.loads(result.stdout or "[]"):
            hops = route.get("nexthops", [route]) if route.get("type", "unicast") == "unicast" else []
            routes += [DefaultRoute(interface=hop.get("dev", ""), family=family) for hop in hops]
    return routes


def ssh_address(disk: Disk, pid: int | None = None) -> str:
    """The address at which SSH has reached this host, "" if unknown. Behind sudo, only a parent process has it."""
    pid = os.getpid() if pid is None else pid
    while pid > 1:
        if found := _SSH_CONNECTION.search(disk.read(f"/proc/{pid}/environ")):
            return found[1]
        parent = _PARENT.search(disk.read(f"/proc/{pid}/status"))
        pid = int(parent[1]) if parent else 0
    return ""


def router_interfaces(disk: Disk) -> list[str]:
    """The interfaces that have IPv6 routes from router advertisements.

    Interfaces that the node role has already configured for them are included, because such routes can lapse briefly.
    """
    routes = [line.split() for line in disk.read("/proc/net/ipv6_route").splitlines()]
    learned = {words[9] for words in routes if len(words) == 10 and int(words[8], 16) & _RTF_ADDRCONF}
    configured = _ACCEPT_RA.findall(disk.read("/etc/sysctl.d/90-kubernetes-routers.conf"))
    return sorted(learned.union(name for name in configured if disk.exists(f"/proc/sys/net/ipv6/conf/{name}")))


def resolvers(disk: Disk) -> list[str]:
    """The name servers in use. With systemd-resolved, its upstream servers."""
    servers = _name_servers(disk.read(RESOLVER_FILE))
    if servers == [SYSTEMD_STUB]:
        return _name_servers(disk.read(SYSTEMD_RESOLVER_FILE)) or servers
    return servers


def resolver_file(runner: Runner) -> str:
    """The file that kubeadm sets as the kubelet's resolvConf on this host."""
    uses_systemd = runner.run(["systemctl", "is-active", "--quiet", "systemd-resolved.service"], timeout=30).ok
    return SYSTEMD_RESOLVER_FILE if uses_systemd else RESOLVER_FILE


def resolver_files(disk: Disk, custom_path: str) -> dict[str, list[str]]:
    """The name servers in each file that the kubelet may use as resolvConf, including the user's `custom_path`."""
    paths = (RESOLVER_FILE, SYSTEMD_RESOLVER_FILE, *([custom_path] if custom_path else []))
    return {path: _name_servers(disk.read(path)) for path in paths if disk.exists(path)}


def _name_servers(text: str) -> list[str]:
    lines = (line.split() for line in text.splitlines())
    return [words[1] for words in lines if len(words) > 1 and words[0] == "nameserver"]


def resolve(name: str) -> list[str]:
    """The sorted addresses that a name resolves to on this host."""
    try:
        answers = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError):
        return []
    return sorted({str(answer[4][0]) for answer in answers})


def listening(runner: Runner, disk: Disk, ports: Sequence[int], strict: bool = False) -> dict[str, Listener]:
    """The listener on each of these TCP ports that has one. With `strict`, raises OSError if ss fails."""
    result = runner.run(["ss", "-Hltnp"], timeout=10)
    if strict and not result.ok:
        raise OSError(f"ss failed: {result.reason()}")
    port_names = {str(port) for port in ports}
    listeners = {port: listener for port, listener in parse_listening(result.stdout).items() if port in port_names}
    for listener in listeners.values():
        listener["unit"] = unit_of(disk.read(f"/proc/{listener['pid']}/cgroup"))
    return listeners


def parse_listening(text: str) -> dict[str, Listener]:
    """Parse the output of ``ss -Hltnp`` into listeners by port. It does not show their units."""
    found: dict[str, Listener] = {}
    for line in text.splitlines():
        words = line.split()
        if len(words) < 4 or ":" not in words[3]:
            continue
        address, _separator, port = words[3].rpartition(":")
        owner = _PROCESS.search(line)
        entry = found.setdefault(port, Listener(process="", pid=0, addresses=[], unit=""))
        if owner:
            entry["process"], entry["pid"] = owner[1], int(owner[2])
        entry["addresses"].append(address.split("%")[0].strip("[]"))
    return found


def unit_of(cgroup: str) -> str:
    """The systemd service of a process from /proc/PID/cgroup, "" for one in a container or a session."""
    for line in cgroup.splitlines():
        names = [name for name in line.split(":")[-1].split("/") if name.endswith(".service")]
        if names and "kubepods" not in line:
            return names[-1]
    return ""
