# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Suggests the intended name for a misspelt variable or group."""

from __future__ import annotations

import difflib
import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from . import other_tools
from .variables import GROUPS

_GROUP_SIMILARITY = 0.86
_VARIABLE_SIMILARITY = 0.8
_KUBERNETES = re.compile(
    r"kube|k8s|k3s|rke2|apiserver|control.?plane|worker|pod|cluster.?(cidr|dns)|extra_server|server_config"
)


def closest(name: str, candidates: Iterable[str], likeness: float = _VARIABLE_SIMILARITY) -> str:
    """The most similar candidate, "" if none is similar enough. Case and full-width letters make no difference."""
    plain = unicodedata.normalize("NFKC", name).casefold()
    by_plain = {candidate.casefold(): candidate for candidate in candidates}
    found = difflib.get_close_matches(plain, list(by_plain), n=1, cutoff=likeness)
    return by_plain[found[0]] if found else ""


def did_you_mean(suggestion: str) -> str:
    """The suffix for a message, "" if there is no suggestion."""
    return f" (did you mean {suggestion}?)" if suggestion else ""


def misspelt_groups(groups: Mapping[str, Sequence[str]], own: frozenset[str]) -> dict[str, str]:
    """Map each misspelt group whose hosts would be ignored to its intended name.

    A group is skipped if all its hosts are also in the intended group, for example as its child. A generic name such as
    `workers` or `nodes` only counts if the intended group is empty and it has hosts besides the control planes.
    """
    control_planes = set(groups.get("kube_control_plane", ()))
    found: dict[str, str] = {}
    for name, members in groups.items():
        if name in GROUPS or name in own or name in ("all", "ungrouped"):
            continue
        synonym_of = other_tools.group_meant(name)
        right = next((right for right in GROUPS if _plain(name) == _plain(right)), "")
        if right or not synonym_of:
            right = right or closest(name, GROUPS, _GROUP_SIMILARITY)
            if right and set(members) - set(groups.get(right, ())):
                found[name] = right
        elif not groups.get(synonym_of) and set(members) - control_planes:
            found[name] = synonym_of
    return found


def may_be_unrelated(name: str, right: str) -> bool:
    """Whether a group that `misspelt_groups` lists merely has a generic name, such as `agents`."""
    is_common = _plain(name) != _plain(right) and bool(other_tools.group_meant(name))
    return is_common and right != "kube_control_plane"


def is_about_kubernetes(name: str) -> bool:
    """Whether a variable or group has a name that is rarely used outside Kubernetes."""
    return bool(_KUBERNETES.search(name.lower()))


def _plain(name: str) -> str:
    return other_tools.plain(name).rstrip("s")


def groups_as_hosts(groups: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Map each group name that is mistakenly listed as a host to the group that lists it.

    A host may have the name of its own group.
    """
    return {
        host: name
        for name, members in groups.items()
        if name not in ("all", "ungrouped")
        for host in members
        if (host in GROUPS or (host in groups and name in GROUPS)) and host not in groups.get(host, ())
    }
