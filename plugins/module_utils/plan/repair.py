# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of kubeadm's objects cluster.yml has to restore; pure."""

from __future__ import annotations

from collections.abc import Mapping

from ..inventory.model import Inventory
from ..kubeadm import cluster_objects
from ..kubeadm.cluster_objects import ADMIN_BINDING, ClusterObject
from ..kubeadm.host_state import COMPLETE
from .facts import Facts, mapping, strings


def failed_queries(own: Facts) -> dict[str, str]:
    """The reason of each query to its API server or etcd that failed on a control plane."""
    return {name: str(reason) for name, reason in mapping(own.cluster or {}, "failed").items()}


def is_locked_out(own: Facts) -> bool:
    """Whether the API server refuses admin.conf, so that it is unknown what else is missing."""
    return cluster_objects.is_forbidden([failed_queries(own).get("nodes", "")])


def disabled(inventory: Inventory) -> list[str]:
    """The phases of the add-ons that the inventory turns off."""
    return cluster_objects.disabled(inventory.mapping("kube_cluster_configuration"))


def has_unmanaged_network(inventory: Inventory) -> bool:
    """Whether the CNI is the administrator's own, which may replace kube-proxy."""
    return inventory.text("kube_network_plugin") in ("manifests", "none")


def objects(inventory: Inventory, facts: Mapping[str, Facts], first: str) -> list[ClusterObject]:
    """What has to be restored, according to the first control plane. An unfinished kubeadm init creates all of it."""
    own = facts.get(first)
    if own is None or own.state != COMPLETE:
        return []
    if is_locked_out(own):
        return [ADMIN_BINDING]
    absent = strings((own.cluster or {}).get("missing"))
    return cluster_objects.to_restore(
        absent, disabled(inventory), has_unmanaged_network(inventory), _joins(inventory, facts)
    )


def options(inventory: Inventory, facts: Mapping[str, Facts]) -> dict[str, bool]:
    """What the module kubeadm_repair needs to know besides kubeadm's configuration."""
    return {"unmanaged_network": has_unmanaged_network(inventory), "joins": _joins(inventory, facts)}


def _joins(inventory: Inventory, facts: Mapping[str, Facts]) -> bool:
    return any(facts[host].state != COMPLETE for host in inventory.nodes if host in facts)
