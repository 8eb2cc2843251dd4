# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Bring the stored ClusterConfiguration up to date with a control plane, after a restore has rolled it back.

kubeadm writes the manifests of joining and upgraded control planes from it.
"""

from __future__ import annotations

import copy

from .._core.module import Json
from . import drift
from .drift import Running


def refreshed(stored: Json, desired: Json, running: Running) -> Json:
    """`stored` with the flags, volumes and SANs that are in effect. Pending changes of `desired` are left out."""
    result = copy.deepcopy(stored)
    if not stored or running.unverified:
        return result
    for name in running.components.keys() & drift.COMPONENTS.keys():
        in_effect = set(map(drift.normalized, [*running.components[name], *running.sans]))
        for field in (drift.ARGUMENTS, drift.VOLUMES, drift.SANS):
            old, new = (_entries(one, name, field) for one in (stored, desired))
            current = {
                key: one for key, one in {**old, **new}.items() if key in in_effect or (key in old and key in new)
            }
            if current.keys() != old.keys():
                section = result
                for key in drift.COMPONENTS[name]:
                    section = section.setdefault(key, {})
                section[field] = list(current.values())
    return result


def _entries(cluster: Json, component: str, field: str) -> dict[str, object]:
    """The entries of a list in a component's section, by the setting that each one results in."""

    def setting(entry: Json) -> str:
        if field == drift.VOLUMES:
            return drift.mount(entry.get("hostPath"), entry.get("mountPath"), entry.get("readOnly"))
        return drift.canonical(str(entry)) if field == drift.SANS else next(drift.flag_lines([entry]))

    entries: list[Json] = drift.value_at(cluster, (*drift.COMPONENTS[component], field)) or []
    return {drift.normalized(setting(entry)): entry for entry in entries}
