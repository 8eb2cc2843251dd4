# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Each host's node IPs. They are read from a joined host or from the cluster, and chosen only for a new host."""

import ipaddress
import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from urllib.parse import urlsplit

from ...module_utils._core.addresses import canonical
from ...module_utils._facts.model import Address, HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory, IPNetwork, parse_address, split_list
from .endpoint import LOAD_BALANCER, kind_of
from .sans import endpoint_host, endpoint_sans

#: Prefixes of the interfaces that CNI plugins and kube-proxy create.
POD_INTERFACES = (
    *("cni", "flannel", "cali", "vxlan.calico", "vxlan-v6.calico", "tunl", "cilium", "lxc", "weave", "kube-", "veth"),
    "nodelocaldns",
)
# The NAT bridges of Docker, podman, libvirt and LXD. Administrators name their own bridges br0 or br-lan.
_NAT_BRIDGE = re.compile(r"docker|br-[0-9a-f]{12}$|podman|virbr|lxdbr|incusbr")


def of_hosts(inventory: Inventory, facts: Mapping[str, HostFacts]) -> dict[str, list[str]]:
    """Each host's node IPs, one for each IP family. The list is empty if none is found or the choice is ambiguous."""
    site = _Site(inventory, facts)
    return {host: site.with_other_family(host, site.settled[host] or site.choose(host)) for host in inventory.hosts}


def _joined_with(facts: HostFacts) -> list[str]:
    """The addresses in the host's own configuration: that of its API server and kubelet, or of its etcd member."""
    member = facts.etcd_member["address"] if facts.etcd_member else ""
    return [one for one in (facts.configured_node_ip, *facts.kubelet_node_ips, member) if one]


def _family(text: str) -> int:
    return 6 if ":" in text else 4


def _subnet(address: Address) -> IPNetwork:
    return ipaddress.ip_network((address.address, address.prefix), strict=False)


