# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Variables of the roles control_plane and worker that an inventory sets in place of kube_* variables.

They replace the kube_* variable, as they do in the roles' defaults. So checks, plan and drift detection see one value.
"""

from __future__ import annotations

from collections.abc import Iterator

from . import own_variables
from .model import Inventory, RawInventory
from .variables import HOST, VARIABLES

CONTROL_PLANE, WORKER = "control_plane", "worker"

#: Other roles read the kube_* variable of these too.
SHARED = ("cluster_name", "pod_subnet", "dns_domain", "api_port", "proxy_mode")
_REPLACING = {
    CONTROL_PLANE: (
        *SHARED,
        *("service_subnet", "node_cidr_mask", "node_cidr_mask_ipv6", "image_repository", "leader_election"),
        *("apiserver_extra_args", "controller_manager_extra_args", "scheduler_extra_args", "kubelet_extra_args"),
        *("kubelet_config", "proxy_config", "cluster_configuration"),
    ),
    WORKER: ("kubelet_extra_args",),
}
NAMES: dict[str, str] = {
    f"{role}_{name}": f"kube_{name}" for role, names in _REPLACING.items() for name in (*names, "timeouts", "version")
}
"""Each variable of a role that is read, with its kube_* variable."""


def apply(raw: RawInventory) -> None:
    """Let the roles' variables in `raw.plain` replace the kube_* ones. The first control plane decides for all."""
    for name in own_variables.listed(raw) & NAMES.keys():
        raw.forget(name)
    for host, name, ours in _settings(raw):
        variable = VARIABLES[ours]
        value, file = raw.plain[host][name], raw.origins[host].get(name, "")
        for target in [host] if variable.scope == HOST else raw.values:
            if name.endswith(SHARED) and str(raw.values[target].get(ours, variable.default)) != str(value):
                raw.partly_applied[name] = file
            raw.values[target][ours] = value
            raw.broken.get(target, {}).pop(ours, None)
            raw.origins[target][ours] = f"{name} in {file}" if file else name
        if name in raw.hidden:
            raw.hidden.add(ours)


def _settings(raw: RawInventory) -> Iterator[tuple[str, str, str]]:
    control_planes = raw.groups.get("kube_control_plane", [])
    for host in dict.fromkeys([*control_planes, *raw.groups.get("kube_node", [])]):
        role = CONTROL_PLANE if host in control_planes else WORKER
        for setting in _REPLACING[role]:
            name, ours = f"{role}_{setting}", f"kube_{setting}"
            if name in raw.plain.get(host, {}) and (VARIABLES[ours].scope == HOST or host == control_planes[0]):
                yield host, name, ours


def timeouts(inventory: Inventory, host: str) -> dict[str, object]:
    """kubeadm's timeouts on a host. kube_timeouts is the same for all hosts, but each role may have its own."""
    role = CONTROL_PLANE if inventory.is_control_plane(host) else WORKER
    own = inventory.plain.get(host, {}).get(f"{role}_timeouts")
    return dict(own) if isinstance(own, dict) else inventory.mapping("kube_timeouts")
