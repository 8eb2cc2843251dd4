# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that upgrade.yml takes from the inventory after it has failed on a node.

kubeadm upgrades from its stored configuration, and cluster.yml does not change that during an upgrade. If the new
version rejects a setting, the upgrade itself must therefore roll the correction out: node by node, with its rollbacks.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...module_utils._core.module import Json
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from . import bootstrap, node_settings
from .model import Corrections
from .state import Facts

# A change of these needs other steps or checks of cluster.yml, and could do harm without making a component fail.
_POSTPONED_FLAGS = "encryption-provider-config.*|etcd-(servers|prefix|cafile|certfile|keyfile)|quota-backend-bytes"
# The flags that need a file, or that it replaces. They wait as long as it does.
_FLAGS_OF_FILE = {
    "admission-control-config-file": "enable-admission-plugins",
    "audit-policy-file": "audit-.*",
    "authentication-config": "oidc-.*|anonymous-auth",
    **dict.fromkeys(("authorization-config", "authorization-webhook-config-file"), "authorization-.*"),
    "authorization-policy-file": "authorization-mode",
}
_POSTPONED_KUBELET = ("clusterDNS", "evictionHard", "serverTLSBootstrap")


def are_due(inventory: Inventory, facts: Facts) -> bool:
    """Before an adoption, the inventory may lack settings that the cluster needs."""
    nodes = [facts[host] for host in inventory.nodes if host in facts and facts[host].state == COMPLETE]
    return any(one.upgrade_failed for one in nodes) and all(one.managed for one in nodes)


def plan(inventory: Inventory, facts: Facts, first: HostFacts | None, documents: Sequence[Json]) -> Corrections:
    if not (first and first.stored_config.cluster and are_due(inventory, facts)):
        return {"documents": [], "kubelets": {}, "names": []}
    stored = first.stored_config
    corrected = _corrected(stored, drift.desired_configuration(documents))
    changes = drift.stored_changes(stored, corrected)
    kubelets = {
        host: found for host in inventory.nodes if host in facts and (found := _kubelet(inventory, host, facts))
    }
    # Values may be secret.
    names = [re.split("[=:]", line[2:])[0] for line in changes.get(drift.KUBEADM_MAP, ())]
    names += [f"kubelet {line[2:].partition(':')[0]}" for line in changes.get(drift.KUBELET_MAP, ())]
    return {
        "documents": list(filter(None, (corrected.cluster, corrected.kubelet, corrected.proxy))) if names else [],
        "kubelets": kubelets,
        "names": [*dict.fromkeys(names), *(["the nodes' own kubelet settings"] if kubelets else [])],
    }


def _corrected(stored: drift.Configuration, desired: drift.Configuration) -> drift.Configuration:
    cluster = stored.cluster
    for path in drift.COMPONENTS.values():
        old, new = (drift.mappings_at(one.cluster, (*path, drift.ARGUMENTS)) for one in (stored, desired))
        postponed = _postponed(old, new)
        flags = [one for one in old if one.get("name") in postponed] + [
            one for one in new if one["name"] not in postponed
        ]
        if flags or old:
            cluster = drift.with_value(cluster, (*path, drift.ARGUMENTS), flags)
    return replace(stored, cluster=cluster, kubelet=_corrected_kubelet(stored.kubelet, desired.kubelet))


def _corrected_kubelet(current: Json, desired: Json) -> Json:
    postponed = {key: value for key, value in current.items() if key in _POSTPONED_KUBELET}
    return {key: value for key, value in desired.items() if key not in _POSTPONED_KUBELET} | postponed


def _postponed(old: Sequence[Mapping[str, object]], new: Sequence[Mapping[str, object]]) -> set[str]:
    """Only cluster.yml writes and mounts the file that a new path names."""
    files = {str(one["name"]) for one in new if str(one.get("value")).startswith("/")}
    added = files.intersection(str(one["name"]) for one in new if one not in old)
    pattern = "|".join([_POSTPONED_FLAGS, *(flags for name, flags in _FLAGS_OF_FILE.items() if name in added)])
    return files | {name for one in (*old, *new) if re.fullmatch(pattern, name := str(one.get("name")))}


def _kubelet(inventory: Inventory, host: str, facts: Facts) -> Json:
    """The kubelet settings that only this node stores, if they differ from the inventory."""
    running = facts[host].running_config
    flags = bootstrap.kubelet_args(inventory, host, facts[host])
    patch = _corrected_kubelet(running.kubelet_patch, node_settings.patch(inventory, host, facts[host]))
    old, new = (set(drift.changeable_flags(one)) for one in (running.kubelet_flags, drift.flag_lines(flags)))
    return {"flags": flags, "patch": patch} if running.kubelet and (old, running.kubelet_patch) != (new, patch) else {}
