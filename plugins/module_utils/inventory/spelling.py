# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a misspelt name was meant to be."""

from __future__ import annotations

import difflib
import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from . import other_tools
from .variables import GROUPS

_GROUP_LIKENESS = 0.86
_VARIABLE_LIKENESS = 0.8
_KUBERNETES = re.compile(
    r"kube|k8s|k3s|rke2|apiserver|control.?plane|worker|pod|cluster.?(cidr|dns)|extra_server|server_config"
)


def closest(name: str, candidates: Iterable[str], likeness: float = _VARIABLE_LIKENESS) -> str:
    """The most similar candidate, "" if none is similar enough. Case and full-width letters make no difference."""
    plain = unicodedata.normalize("NFKC", name).casefold()
    by_plain = {candidate.casefold(): candidate for candidate in candidates}
    found = difflib.get_close_matches(plain, list(by_plain), n=1, cutoff=likeness)
    return by_plain[found[0]] if found else ""


def did_you_mean(suggestion: str) -> str:
    """The question for a message, "" without a suggestion."""
    return f" (did you mean {suggestion}?)" if suggestion else ""


def misspelt_groups(groups: Mapping[str, Sequence[str]], own: frozenset[str]) -> dict[str, str]:
    """Misspelt groups whose hosts would be left out -> the right name.

    A group is not listed if all its hosts are also in the right group, for example because it is a child of that. A
    common name such as `workers` counts only if the right group is empty. `nodes` may also be a name for all machines.
    """
    masters = set(groups.get("kube_control_plane", ()))
    found: dict[str, str] = {}
    for name, members in groups.items():
        if name in GROUPS or name in own or name in ("all", "ungrouped"):
            continue
        habit = other_tools.group_meant(name)
        right = next((right for right in GROUPS if _plain(name) == _plain(right)), "")
        if right or not habit:
            right = right or closest(name, GROUPS, _GROUP_LIKENESS)
            if right and set(members) - set(groups.get(right, ())):
                found[name] = right
        elif not groups.get(habit) and set(members) - masters:
            found[name] = habit
    return found


def may_be_unrelated(name: str, right: str) -> bool:
    """Whether a group that `misspelt_groups` lists only has a common name, such as `agents`, which others use too."""
    is_common = _plain(name) != _plain(right) and bool(other_tools.group_meant(name))
    return is_common and right != "kube_control_plane"


def is_about_kubernetes(name: str) -> bool:
    """Whether a variable or group has a name that hardly anybody uses for something else than Kubernetes."""
    return bool(_KUBERNETES.search(name.lower()))


def _plain(name: str) -> str:
    return other_tools.plain(name).rstrip("s")


def groups_as_hosts(groups: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Hosts that are meant to be groups -> the group that they are to be children of.

    A host may have the name of its own group.
    """
    return {
        host: name
        for name, members in groups.items()
        if name not in ("all", "ungrouped")
        for host in members
        if (host in GROUPS or (host in groups and name in GROUPS)) and host not in groups.get(host, ())
    }
