# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Resolves which security features are enabled. Explicit settings take precedence over the kube_hardening profile."""

import re

from ...module_utils._kubeadm import drift, manual_changes
from ...module_utils._kubeadm.control_plane_files import ENCRYPTION_FLAG
from .._inventory import cis
from .._inventory.model import Inventory

#: The controls that are on without the profile.
VARIABLE_BY_ITEM = {
    cis.AUDIT: "kube_audit",
    cis.ENCRYPTION: "kube_encrypt_secrets",
    cis.KUBELET_CERTIFICATES: "kube_verify_kubelets",
}
_AUDIT_FLAGS = ("audit-policy-file", "audit-log-path", "audit-webhook-config-file")


def is_enabled(inventory: Inventory, item: str) -> bool:
    """Whether a hardening control is enabled. A dedicated variable, such as kube_audit, overrides kube_hardening."""
    if item in VARIABLE_BY_ITEM and inventory.deciding_host(VARIABLE_BY_ITEM[item]):
        return inventory.flag(VARIABLE_BY_ITEM[item])
    if inventory.text("kube_hardening") == "cis":
        return item not in inventory.strings("kube_hardening_skip")
    return is_on_by_default(inventory, item)


def is_on_by_default(inventory: Inventory, item: str) -> bool:
    """Whether a control is on only because the inventory neither sets it, nor configures the same in its own way."""
    if item not in VARIABLE_BY_ITEM or inventory.deciding_host(VARIABLE_BY_ITEM[item]):
        return False
    if inventory.text("kube_hardening") == "cis":
        return False
    if item == cis.KUBELET_CERTIFICATES:
        return not user_flag(inventory, "kubelet-certificate-authority") and _can_sign_kubelets(inventory)
    own_flags = _AUDIT_FLAGS if item == cis.AUDIT else (ENCRYPTION_FLAG, f"{ENCRYPTION_FLAG}-automatic-reload")
    return not any(user_flag(inventory, name) for name in own_flags)


def _can_sign_kubelets(inventory: Inventory) -> bool:
    """Whether every kubelet would get a serving certificate from the cluster CA, for addresses that are known."""
    if inventory.text("kube_cloud_provider") == "external":
        return False
    controller = user_settings(inventory, cis.CONTROLLER_MANAGER)
    if any(
        re.search(r"^--cluster-signing-\S*file|^--controllers=.*-(csrsigning|\S*signing-con)", one)
        for one in controller
    ):
        return False
    if inventory.nested("kube_kubelet_config", "serverTLSBootstrap") is False:
        return False
    return not any(_has_own_certificate(inventory, host) for host in inventory.nodes)


def _has_own_certificate(inventory: Inventory, host: str) -> bool:
    configs = (inventory.mapping("kube_kubelet_config"), inventory.mapping("kube_node_kubelet_config", host))
    flags = {one.get("name") for one in inventory.records("kube_kubelet_extra_args", host)}
    has_flag = not flags.isdisjoint(("tls-cert-file", "rotate-server-certificates", "cloud-provider"))
    return has_flag or any(config.get("tlsCertFile") for config in configs)


def _enabled_items(inventory: Inventory) -> list[cis.Item]:
    return [item for name, item in cis.ITEMS.items() if is_enabled(inventory, name)]


def kubelet_config(inventory: Inventory) -> dict[str, object]:
    return {field: value for item in _enabled_items(inventory) for field, value in item.kubelet.items()}


def flags(inventory: Inventory, component: str) -> dict[str, str]:
    """The profile's flags for a control plane component."""
    items = _enabled_items(inventory)
    found = {name: value for item in items for name, value in item.flags.get(component, {}).items()}
    disabled = user_flag(inventory, "disable-admission-plugins").split(",")
    plugins = [item.admission_plugin for item in items if item.admission_plugin not in ("", *disabled)]
    if plugins and component == cis.API_SERVER:
        found["enable-admission-plugins"] = ",".join(plugins)
    return found


def user_settings(inventory: Inventory, component: str) -> list[str]:
    """The flags and mounts that the user has configured for a component, in the form of `drift.pod_settings`."""
    (name,) = drift.COMPONENTS[component]
    args = inventory.nested(manual_changes.CLUSTER_VARIABLE, f"{name}.{drift.ARGUMENTS}")
    section = {
        drift.ARGUMENTS: inventory.records(manual_changes.FLAG_VARIABLES[component]) if args is None else args,
        drift.VOLUMES: inventory.nested(manual_changes.CLUSTER_VARIABLE, f"{name}.{drift.VOLUMES}"),
    }
    return drift.component_settings({name: section}, component)


def user_flag(inventory: Inventory, name: str) -> str:
    """The user's value of an API server flag, "" if there is none."""
    return drift.flag_value(user_settings(inventory, cis.API_SERVER), name)
