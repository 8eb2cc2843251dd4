# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Bring the stored ClusterConfiguration up to date with a control plane, after a restore has rolled it back.

kubeadm writes the manifests of joining and upgraded control planes from it.
"""

from __future__ import annotations

import copy

from .._core import versions
from .._core.module import Json
from .._core.paths import API_SERVER
from . import drift, pod_manifest
from .drift import Running


def refreshed(stored: Json, desired: Json, running: Running) -> Json:
    """`stored` with the flags, volumes and SANs that are in effect. Pending changes of `desired` are left out."""
    result = copy.deepcopy(stored)
    if not stored or running.unverified:
        return result
    for name in running.components.keys() & drift.COMPONENTS.keys():
        in_effect = set(map(drift.normalized, [*running.components[name], *running.sans]))
        for field in (drift.ARGUMENTS, drift.VOLUMES, drift.ENVIRONMENT, drift.SANS):
            old, new = (_entries(one, name, field) for one in (stored, desired))
            current = {
                key: one for key, one in {**old, **new}.items() if key in in_effect or (key in old and key in new)
            }
            if current.keys() != old.keys():
                section = result
                for key in drift.COMPONENTS[name]:
                    if not isinstance(section.get(key), dict):
                        section[key] = {}
                    section = section[key]
                section[field] = list(current.values())
    return result


def refresh_etcd_tag(cluster: Json, manifest: str) -> None:
    """Replace a stored tag of an earlier minor version than the member's. Such an etcd could not join the cluster."""
    local = drift.value_at(cluster, drift.COMPONENTS[drift.ETCD]) or {}
    running_tag = pod_manifest.first_image(manifest).partition("@")[0].rpartition(":")[2]
    stored, running = map(versions.etcd_version, (str(local.get("imageTag")), running_tag))
    if stored and running and stored[:2] < running[:2]:
        local["imageTag"] = running_tag


def _entries(cluster: Json, component: str, field: str) -> dict[str, object]:
    """The entries of a list in a component's section, by the setting that each one results in."""
    if field == drift.SANS:
        return {name: name for name in drift.certificate_names(cluster) if component == API_SERVER}
    entries = list(drift.mappings_at(cluster, (*drift.COMPONENTS[component], field)))
    if field == drift.ENVIRONMENT:
        return {drift.env_setting(one): one for one in entries}
    mounts = (drift.mount(one.get("hostPath"), one.get("mountPath"), one.get("readOnly")) for one in entries)
    return dict(zip(map(drift.normalized, mounts if field == drift.VOLUMES else drift.flag_lines(entries)), entries))
