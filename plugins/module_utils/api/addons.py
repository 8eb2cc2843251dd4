# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The add-ons of this collection in a cluster. A ConfigMap lists the objects of each, so that all can go again."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence

from ..core.module import Json
from . import health, nodes
from .kubectl import Kubectl
from .objects import KEPT, Reference, is_unmanaged, reference

RECORD, NAMESPACE = "quorum-addons", "kube-system"

#: How the annotation ends that storageclass.kubernetes.io and ingressclass.kubernetes.io have for it.
DEFAULT_CLASS = ".kubernetes.io/is-default-class"


def read(record: Json | None) -> dict[str, list[Reference]]:
    """The objects of each add-on that the cluster has. `record` is the ConfigMap, None if there is none."""
    found: dict[str, list[Reference]] = {}
    for name, text in ((record or {}).get("data") or {}).items():
        lines = (line.split() for line in text.splitlines())
        found[name] = [Reference(version, kind, *place.split("/")) for version, kind, place in lines]
    return found


def record_of(addons: Mapping[str, Iterable[Reference]], record: str = RECORD, namespace: str = NAMESPACE) -> Json:
    """The ConfigMap that lists these objects."""
    data = {name: "\n".join(map(str, references)) for name, references in addons.items()}
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": record, "namespace": namespace},
        "data": data,
    }


def owner(kubectl: Kubectl, signs: Sequence[str]) -> str:
    """Which of these objects (kind/name) somebody else has made, "" if none.

    Each exists only once in a cluster, however the add-on was installed.
    """
    for sign in signs:
        kind, _slash, name = sign.partition("/")
        found = kubectl.get(kind, name, managed=True)
        if found and is_unmanaged(found):
            return sign
    return ""


def without_theirs(kubectl: Kubectl, objects: Sequence[Json]) -> tuple[list[Json], list[str]]:
    """What we may apply of definitions that several programs share, and the names of those that somebody else has made.

    If there are some, we only add definitions that are missing, and no rules for them.
    """
    found = kubectl.get_all(objects, managed=True)
    theirs = {reference(item).identity for item in found if is_unmanaged(item)}
    if not theirs:
        return list(objects), []
    missing = [item for item in objects if reference(item).identity not in theirs and item["kind"] in KEPT]
    return missing, sorted(name for *_place, name in theirs)


def with_one_default(kubectl: Kubectl, objects: Iterable[Json]) -> list[Json]:
    """The objects, where a class is the default one only if the cluster has no other default class of this kind."""
    return [_not_default(item) if _is_default(item) and _has_other(kubectl, item) else item for item in objects]


def _is_default(item: Json) -> bool:
    notes = item["metadata"].get("annotations") or {}
    return any(name.endswith(DEFAULT_CLASS) and value == "true" for name, value in notes.items())


def _has_other(kubectl: Kubectl, item: Json) -> bool:
    there = kubectl.list(f"{item['kind'].lower()}es")
    return any(_is_default(one) for one in there if one["metadata"]["name"] != item["metadata"]["name"])


def _not_default(item: Json) -> Json:
    notes = item["metadata"]["annotations"].items()
    changed = {name: "false" if name.endswith(DEFAULT_CLASS) else value for name, value in notes}
    return {**item, "metadata": {**item["metadata"], "annotations": changed}}


def missing(kubectl: Kubectl, references: Iterable[Reference], addon: Json, measured: Sequence[str] = ()) -> list[str]:
    """Why an add-on with these objects does not work yet. `addon` is what its file says, such as `measures`.

    Only `measured` nodes must be measured, all Ready ones if it is empty.
    """
    wanted = sorted(one for one in references if one.kind in ("Deployment", "DaemonSet"))
    cluster = [nodes.summary(one) for one in kubectl.list("nodes")]
    ready = {one["name"] for one in cluster if one["ready"]}
    there: dict[Reference, Json] = {}
    for namespace in {one.namespace for one in wanted}:
        there.update((reference(item), item) for item in kubectl.list("deployments,daemonsets", namespace))
    lacking = [f"{one} is gone" for one in wanted if one not in there]
    for one in wanted:
        if one in there:
            is_deployment = one.kind == "Deployment"
            lacking += (
                health.deployment_missing(there[one], one.name)
                if is_deployment
                else health.rollout_missing(there[one], len(cluster) - len(ready))
            )
    if "measures" in addon and not lacking:
        answer = kubectl.raw(addon["measures"])
        listed = {item["metadata"]["name"] for item in json.loads(answer.stdout)["items"]} if answer.ok else set()
        wanted_nodes = ready & set(measured or ready)
        lacking = [f"{addon['measures']} does not have {name} yet" for name in sorted(wanted_nodes - listed)]
    if "webhook" in addon and not lacking:
        answer = kubectl.run(["create", "--dry-run=server", "-f", "-"], stdin=json.dumps(addon["webhook"]))
        lacking = [] if answer.ok else [f"its webhook does not answer: {answer.reason()}"]
    return lacking
