# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Resolves which security features are enabled. Explicit settings take precedence over the kube_hardening profile."""

from ...module_utils._kubeadm import drift, manual_changes
from .._inventory import cis
from .._inventory.model import Inventory

_VARIABLE_BY_ITEM = {cis.AUDIT: "kube_audit", cis.ENCRYPTION: "kube_encrypt_secrets"}


def is_enabled(inventory: Inventory, item: str) -> bool:
    """Whether a hardening control is enabled. A dedicated variable, such as kube_audit, overrides kube_hardening."""
    if item in _VARIABLE_BY_ITEM and inventory.deciding_host(_VARIABLE_BY_ITEM[item]):
        return inventory.flag(_VARIABLE_BY_ITEM[item])
    return inventory.text("kube_hardening") == "cis" and item not in inventory.strings("kube_hardening_skip")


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
