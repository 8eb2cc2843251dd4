# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of kubeadm's objects cluster.yml has to restore."""

from collections.abc import Mapping, Sequence

from ...module_utils._core import versions
from ...module_utils._core.module import Json
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import cluster_objects, drift, stale_config
from ...module_utils._kubeadm.cluster_objects import ADMIN_BINDING, ClusterObject
from ...module_utils._kubeadm.documents import Document
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from . import state
from .model import Repair


def is_locked_out(host_facts: HostFacts) -> bool:
    """Whether the API server denies access to admin.conf. In that case no other object can be checked."""
    return host_facts.cluster is not None and cluster_objects.is_forbidden([host_facts.cluster.failed.get("nodes", "")])


def disabled_phases(inventory: Inventory) -> list[str]:
    """The kubeadm add-on phases that the inventory disables."""
    return cluster_objects.disabled_addon_phases(inventory.mapping("kube_cluster_configuration"))


def has_unmanaged_network(inventory: Inventory) -> bool:
    """Whether the user manages the CNI, which may replace kube-proxy."""
    return inventory.text("kube_network_plugin") in ("manifests", "none")


def objects(inventory: Inventory, facts: Mapping[str, HostFacts], first_control_plane: str) -> list[ClusterObject]:
    """The deleted kubeadm objects to restore. There are none until kubeadm init has completed."""
    host_facts = facts.get(first_control_plane)
    if host_facts is None or host_facts.state != COMPLETE:
        return []
    if is_locked_out(host_facts):
        return [ADMIN_BINDING]
    missing = (host_facts.cluster.missing or ()) if host_facts.cluster else ()
    return cluster_objects.to_restore(
        missing, disabled_phases(inventory), has_unmanaged_network(inventory), _has_joining_nodes(inventory, facts)
    )


def options(
    inventory: Inventory,
    facts: Mapping[str, HostFacts],
    first_control_plane: str,
    postponed: Sequence[Document],
) -> Repair:
    """The options of kubeadm_repair. `postponed` is the inventory's configuration if this run will not store it."""
    first, version = facts.get(first_control_plane, HostFacts()), state.version(inventory, facts)
    stored = first.stored_config.cluster
    has_old_version = bool(stored) and versions.parse(first.cluster_version) != version
    is_stale = has_old_version or (bool(postponed) and refreshed(first, postponed) != stored)
    return {
        "unmanaged_network": has_unmanaged_network(inventory),
        "joins": _has_joining_nodes(inventory, facts),
        "version": str(version) if version and is_stale else "",
        "upgrade_addons": has_old_version and set(state.kubelet_versions(inventory, facts).values()) == {version},
    }


def refreshed(server: HostFacts, configuration: Sequence[Document]) -> Json:
    """The stored ClusterConfiguration, with the settings that this control plane runs with."""
    desired = drift.desired_configuration(configuration)
    return stale_config.refreshed(server.stored_config.cluster, desired.cluster, server.running_config)


def _has_joining_nodes(inventory: Inventory, facts: Mapping[str, HostFacts]) -> bool:
    return any(facts[host].state != COMPLETE for host in inventory.nodes if host in facts)
