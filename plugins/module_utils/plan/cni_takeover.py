# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role network would change in a CNI that somebody else installed, and the inventory that keeps it; pure."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ..core import versions
from ..inventory.model import Inventory
from ..kubeadm.network_facts import CILIUM_VALUES
from .facts import mapping, text

_VALUES = "kube_cilium_values"


class Change(NamedTuple):
    """A `setting` that runs with the value `running`. `variable` is "" if no variable can keep it.

    Otherwise it is kept by `value` at the `path` of keys in that variable.
    """

    setting: str
    running: str
    variable: str = ""
    value: object = None
    path: tuple[str, ...] = ()


def changes(inventory: Inventory, unmanaged: Mapping[str, object]) -> list[Change]:
    """The settings that the next run would change. `unmanaged` is the fact of that name."""
    plugin = text(unmanaged, "plugin")
    if plugin != inventory.text("kube_network_plugin"):
        return []
    settings = {key: str(value) for key, value in mapping(unmanaged, "settings").items()}
    found = list({"cilium": _cilium, "calico": _calico, "flannel": _flannel}[plugin](inventory, settings))
    variable = f"kube_{plugin}_version"
    running, desired = versions.parse(text(unmanaged, "version")), versions.parse(inventory.text(variable))
    if running and desired and running > desired:
        found.append(Change("version", str(running), variable, str(running)))
    return found


def described(found: list[Change]) -> str:
    """The settings with their current values."""
    return ", ".join(f"{one.setting}={one.running}" for one in found)


def advice(found: list[Change]) -> str:
    """The inventory lines that keep the settings."""
    if not all(one.variable for one in found):
        return "set kube_network_plugin: none to keep it as it is"
    variables: dict[str, Any] = {}
    for one in found:
        *parents, key = (one.variable, *one.path)
        level = variables
        for parent in parents:
            level = level.setdefault(parent, {})
        level[key] = one.value
    return "merge into the inventory " + " and ".join(f"`{name}: {json.dumps(one)}`" for name, one in variables.items())


def cilium_value(inventory: Inventory, path: str, default: object = None) -> object:
    """The value at a dotted path of kube_cilium_values."""
    value: object = inventory.mapping(_VALUES)
    for key in path.split("."):
        value = value.get(key) if isinstance(value, Mapping) else None
    return default if value is None else value


def has_kube_proxy(inventory: Inventory) -> bool:
    """Whether kubeadm installs kube-proxy."""
    return mapping(inventory.mapping("kube_cluster_configuration"), "proxy").get("disabled") is not True


def as_text(value: object) -> str:
    """A value as the chart writes it into its ConfigMap."""
    if isinstance(value, list):
        return " ".join(map(str, value))
    return str(value).lower() if isinstance(value, bool) else str(value)


def _cilium(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    families = {network.version for network in inventory.pod_networks()}
    mtu = inventory.number("kube_network_mtu")
    # What roles/network/vars/cilium.yml sets.
    of_role = {
        "ipam": "kubernetes",
        "enable-ipv4": 4 in families,
        "enable-ipv6": 6 in families,
        "mtu": mtu + (50 if 4 in families else 70) if mtu else 0,
        "kube-proxy-replacement": not has_kube_proxy(inventory),
        "cni-exclusive": False,
        "enable-hubble": inventory.flag("kube_cilium_hubble"),
    }
    for key, (path, default) in CILIUM_VALUES.items():
        running = settings.get(key)
        if running and running != as_text(cilium_value(inventory, path, of_role.get(key, default))):
            yield Change(key, running, _VALUES, _typed(running, default), tuple(path.split(".")))


def _typed(running: str, default: object) -> object:
    """A value of the ConfigMap in the type that the chart's schema asks for."""
    if isinstance(default, bool):
        return running == "true"
    if isinstance(default, int) and running.isdigit():
        return int(running)
    return running.split() if isinstance(default, list) else running


def _mtu(inventory: Inventory, setting: str, running: str) -> Iterator[Change]:
    if running.isdigit() and int(running) not in (0, inventory.number("kube_network_mtu")):
        yield Change(setting, running, "kube_network_mtu", int(running))


def _calico(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    yield from _mtu(inventory, "veth_mtu", settings.get("veth_mtu", ""))
    # calico-vxlan.yaml has neither BGP nor Typha.
    for key, desired in (("calico_backend", "vxlan"), ("typha_service_name", "none")):
        if settings.get(key, desired) != desired:
            yield Change(key, settings[key])


def _flannel(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    for key, running in settings.items():
        if key == "Backend.MTU":
            yield from _mtu(inventory, key, running)
        elif key != "--iface" or "," in running:
            yield Change(key, running)
        elif running != (inventory.text("kube_flannel_interface") or "$(NODE_IP)"):
            yield Change(key, running, "kube_flannel_interface", running)
