# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Turns the port table into the firewall rules of each host with `kube_firewall: open`, and adds its tunnel filter."""

from collections.abc import Callable, Iterator, Mapping
from urllib.parse import urlsplit

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._network.firewall_rules import Port, Request, fingerprint
from .._inventory.model import Inventory, parse_address
from . import load_balancer, ports
from .tunnel_filter import SENDERS, TunnelFilters

VARIABLE, API_CLIENTS = "kube_firewall", "kube_firewall_api_clients"


def is_enabled(inventory: Inventory, host: str) -> bool:
    """restore.yml replaces invalid values with their defaults, which must not be allowed in a firewall."""
    is_valid = not any(name in inventory.invalid for name in (API_CLIENTS, "kube_pod_subnet"))
    return is_valid and inventory.text(VARIABLE, host) == "open"


def managed_firewalls(inventory: Inventory, host: str, facts: HostFacts | None) -> list[str]:
    """The names of the host's firewalls in which ports are opened."""
    return facts.firewall["active"] if facts and facts.firewall and is_enabled(inventory, host) else []


class Firewalls:
    """`first` has the facts of the first control plane if the cluster exists. `node_ips` returns those of a host."""

    def __init__(
        self,
        inventory: Inventory,
        facts: Mapping[str, HostFacts],
        first: HostFacts | None,
        node_ips: Callable[[str], list[str]],
    ) -> None:
        self._inventory, self._facts, self._first, self._node_ips = inventory, facts, first, node_ips
        self._hosts = {kind: set(hosts) for kind, hosts in ports.host_groups(inventory).items()}
        cni_files = first.existing_setup.networks if first and first.existing_setup else ()
        self._flows = list(ports.flows(inventory, next(iter(cni_files), "")))
        is_used = any(managed_firewalls(inventory, host, one) for host, one in facts.items())
        # A rule that looks obsolete may be for an address that this run could not determine.
        is_new = not inventory.is_for_restore and all(one.state != COMPLETE for one in facts.values())
        self._knows_nodes = bool(first.cluster_nodes) if first else is_new
        self._knows_all = self._knows_nodes and all(host in facts and facts[host].addresses for host in inventory.hosts)
        self._tunnels = TunnelFilters(inventory, facts, first, node_ips, self._knows_all)
        self.sources = {SENDERS: self._tunnels.senders} if self._tunnels.lists_senders() else {}
        if is_used:
            members = list(self._members())
            for name in self._hosts:
                addresses = {parse_address(ip) for kind, ips in members if kind == name for ip in ips}
                self.sources[name] = sorted(str(one) for one in addresses if one)
            self.sources[ports.CLIENTS] = inventory.strings(API_CLIENTS)

    def groups(self, host: str, may_prune: bool) -> dict[str, bool]:
        """Whether the host needs the play that adds rules, and the one that removes obsolete rules."""
        request = self._request(host)
        state = self._facts[host].firewall if request else None
        differs = may_have_obsolete = False
        if request and state:
            differs = state["fingerprint"] != fingerprint(request)
            may_have_obsolete = state["obsolete"] or (differs and state["managed"])
        if self._may_filter(host) and self._tunnels.differs(host):
            # A repair or an upgrade does not add a filter to a running node.
            differs = differs or self._has_filter(host) or may_prune or self._facts[host].state != COMPLETE
            may_have_obsolete = may_have_obsolete or self._has_filter(host)
        return {
            "quorum_firewall": differs,
            "quorum_firewall_prune": may_have_obsolete and may_prune and self._knows_all,
        }

    def options(self, host: str) -> dict[str, object]:
        """The options of host_firewall without `sources`, which all hosts share."""
        request = self._request(host)
        options = {key: value for key, value in request.items() if key != "sources"} if request else {}
        if self._may_filter(host):
            options["tunnel"] = self._tunnels.options(host)
        return options

    def _has_filter(self, host: str) -> bool:
        state = self._facts[host].tunnel_filter
        return bool(state and state["fingerprint"])

    def _may_filter(self, host: str) -> bool:
        """Without the cluster's facts, the tunnel's addresses are unknown. An existing filter only allows more then."""
        facts = self._facts.get(host)
        return bool(facts and facts.addresses and facts.tunnel_filter) and (self._knows_nodes or self._has_filter(host))

    def _request(self, host: str) -> Request | None:
        inventory, facts = self._inventory, self._facts.get(host)
        if not facts or not managed_firewalls(inventory, host, facts):
            return None
        interfaces = {link.interface for link in map(facts.interface_of, self._node_ips(host)) if link}
        if host in inventory.load_balancers:
            node_ip = next(iter(self._node_ips(host)), "")
            interfaces.add(load_balancer.vip_interface(inventory, host, node_ip, facts)[0])
        return Request(
            ports=[
                Port(protocol=flow.protocol, port=int(flow.port), clients=list(flow.connect))
                for flow in self._flows
                if host in self._hosts[flow.listen]
            ],
            sources=self.sources,
            pod_cidrs=[str(cidr) for cidr in inventory.pod_networks() if host in self._hosts[ports.NODES]],
            interfaces=sorted(interfaces - {""}),
        )

    def _members(self) -> Iterator[tuple[str, list[str]]]:
        """The group and the addresses of each host. Nodes and etcd members count even if the inventory lacks them."""
        inventory = self._inventory
        nodes = {node["name"]: node for node in (self._first.cluster_nodes if self._first else ())}
        vip = inventory.text("kube_api_vip")
        node_ips = {host: next(iter(self._node_ips(host)), "") for host in inventory.load_balancers}
        vrrp = load_balancer.vrrp_addresses(inventory, self._facts, node_ips) if vip else {}
        for host in inventory.hosts:
            node = nodes.pop(inventory.node_name(host), None) if host in self._hosts[ports.NODES] else None
            ips = self._node_ips(host) or [node["internal_ip"] if node else ""]
            subnet = [one.address for one in load_balancer.in_vip_subnet(inventory, self._facts.get(host))]
            if host in self._hosts[ports.NODES] and set(subnet).isdisjoint(ips):
                ips = [*ips, *subnet[:1]]  # the node reaches the VIP through a second interface
            if host in vrrp:
                ips = [*ips, *vrrp[host], *([vip] if ":" in vip else [])]  # with IPv6, the VIP may be the source
            yield from ((kind, ips) for kind, hosts in self._hosts.items() if host in hosts)
        for other in nodes.values():
            yield ports.NODES, [other["internal_ip"]]
            if "control-plane" in other["roles"]:
                yield ports.CONTROL_PLANES, [other["internal_ip"]]
        for member in self._first.etcd_members if self._first else ():
            yield ports.ETCD, [urlsplit(url).hostname or "" for url in member["peer_urls"]]
