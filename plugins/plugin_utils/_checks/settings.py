# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that each component gets from the inventory, collected from all variables.

The kubelet accepts most settings both as a field and as a flag. Such flags are converted to their field, so that one
rule covers both.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ...module_utils._core.paths import COMPONENTS
from ...module_utils._kubeadm.defaults import LIST_FLAGS
from .._inventory.accepted import VALUE_TYPES, Table
from .._inventory.model import Inventory, split_list
from .._inventory.other_tools import normalize_name
from .._inventory.values import show
from .._plan import etcd_settings as plan_etcd_settings
from .._plan import node_settings
from .common import flags, nested
from .findings import Finding
from .releases import accepted_by

API_SERVER, CONTROLLER_MANAGER, SCHEDULER = COMPONENTS
KUBELET, PROXY, ETCD = "kubelet", "kube-proxy", "etcd"

CONFIGURATION = "kube_cluster_configuration"
KUBELET_CONFIG = "kube_kubelet_config"
KUBELET_ARGS = "kube_kubelet_extra_args"
VARIABLES = {
    API_SERVER: "kube_apiserver_extra_args",
    CONTROLLER_MANAGER: "kube_controller_manager_extra_args",
    SCHEDULER: "kube_scheduler_extra_args",
    KUBELET: KUBELET_ARGS,
}
SECTIONS = {API_SERVER: "apiServer", CONTROLLER_MANAGER: "controllerManager", SCHEDULER: "scheduler"}
"""The section of each component in ClusterConfiguration."""

# A repeated flag usually replaces the earlier value. The values of these flags accumulate instead.
_ACCUMULATING = (*LIST_FLAGS, "disable-admission-plugins", "authorization-mode", "node-labels", "tls-cipher-suites")
# Kubelet flags whose field has another name (AddKubeletConfigFlags in cmd/kubelet/app/options).
_FIELD_BY_FLAG = {
    "event-qps": "eventRecordQPS",
    "image-gc-high-threshold": "imageGCHighThresholdPercent",
    "image-gc-low-threshold": "imageGCLowThresholdPercent",
    "minimum-image-ttl-duration": "imageMinimumGCAge",
    "pod-manifest-path": "staticPodPath",
    "registry-qps": "registryPullQPS",
    "reserved-cpus": "reservedSystemCPUs",
    "rotate-server-certificates": "serverTLSBootstrap",
}
_NESTED_SECTIONS = ("crashLoopBackOff", "iptables", "ipvs", "nftables", "conntrack")
_PROXY_MODES = ("iptables", "ipvs", "nftables")


class Setting(NamedTuple):
    """A flag (without leading dashes) or a field, as the user named it, with its variable and host."""

    component: str
    name: str
    value: object
    variable: str
    host: str = ""

    @property
    def text(self) -> str:
        """The value as a string."""
        return str(self.value)

    @property
    def items(self) -> list[str]:
        """The items of a list or of a comma-separated value, or the keys of a map."""
        if isinstance(self.value, (list, Mapping)):
            return [str(item) for item in self.value]
        return [item for item in split_list(self.text) if item]

    def finding(self, inventory: Inventory, code: str, problem: str, fix: str, observed: str = "") -> Finding:
        """A finding about this setting. By default it shows the name and the value."""
        observed = observed or f"{self.name} {show(self.value)}"
        return Finding(
            code, self.variable, observed, problem, fix, self.host, inventory.origin(self.variable, self.host)
        )


Settings = Mapping[str, Setting]


def is_true(value: object) -> bool:
    """Whether Go reads the value as true."""
    return str(value).lower() in ("true", "t", "1")


def all_flags(inventory: Inventory) -> Iterator[Setting]:
    """Every flag for the control plane components and the kubelets."""
    for component, variable in VARIABLES.items():
        for host in inventory.holders(variable):
            for name, value in flags(inventory.records(variable, host)):
                yield Setting(component, name, value, variable, host)
    for component in SECTIONS:
        yield from _extra_args(inventory, component, SECTIONS[component])


def _extra_args(inventory: Inventory, component: str, *path: str) -> Iterator[Setting]:
    for name, value in flags(nested(inventory.mapping(CONFIGURATION), *path, "extraArgs")):
        yield Setting(component, name.replace("_", "-"), value, CONFIGURATION)  # Kubernetes accepts both spellings


