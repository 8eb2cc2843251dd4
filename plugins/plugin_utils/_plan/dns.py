# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans the settings of CoreDNS. Invalid entries are skipped here, because a preflight check reports them."""

from collections.abc import Mapping

from ...module_utils._api.schema import Resources
from ...module_utils._dns import coredns, corefile
from ...module_utils._facts.model import HostFacts
from .._inventory.codes import OVERWRITE
from .._inventory.model import Inventory, parse_address
from . import resolvers
from .model import Dns

UPSTREAMS, ZONES, HOSTS = "kube_dns_upstreams", "kube_dns_zones", "kube_dns_hosts"
COREFILE, REPLICAS, RESOURCES = "kube_dns_corefile", "kube_dns_replicas", "kube_dns_resources"


def is_disabled(inventory: Inventory) -> bool:
    return inventory.nested("kube_cluster_configuration", "dns.disabled") is True


def name_servers(inventory: Inventory) -> list[str]:
    """The addresses in the kubelets' clusterDNS, empty if it has kubeadm's default."""
    listed = inventory.nested("kube_kubelet_config", "clusterDNS")
    return [str(one) for one in listed if parse_address(str(one))] if isinstance(listed, list) else []


def addresses_by_name(inventory: Inventory, variable: str) -> dict[str, list[str]]:
    """The zones or the static hosts. A single address need not be in a list."""
    return {
        str(name).lower().removesuffix("."): [str(one) for one in (value if isinstance(value, list) else [value])]
        for name, value in inventory.mapping(variable).items()
    }


def resources(inventory: Inventory) -> Resources:
    """kube_dns_resources merged into kubeadm's values, {} if it is not set."""
    given = inventory.mapping(RESOURCES)
    merged = {kind: dict(amounts) for kind, amounts in coredns.DEFAULT_RESOURCES.items()}
    for kind, amounts in given.items():
        if kind in merged and isinstance(amounts, Mapping):
            merged[kind].update({str(name): str(amount) for name, amount in amounts.items()})
    return merged if given else {}


def forwards(inventory: Inventory, facts: Mapping[str, HostFacts], first: HostFacts | None) -> bool:
    """Whether CoreDNS forwards queries for other names. If it does, it cannot start on a node without a name server.

    A running cluster changes only when all nodes agree, because its pods may run on any of them.
    """
    if inventory.strings(UPSTREAMS):
        return True
    current, hosts = state(first), [host for host in inventory.nodes if host in facts]
    found = (resolvers.name_servers(inventory, host, facts[host], first) for host in hosts)
    has_servers = {servers is None or bool(servers) for servers in found}
    if current is None:
        return has_servers != {False}
    return has_servers.pop() if len(has_servers) == 1 and len(hosts) == len(inventory.nodes) else current.forwards


def _corefile(inventory: Inventory, is_forwarding: bool, current: coredns.State | None) -> str:
    hosts = {name: list(filter(parse_address, ips)) for name, ips in addresses_by_name(inventory, HOSTS).items()}
    parts = (inventory.strings(UPSTREAMS), addresses_by_name(inventory, ZONES), hosts)
    if any(parts) or not (is_forwarding or inventory.text(COREFILE) or _is_unmanaged(current)):
        return corefile.render(inventory.text("kube_dns_domain"), *parts, is_forwarding)
    return inventory.text(COREFILE)


def _is_unmanaged(current: coredns.State | None) -> bool:
    """Whether an administrator or another tool has written the Corefile."""
    if current is None:
        return False
    managed = (coredns.DEFAULT, current.applied.get(coredns.COREFILE, coredns.DEFAULT))
    return bool(current.corefile_owner) or current.running.get(coredns.COREFILE) not in managed


def settings(inventory: Inventory, facts: Mapping[str, HostFacts], first: HostFacts | None) -> Dns:
    return {
        "corefile": _corefile(inventory, forwards(inventory, facts, first), state(first)),
        "replicas": inventory.number(REPLICAS),
        "resources": resources(inventory),
        # On a single node, a budget would only block kubectl drain.
        "budget": inventory.flag("kube_dns_disruption_budget") and len(inventory.nodes) > 1,
    }


def state(first: HostFacts | None) -> coredns.State | None:
    """CoreDNS as the first control plane reports it, None if that is unknown."""
    return (first.cluster.dns or None) if first and first.cluster else None


def changes(inventory: Inventory, planned: Dns, current: coredns.State) -> coredns.Changes:
    return coredns.changes(current, coredns.settings_of(planned), planned["budget"], inventory.flag(OVERWRITE))


def is_pending(inventory: Inventory, planned: Dns, first: HostFacts | None, may_change: bool) -> bool:
    """Whether the DNS step must run. `may_change` says that an earlier step of the run can outdate the facts."""
    if is_disabled(inventory):
        return False
    current = state(first)
    if (current is None or may_change) and any(planned.values()):
        return True
    return current is not None and coredns.differs(current, changes(inventory, planned, current))
