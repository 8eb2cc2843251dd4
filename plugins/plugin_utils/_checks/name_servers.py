# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the name servers that pods, including CoreDNS, inherit from their node."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._facts.model import HostFacts
from ...module_utils._host.network import SYSTEMD_RESOLVER_FILE
from .._inventory.model import parse_address
from .._inventory.variables import CIDR_VARIABLES
from .._plan import cluster, dns
from .address_space import networks
from .common import Rule, flags, nested
from .context import Context
from .findings import Finding
from .releases import target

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
    for host, facts in context.joining():
        path = _resolv_conf_path(context, host, facts)
        if not path or not facts.resolver_files:
            continue
        servers = facts.resolver_files.get(path)
        if servers is None:
            yield Finding("E0848", path, "", "does not exist, but the kubelet is configured to read it", _FIX, host)
        elif context.inventory.strings("kube_dns_upstreams"):
            continue  # CoreDNS does not use the file
        elif not servers:
            yield Finding("E0848", path, "", "lists no name server, so CoreDNS would not start", _FIX, host)
        for server in servers or ():
            if (address := parse_address(server)) and address.is_loopback:
                problem = "is a loopback address, so CoreDNS would forward queries to itself and crash"
                yield Finding("E0848", path, f"name server {server}", problem, _FIX, host)


def _resolv_conf_path(context: Context, host: str, facts: HostFacts) -> str:
    """The resolv.conf that this host's kubelet reads, or "" if the --resolv-conf flag overrides it.

    Before 1.36.5 and 1.37.1, kubeadm stores the path that it detects on the first control plane for all kubelets.
    """
    if "resolv-conf" in dict(flags(context.inventory.records("kube_kubelet_extra_args", host))):
        return ""
    configured = context.inventory.mapping("kube_kubelet_config").get("resolvConf")
    first = context.facts.get(cluster.first_control_plane(context.inventory, context.facts), facts)
    stored = first.stored_config.kubelet.get("resolvConf")
    if not context.existing() and first.resolver_file == SYSTEMD_RESOLVER_FILE and _kubeadm_shares_resolv_conf(context):
        stored = SYSTEMD_RESOLVER_FILE
    return str(configured or stored or facts.resolver_file or "")


def _kubeadm_shares_resolv_conf(context: Context) -> bool:
    version = target(context.inventory)
    return version is not None and (version < (1, 36, 5) or version == (1, 37, 0))


RULES = (Rule("E0306", check_outside_cluster_cidrs), Rule("E0848", check_reachable_from_pods))