def flag_list(inventory: Inventory, component: str) -> list[Setting]:
    """The flags of a control plane component. extraArgs in ClusterConfiguration replace those of its variable."""
    variable = VARIABLES[component]
    from_variable = [Setting(component, name, value, variable) for name, value in flags(inventory.records(variable))]
    return list(_extra_args(inventory, component, SECTIONS[component])) or from_variable


def control_plane_settings(inventory: Inventory, component: str) -> Settings:
    """The flags of a control plane component, by name."""
    return _by_name(flag_list(inventory, component))


def _by_name(entries: Iterable[Setting]) -> dict[str, Setting]:
    found: dict[str, Setting] = {}
    for one in entries:
        is_added = one.name in found and one.name in _ACCUMULATING
        found[one.name] = one._replace(value=f"{found[one.name].value},{one.value}") if is_added else one
    return found


def etcd_settings(inventory: Inventory) -> Settings:
    """The flags of stacked etcd, or of external etcd if the inventory has hosts for it."""
    config = [Setting(ETCD, *flag, plan_etcd_settings.CONFIG) for flag in plan_etcd_settings.config(inventory).items()]
    return _by_name(config if inventory.etcd_hosts else [*config, *_extra_args(inventory, ETCD, "etcd", "local")])


def proxy_settings(inventory: Inventory) -> Settings:
    """kube-proxy's fields by path, without the sections of unused proxy modes."""
    unused = set(_PROXY_MODES) - {inventory.text("kube_proxy_mode")}
    fields = _fields(inventory.mapping("kube_proxy_config"), PROXY, "kube_proxy_config")
    return {path: one for path, one in fields.items() if path.partition(".")[0] not in unused}


def _fields(config: Mapping[str, object], component: str, variable: str, host: str = "") -> dict[str, Setting]:
    found: dict[str, object] = {}
    for key, value in config.items():
        if key in _NESTED_SECTIONS and isinstance(value, Mapping):
            found.update((f"{key}.{inner}", item) for inner, item in value.items())
        else:
            found[key] = value
    return {path: Setting(component, path, value, variable, host) for path, value in found.items() if value is not None}


def kubelet_settings(inventory: Inventory, host: str, host_flags: Iterable[Setting] = ()) -> Settings:
    """The kubelet's settings on a host by field name. `host_flags` override flags, which override the config."""
    found = _fields(inventory.mapping(KUBELET_CONFIG), KUBELET, KUBELET_CONFIG)
    if own := inventory.mapping(node_settings.KUBELET_VARIABLE, host):
        merged = node_settings.kubelet_config(inventory, host)
        found.update(_fields({key: merged[key] for key in own}, KUBELET, node_settings.KUBELET_VARIABLE, host))
    inventory_flags = (
        Setting(KUBELET, *flag, KUBELET_ARGS, host) for flag in flags(inventory.records(KUBELET_ARGS, host))
    )
    table = accepted_by(inventory)
    for flag in _by_name([*inventory_flags, *host_flags]).values():
        field, value = as_field(table, flag)
        found[field] = flag._replace(value=value)
    return found


def kubelet_variable(inventory: Inventory, host: str, *fields: str) -> str:
    """The variable to name in a finding about these fields of a host's KubeletConfiguration."""
    own = inventory.mapping(node_settings.KUBELET_VARIABLE, host)
    return node_settings.KUBELET_VARIABLE if own.keys() & fields else KUBELET_CONFIG


def as_field(table: Table, flag: Setting) -> tuple[str, object]:
    """Convert a flag to its KubeletConfiguration field and typed value. A flag without a field is unchanged."""
    field_types = table.get("KubeletConfiguration", {})
    spelling = normalize_name(flag.name)
    field = _FIELD_BY_FLAG.get(flag.name) or next((one for one in field_types if one.lower() == spelling), "")
    field_type = field_types.get(field)
    if field_type is None:
        return field or flag.name, flag.value
    if field_type.startswith("{}"):
        pairs = ([*re.split("[=<]", item, maxsplit=1), ""] for item in flag.items)
        return field, {pair[0].strip(): pair[1].strip() for pair in pairs}
    if field_type.startswith("[]"):
        return field, flag.items
    if field_type in ("bool", "int") and re.fullmatch(VALUE_TYPES[field_type].form, flag.text):
        return field, is_true(flag.value) if field_type == "bool" else int(flag.text.partition(".")[0])
    return field, flag.value
