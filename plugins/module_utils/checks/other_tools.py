# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings with the name that another tool gives them: they have no effect, and some can never be made up for."""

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
    """No setting is lost because another tool has another name for it.

    It is an error if it decides something for ever, or if its name begins with kube_. It is none if the inventory says
    the same thing in words of this collection, or if the default comes to the same.
    """
    for host, mine in _others(inventory):
        for setting in settings(mine):
            if not _is_said(inventory, host, setting):
                yield _finding(inventory, host, setting)


def features(inventory: Inventory) -> Iterator[Finding]:
    """No feature is asked for in a way that only another tool understands. Values are not shown: some are secrets."""
    for host, mine in _others(inventory):
        found: dict[tuple[str, str], list[str]] = {}
        for name, value in mine.items():
            how = replacement(name)
            if (
                how
                and value
                and str(value).lower() not in ("false", "no")
                and not _is_used(inventory, host, value, how)
            ):
                found.setdefault((how, inventory.origins.get(host, {}).get(name, "")), []).append(name)
        for (how, file), names in found.items():
            wrong = f"{'have' if names[1:] else 'has'} no effect in this collection"
            fix = f"{how}; then delete the variable, or name it in kube_own_variables"
            yield Finding("0925", ", ".join(names), "", wrong, fix, host, file)


def _is_used(inventory: Inventory, host: str, value: object, how: str) -> bool:
    """Whether a variable that the advice names has this text already, as when it refers to the other one."""
    ours = (name for name in re.findall(r"kube_\w+", how) if inventory.has(host, name))
    pattern = rf"(?<![\w.]){re.escape(str(value))}(?![\w.])"
    return isinstance(value, str) and any(re.search(pattern, inventory.text(name, host)) for name in ours)


def runtime(inventory: Inventory) -> Iterator[Finding]:
    """Nobody waits for Docker or CRI-O."""
    for host, mine in _others(inventory):
        for name in filter(chooses_runtime, mine):
            if isinstance(mine[name], str) and "containerd" not in str(mine[name]):
                wrong, file = "has no effect: containerd is set up", inventory.origins.get(host, {}).get(name, "")
                fix = "remove it, as containerd runs the same images; or name it in kube_own_variables"
                yield Finding("0942", name, show(mine[name]), wrong, fix, host, file)


def _others(inventory: Inventory) -> Iterator[tuple[str, dict[str, object]]]:
    """The variables of each host that are not ours, without those that the user calls his own."""
    own = {name for host in inventory.hosts for name in inventory.strings("kube_own_variables", host)}
    for host in inventory.hosts:
        yield host, {name: value for name, value in inventory.plain.get(host, {}).items() if name not in own}


def _is_said(inventory: Inventory, host: str, setting: Setting) -> bool:
    ours, value = setting.ours, str(setting.value)
    if ours == "kube_api_endpoint":
        return bool(inventory.text(ours) or inventory.text("kube_api_vip")) or _is_own(inventory, value)
    if inventory.has(host, ours) or (VARIABLES[ours].scope == CLUSTER and inventory.deciding_host(ours)):
        return True
    if ours == "kube_node_ip":
        return value in inventory.declared_addresses(host)
    if ours in RANGES:
        return parse_networks(value) == parse_networks(inventory.text(ours))
    return value == (host if ours == "kube_node_name" else str(inventory.host_value(host, ours)))


def _is_own(inventory: Inventory, endpoint: str) -> bool:
    """Whether an endpoint is a machine of the inventory: this collection finds the way to those itself."""
    address = split_host_port(endpoint)[0]
    return is_loopback(address) or any(
        address in (host, inventory.plain_text(host, "ansible_host"), *inventory.declared_addresses(host))
        for host in (*inventory.control_planes, *inventory.load_balancers)
    )


def _finding(inventory: Inventory, host: str, setting: Setting) -> Finding:
    name, ours = setting.name, setting.ours
    is_ours = name.startswith("kube_")
    fix = f"set {ours} to the same" if setting.inside else f"rename it to {ours}"
    if ours == "kube_node_ip":
        fix = f"set {ours}: '{{{{ {name} }}}}' in group_vars/all"
    elif ours in DECISIVE:
        fix = f"write {ours}: {setting.value}"
    if ours == "kube_api_endpoint":
        fix += ", or kube_api_vip if hosts in load_balancer are to carry the address"
    if not is_ours:
        fix += "; if it is for something else, name it in kube_own_variables"
    code = "0907" if is_ours or ours in DECISIVE else "0925"
    seen = f"{setting.inside} {show(setting.value)}".strip() if setting.inside or ours == "kube_api_endpoint" else ""
    return Finding(code, name, seen, f"is called {ours} here", fix, host, inventory.origins.get(host, {}).get(name, ""))


RULES = (Rule("0907", other_names), Rule("0925", features), Rule("0942", runtime))
