# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Converts the raw inventory into the typed inventory that the checks and the plan read."""

from collections.abc import Mapping, Sequence
from datetime import date

from .model import Inventory, RawInventory
from .spelling import groups_as_hosts, may_be_unrelated, misspelt_groups
from .values import WrongType, invalid_choice, typed
from .variables import VARIABLES


def inventory_of(raw: RawInventory, today: date) -> Inventory:
    """The typed inventory.

    Values of the wrong type, and those that this run's inventory check found invalid, are dropped so that no plan uses
    them. Hosts of a misspelt group are added to the intended group. A group name that is listed as a host is replaced
    by the group's hosts. The checks report all of these mistakes.
    """
    invalid = {(host, name) for name, hosts in raw.deferred.get("invalid", {}).items() for host in hosts}
    values = {
        host: _valid({name: host_vars[name] for name in host_vars if invalid.isdisjoint({(host, name), ("", name)})})
        for host, host_vars in raw.values.items()
    }
    groups = _expand_group_names(raw.groups)
    for misspelt, intended in misspelt_groups(groups, own_groups(raw)).items():
        if not may_be_unrelated(misspelt, intended):
            groups[intended] = list(dict.fromkeys([*groups.get(intended, []), *groups[misspelt]]))
    unknown_vars = {
        host: {name: host_vars[name] for name in host_vars if name not in VARIABLES}
        for host, host_vars in raw.values.items()
    }
    ansible_vars = {host: {**unknown_vars.get(host, {}), **host_vars} for host, host_vars in raw.plain.items()}
    all_vars = (*raw.values.values(), *raw.plain.values())
    secrets = {name: [host_vars[name] for host_vars in all_vars if name in host_vars] for name in raw.hidden}
    return Inventory(groups, values, raw.origins, ansible_vars, today, secrets, raw.addons, raw.deferred, raw.sources)


def _expand_group_names(groups: Mapping[str, Sequence[str]]) -> dict[str, list[str]]:
    group_names = groups_as_hosts(groups)
    return {
        name: list(
            dict.fromkeys(one for host in members for one in (groups.get(host, ()) if host in group_names else [host]))
        )
        for name, members in groups.items()
    }


def own_groups(raw: RawInventory) -> frozenset[str]:
    """The user's own groups, as listed in kube_own_groups."""
    return frozenset(name for host_vars in raw.values.values() for name in strings(host_vars, "kube_own_groups"))


def own_variables(raw: RawInventory) -> frozenset[str]:
    """The user's own variables, as listed in kube_own_variables."""
    return frozenset(name for host_vars in raw.values.values() for name in strings(host_vars, "kube_own_variables"))


def strings(host_vars: Mapping[str, object], name: str) -> list[str]:
    """A host's value of a variable that is a list of strings. It is empty if the value has another type."""
    try:
        value = typed(VARIABLES[name], host_vars.get(name, []))
    except WrongType:
        return []
    return [str(item) for item in value] if isinstance(value, list) else []


def _valid(host_vars: Mapping[str, object]) -> dict[str, object]:
    valid: dict[str, object] = {}
    for name, value in host_vars.items():
        variable = VARIABLES.get(name)
        if variable is None:
            continue
        try:
            valid[name] = typed(variable, value)
        except WrongType:
            continue
        if invalid_choice(variable, valid[name]) is not None:
            del valid[name]
    return valid
