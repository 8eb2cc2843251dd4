# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for variables of other tools, such as Kubespray, which this collection ignores."""

import re
from collections.abc import Iterator

from ...module_utils._core.paths import ETCD_DATA
from .._inventory.model import IF_CLUSTER_IS_NEW, Inventory, parse_networks
from .._inventory.other_tools import (
    SWITCHES,
    UNAMBIGUOUS_IMMUTABLE,
    Setting,
    asks_for_change,
    chooses_runtime,
    is_essential,
    replacement,
    settings,
)
from .._inventory.values import show
from .._inventory.variables import CIDR_VARIABLES, CLUSTER, VARIABLES
from .._plan import container_runtime
from .._plan.endpoint import is_loopback, split_host_port
from .common import Rule
from .findings import Finding

_CNI = "kube_network_plugin"


def check_foreign_settings(inventory: Inventory) -> Iterator[Finding]:
    """Check that no setting is ignored because it uses another tool's variable name.

    This is an error if the setting is immutable or essential, or if the name starts with kube_. Nothing is reported if
    the inventory also sets this collection's variable, or if the value equals the default.
    """
    for host, variables in _foreign_variables(inventory):
        for setting in settings(variables):
            if not _is_already_set(inventory, host, setting):
                yield _finding(inventory, host, setting)


def check_foreign_features(inventory: Inventory) -> Iterator[Finding]:
    """Check that no feature is requested through another tool's variable. Values may be secret and are not shown."""
    for host, variables in _foreign_variables(inventory):
        found: dict[tuple[str, str], list[str]] = {}
        for name, value in variables.items():
            advice = "" if name in SWITCHES and inventory.value(SWITCHES[name]) else replacement(name)
            if advice and asks_for_change(name, value) and not _is_used(inventory, host, value, advice):
                found.setdefault((advice, inventory.origin(name, host)), []).append(name)
        for (advice, file), names in found.items():
            problem = f"{'have' if names[1:] else 'has'} no effect in this collection"
            fix = f"{advice}; then delete the variable, or list it in kube_own_variables"
            if any(is_essential(name, inventory.text(_CNI)) for name in names):
                yield Finding("E0907", ", ".join(names), "", problem, fix, host, file, IF_CLUSTER_IS_NEW)
            else:
                yield Finding("W0925", ", ".join(names), "", problem, fix, host, file)


def _is_used(inventory: Inventory, host: str, value: object, advice: str) -> bool:
    """Whether the kube_* variable that would be recommended already has this value, for example through a template."""
    variable = (name for name in re.findall(r"kube_\w+", advice) if inventory.has(host, name))
    pattern = rf"(?<![\w.]){re.escape(str(value))}(?![\w.])"
    is_scalar = isinstance(value, (str, int)) and not isinstance(value, bool)
    return is_scalar and any(re.search(pattern, inventory.text(name, host)) for name in variable)


def check_foreign_runtime(inventory: Inventory) -> Iterator[Finding]:
    """Check that no variable of another tool selects a different container runtime."""
    for host, variables in _foreign_variables(inventory):
        for name in filter(chooses_runtime, variables):
            used = container_runtime.desired(inventory, host).name
            if isinstance(variables[name], str) and used not in str(variables[name]):
                problem, file = f"has no effect: {used} is used", inventory.origin(name, host)
                fix = f"remove it ({container_runtime.VARIABLE} selects the runtime), or list it in kube_own_variables"
                yield Finding("W0942", name, show(variables[name]), problem, fix, host, file)


def _foreign_variables(inventory: Inventory) -> Iterator[tuple[str, dict[str, object]]]:
    """Each host's variables from outside this collection, except those listed in kube_own_variables."""
    user_variables = {name for host in inventory.hosts for name in inventory.strings("kube_own_variables", host)}
    for host in inventory.hosts:
        yield host, {name: value for name, value in inventory.plain.get(host, {}).items() if name not in user_variables}


def _is_already_set(inventory: Inventory, host: str, setting: Setting) -> bool:
    variable, value = setting.ours, str(setting.value)
    if variable == "kube_api_endpoint":
        return bool(inventory.text(variable) or inventory.text("kube_api_vip")) or _is_inventory_host(inventory, value)
    if inventory.has(host, variable) or (VARIABLES[variable].scope == CLUSTER and inventory.deciding_host(variable)):
        return True
    if variable == "kube_node_ip":
        return value in inventory.declared_addresses(host)
    if variable in CIDR_VARIABLES:
        return parse_networks(value) == parse_networks(inventory.text(variable))
    return value == (host if variable == "kube_node_name" else str(inventory.host_value(host, variable)))


def _is_inventory_host(inventory: Inventory, endpoint: str) -> bool:
    """Whether an endpoint is loopback or an inventory host. The collection derives such endpoints by itself."""
    address = split_host_port(endpoint)[0]
    return is_loopback(address) or any(
        address in (host, inventory.plain_text(host, "ansible_host"), *inventory.declared_addresses(host))
        for host in (*inventory.control_planes, *inventory.load_balancers)
    )


def _finding(inventory: Inventory, host: str, setting: Setting) -> Finding:
    name, variable = setting.name, setting.ours
    has_kube_prefix = name.startswith("kube_")
    fix = f"set {variable} to the same value" if setting.inside else f"rename it to {variable}"
    if variable == "kube_node_ip":
        fix = f"set {variable}: '{{{{ {name} }}}}' in group_vars/all"
    elif variable in UNAMBIGUOUS_IMMUTABLE:
        fix = f"set {variable}: {setting.value}"
    elif variable == "kube_etcd_data_directory" and not inventory.etcd_hosts:
        fix = f"mount the disk at {ETCD_DATA} and delete the variable, because only external etcd has that setting"
    if variable == "kube_api_endpoint":
        fix += ", or kube_api_vip if it is a virtual IP for the hosts in load_balancer"
    if not has_kube_prefix:
        fix += "; if it has another purpose, list it in kube_own_variables"
    is_needed = variable in UNAMBIGUOUS_IMMUTABLE or is_essential(variable, inventory.text(_CNI))
    code = "E0907" if has_kube_prefix or is_needed else "W0925"
    observed = (
        f"{setting.inside} {show(setting.value)}".strip() if setting.inside or variable == "kube_api_endpoint" else ""
    )
    return Finding(
        code, name, observed, f"has no effect; this collection uses {variable}", fix, host, inventory.origin(name, host)
    )


INVENTORY_RULES = (
    Rule("E0907", check_foreign_settings),
    Rule("W0925", check_foreign_features),
    Rule("W0942", check_foreign_runtime),
)
