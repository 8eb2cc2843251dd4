# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Variables of the control_plane and worker roles that an inventory sets instead of kube_* variables.

They override the kube_* variable, as they do in the roles, so that checks, plan and drift detection see one value.
"""

from collections.abc import Iterator

from . import own_variables
from .model import Inventory, RawInventory
from .variables import HOST, VARIABLES

CONTROL_PLANE, WORKER = "control_plane", "worker"

#: Settings that other roles read from the kube_* variable, so a role variable does not override them everywhere.
SHARED = ("cluster_name", "pod_subnet", "dns_domain", "api_port", "proxy_mode")
_CLUSTER_SETTINGS = tuple(name.removeprefix("kube_") for name, variable in VARIABLES.items() if variable.in_role)
_OVERRIDABLE = {CONTROL_PLANE: (*_CLUSTER_SETTINGS, "kubelet_extra_args"), WORKER: ("kubelet_extra_args",)}
NAMES: dict[str, str] = {
    f"{role}_{name}": f"kube_{name}" for role, names in _OVERRIDABLE.items() for name in (*names, "timeouts", "version")
}
"""The kube_* variable that each role variable overrides."""
COPIES = {
    "network_plugin": "kube_network_plugin",
    "network_pod_subnet": "kube_pod_subnet",
    "network_dns_domain": "kube_dns_domain",
    "network_tunnel_port": "kube_network_port",
    "node_pod_subnet": "kube_pod_subnet",
    "node_proxy_mode": "kube_proxy_mode",
    "cluster_dns_service_domain": "kube_dns_domain",
    "handover_network_plugin": "kube_network_plugin",
}
"""Variables of other roles that must agree with a kube_* variable, because kubeadm and the plan use that one."""
KERNEL = ("node_kernel_modules", "node_sysctls")
"""Variables of the node role that are validated."""
SNAPSHOT_TIMER = frozenset(
    f"backup_{name}" for name in ("cluster", "directory", "schedule", "snapshot_keep", "external_etcd", "etcd_version")
)
"""Backup role variables that affect the snapshot timer. If one is set, the role always runs to check the timer."""


def apply(raw: RawInventory) -> None:
    """Copy role variables to their kube_* variables. Cluster-wide values come from the first control plane."""
    for name in own_variables.listed(raw) & NAMES.keys():
        raw.forget(name)
    for host, name, kube_name in _overrides(raw):
        variable = VARIABLES[kube_name]
        value, file = raw.plain[host][name], raw.origins[host].get(name, "")
        for target in [host] if variable.scope == HOST else raw.values:
            if name.endswith(SHARED) and str(raw.values[target].get(kube_name, variable.default)) != str(value):
                raw.partly_applied[name] = file
            raw.values[target][kube_name] = value
            raw.broken.get(target, {}).pop(kube_name, None)
            raw.origins[target][kube_name] = f"{name} in {file}" if file else name
        if name in raw.hidden:
            raw.hidden.add(kube_name)


def _overrides(raw: RawInventory) -> Iterator[tuple[str, str, str]]:
    control_planes = raw.groups.get("kube_control_plane", [])
    for host in dict.fromkeys([*control_planes, *raw.groups.get("kube_node", [])]):
        role = CONTROL_PLANE if host in control_planes else WORKER
        for setting in _OVERRIDABLE[role]:
            name, kube_name = f"{role}_{setting}", f"kube_{setting}"
            if name in raw.plain.get(host, {}) and (VARIABLES[kube_name].scope == HOST or host == control_planes[0]):
                yield host, name, kube_name


def timeouts(inventory: Inventory, host: str) -> dict[str, object]:
    """kubeadm's timeouts on a host. kube_timeouts is the same for all hosts, but a role variable may override it."""
    role = CONTROL_PLANE if inventory.is_control_plane(host) else WORKER
    role_timeouts = inventory.plain.get(host, {}).get(f"{role}_timeouts")
    return dict(role_timeouts) if isinstance(role_timeouts, dict) else inventory.mapping("kube_timeouts")
