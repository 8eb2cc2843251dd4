# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans the settings of CoreDNS. Invalid entries are skipped here, because a preflight check reports them."""

from __future__ import annotations

from collections.abc import Mapping

from ...module_utils._api.schema import Resources
from ...module_utils._dns import coredns, corefile
from ...module_utils._facts.model import HostFacts
from .._inventory.codes import OVERWRITE
from .._inventory.model import Inventory, parse_address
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


def _corefile(inventory: Inventory) -> str:
    hosts = {name: list(filter(parse_address, ips)) for name, ips in addresses_by_name(inventory, HOSTS).items()}
    parts = (inventory.strings(UPSTREAMS), addresses_by_name(inventory, ZONES), hosts)
    return corefile.render(inventory.text("kube_dns_domain"), *parts) if any(parts) else inventory.text(COREFILE)


def settings(inventory: Inventory) -> Dns:
    return {
        "corefile": _corefile(inventory),
        "replicas": inventory.number(REPLICAS),
        "resources": resources(inventory),
        # On a single node, a budget would only block kubectl drain.
        "budget": inventory.flag("kube_dns_disruption_budget") and len(inventory.nodes) > 1,
    }


def state(first: HostFacts | None) -> coredns.State | None:
    """CoreDNS as the first control plane reports it, None if that is unknown."""
    return (first.cluster.dns or None) if first and first.cluster else None


def changes(inventory: Inventory, current: coredns.State) -> coredns.Changes:
    planned = settings(inventory)
    return coredns.changes(current, coredns.settings_of(planned), planned["budget"], inventory.flag(OVERWRITE))


def is_pending(inventory: Inventory, first: HostFacts | None, may_change: bool) -> bool:
    """Whether the DNS step must run. `may_change` says that an earlier step of the run can outdate the facts."""
    if is_disabled(inventory):
        return False
    current = state(first)
    if (current is None or may_change) and any(settings(inventory).values()):
        return True
    return current is not None and coredns.differs(current, changes(inventory, current))