class _Site:
    """The indexes over all hosts, which are built once."""

    def __init__(self, inventory: Inventory, facts: Mapping[str, HostFacts]) -> None:
        self._inventory, self._facts = inventory, facts
        self._nodes = frozenset(inventory.nodes)
        self._families = [network.version for network in inventory.pod_networks()]
        servers = [facts[host] for host in inventory.control_planes if host in facts]
        self._server = next((one for one in servers if one.cluster_nodes), next(iter(servers), HostFacts()))
        #: The addresses that need no choice.
        self.settled = {
            host: self._joined(host) or self._explicit(host) or self._recorded(host) for host in inventory.hosts
        }

    def _explicit(self, host: str) -> list[str]:
        return split_list(self._inventory.text("kube_node_ip", host))

    def _joined(self, host: str) -> list[str]:
        """The addresses that the host joined with and still has. E1035 reports a node that has lost its address."""
        facts = self._facts.get(host)
        if facts is None:
            return [one for one in self._members.get(self._inventory.node_name(host), ()) if not self._owners[one]]
        if not (facts.state == COMPLETE or facts.etcd_member or (facts.data_loss and not self._explicit(host))):
            return []  # it is reset before it joins
        configured = _joined_with(facts)
        own = [one for one in configured if facts.interface_of(one) or not facts.addresses]
        if not own or own[0] != configured[0]:
            return []
        others = [one for one in (*own, *self._explicit(host)) if _family(one) != _family(own[0])]
        return [own[0], *others[:1]]

    def _recorded(self, host: str) -> list[str]:
        """The address by which the cluster knows a host that is unreachable, reinstalled, or has no --node-ip."""
        name, facts = self._inventory.node_name(host), self._facts.get(host)
        known = [*self._members.get(name, ()), *self._internal_ips.get(name, ())]
        known += self._balancer_sans(host) if host in self._inventory.load_balancers else []
        if facts is None:
            return [one for one in known if not self._owners[one]][:1]
        usable = {one.address for one in self._usable(facts)} if known else ()
        return [one for one in known if one in usable][:1]

    def _balancer_sans(self, host: str) -> list[str]:
        """The API server's SANs that may be a load balancer's address, the most likely first.

        `api_server_sans` puts the address after the host's name, unless it is already listed as the endpoint.
        """
        sans, inventory = self._sans, self._inventory
        if canonical(host) not in sans:
            return []
        declared = [one for one in map(canonical, inventory.declared_addresses(host)) if one in sans]
        as_endpoint = sans[:1] if kind_of(inventory) == LOAD_BALANCER else ()
        after_name = sans[sans.index(canonical(host)) + 1 :][:1]
        return _ips((*as_endpoint, *declared, *after_name, *(sans if host in self._facts else ())))

    def choose(self, host: str) -> list[str]:
        """The address for a new host. Each hint narrows its addresses down, unless none of them matches."""
        facts = self._facts.get(host)
        candidates = self._usable(facts) if facts else []
        for hint in self._hints(host, facts) if facts and len(candidates) > 1 else ():
            candidates = list(filter(hint, candidates)) or candidates
        return [candidates[0].address] if len(candidates) == 1 else self._inventory.declared_addresses(host)

    def _hints(self, host: str, facts: HostFacts) -> Iterable[Callable[[Address], bool]]:
        inventory = self._inventory
        resolved = facts.resolved or {}
        is_endpoint = host in inventory.load_balancers and kind_of(inventory) == LOAD_BALANCER
        declared = {canonical(one) for one in inventory.declared_addresses(host)}
        yield lambda one: host not in self._nodes or _family(one.address) in self._families
        yield lambda one: is_endpoint and one.address in self._endpoints
        yield lambda one: _subnet(one) in self._cluster_subnets
        yield lambda one: one.address in declared
        yield lambda one: one.address in resolved.get(inventory.plain_text(host, "ansible_host"), ())
        yield lambda one: one.address in resolved.get(host, ())
        yield lambda one: self._owners[one.address] == 1  # all VMs behind a hypervisor's NAT have the same address
        yield lambda one: self._families[:1] == [_family(one.address)]
        yield lambda one: self._vip is not None and self._vip in _subnet(one)
        yield lambda one: one.address == facts.ssh_address
        yield lambda one: any(route["interface"] == one.interface for route in facts.default_routes or ())

    def with_other_family(self, host: str, node_ips: list[str]) -> list[str]:
        """For dual stack, add an address of the other IP family if the same interface has exactly one."""
        facts = self._facts.get(host)
        if facts is None or len(node_ips) != 1 or len(set(self._families)) != 2:
            return node_ips
        primary = facts.interface_of(node_ips[0])
        others = [
            one.address
            for one in self._usable(facts)
            if primary and one.interface == primary.interface and _family(one.address) != _family(node_ips[0])
        ]
        return node_ips + (others if len(others) == 1 else [])

    def _usable(self, facts: HostFacts) -> list[Address]:
        """The addresses that belong to the machine itself, and that other machines can reach."""
        instances = facts.existing_setup.keepalived.values() if facts.existing_setup else ()
        listeners = facts.load_balancer["addresses"] if facts.load_balancer else ()
        virtual = (self._inventory.text("kube_api_vip"), *listeners, *(one for vips in instances for one in vips))
        vips = {parse_address(one.partition("/")[0]) for one in virtual}
        return [
            one
            for one in facts.addresses or ()
            if one.ip
            and not (one.ip.is_loopback or one.ip.is_link_local or one.ip in vips)
            and not (one.interface.startswith(POD_INTERFACES) or _NAT_BRIDGE.match(one.interface))
        ]

    @cached_property
    def _vip(self) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
        """The VIP, if it has to be in the subnet of the load balancers' node IPs."""
        has_interface = self._inventory.text("kube_api_vip_interface")
        return None if has_interface else parse_address(self._inventory.text("kube_api_vip"))

    @cached_property
    def _members(self) -> dict[str, list[str]]:
        members = self._server.etcd_members
        return {one["name"]: _ips(urlsplit(url).hostname for url in one["peer_urls"])[:1] for one in members}

    @cached_property
    def _internal_ips(self) -> dict[str, list[str]]:
        """Without --node-ip, kubelets behind a hypervisor's NAT all report the same address, which identifies none."""
        nodes = self._server.cluster_nodes
        counts = Counter(node["internal_ip"] for node in nodes)
        return {node["name"]: _ips([node["internal_ip"]]) for node in nodes if counts[node["internal_ip"]] == 1}

    @cached_property
    def _sans(self) -> Sequence[str]:
        return endpoint_sans(drift.certificate_names(self._server.cluster_configuration))

    @cached_property
    def _endpoints(self) -> set[str]:
        """The hosts in all kubeconfigs, which are known even while the API is down."""
        return {endpoint_host(one) for facts in self._facts.values() for one in facts.endpoints.values()}

    @cached_property
    def _owners(self) -> Counter[str]:
        return Counter(one.address for facts in self._facts.values() for one in facts.addresses or ())

    @cached_property
    def _cluster_subnets(self) -> set[IPNetwork]:
        """The subnets of the joined hosts whose address is not in the inventory. New hosts are reached as they are."""
        links = (
            self._facts[host].interface_of(ips[0])
            for host, ips in self.settled.items()
            if ips and host in self._facts and ips[0] not in self._inventory.declared_addresses(host)
        )
        return {_subnet(link) for link in links if link}


def _ips(texts: Iterable[str | None]) -> list[str]:
    return [text for text in texts if text and parse_address(text)]
