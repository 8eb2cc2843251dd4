# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cluster's address space: the pod and service CIDRs, addresses that must stay outside them, and free CIDRs.

The limits are kubeadm's: a service CIDR has at least 10 addresses and at most 20 host bits, and the node CIDR mask is
at most 16 bits longer than the pod CIDR's prefix.
"""

import ipaddress
import re
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache
from itertools import islice
from typing import NamedTuple

from ...module_utils._facts.model import HostFacts
from .._inventory.model import Inventory, IPAddress, IPNetwork, parse_address, split_list
from .._inventory.variables import CIDR_VARIABLES, default_of
from .common import nested

POD, SERVICE = CIDR_VARIABLES
SERVICE_LENGTHS = {4: (12, 28), 6: (108, 124)}
NODE_MASKS = {4: "kube_node_cidr_mask", 6: "kube_node_cidr_mask_ipv6"}
MAX_MASK_DIFFERENCE = 16
DEFAULT_PODS = 110
RESERVED = tuple(
    ipaddress.ip_network(text)
    for text in ("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4", "::/127", "fe80::/10", "ff00::/8")
)

# Private CIDRs to suggest from, the usual ones first, and the prefix lengths to try.
_PRIVATE_CIDRS = {
    (POD, 4): (("10.244.0.0/16", "10.128.0.0/9", "100.64.0.0/10", "172.16.0.0/12", "10.0.0.0/9"), (16, 14, 12)),
    (POD, 6): (("fd00:10:244::/56", "fd00:10::/32"), (56, 52, 48)),
    (SERVICE, 4): (("10.96.0.0/12", "10.112.0.0/12", "10.128.0.0/9", "100.64.0.0/10", "10.0.0.0/9"), (12, 16, 20)),
    (SERVICE, 6): (("fd00:10:96::/112", "fd00:10:97::/104"), (112,)),
}
# Variables that point to servers which nodes must reach before the pod network is up.
_DOWNLOAD_VARIABLES = (
    *("kube_image_repository", "kube_flannel_image", "kube_flannel_cni_plugin_image", "kube_sandbox_image"),
    "kube_network_policies_image",
    *("kube_registry_mirrors", "kube_package_repository", "kube_package_key_url", "kube_containerd_repository"),
    *("kube_containerd_key_url", "kube_etcd_archive_url", "kube_http_proxy", "kube_https_proxy"),
)
_IP_ADDRESS = re.compile(r"(?:^|(?<=[/@' ]))(?:\[([0-9a-fA-F:.]+)\]|([0-9]+(?:\.[0-9]+){3}))(?=[:/' ]|$)")


def overlap(first: IPNetwork, second: IPNetwork) -> bool:
    """Whether two CIDRs overlap. They may be of different IP families."""
    if isinstance(first, ipaddress.IPv4Network):
        return isinstance(second, ipaddress.IPv4Network) and first.overlaps(second)
    return isinstance(second, ipaddress.IPv6Network) and first.overlaps(second)


def networks(inventory: Inventory, name: str) -> tuple[IPNetwork, ...]:
    """The CIDRs of kube_pod_subnet or kube_service_subnet."""
    return inventory.pod_networks() if name == POD else inventory.service_networks()


@lru_cache(maxsize=1024)
def _addresses_in(text: str) -> tuple[IPAddress, ...]:
    """The addresses in a URL, in `host:port`, in an image, or in a dict of these."""
    found = (parse_address(text), *(parse_address(match[1] or match[2]) for match in _IP_ADDRESS.finditer(text)))
    return tuple(address for address in found if address is not None)


def host_and_endpoint_addresses(inventory: Inventory) -> Iterator[tuple[str, IPAddress]]:
    """The addresses of the hosts and the API endpoint, each with its owner. They must be outside both CIDRs."""
    for host in inventory.hosts:
        addresses = map(parse_address, inventory.declared_addresses(host))
        yield from ((host, address) for address in addresses if address is not None)
    for name in ("kube_api_vip", "kube_api_endpoint"):
        yield from ((name, address) for address in _addresses_in(inventory.text(name)))


def other_host_addresses(inventory: Inventory) -> Iterator[tuple[str, IPAddress]]:
    """The addresses of the inventory's hosts that are not part of the cluster, each with its host."""
    members = set(inventory.hosts)
    for host in (host for host in inventory.groups.get("all", ()) if host not in members):
        address = parse_address(inventory.plain_text(host, "ansible_host") or host)
        if address is not None:
            yield host, address


