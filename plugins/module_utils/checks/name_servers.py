# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The name servers that pods get from their host. CoreDNS needs them too."""

from __future__ import annotations

from collections.abc import Iterator

from ..host.network import SYSTEMD_RESOLVER_FILE
from ..inventory.model import parse_address
from ..inventory.variables import RANGES
from ..plan import cluster
from ..plan.facts import Facts, mapping, text
from .common import Rule, flags, nested
from .context import Context
from .findings import Finding
from .releases import target
from .space import networks

_FIX = (
    "write your network's name servers into a file on every node, and set resolvConf in kube_kubelet_config to its path"
)


def in_ranges(context: Context) -> Iterator[Finding]:
    """No name server is in the pod or service range."""
    ranges = [(name, network) for name in RANGES for network in networks(context.inventory, name)]
    for host, own in context.joining():
        for server in own.resolvers:
            address = parse_address(server)
            for name, network in ranges:
                if address is not None and address in network:
                    wrong = f"lies in {name} {network}: its DNS would stop"
                    fix = f"choose another {name}, or another name server"
                    yield Finding("0306", "", f"resolver {server}", wrong, fix, host)


def reached_by_pods(context: Context) -> Iterator[Finding]:
    """The file that the kubelet reads is there, and has a name server that pods can reach."""
    if nested(context.inventory.mapping("kube_cluster_configuration"), "dns", "disabled") is True:
        return
    for host, own in context.joining():
        path = _file(context, host, own)
        servers = own.resolver_files.get(path)
        if not path or not own.resolver_files:
            continue
        if servers is None:
            yield Finding("0848", path, "", "is missing, and the kubelets of this cluster read it", _FIX, host)
        elif not servers:
            yield Finding("0848", path, "", "names no name server, so CoreDNS would not start", _FIX, host)
        for server in servers or ():
            if (address := parse_address(server)) and address.is_loopback:
                wrong = "is a program on the host, which pods do not reach: CoreDNS would ask itself, and end"
                yield Finding("0848", path, f"name server {server}", wrong, _FIX, host)


def _file(context: Context, host: str, own: Facts) -> str:
    """The file with the name servers of pods on this host, "" if a flag of its own names one.

    Before 1.36.5 and 1.37.1, kubeadm stores what it chooses on the first control plane, and all kubelets read that.
    """
    if "resolv-conf" in dict(flags(context.inventory.records("kube_kubelet_extra_args", host))):
        return ""
    chosen = text(context.inventory.mapping("kube_kubelet_config"), "resolvConf")
    first = context.facts.get(cluster.first_control_plane(context.inventory, context.facts), own)
    stored = text(mapping(first.cluster or {}, "kubelet_configuration"), "resolvConf")
    if not context.existing() and first.resolver_file == SYSTEMD_RESOLVER_FILE and _is_shared(context):
        stored = first.resolver_file
    return chosen or stored or own.resolver_file


def _is_shared(context: Context) -> bool:
    version = target(context.inventory)
    return version is not None and (version < (1, 36, 5) or version == (1, 37, 0))


RULES = (
    Rule("0306", in_ranges),
    Rule("0848", reached_by_pods),
)
