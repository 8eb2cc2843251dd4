# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What kube_host_protections sets on a host. Each protection gives way to the user's own settings for the same."""

import math
from collections.abc import Mapping

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift, kubelet_environment
from ...module_utils._kubeadm.documents import merge
from .._inventory.model import Inventory
from .._inventory.variables import HOST_PROTECTIONS

VARIABLE = "kube_host_protections"
MEMORY, IMAGE_GC, SHUTDOWN, NO_RESTARTS = HOST_PROTECTIONS

# The kubelet's own threshold is 85%, at which it also starts to evict pods.
_IMAGE_GC = {"imageGCHighThresholdPercent": 80, "imageGCLowThresholdPercent": 70}
_SHUTDOWN = {"shutdownGracePeriod": "1m0s", "shutdownGracePeriodCriticalPods": "20s"}
#: The kubelet's fields and flags that replace each protection. The first is one that the protection sets.
_SETTINGS = {
    MEMORY: (
        *("systemReserved.memory", "kubeReserved.memory", "reservedMemory", "systemReservedCgroup"),
        *("system-reserved", "kube-reserved", "reserved-memory", "system-reserved-cgroup"),
    ),
    IMAGE_GC: (*_IMAGE_GC, "image-gc-high-threshold", "image-gc-low-threshold"),
    SHUTDOWN: (*_SHUTDOWN, "shutdownGracePeriodByPodPriority", "featureGates.GracefulNodeShutdown"),
}


def kubelet_config(inventory: Inventory, host: str, facts: HostFacts | None) -> dict[str, object]:
    """The kubelet settings of a node's protections."""
    user_config = merge(inventory.mapping("kube_kubelet_config"), inventory.mapping("kube_node_kubelet_config", host))
    taken = {path for path, value in drift.leaves(user_config) if value is not None}
    taken.update(str(flag.get("name")) for flag in inventory.records("kube_kubelet_extra_args", host))
    taken.update(name for name, _value in kubelet_environment.flags(tuple((facts and facts.kubelet_extra_args) or ())))
    memory = reserved_mib(inventory, host, facts)
    reserved = {"systemReserved": {"memory": f"{memory}Mi"}} if memory else {}
    configs: dict[str, Mapping[str, object]] = {MEMORY: reserved, IMAGE_GC: _IMAGE_GC, SHUTDOWN: _SHUTDOWN}
    enabled = (name for name in inventory.strings(VARIABLE, host) if name in configs)
    return {key: value for name in enabled if taken.isdisjoint(_SETTINGS[name]) for key, value in configs[name].items()}


def reserved_mib(inventory: Inventory, host: str, facts: HostFacts | None) -> int:
    """The memory for the system's processes, 0 if the host's size is unknown.

    It grows in steps of whole GiB, because the memory that a host reports changes slightly with its kernel.
    """
    if not (facts and facts.machine):
        return 0
    gib = math.ceil(facts.machine["memory_mib"] / 1024)
    return (448 if inventory.is_control_plane(host) else 256) + 32 * min(gib, 56)


def in_effect(facts: HostFacts) -> list[str]:
    """The protections that a node's kubelet runs with."""
    running = dict(drift.leaves(facts.running_config.kubelet_patch))
    return [name for name, settings in _SETTINGS.items() if settings[0] in running]


def update_files(inventory: Inventory, host: str, facts: HostFacts | None) -> list[dict[str, str]]:
    """The files that keep automatic updates from restarting the cluster's services."""
    if not (facts and NO_RESTARTS in inventory.strings(VARIABLE, host)):
        return []
    return [{"path": path, "content": content} for path, content in facts.family.update_exclusions.items()]
