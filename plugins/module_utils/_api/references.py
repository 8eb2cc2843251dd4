# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The ConfigMaps, Secrets and claims without which a pod does not start. A running pod outlives their deletion."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .._core.module import Json
from .kubectl import Kubectl
from .workloads import Owner

#: From this number of objects on, their namespace is listed instead.
MIN_LISTED = 20
#: Every pod mounts it, and a controller recreates it.
_ROOT_CA = "kube-root-ca.crt"
#: The kind and the name's field, by the field of a volume, a projection or an environment variable.
_SOURCES = {
    "configMap": ("ConfigMap", "name"),
    "configMapRef": ("ConfigMap", "name"),
    "configMapKeyRef": ("ConfigMap", "name"),
    "secret": ("Secret", "secretName"),
    "secretRef": ("Secret", "name"),
    "secretKeyRef": ("Secret", "name"),
    "persistentVolumeClaim": ("PersistentVolumeClaim", "claimName"),
}


def required(namespace: str, spec: Json) -> Iterator[Owner]:
    """The kubelet sets up only the volumes that a container uses, but the scheduler needs every claim."""
    containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    mounted = {mount["name"] for one in containers for mount in one.get("volumeMounts") or ()}
    volumes = [one for one in spec.get("volumes") or () if one.get("name") in mounted or "persistentVolumeClaim" in one]
    holders = [*volumes, *(source for one in volumes for source in one.get("projected", {}).get("sources") or ())]
    for container in containers:
        holders += [
            *(container.get("envFrom") or ()),
            *(one.get("valueFrom") or {} for one in container.get("env") or ()),
        ]
    for holder in holders:
        for key in _SOURCES.keys() & holder.keys():
            kind, field = _SOURCES[key]
            name = holder[key].get(field) or holder[key].get("name")
            if name and name != _ROOT_CA and not holder[key].get("optional"):
                yield Owner("", kind, namespace, name)


def missing(kubectl: Kubectl, references: Iterable[Owner]) -> list[Owner]:
    """Reads only metadata. A deleted claim exists for as long as a pod uses it, and counts as missing."""
    by_path: dict[str, dict[str, Owner]] = {}
    for one in references:
        by_path.setdefault(f"/api/v1/namespaces/{one.namespace}/{one.resource}", {})[one.name] = one
    for path, wanted in by_path.items():
        for fields in [""] if len(wanted) >= MIN_LISTED else [f"metadata.name={name}" for name in wanted]:
            for item in kubectl.each(path, fields=fields, metadata_only=True):
                if not (path.endswith("claims") and item["metadata"].get("deletionTimestamp")):
                    wanted.pop(item["metadata"]["name"], None)
    return sorted(one for wanted in by_path.values() for one in wanted.values())
