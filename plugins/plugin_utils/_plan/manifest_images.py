# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the container images in manifests.

Only the pod specs of built-in workloads have a known schema. Custom resources, and configuration files in ConfigMaps,
name real images too, but there the key `image` may also mean a logo or the disk of a virtual machine.
"""

import re
from collections.abc import Iterator
from functools import cache, reduce
from typing import NamedTuple

import yaml

from . import manifest_documents

_TEMPLATE = ("spec", "template", "spec")
#: The path of the pod spec, by API group and kind.
_POD_SPECS = {
    ("", "Pod"): ("spec",),
    ("", "PodTemplate"): ("template", "spec"),
    ("", "ReplicationController"): _TEMPLATE,
    ("apps", "DaemonSet"): _TEMPLATE,
    ("apps", "Deployment"): _TEMPLATE,
    ("apps", "ReplicaSet"): _TEMPLATE,
    ("apps", "StatefulSet"): _TEMPLATE,
    ("batch", "CronJob"): ("spec", "jobTemplate", *_TEMPLATE),
    ("batch", "Job"): _TEMPLATE,
}
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_REFERENCE = re.compile(
    r"(?:(?:[\w.-]+|\[[\da-fA-F:]+\])(?::\d+)?/)?[a-z\d][a-z\d._/-]*(?::\w[\w.-]*)?(?:@\w+:[\da-f]+)?", re.ASCII
)
_OTHER_VALUE = re.compile(r"auto|true|false|\d+|[^:]*\.(?:gif|ico|jpe?g|png|svg|webp)")
_KEY = re.compile(r"""\bimage["']?\s*:""")
_LINE = re.compile(r"""[ \t-]*image:[ \t]*["']?([^\s"']+)["']?\s*(?:#.*)?""")


class Found(NamedTuple):
    in_workloads: tuple[str, ...]
    anywhere: tuple[str, ...]  # whatever looks like an image


@cache
def find(text: str) -> Found:
    documents = _parse(text)
    names = (name for document in documents for name in _workload_images(document))
    # Admission webhooks and GitOps tools replace placeholders, such as Istio's `auto` or `${IMAGE}`.
    in_workloads = (name.strip() for name in names if isinstance(name, str) and re.match(r"[\w\[]", name))
    anywhere = (name for name in _mentions(text, documents) if _REFERENCE.fullmatch(name))
    return Found(
        tuple(name for name in in_workloads if name != "auto"),
        tuple(name for name in anywhere if not _OTHER_VALUE.fullmatch(name)),
    )


def _parse(text: str) -> list[object]:
    """The mappings and lists in the text; none if it is neither YAML nor JSON."""
    try:
        return [one for one in manifest_documents.parse(text.removeprefix("\ufeff")) if isinstance(one, dict | list)]
    except yaml.YAMLError:
        return []


def _get(value: object, *keys: str) -> object:
    return reduce(lambda parent, key: parent.get(key) if isinstance(parent, dict) else None, keys, value)


def _list(value: object, key: str) -> list[object]:
    return found if isinstance(found := _get(value, key), list) else []


def _workload_images(resource: object, api_version: str = "", kind: str = "") -> Iterator[object]:
    """The items of a typed list, such as a PodList, inherit its `api_version` and `kind`."""
    api_version, kind = str(_get(resource, "apiVersion") or api_version), str(_get(resource, "kind") or kind)
    if kind.endswith("List"):
        for item in _list(resource, "items"):
            yield from _workload_images(item, api_version, kind.removesuffix("List"))
    elif path := _POD_SPECS.get((api_version.rpartition("/")[0], kind)):
        spec = _get(resource, *path)
        for key in ("initContainers", "containers", "ephemeralContainers"):
            yield from (_get(container, "image") for container in _list(spec, key))
        yield from (_get(volume, "image", "reference") for volume in _list(spec, "volumes"))


def _mentions(text: str, documents: list[object]) -> Iterator[str]:
    """The values of the key `image`. A text that cannot be parsed, such as a template, is read line by line."""
    if documents:
        yield from _walk(documents, set())
    else:
        yield from (match[1] for match in map(_LINE.fullmatch, text.splitlines()) if match)


def _walk(value: object, visited: set[int]) -> Iterator[str]:
    """Nested aliases would take exponential time without `visited`."""
    if id(value) in visited:
        return
    visited.add(id(value))
    if isinstance(value, str) and _KEY.search(value):
        yield from _mentions(value, _parse(value))
    elif isinstance(value, list):
        for item in value:
            yield from _walk(item, visited)
    elif isinstance(value, dict):
        if isinstance(name := _get(value, "image", "reference") or value.get("image"), str):
            tag = value.get("tag")  # as in the values of Helm charts
            has_tag = ":" in name.rpartition("/")[2]
            yield f"{name}:{tag}" if tag and isinstance(tag, str | int | float) and not has_tag else name.strip()
        for key, item in value.items():
            if key != _LAST_APPLIED:
                yield from _walk(item, visited)
