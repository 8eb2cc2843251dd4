# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds `no_proxy` for hosts behind an HTTP proxy."""

import ipaddress
from collections.abc import Collection, Iterable

from ...module_utils._facts.model import Address
from .._inventory.model import Inventory, IPNetwork, parse_address, split_list

_ASSUMED_PREFIX = {4: 24, 6: 64}
"""The prefix length assumed for other hosts' subnets, by IP version."""


def networks(addresses: Iterable[str]) -> set[IPNetwork]:
    """The subnets that contain these addresses."""
    ips = (parse_address(text) for text in set(addresses))
    return {ipaddress.ip_network((one, _ASSUMED_PREFIX[one.version]), strict=False) for one in ips if one}


def no_proxy(
    inventory: Inventory, host: str, node_ips: Iterable[Address | None], subnets: Collection[IPNetwork], endpoint: str
) -> str:
    """The value of `no_proxy` on this host, "" if it has no proxy: the cluster's addresses, and kube_no_proxy.

    Subnets are listed instead of single hosts. Otherwise every new node would change the value, and containerd would
    restart on all nodes.
    """
    if not (inventory.text("kube_http_proxy", host) or inventory.text("kube_https_proxy", host)):
        return ""
    host_subnets = [ipaddress.ip_network((one.address, one.prefix), strict=False) for one in node_ips if one]
    cidrs = [*host_subnets, *subnets, *inventory.pod_networks(), *inventory.service_networks()]
    ipv4 = ipaddress.collapse_addresses(one for one in cidrs if isinstance(one, ipaddress.IPv4Network))
    ipv6 = ipaddress.collapse_addresses(one for one in cidrs if isinstance(one, ipaddress.IPv6Network))
    merged = [*map(str, ipv4), *map(str, ipv6)]
    entries = ["localhost", "127.0.0.0/8", "::1", *merged, endpoint, ".svc", f".{inventory.text('kube_dns_domain')}"]
    return ",".join(dict.fromkeys(filter(None, entries + split_list(inventory.text("kube_no_proxy", host)))))
