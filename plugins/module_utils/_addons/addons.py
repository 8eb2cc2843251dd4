# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The add-ons in a cluster. A ConfigMap records the objects of each one, so that it can be removed completely."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import TypedDict, cast

from .._api import health, nodes, ownership
from .._api.kubectl import Kubectl
from .._api.objects import NEVER_DELETED, Reference, existing, is_unmanaged, reference
from .._api.schema import ConfigMap, Node
from .._core.module import Json

RECORD, NAMESPACE = "quorum-addons", "kube-system"
#: The suffix of the annotation that marks the default StorageClass or IngressClass.
DEFAULT_CLASS = ".kubernetes.io/is-default-class"


class Addon(TypedDict, total=False):
    """An add-on definition. The `addons` option of cluster_addons documents the keys."""

    objects: list[Json]
    images: list[str]
    manifest: str
    checksum: str
    patches: list[Json]
    shared: bool
    signs: list[str]  # objects (kind/name) that reveal an installation by another tool
    measures: str  # the path of the metrics API that the add-on serves
    webhook: object


def read(record: ConfigMap | None) -> dict[str, list[Reference]]:
    """The recorded objects of each installed add-on."""
    installed: dict[str, list[Reference]] = {}
    for name, text in ((record or {}).get("data") or {}).items():
        lines = (line.split() for line in text.splitlines())
        installed[name] = [Reference(version, kind, *full_name.split("/")) for version, kind, full_name in lines]
    return installed


def record_of(addons: Mapping[str, Iterable[Reference]], record: str = RECORD, namespace: str = NAMESPACE) -> Json:
    """The manifest of the ConfigMap that records these objects."""
    data = {name: "\n".join(map(str, references)) for name, references in addons.items()}
    return {**Reference("v1", "ConfigMap", namespace, record).bare, "data": data}


def with_images(objects: list[Json], addon: Addon, selected: Mapping[str, str]) -> list[Json]:
    """The objects with the add-on's images, or the selected ones. Arguments and ConfigMaps name images too."""
    images = {image.rpartition(":")[0]: image for image in addon.get("images", ())}

    def replace(match: re.Match[str]) -> str:
        return selected.get(match[1], images[match[1]]) if match[1] in images else match[0]

    return cast("list[Json]", json.loads(re.sub(r"(?<![\w./-])([\w./-]+):\w[\w.-]*", replace, json.dumps(objects))))


def unmanaged_marker(kubectl: Kubectl, addon: Addon) -> str:
    """The kind/name of an object showing that another tool installed the add-on, or ""."""
    for marker in addon.get("signs", ()):
        kind, _slash, name = marker.partition("/")
        live = kubectl.get(kind, name, managed=True)
        if live and is_unmanaged(live):
            return marker
    return ""


def skip_unmanaged(kubectl: Kubectl, objects: Sequence[Json]) -> tuple[list[Json], list[str]]:
    """Split a shared manifest into the objects to apply and the names of those that another tool manages.

    If another tool manages any of them, only the remaining CRDs are applied, without their admission policies.
    """
    live = kubectl.get_all(objects, managed=True)
    unmanaged = {reference(item).identity for item in live if ownership.has_other_writer(item)}
    if not unmanaged:
        return list(objects), []
    remaining = [
        item for item in objects if reference(item).identity not in unmanaged and item["kind"] in NEVER_DELETED
    ]
    return remaining, sorted(identity[-1] for identity in unmanaged)


def claims(
    kubectl: Kubectl, installed: Mapping[str, Sequence[Reference]], desired: Mapping[str, Sequence[Json]]
) -> dict[str, ownership.Claim]:
    """What other tools own of each add-on that is installed or desired."""
    references = {
        name: [*installed.get(name, ()), *map(reference, desired.get(name, ()))] for name in {**installed, **desired}
    }
    live = existing(kubectl, sorted({one for group in references.values() for one in group}))
    return {
        name: ownership.claim(group, live, ownership.owner if name in desired else ownership.owner_before_deletion)
        for name, group in references.items()
    }


def with_one_default(kubectl: Kubectl, item: Json) -> Json:
    """The object, with its default-class annotation set to false if the cluster already has another default class."""
    annotations = item["metadata"].get("annotations") or {}
    if not _is_default(annotations):
        return item
    classes = (one["metadata"] for one in kubectl.list(f"{item['kind'].lower()}es"))
    if not any(_is_default(one.get("annotations") or {}) for one in classes if one["name"] != item["metadata"]["name"]):
        return item
    annotations = {key: "false" if key.endswith(DEFAULT_CLASS) else value for key, value in annotations.items()}
    return {**item, "metadata": {**item["metadata"], "annotations": annotations}}


def _is_default(annotations: Mapping[str, str]) -> bool:
    return any(key.endswith(DEFAULT_CLASS) and value == "true" for key, value in annotations.items())


def missing(
    kubectl: Kubectl, references: Iterable[Reference], addon: Addon, metrics_nodes: Sequence[str] = ()
) -> list[str]:
    """The reasons why an add-on is not ready.

    If it serves a metrics API, that API must list the nodes in `metrics_nodes` (default: all Ready nodes).
    """
    workloads = sorted(one for one in references if one.kind in ("Deployment", "DaemonSet"))
    all_nodes = cast(list[Node], kubectl.list("nodes", follow=True))
    ready_nodes = {node["metadata"]["name"] for node in all_nodes if nodes.is_ready(node)}
    live = {
        reference(item): item
        for namespace in {one.namespace for one in workloads}
        for item in kubectl.workloads("deployments,daemonsets", namespace)
    }
    problems = [f"{one} does not exist" for one in workloads if one not in live]
    for one in (one for one in workloads if one in live):
        if one.kind == "Deployment":
            problems += health.deployment_missing(live[one], one.name)
        else:
            problems += health.rollout_missing(live[one], len(all_nodes) - len(ready_nodes))
    if "measures" in addon and not problems:
        result = kubectl.raw(addon["measures"])
        with_metrics = {item["metadata"]["name"] for item in json.loads(result.stdout)["items"]} if result.ok else set()
        required = ready_nodes & set(metrics_nodes or ready_nodes)
        problems = [
            f"the API {addon['measures']} has no metrics for node {name} yet"
            for name in sorted(required - with_metrics)
        ]
    if "webhook" in addon and not problems:
        result = kubectl.run(["create", "--dry-run=server", "-f", "-"], stdin=json.dumps(addon["webhook"]))
        problems = [] if result.ok else [f"the add-on's admission webhook is not ready: {result.reason()}"]
    return problems
