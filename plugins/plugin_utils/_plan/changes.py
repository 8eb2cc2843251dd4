# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts cluster.yml has to change because their settings differ from the inventory."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ...module_utils._core.module import Json
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import control_plane_files, drift, manual_changes
from ...module_utils._kubeadm.documents import ETCD_CLIENT_PKI, Document
from ...module_utils._kubeadm.drift import Configuration
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from . import bootstrap, control_plane, node_settings, unmanaged

#: A placeholder in a host's list of components: an interrupted change must be verified or rolled back.
UNVERIFIED = "unverified"


def has_unmanaged_etcd(inventory: Inventory, stored: Mapping[str, object]) -> bool:
    """Whether the cluster uses an external etcd that this collection does not manage.

    `stored` is the stored ClusterConfiguration. A managed etcd has its CA file under ETCD_CLIENT_PKI.
    """
    ca_file = str(_external_etcd(stored).get("caFile") or "")
    return not inventory.etcd_hosts and bool(ca_file) and not ca_file.startswith(ETCD_CLIENT_PKI)


def etcd_servers(inventory: Inventory, members: Sequence[Mapping[str, str]], stored: Mapping[str, object]) -> list[str]:
    """The client URLs of all external etcd members, for the API servers.

    If a member's address is unknown or etcd is unmanaged, the URLs in the stored ClusterConfiguration are kept.
    """
    if all(member["address"] for member in members) and not has_unmanaged_etcd(inventory, stored):
        return [member["client_url"] for member in members]
    return list(_external_etcd(stored).get("endpoints") or ())


def _external_etcd(configuration: Mapping[str, object]) -> Json:
    etcd = configuration.get("etcd")
    external = etcd.get("external") if isinstance(etcd, dict) else None
    return external if isinstance(external, dict) else {}


def hosts(
    inventory: Inventory, facts: Mapping[str, HostFacts], first_control_plane: str, documents: Sequence[Json]
) -> dict[str, list[str]]:
    """The components to reconfigure, by host.

    If the stored configuration is unknown, only interrupted changes are listed.
    """
    stored = facts[first_control_plane].stored_config if first_control_plane in facts else Configuration()
    nodes = {
        host: facts[host].running_config for host in inventory.nodes if host in facts and facts[host].state == COMPLETE
    }
    changes = {host: [UNVERIFIED] for host, running in nodes.items() if running.unverified and first_control_plane}
    if not (stored.cluster and stored.kubelet):
        return changes
    desired, overwrite = drift.desired_configuration(documents), inventory.flag(manual_changes.OVERWRITE)
    for host, running in nodes.items():
        own = _for_host(inventory, host, facts[host], desired)
        for component in manual_changes.host_changes(running, stored, own, overwrite):
            changes.setdefault(host, []).append(component)
    files = control_plane.files(inventory)
    for host in filter(inventory.is_control_plane, nodes):
        for part in control_plane_files.changes(files, facts[host].files or {}, nodes[host].components):
            changes.setdefault(host, []).append(part)
    # The first control plane updates the stored configuration, even if nothing else changes there.
    if drift.stored_changes(stored, desired):
        changes.setdefault(first_control_plane, [])
    return changes


def control_plane_order(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Control planes in reconfiguration order: first those with an interrupted change, then unready ones."""

    def sort_key(host: str) -> tuple[bool, bool]:
        return not facts[host].running_config.unverified, facts[host].api_ready

    return sorted((host for host in unmanaged.restart_order(inventory, facts) if host in facts), key=sort_key)


def kubelet_canary(
    inventory: Inventory,
    facts: Mapping[str, HostFacts],
    changes: Mapping[str, Collection[str]],
    documents: Sequence[Document] = (),
) -> list[str]:
    """The worker that gets new kubelet settings before any other node, if there is one.

    There is no canary while a control plane needs repair, because the worker might be unable to renew its Lease.
    If API servers are about to verify kubelet certificates, all other nodes follow the canary, to request theirs.
    """
    servers = {
        host: facts[host] for host in inventory.control_planes if host in facts and facts[host].state == COMPLETE
    }
    interrupted = [host for host, server in servers.items() if server.running_config.unverified]
    down = [host for host, server in servers.items() if not server.api_ready]
    nodes = [host for host in inventory.nodes if {drift.KUBELET, drift.KUBELET_FLAGS} & set(changes.get(host, ()))]
    workers = [host for host in nodes if not inventory.is_control_plane(host)]
    canary = sorted(workers, key=lambda host: UNVERIFIED not in changes[host])[:1]
    desired = drift.desired_configuration(documents)
    if nodes and any(drift.starts_verifying_kubelets(server.running_config, desired) for server in servers.values()):
        return list(dict.fromkeys([*interrupted, *canary, *(host for host in nodes if host not in down)]))
    return [] if interrupted or down else canary


def _for_host(inventory: Inventory, host: str, facts: HostFacts, desired: Configuration) -> Configuration:
    flags = bootstrap.kubelet_args(inventory, host, facts)
    return replace(desired, kubelet_args=flags, kubelet_patch=node_settings.patch(inventory, host, facts))
