# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the settings of an unmanaged CNI that the network role would change, and the variables that keep them."""

import json
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ...module_utils._core import versions
from ...module_utils._facts.model import UnmanagedCni
from ...module_utils._facts.pod_network import CILIUM_VALUES
from ...module_utils._kubeadm.documents import merge
from .._inventory.model import Inventory
from . import calico

_CILIUM_VARIABLE = "kube_cilium_values"


class Change(NamedTuple):
    """A CNI setting that the role would change. `running` is its current value.

    To preserve it, the user sets the key `path` of `variable` to `value`. `variable` is "" if it cannot be preserved.
    """

    setting: str
    running: str
    variable: str = ""
    value: object = None
    path: tuple[str, ...] = ()


def changes(inventory: Inventory, cni: UnmanagedCni) -> list[Change]:
    """The settings that the next run would change."""
    if cni.plugin != inventory.text("kube_network_plugin"):
        return []
    found = list(
        {"cilium": _cilium_diff, "calico": _calico_diff, "flannel": _flannel_diff}[cni.plugin](inventory, cni.settings)
    )
    variable = f"kube_{cni.plugin}_version"
    running, desired = versions.parse(cni.version), versions.parse(inventory.text(variable))
    if running and desired and running > desired:
        found.append(Change("version", str(running), variable, str(running)))
    return found


def describe(pending: list[Change]) -> str:
    """The settings with their current values."""
    return ", ".join(f"{change.setting}={change.running}" for change in pending)


def advice(pending: list[Change]) -> str:
    """The fix to show to the user: the inventory variables that preserve the current settings."""
    if not all(one.variable for one in pending):
        return "set kube_network_plugin: none to leave the CNI unmanaged"
    variables: dict[str, object] = {}
    for change in pending:
        value = change.value
        for key in reversed((change.variable, *change.path)):
            value = {key: value}
        variables = merge(variables, value)
    return "in the inventory, add " + " and ".join(f"`{name}: {json.dumps(one)}`" for name, one in variables.items())


def cilium_value(inventory: Inventory, path: str, default: object = None) -> object:
    """The value at a dotted path of kube_cilium_values."""
    value = inventory.nested(_CILIUM_VARIABLE, path)
    return default if value is None else value


def has_kube_proxy(inventory: Inventory) -> bool:
    """Whether kubeadm installs kube-proxy."""
    return inventory.nested("kube_cluster_configuration", "proxy.disabled") is not True


def as_text(value: object) -> str:
    """Format a value as the Cilium chart does in its ConfigMap."""
    if isinstance(value, list):
        return " ".join(map(str, value))
    return str(value).lower() if isinstance(value, bool) else str(value)


def _cilium_diff(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    families = {network.version for network in inventory.pod_networks()}
    mtu = inventory.number("kube_network_mtu")
    # The values that roles/network/vars/cilium.yml sets.
    role_values = {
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
        if running and running != as_text(cilium_value(inventory, path, role_values.get(key, default))):
            yield Change(key, running, _CILIUM_VARIABLE, _as_chart_value(running, default), tuple(path.split(".")))


def _as_chart_value(running: str, default: object) -> object:
    """A ConfigMap value, converted to the type that the chart's schema requires."""
    if isinstance(default, bool):
        return running == "true"
    if isinstance(default, int) and running.isdigit():
        return int(running)
    return running.split() if isinstance(default, list) else running


def _mtu_diff(inventory: Inventory, setting: str, running: str, overhead: int = 0) -> Iterator[Change]:
    """`overhead` is what the CNI plugin subtracts from its setting to get the MTU of pods. An equal setting is kept."""
    if running.isdigit() and int(running) not in (0, size := inventory.number("kube_network_mtu"), size + overhead):
        yield Change(setting, running, "kube_network_mtu", int(running) - overhead)


def _calico_diff(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    yield from _mtu_diff(inventory, "veth_mtu", settings.get("veth_mtu", ""))
    # calico-vxlan.yaml has neither BGP nor Typha.
    for key, desired in (("calico_backend", "vxlan"), ("typha_service_name", "none")):
        if settings.get(key, desired) != desired:
            yield Change(key, settings[key])
    if any(network.version == 6 for network in inventory.pod_networks()):
        ipv4_method = inventory.text("kube_calico_ip_autodetection") or settings.get("IP_AUTODETECTION_METHOD", "")
        running = settings.get("IP6_AUTODETECTION_METHOD") or calico.DEFAULT_METHOD
        if running != calico.ipv6_autodetection(ipv4_method):
            yield Change("IP6_AUTODETECTION_METHOD", running)


def _flannel_diff(inventory: Inventory, settings: Mapping[str, str]) -> Iterator[Change]:
    for key, running in settings.items():
        if key == "Backend.MTU":
            yield from _mtu_diff(inventory, key, running, overhead=50)
        elif key == "Backend.Port" and running.isdecimal():
            if int(running) != inventory.number("kube_network_port"):
                yield Change(key, running, "kube_network_port", int(running))
        elif key != "--iface" or "," in running:
            yield Change(key, running)
        elif running != (inventory.text("kube_flannel_interface") or "$(NODE_IP)"):
            yield Change(key, running, "kube_flannel_interface", running)
