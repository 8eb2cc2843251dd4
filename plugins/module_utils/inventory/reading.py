# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From what stands in the inventory to the typed inventory that rules and plan read."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from .model import Inventory, RawInventory
from .spelling import groups_as_hosts, may_be_unrelated, misspelt_groups
from .values import WrongType, not_a_choice, typed
from .variables import VARIABLES


def inventory_of(raw: RawInventory, today: date) -> Inventory:
    """The typed inventory.

    Values of a wrong type are left out, and so are those that the inventory check of this run found invalid: no plan
    is made from them. Hosts of a misspelt group are put into the right one. A group whose name stands among hosts is
    replaced by its own. These mistakes are reported by other checks.
    """
    invalid = {(host, name) for name, hosts in raw.deferred.get("invalid", {}).items() for host in hosts}
    values = {
        host: _usable({name: mine[name] for name in mine if invalid.isdisjoint({(host, name), ("", name)})})
        for host, mine in raw.values.items()
    }
    groups = _with_children(raw.groups)
    for wrong, right in misspelt_groups(groups, own_groups(raw)).items():
        if not may_be_unrelated(wrong, right):
            groups[right] = list(dict.fromkeys([*groups.get(right, []), *groups[wrong]]))
    others = {host: {name: mine[name] for name in mine if name not in VARIABLES} for host, mine in raw.values.items()}
    plain = {host: {**others.get(host, {}), **mine} for host, mine in raw.plain.items()}
    given = (*raw.values.values(), *raw.plain.values())
    secrets = {name: [mine[name] for mine in given if name in mine] for name in raw.hidden}
    return Inventory(groups, values, raw.origins, plain, today, secrets, raw.addons, raw.deferred)


def _with_children(groups: Mapping[str, Sequence[str]]) -> dict[str, list[str]]:
    meant = groups_as_hosts(groups)
    return {
        name: list(
            dict.fromkeys(one for host in members for one in (groups.get(host, ()) if host in meant else [host]))
        )
        for name, members in groups.items()
    }


def own_groups(raw: RawInventory) -> frozenset[str]:
    """Groups that belong to the user, by kube_own_groups."""
    return frozenset(name for mine in raw.values.values() for name in strings(mine, "kube_own_groups"))


def strings(mine: Mapping[str, object], name: str) -> list[str]:
    """A host's value of a variable that is a list of strings. It is empty if the value has another type."""
    try:
        found = typed(VARIABLES[name], mine.get(name, []))
    except WrongType:
        return []
    return [str(item) for item in found] if isinstance(found, list) else []


def _usable(mine: Mapping[str, object]) -> dict[str, object]:
    kept: dict[str, object] = {}
    for name, value in mine.items():
        variable = VARIABLES.get(name)
        if variable is None:
            continue
        try:
            kept[name] = typed(variable, value)
        except WrongType:
            continue
        if not_a_choice(variable, kept[name]) is not None:
            del kept[name]
    return kept
