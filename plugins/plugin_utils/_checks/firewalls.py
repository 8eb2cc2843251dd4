# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of host firewalls. External firewalls cannot be tested until a service listens."""

import ipaddress
from collections.abc import Iterator, Mapping

from ...module_utils._kubeadm.host_state import NONE
from ...module_utils._network.packet_filter import Chain, Packet, refused_by
from .._inventory.model import Inventory, IPNetwork
from .._plan import cluster, firewall, ports, proxy
from .common import Rule, about
from .context import BUILD, RESTORE, UPGRADE, Context, HostRule
from .findings import Finding

# For each tool: the command that opens a port, and the one that allows all traffic from a source.
_COMMANDS = {
    "ufw": ("ufw allow {port}/{protocol}", "ufw allow from {source}"),
    "firewalld": (
        "firewall-cmd --permanent --add-port={port}/{protocol}",
        "firewall-cmd --permanent --zone=trusted --add-source={source}",
    ),
    "iptables": (
        "ip{ipv6_suffix}tables -I INPUT -p {protocol} --dport {port} -j ACCEPT",
        "ip{ipv6_suffix}tables -I INPUT -s {source} -j ACCEPT",
    ),
    "nft": (
        "nft insert rule {chain} {protocol} dport {port} accept",
        "nft insert rule {chain} ip{ipv6_suffix} saddr {source} accept",
    ),
}
_NFT_ALLOW_REPLIES = "nft insert rule {chain} ip{ipv6_suffix} daddr {source} accept"


def check_blocked_traffic(context: Context) -> Iterator[Finding]:
    """Check that a new host's firewall allows traffic from the other hosts and from pods."""
    inventory = context.inventory
    addresses = cluster.first_addresses(inventory, context.facts)
    hosts_by_kind, flows = ports.host_groups(inventory), [flow for flow in ports.flows(inventory) if not flow.optional]
    clients = {kind: _sample_addresses(hosts, addresses) for kind, hosts in hosts_by_kind.items()}
    for host, facts in context.found(inventory.hosts):
        rules, link = facts.packet_filter, facts.interface_of(addresses[host])
        inbound = [flow for flow in flows if host in hosts_by_kind[flow.listen]]
        if not rules or link is None or any(str(flow.port) in (facts.ports or ()) for flow in inbound):
            continue  # the host has no firewall rules, or already serves cluster traffic
        opened = firewall.managed_firewalls(inventory, host, facts)
        rules = {name: chain for name, chain in rules.items() if _tool(name, chain) not in opened}
        blocked: dict[str, str] = {}
        for flow in inbound:
            for source in (one for kind in flow.connect for one in clients[kind] if one != addresses[host]):
                packet = Packet(flow.protocol, int(flow.port), source, addresses[host], link.interface)
                if chain := refused_by(rules, packet):
                    label = f"{flow.port}/{flow.protocol}" if flow.port else "VRRP"
                    blocked.setdefault(label, _allow_command(rules, chain, packet, source))
        blocked.update(_blocked_pod_traffic(context, host, rules, addresses[host]))
        if blocked:
            fix = "; ".join(dict.fromkeys(blocked.values()))
            fix += "; firewall-cmd --reload" if "firewall-cmd" in fix else ""
            if facts.firewall and facts.firewall["active"] and not opened:
                fix = f"set {firewall.VARIABLE}: open, or run: {fix}"
            problem = f"blocks traffic that the cluster needs: {', '.join(blocked)}"
            yield Finding("E0850", "firewall", "", problem, fix, host)


def _sample_addresses(hosts: tuple[str, ...], addresses: Mapping[str, str]) -> list[str]:
    """At most two addresses of each network. Rules rarely differ within a network, and clusters can be large."""
    found: dict[IPNetwork, list[str]] = {}
    for address in filter(None, (addresses[host] for host in hosts)):
        found.setdefault(next(iter(proxy.networks([address]))), []).append(address)
    return [address for members in found.values() for address in members[:2]]


def _blocked_pod_traffic(context: Context, host: str, rules: Mapping[str, Chain], address: str) -> dict[str, str]:
    """Blocked pod traffic: forwarding between pods, and connections from pods to the local API server."""
    inventory = context.inventory
    if host not in inventory.nodes or inventory.text("kube_network_plugin") != "flannel":
        return {}
    for network in inventory.pod_networks():
        source_pod, remote_pod = str(network[10]), str(network[-10])
        packets = [Packet("tcp", 8080, source_pod, remote_pod, "cni0", "flannel.1")]
        if inventory.is_control_plane(host) and (":" in address) == (":" in source_pod):
            packets.append(Packet("tcp", inventory.number("kube_api_port"), source_pod, address, "cni0"))
        for packet in packets:
            if chain := refused_by(rules, packet):
                return {"pod traffic": _allow_command(rules, chain, packet, str(network))}
    return {}


def _tool(name: str, chain: Chain) -> str:
    """The firewall tool that a base chain belongs to."""
    if " firewalld " in name:
        return "firewalld"
    if name.endswith((" filter INPUT", " filter FORWARD")) and " ufw" in str(chain):
        return "ufw"
    return "iptables" if name.endswith(" filter INPUT") else "nft"


def _allow_command(rules: Mapping[str, Chain], chain: str, packet: Packet, source: str) -> str:
    """The command that allows this packet, for the firewall tool that blocks it."""
    tool = _tool(chain, rules[chain])
    by_source = not packet.port or packet.interface == "cni0"
    command = _COMMANDS[tool][by_source] + (f"; {_NFT_ALLOW_REPLIES}" if packet.out and tool == "nft" else "")
    if packet.out and tool == "ufw":
        command = "ufw route allow from {source}; ufw route allow to {source}"
    ipv6_suffix = "6" if ":" in source else ""
    return command.format(
        port=packet.port, protocol=packet.protocol, source=source, chain=chain, ipv6_suffix=ipv6_suffix
    )


def check_api_clients(inventory: Inventory) -> Iterator[Finding]:
    """Check that the API clients are addresses or CIDRs."""
    for client in inventory.strings(firewall.API_CLIENTS):
        try:
            ipaddress.ip_network(client)
        except ValueError:
            problem, fix = "is neither an IP address nor a CIDR", "list addresses, or CIDRs without host bits"
            yield about(inventory, "E1270", firewall.API_CLIENTS, problem, fix, observed=client)


def check_skipped_firewalls(context: Context) -> Iterator[Finding]:
    """Check that the firewalls of the other hosts can be opened for new nodes."""
    inventory = context.inventory
    new = [host for host, facts in context.joining() if facts.state == NONE and host not in context.delegates]
    if not new or not context.existing():
        return
    listing = {host for host, one in context.facts.items() if one.tunnel_filter and one.tunnel_filter["has_sources"]}
    listing |= set(inventory.nodes) - context.facts.keys() if listing else set()  # skipped nodes are likely the same
    for host in (host for host in inventory.hosts if host in listing or firewall.is_enabled(inventory, host)):
        if host not in context.facts:
            problem = f"is skipped in this run, and may block the new node {new[0]}"
            yield Finding("W1272", "firewall", "", problem, "run cluster.yml again with this host", host)
        elif host in context.delegates and "quorum_firewall" in context.plan["hosts"][host]["groups"]:
            problem = f"must be updated before {new[0]} joins, but --limit excludes this host"
            yield Finding("E1271", "firewall", "", problem, "run without --limit", host)


INVENTORY_RULES = (Rule("E1270", check_api_clients),)
HOST_RULES = (
    HostRule("E0850", check_blocked_traffic, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E1271", check_skipped_firewalls, runs_for={BUILD}),
)