class Use(NamedTuple):
    """An address that is not free, and why. `holder` is the host that has it on an interface, if any."""

    address: IPAddress
    description: str
    holder: str = ""
    is_name_server: bool = False


def gathered_uses(facts: Mapping[str, HostFacts]) -> Iterator[Use]:
    """The addresses that the facts show to be in use: those of interfaces, of IPv4 subnets, and of name servers."""
    subnets: dict[IPNetwork, None] = {}
    for host, host_facts in facts.items():
        # In IPVS mode, kube-proxy assigns the addresses of all Services to this interface.
        for one in (one for one in host_facts.addresses or () if one.interface != "kube-ipvs0"):
            if one.ip:
                yield Use(one.ip, f"the address of {host} on {one.interface}", host)
            if one.ip and one.ip.version == 4 and one.prefix < 31:  # RFC 3021
                subnets[ipaddress.ip_network((one.ip, one.prefix), strict=False)] = None
    for subnet in subnets:
        yield Use(subnet.network_address, f"the network address of {subnet}")
        yield Use(subnet.broadcast_address, f"the broadcast address of {subnet}")
    for host, host_facts in facts.items():
        for text in host_facts.resolvers or ():
            if address := parse_address(text):
                yield Use(address, f"a name server of {host}", is_name_server=True)


def sources(inventory: Inventory) -> Iterator[tuple[str, str, IPAddress]]:
    """The addresses of registries and repositories: variable, host, address."""
    for name in _DOWNLOAD_VARIABLES:
        for host in inventory.holders(name):
            value = inventory.host_value(host, name) if host else inventory.value(name)
            yield from ((name, host, address) for address in _addresses_in(str(value)))


def node_mask(inventory: Inventory, network: IPNetwork) -> int:
    """A node CIDR mask size with which a pod CIDR fits all nodes and their pods; 0 if there is none."""
    max_pods = nested(inventory.mapping("kube_kubelet_config"), "maxPods")
    pods = max_pods if isinstance(max_pods, int) and 0 < max_pods < 1 << 16 else DEFAULT_PODS
    shortest = network.prefixlen + max(1, (len(inventory.nodes) - 1).bit_length())
    longest = min(network.max_prefixlen - (pods + 1).bit_length(), network.prefixlen + MAX_MASK_DIFFERENCE)
    default_mask = int(str(default_of(NODE_MASKS[network.version])))
    # The mask is immutable, so if the default does not fit, choose the one that allows the most nodes.
    return (default_mask if shortest <= default_mask <= longest else longest) if shortest <= longest else 0


def _cidr_validator(inventory: Inventory, name: str) -> Callable[[IPNetwork], bool]:
    """A predicate: whether a CIDR is valid for the variable, given the other CIDR and the hosts' addresses."""
    taken = (*RESERVED, *networks(inventory, SERVICE if name == POD else POD))
    addresses = {address for _owner, address in host_and_endpoint_addresses(inventory)}

    def fits(network: IPNetwork) -> bool:
        if any(overlap(network, other) for other in taken) or any(address in network for address in addresses):
            return False
        if name == SERVICE:
            shortest, longest = SERVICE_LENGTHS[network.version]
            return shortest <= network.prefixlen <= longest
        difference = inventory.number(NODE_MASKS[network.version]) - network.prefixlen
        return 0 < difference <= MAX_MASK_DIFFERENCE and len(inventory.nodes) <= 1 << difference

    return fits


def _private_cidrs(name: str, family: int) -> Iterator[IPNetwork]:
    spaces, lengths = _PRIVATE_CIDRS[name, family]
    for length in lengths:
        for space in map(ipaddress.ip_network, spaces):
            if space.prefixlen <= length:
                yield from islice(space.subnets(new_prefix=length), 256)


def suggest_value(inventory: Inventory, name: str, part: str = "", preferred: str = "") -> str:
    """The variable's value with `part` replaced: by `preferred` if that fits, otherwise by a free CIDR.

    Returns "" if no CIDR fits.
    """
    try:
        network: IPNetwork | None = ipaddress.ip_network(preferred or part, strict=False)
    except ValueError:
        network = None
    other_cidrs = networks(inventory, SERVICE if name == POD else POD)
    family = next((other.version for other in ([network] if network else other_cidrs)), 4)
    candidates = (*([network] if network else []), *_private_cidrs(name, family))
    found = next(filter(_cidr_validator(inventory, name), candidates), None)
    parts = split_list(inventory.text(name)) if part else [part]
    return ",".join(str(found) if one == part else one for one in parts) if found else ""
