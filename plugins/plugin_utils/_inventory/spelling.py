# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Suggests the intended name for a misspelt variable or group."""

import difflib
import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence

from . import other_tools
from .variables import GROUPS

_GROUP_SIMILARITY = 0.86
_VARIABLE_SIMILARITY = 0.8
_KUBERNETES_TERMS = re.compile(
    r"kube|k8s|k3s|rke2|apiserver|control.?plane|worker|pod|cluster.?(cidr|dns)|extra_server|server_config"
)


def closest(name: str, candidates: Iterable[str], likeness: float = _VARIABLE_SIMILARITY) -> str:
    """The most similar candidate, "" if none is similar enough. Case and character width are ignored."""
    folded = unicodedata.normalize("NFKC", name).casefold()
    by_folded = {candidate.casefold(): candidate for candidate in candidates}
    matches = difflib.get_close_matches(folded, list(by_folded), n=1, cutoff=likeness)
    return by_folded[matches[0]] if matches else ""


def did_you_mean(suggestion: str) -> str:
    """The suffix for a message, "" if there is no suggestion."""
    return f" (did you mean {suggestion}?)" if suggestion else ""


def misspelt_groups(groups: Mapping[str, Sequence[str]], unrelated_groups: frozenset[str]) -> dict[str, str]:
    """Map each misspelt group whose hosts would be ignored to its intended name.

    A group is skipped if all its hosts are also in the intended group, for example as its child. A generic name such as
    `workers` or `nodes` is reported only if it has non-control-plane hosts and the intended group is empty.
    """
    control_planes = set(groups.get("kube_control_plane", ()))
    misspelt: dict[str, str] = {}
    for name, members in groups.items():
        if name in GROUPS or name in unrelated_groups or name in ("all", "ungrouped"):
            continue
        synonym_of = other_tools.equivalent_group(name)
        intended = next((intended for intended in GROUPS if _singular(name) == _singular(intended)), "")
        if intended or not synonym_of:
            intended = intended or closest(name, GROUPS, _GROUP_SIMILARITY)
            if intended and set(members) - set(groups.get(intended, ())):
                misspelt[name] = intended
        elif not groups.get(synonym_of) and set(members) - control_planes:
            misspelt[name] = synonym_of
    return misspelt


def may_be_unrelated(name: str, intended: str) -> bool:
    """Whether a suspected misspelling is a generic name, such as `agents`, that may be unrelated to the cluster."""
    is_synonym = _singular(name) != _singular(intended) and bool(other_tools.equivalent_group(name))
    return is_synonym and intended != "kube_control_plane"


def is_about_kubernetes(name: str) -> bool:
    """Whether a variable or group has a name that is rarely used outside Kubernetes."""
    return bool(_KUBERNETES_TERMS.search(name.lower()))


def _singular(name: str) -> str:
    return other_tools.normalize_name(name).rstrip("s")


def groups_as_hosts(groups: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Map each group name that is mistakenly listed as a host to the group that lists it.

    A host that is named after the group it belongs to is not a mistake.
    """
    return {
        host: name
        for name, members in groups.items()
        if name not in ("all", "ungrouped")
        for host in members
        if (host in GROUPS or (host in groups and name in GROUPS)) and host not in groups.get(host, ())
    }
