# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Variables of other tools, such as kubespray. They have no effect here, and some cannot be corrected after a build."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..inventory.model import Inventory, parse_networks
from ..inventory.other_tools import DECISIVE, Setting, chooses_runtime, replacement, settings
from ..inventory.values import show
from ..inventory.variables import CLUSTER, RANGES, VARIABLES
from ..plan.endpoint import is_loopback, split_host_port
from .common import Rule
from .findings import Finding


def other_names(inventory: Inventory) -> Iterator[Finding]:
    """No setting is ignored because it uses another tool's variable name.

    This is an error if the setting is immutable, or if the name starts with kube_. Nothing is reported if the inventory
    also sets this collection's variable, or if the value equals the default.
    """
    for host, variables in _foreign_variables(inventory):
        for setting in settings(variables):
            if not _is_already_set(inventory, host, setting):
                yield _finding(inventory, host, setting)


def features(inventory: Inventory) -> Iterator[Finding]:
    """No feature is requested through another tool's variable. Values are not shown, because some are secrets."""
    for host, variables in _foreign_variables(inventory):
        found: dict[tuple[str, str], list[str]] = {}
        for name, value in variables.items():
            advice = replacement(name)
            is_enabled = value and str(value).lower() not in ("false", "no")
            if advice and is_enabled and not _is_used(inventory, host, value, advice):
                found.setdefault((advice, inventory.origin(name, host)), []).append(name)
        for (advice, file), names in found.items():
            wrong = f"{'have' if names[1:] else 'has'} no effect in this collection"
            fix = f"{advice}; then delete the variable, or list it in kube_own_variables"
            yield Finding("W0925", ", ".join(names), "", wrong, fix, host, file)


def _is_used(inventory: Inventory, host: str, value: object, advice: str) -> bool:
    """Whether a kube_* variable in the advice already contains the value, for example through a template."""
    ours = (name for name in re.findall(r"kube_\w+", advice) if inventory.has(host, name))
    pattern = rf"(?<![\w.]){re.escape(str(value))}(?![\w.])"
    return isinstance(value, str) and any(re.search(pattern, inventory.text(name, host)) for name in ours)


def runtime(inventory: Inventory) -> Iterator[Finding]:
    """No variable selects Docker or CRI-O."""
    for host, variables in _foreign_variables(inventory):
        for name in filter(chooses_runtime, variables):
            if isinstance(variables[name], str) and "containerd" not in str(variables[name]):
                wrong, file = "has no effect: containerd is always used", inventory.origin(name, host)
                fix = "remove it, as containerd runs the same images; or list it in kube_own_variables"
                yield Finding("W0942", name, show(variables[name]), wrong, fix, host, file)


def _foreign_variables(inventory: Inventory) -> Iterator[tuple[str, dict[str, object]]]:
    """Each host's variables from outside this collection, except those listed in kube_own_variables."""
    own = {name for host in inventory.hosts for name in inventory.strings("kube_own_variables", host)}
    for host in inventory.hosts:
        yield host, {name: value for name, value in inventory.plain.get(host, {}).items() if name not in own}


def _is_already_set(inventory: Inventory, host: str, setting: Setting) -> bool:
    ours, value = setting.ours, str(setting.value)
    if ours == "kube_api_endpoint":
        return bool(inventory.text(ours) or inventory.text("kube_api_vip")) or _is_inventory_host(inventory, value)
    if inventory.has(host, ours) or (VARIABLES[ours].scope == CLUSTER and inventory.deciding_host(ours)):
        return True
    if ours == "kube_node_ip":
        return value in inventory.declared_addresses(host)
    if ours in RANGES:
        return parse_networks(value) == parse_networks(inventory.text(ours))
    return value == (host if ours == "kube_node_name" else str(inventory.host_value(host, ours)))


def _is_inventory_host(inventory: Inventory, endpoint: str) -> bool:
    """Whether an endpoint is loopback or an inventory host. The collection derives such endpoints by itself."""
    address = split_host_port(endpoint)[0]
    return is_loopback(address) or any(
        address in (host, inventory.plain_text(host, "ansible_host"), *inventory.declared_addresses(host))
        for host in (*inventory.control_planes, *inventory.load_balancers)
    )


def _finding(inventory: Inventory, host: str, setting: Setting) -> Finding:
    name, ours = setting.name, setting.ours
    is_ours = name.startswith("kube_")
    fix = f"set {ours} to the same value" if setting.inside else f"rename it to {ours}"
    if ours == "kube_node_ip":
        fix = f"set {ours}: '{{{{ {name} }}}}' in group_vars/all"
    elif ours in DECISIVE:
        fix = f"write {ours}: {setting.value}"
    if ours == "kube_api_endpoint":
        fix += ", or kube_api_vip if it is a virtual IP for the hosts in load_balancer"
    if not is_ours:
        fix += "; if it has another purpose, list it in kube_own_variables"
    code = "E0907" if is_ours or ours in DECISIVE else "W0925"
    observed = (
        f"{setting.inside} {show(setting.value)}".strip() if setting.inside or ours == "kube_api_endpoint" else ""
    )
    return Finding(
        code, name, observed, f"has no effect; this collection uses {ours}", fix, host, inventory.origin(name, host)
    )


RULES = (Rule("E0907", other_names), Rule("W0925", features), Rule("W0942", runtime))
