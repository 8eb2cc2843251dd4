# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One network per cluster, in a subnet that nothing else on the machine uses."""

import json
from collections.abc import Iterable
from ipaddress import IPv4Network, ip_address

from lab import isolation
from lab.errors import LabError
from lab.podman import LABEL, listed, podman, try_podman
from lab.process import attempt, run
from lab.topology import GATEWAY_HOST, address, ipv6_network

# Avoids the pod CIDR 10.244.0.0/16, the Service CIDR 10.96.0.0/12 and podman's 10.88.0.0/16.
_RANGE = IPv4Network("10.77.0.0/16")


def network_name(cluster: str) -> str:
    """Return the name of the cluster's podman network."""
    return f"quorum-{cluster}"


def free_network(used: Iterable[IPv4Network]) -> IPv4Network:
    """Return the first /24 of the lab's range that overlaps nothing in use."""
    taken = list(used)
    for candidate in _RANGE.subnets(new_prefix=24):
        if not any(candidate.overlaps(other) for other in taken):
            return candidate
    raise LabError(f"all of {_RANGE} is in use", "Remove unused clusters: python -m lab status")


def free() -> IPv4Network:
    """Return a /24 of the lab's range that nothing on this machine uses now."""
    return free_network(_in_use())


def ensure(cluster: str, *, dual_stack: bool) -> IPv4Network:
    """Return the cluster's network, creating it if necessary, optionally with IPv6."""
    network = find(cluster)
    if network is None:
        network = free()
        options = ["--disable-dns", "--label", f"{LABEL}={cluster}", "--opt", f"mtu={_mtu()}"]
        more = ["--ipv6", "--subnet", str(ipv6_network(network))] if dual_stack else []
        podman("network", "create", *options, "--subnet", str(network), *more, network_name(cluster))
    return network


def second(cluster: str) -> str:
    """Return the name under which the other functions know a cluster's second network. No cluster can have it."""
    return f"{cluster}.second"


def ensure_second(cluster: str) -> IPv4Network:
    """Return the cluster's second network, creating it if necessary. It leads to this machine, and no further."""
    name = second(cluster)
    network = find(name)
    if network is None:
        network = free()
        options = [
            "--internal",
            "--disable-dns",
            "--label",
            f"{LABEL}={name}",
            "--gateway",
            address(network, GATEWAY_HOST),
        ]
        podman("network", "create", *options, "--subnet", str(network), network_name(name))
    isolation.restrict(bridge(name), [], dual_stack=False)
    return network


def connect_second(cluster: str, container: str, ip: str) -> None:
    """Give a container an interface in the cluster's second network, unless it has one."""
    name = network_name(second(cluster))
    if name not in json.loads(podman("inspect", "--format={{json .NetworkSettings.Networks}}", container)):
        podman("network", "connect", "--ip", ip, "--mac-address", mac_address(ip), name, container)


def mac_address(ip: str) -> str:
    """Return a MAC address for an IP address. With a new one, a node is unreachable until ARP caches expire."""
    return "02:00:" + ip_address(ip).packed[-4:].hex(":")


def find(cluster: str) -> IPv4Network | None:
    """Return the cluster's network if it exists."""
    found = try_podman("network", "inspect", network_name(cluster))
    if found.returncode != 0:
        return None
    subnets = [subnet["subnet"] for subnet in json.loads(found.stdout)[0]["subnets"]]
    return next(IPv4Network(subnet) for subnet in subnets if ":" not in subnet)


def bridge(cluster: str) -> str:
    """Return the name of the bridge of the cluster's network, "" if there is no such network."""
    return next((str(network["network_interface"]) for network in listed(("network", "ls"), cluster)), "")


def remove(cluster: str) -> None:
    """Remove the cluster's networks if they are ours, their routing rules, and bridges that a killed podman left."""
    for network in (*listed(("network", "ls"), cluster), *listed(("network", "ls"), second(cluster))):
        isolation.release(network["network_interface"])  # first: the next network may get the same bridge
        podman("network", "rm", "--force", network["name"])
        attempt(["ip", "link", "delete", "dev", network["network_interface"], "type", "bridge"])


def _in_use() -> list[IPv4Network]:
    routes = json.loads(run(["ip", "-json", "-4", "route", "show"]) or "[]")
    used = [IPv4Network(route["dst"]) for route in routes if route["dst"] != "default"]
    for network in json.loads(podman("network", "ls", "--format", "json") or "[]"):
        used += [IPv4Network(subnet["subnet"]) for subnet in network.get("subnets", []) if ":" not in subnet["subnet"]]
    return used


def _mtu() -> int:
    """Return the MTU of the uplink, which would drop larger packets from nodes."""
    routes = json.loads(run(["ip", "-json", "-4", "route", "show", "default"]) or "[]")
    if not routes:
        return 1500
    links = json.loads(run(["ip", "-json", "link", "show", "dev", routes[0]["dev"]]))
    return int(links[0]["mtu"])
