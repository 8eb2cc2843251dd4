# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derives the Kubernetes API endpoint from the inventory."""

from collections.abc import Container, Mapping
from typing import NamedTuple

from ...module_utils._core.addresses import join_host_port
from .._inventory.model import Inventory, parse_address
from .model import Backend

USER = "user"  # set in kube_api_endpoint
VIP = "vip"  # keepalived's virtual IP
LOAD_BALANCER = "load_balancer"  # haproxy on the first load balancer
LOCAL = "local"  # haproxy on 127.0.0.1 of every node
DIRECT = "direct"  # the API server of a single control plane


class Endpoint(NamedTuple):
    """An endpoint: its kind, its host (a name or an address without brackets) and its port."""

    kind: str
    host: str
    port: int

    def __str__(self) -> str:
        return join_host_port(self.host, self.port)


class BadPort(ValueError):
    """An endpoint with an invalid port."""


def split_host_port(value: str) -> tuple[str, int]:
    """Parse ``name:6443``, ``10.0.0.1:6443`` or ``[fd00::1]:6443``.

    Raises BadPort for an invalid port, and ValueError for any other error.
    """
    if "/" in value:
        raise ValueError("contains a scheme or path, but only host:port is allowed")
    if "," in value:
        raise ValueError("lists several endpoints, but only one host:port (your load balancer) is allowed")
    host, colon, port = value.rpartition(":")
    if not colon or not host:
        raise ValueError("is not of the form host:port")
    if host.startswith("[") and host.endswith("]"):
        host = host[1:-1]
        if ":" not in host:
            raise ValueError("has brackets around a host that is not an IPv6 address")
    elif ":" in host:
        raise ValueError("is missing the brackets around its IPv6 address ([address]:port)")
    if not (port.isascii() and port.isdigit()) or not 1 <= int(port) <= 65535:
        raise BadPort("has an invalid port (must be 1-65535)")
    return host, int(port)


def kind_of(inventory: Inventory) -> str:
    if inventory.text("kube_api_endpoint"):
        return USER
    if inventory.load_balancers:
        return VIP if inventory.text("kube_api_vip") else LOAD_BALANCER
    has_several = len(inventory.groups.get("kube_control_plane", ())) > 1  # lost ones count
    return LOCAL if has_several or inventory.flag("kube_api_on_localhost") else DIRECT


def decide(inventory: Inventory, addresses: Mapping[str, str], first: str) -> Endpoint:
    """The endpoint of the cluster.

    `addresses` has the known node IPs by host, `first` is the first control plane. If the address is not known
    yet, the endpoint's host is "". Raises ValueError if kube_api_endpoint is not host:port.
    """
    kind = kind_of(inventory)
    if kind == USER:
        return Endpoint(kind, *split_host_port(inventory.text("kube_api_endpoint")))
    if kind == DIRECT:
        return Endpoint(kind, addresses.get(first, ""), inventory.number("kube_api_port"))
    if kind == LOAD_BALANCER:
        return Endpoint(kind, addresses.get(inventory.load_balancers[0], ""), haproxy_port(inventory, kind))
    return Endpoint(kind, inventory.text("kube_api_vip") if kind == VIP else "127.0.0.1", haproxy_port(inventory, kind))


def haproxy_port(inventory: Inventory, kind: str) -> int:
    return inventory.number("kube_local_load_balancer_port" if kind == LOCAL else "kube_load_balancer_port")


def admin_host(inventory: Inventory, reachable: Container[str]) -> str:
    """The control plane from which the admin kubeconfig is fetched, "" if none was reached.

    It is the first in the group, even if it has not joined yet, so that every run fetches the same file.
    """
    return next((host for host in inventory.control_planes if host in reachable), "")


def admin_kubeconfig_endpoint(
    inventory: Inventory, endpoint: Endpoint, addresses: Mapping[str, str], host: str
) -> Endpoint:
    """The endpoint in the admin kubeconfig: by default the cluster's, unless that is the node-local haproxy."""
    if configured := _kubeconfig_endpoint(inventory):
        return configured
    if endpoint.kind != LOCAL:
        return endpoint
    return Endpoint(DIRECT, addresses.get(host, ""), inventory.number("kube_api_port"))


def _kubeconfig_endpoint(inventory: Inventory) -> Endpoint | None:
    try:
        return Endpoint(USER, *split_host_port(inventory.text("kube_kubeconfig_endpoint")))
    except ValueError:  # it is unset, or a check reports it
        return None


def extra_sans(inventory: Inventory) -> list[str]:
    """The SANs that the inventory adds to the API server certificates."""
    configured = _kubeconfig_endpoint(inventory)
    return inventory.strings("kube_cert_extra_sans") + ([configured.host] if configured else [])


def kubeconfig_hints(inventory: Inventory, addresses: Mapping[str, str], host: str) -> list[str]:
    """Advice if the kubeconfig has an address in the nodes' network, but Ansible reaches `host` in another one."""
    if _kubeconfig_endpoint(inventory) or kind_of(inventory) == USER:
        return []
    target = parse_address(inventory.plain_text(host, "ansible_host") or host)
    if target is None or target.is_loopback or target == parse_address(addresses.get(host, "")):
        return []
    return ["set kube_kubeconfig_endpoint if kubectl cannot reach the nodes' network"]


def backends(inventory: Inventory, addresses: Mapping[str, str]) -> list[Backend]:
    """haproxy's backends: all control planes, including those that have not joined yet (see kubeadm#1353)."""
    port = inventory.number("kube_api_port")
    return [
        {"name": inventory.node_name(host), "address": addresses.get(host, ""), "port": port}
        for host in inventory.control_planes
    ]


def is_loopback(host: str) -> bool:
    address = parse_address(host)
    return host == "localhost" or (address is not None and address.is_loopback)
