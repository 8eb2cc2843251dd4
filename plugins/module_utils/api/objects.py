# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Kubernetes objects of any kind: references to them, and reading or deleting many in one call."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ..core.module import Json
from ..core.runner import Result
from .kubectl import FIELD_MANAGER, Kubectl, kubectl_error

#: Never deleted, because users' objects and data would go with them.
KEPT = ("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim")
_NOT_SERVED = re.compile(r'no matches for kind "([^"]+)" in version "([^"]+)"')


class Reference(NamedTuple):
    """Which object it is; `namespace` is "" for one of the whole cluster."""

    version: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.version} {self.kind} {self.namespace}/{self.name}"

    @property
    def identity(self) -> tuple[str, ...]:
        """What stays the same when the API offers the object in another version."""
        return (self.version.rpartition("/")[0], *self[1:])

    @property
    def bare(self) -> Json:
        """The object without its content."""
        metadata = {"name": self.name, **({"namespace": self.namespace} if self.namespace else {})}
        return {"apiVersion": self.version, "kind": self.kind, "metadata": metadata}


def reference(item: Json) -> Reference:
    """Which object this is."""
    metadata = item["metadata"]
    return Reference(item["apiVersion"], item["kind"], metadata.get("namespace", ""), metadata["name"])


def find(item: Json, others: Iterable[Json]) -> Json | None:
    """The same object among others. A manifest may omit the namespace, or give one to a cluster-scoped object."""
    wanted = reference(item)
    for other in others:
        found = reference(other)
        if wanted.namespace and found.namespace and wanted.namespace != found.namespace:
            continue
        if wanted._replace(namespace="").identity == found._replace(namespace="").identity:
            return other
    return None


def obsolete(recorded: Iterable[Reference], desired: Iterable[Reference]) -> list[Reference]:
    """The recorded objects that are no longer desired and can be deleted without losing users' data."""
    identities = {one.identity for one in desired}
    return [one for one in recorded if one.identity not in identities and one.kind not in KEPT]


def is_unmanaged(item: Json) -> bool:
    """Whether this collection has never set a field of the object, which must have been read with its managedFields."""
    return all(one.get("manager") != FIELD_MANAGER for one in item["metadata"].get("managedFields") or [])


def parse(kubectl: Kubectl, text: str) -> list[Json]:
    """The objects of a YAML or JSON stream. Hosts have no YAML library. Asks no API server."""
    arguments = ["patch", "--local", "-f", "-", "--type=merge", "-p", "{}", "-o", "json"]
    return in_output(kubectl.checked(arguments, stdin=text))


def in_output(result: Result) -> list[Json]:
    """The objects that kubectl printed with `-o json`: none, one, several in a row, or a List."""
    decoder, rest = json.JSONDecoder(), result.stdout.strip()
    found: list[Json] = []
    while rest:
        document, end = decoder.raw_decode(rest)
        found += document["items"] if document.get("kind") == "List" else [document]
        rest = rest[end:].lstrip()
    return found


def existing(kubectl: Kubectl, references: Sequence[Reference]) -> list[Json]:
    """Those of the objects that exist, with their managedFields."""
    return in_output(_on_served(kubectl, ["get", "-o", "json", "--show-managed-fields"], references))


def delete(kubectl: Kubectl, references: Sequence[Reference]) -> None:
    """Delete objects, the last one first."""
    _on_served(kubectl, ["delete", "--wait=false"], references[::-1])


def _on_served(kubectl: Kubectl, command: Sequence[str], references: Sequence[Reference]) -> Result:
    """Run a command on objects. Those of a kind that the API does not serve do not exist, and are left out."""
    left, arguments = list(references), [command[0], "--ignore-not-found", *command[1:], "-f", "-"]
    while left:
        items = [one.bare for one in left]
        result = kubectl.run(arguments, stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        if result.ok:
            return result
        unserved = set(_NOT_SERVED.findall(result.stderr))
        served = [one for one in left if (one.kind, one.version) not in unserved]
        if served == left:
            raise kubectl_error(arguments, result)
        left = served
    return Result(0)
