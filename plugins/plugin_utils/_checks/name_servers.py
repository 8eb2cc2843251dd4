# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the name servers that pods, including CoreDNS, inherit from their node."""

from collections.abc import Iterator

from .._inventory.model import parse_address
from .._inventory.variables import CIDR_VARIABLES
from .._plan import cluster, dns, resolvers
from .address_space import networks
from .common import nested
from .context import BUILD, RESTORE, UPGRADE, Context, HostRule
from .findings import Finding

_FIX = "list your network's name servers in a file on every node, and set resolvConf in kube_kubelet_config to its path"


def check_outside_cluster_cidrs(context: Context) -> Iterator[Finding]:
    """Check that no name server is in the pod or Service CIDR."""
    ranges = [(name, network) for name in CIDR_VARIABLES for network in networks(context.inventory, name)]
    for host, facts in context.joining():
        # A former node may list the cluster DNS before its other name servers.
        others = [one for one in facts.resolvers or () if one not in dns.name_servers(context.inventory)]
        for server in others or facts.resolvers or ():
            address = parse_address(server)
            for name, network in ranges:
                if address is not None and address in network:
                    problem = f"is inside {name} {network}, so DNS would stop working on this host"
                    fix = f"choose another {name}, or another name server"
                    yield Finding("E0306", "", f"resolver {server}", problem, fix, host)


def check_reachable_from_pods(context: Context) -> Iterator[Finding]:
    """Check that the kubelet's resolv.conf exists and lists a name server that pods can reach."""
    if nested(context.inventory.mapping("kube_cluster_configuration"), "dns", "disabled") is True:
        return
    inventory = context.inventory
    first = context.facts.get(cluster.first_control_plane(inventory, context.facts))
    forwards = dns.forwards(inventory, context.facts, first)
    for host, facts in context.joining():
        path = resolvers.path(inventory, host, facts, first)
        if not path or not facts.resolver_files:
            continue
        servers = facts.resolver_files.get(path)
        if servers is None:
            fix = f"create it, empty if the network has no name server; or {_FIX}"
            yield Finding("E0848", path, "", "does not exist, but the kubelet is configured to read it", fix, host)
        elif inventory.strings(dns.UPSTREAMS) or not forwards:
            continue  # CoreDNS does not use the file
        elif not servers:
            problem = "lists no name server, so CoreDNS would not start on this node"
            fix = f"add one, or set {dns.UPSTREAMS}; if no node has one, run again when all nodes are reachable"
            yield Finding("E0848", path, "", problem, fix, host)
        for server in servers or ():
            if (address := parse_address(server)) and address.is_loopback:
                problem = "is a loopback address, so CoreDNS would forward queries to itself and crash"
                yield Finding("E0848", path, f"name server {server}", problem, _FIX, host)


HOST_RULES = (
    HostRule("E0306", check_outside_cluster_cidrs, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0848", check_reachable_from_pods, runs_for={BUILD, UPGRADE, RESTORE}),
)
