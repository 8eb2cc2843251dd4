# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts cluster.yml has to change because their settings differ from the inventory; pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ..core.module import Json
from ..facts.model import HostFacts
from ..inventory.model import Inventory
from ..kubeadm import drift, manual_changes
from ..kubeadm.documents import ETCD_CLIENT_PKI
from ..kubeadm.drift import Configuration
from ..kubeadm.host_state import COMPLETE

#: In place of a part: an interrupted change has to be verified or rolled back.
UNVERIFIED = "unverified"


def has_unmanaged_etcd(inventory: Inventory, kept: Mapping[str, object]) -> bool:
    """Whether the cluster uses external etcd of somebody else, which stays as it is.

    `kept` is the stored ClusterConfiguration. etcd of this collection has its certificates in a place of its own.
    """
    authority = str(_external_etcd(kept).get("caFile") or "")
    return not inventory.etcd_hosts and bool(authority) and not authority.startswith(ETCD_CLIENT_PKI)


def etcd_servers(inventory: Inventory, members: Sequence[Mapping[str, str]], kept: Mapping[str, object]) -> list[str]:
    """The URLs of external etcd for the API servers: those of all members.

    If the address of a member is not known, or etcd is somebody else's, the URLs in the stored ClusterConfiguration
    stay.
    """
    if all(member["address"] for member in members) and not has_unmanaged_etcd(inventory, kept):
        return [member["client_url"] for member in members]
    return list(_external_etcd(kept).get("endpoints") or ())


def _external_etcd(configuration: Mapping[str, object]) -> Json:
    etcd = configuration.get("etcd")
    external = etcd.get("external") if isinstance(etcd, dict) else None
    return external if isinstance(external, dict) else {}


def hosts(
    inventory: Inventory, facts: Mapping[str, HostFacts], first: str, documents: Sequence[Json]
) -> dict[str, list[str]]:
    """Hosts whose settings have to change, with the parts that do.

    If the stored configuration is not known, only interrupted changes are.
    """
    kept = facts[first].stored_config if first in facts else Configuration()
    nodes = {
        host: facts[host].running_config for host in inventory.nodes if host in facts and facts[host].state == COMPLETE
    }
    changing = {host: [UNVERIFIED] for host, own in nodes.items() if own.unverified and first}
    if not (kept.cluster and kept.kubelet):
        return changing
    asked, overwrite = drift.of_documents(documents), inventory.flag(manual_changes.OVERWRITE)
    for host, own in nodes.items():
        for part in manual_changes.host_changes(own, kept, _for_host(inventory, host, asked), overwrite):
            changing.setdefault(host, []).append(part)
    # The first control plane updates the stored configuration, even if nothing else changes there.
    if drift.stored_changes(kept, asked):
        changing.setdefault(first, [])
    return changing


def control_plane_order(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The order in which control planes are changed: interrupted changes, then API servers that are not ready."""

    def urgency(host: str) -> tuple[bool, bool]:
        return not facts[host].running_config.unverified, facts[host].api_ready

    return sorted((host for host in inventory.control_planes if host in facts), key=urgency)


def kubelet_canary(
    inventory: Inventory, facts: Mapping[str, HostFacts], changing: Mapping[str, Collection[str]]
) -> list[str]:
    """The worker that tries new kubelet settings before any other node, if there is one.

    None does while a control plane needs repair: that goes first, and the worker could not renew its Lease.
    """
    servers = [facts[host] for host in inventory.control_planes if host in facts and facts[host].state == COMPLETE]
    if any(not own.api_ready or own.running_config.unverified for own in servers):
        return []
    workers = [host for host in inventory.nodes if host in changing and not inventory.is_control_plane(host)]
    found = [host for host in workers if {drift.KUBELET, drift.KUBELET_FLAGS}.intersection(changing[host])]
    return sorted(found, key=lambda host: UNVERIFIED not in changing[host])[:1]


def _for_host(inventory: Inventory, host: str, asked: Configuration) -> Configuration:
    return replace(asked, kubelet_args=inventory.records("kube_kubelet_extra_args", host))


def snapshot_hosts(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Hosts of etcd that save snapshots at set times, or that still have a timer which is no longer wanted."""
    wanted_now = bool(inventory.text("kube_etcd_snapshot_schedule"))
    members = inventory.etcd_hosts or inventory.control_planes
    return [host for host in members if host in facts and (wanted_now or facts[host].snapshot_timer)]
