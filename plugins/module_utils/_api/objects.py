# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""References to Kubernetes objects of any kind, and bulk get and delete."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple, TypeVar, Union

from .._core.module import Json
from .._core.runner import Result
from .kubectl import FIELD_MANAGER, TO_JSON, Kubectl, kubectl_error, parse_stream
from .schema import Object

#: Never deleted, because users' objects and data would be deleted with them.
NEVER_DELETED = ("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim")
_Found = TypeVar("_Found", bound=Union[Json, Object])
_NOT_SERVED = re.compile(r'no matches for kind "([^"]+)" in version "([^"]+)"')


class Reference(NamedTuple):
    """Identifies an object. `namespace` is "" if it is cluster-scoped."""

    version: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.version} {self.kind} {self.namespace}/{self.name}"

    @property
    def identity(self) -> tuple[str, ...]:
        """Group, kind, namespace and name: the same in every API version."""
        return (self.version.rpartition("/")[0], *self[1:])

    @property
    def bare(self) -> Json:
        """A manifest with only the identifying fields."""
        metadata = {"name": self.name, **({"namespace": self.namespace} if self.namespace else {})}
        return {"apiVersion": self.version, "kind": self.kind, "metadata": metadata}


def reference(item: Json | Object) -> Reference:
    metadata = item["metadata"]
    return Reference(item["apiVersion"], item["kind"], metadata.get("namespace", ""), metadata["name"])


def find(item: Json | Object, candidates: Iterable[_Found]) -> _Found | None:
    """Find an object in a list. Namespaces are compared only if both objects have one."""
    target = reference(item)
    for candidate in candidates:
        found = reference(candidate)
        if target.namespace and found.namespace and target.namespace != found.namespace:
            continue
        if target._replace(namespace="").identity == found._replace(namespace="").identity:
            return candidate
    return None


def obsolete(recorded: Iterable[Reference], desired: Iterable[Reference]) -> list[Reference]:
    """The recorded objects that are no longer desired and can be deleted without losing users' data."""
    identities = {one.identity for one in desired}
    return [one for one in recorded if one.identity not in identities and one.kind not in NEVER_DELETED]


def is_unmanaged(item: Json | Object) -> bool:
    """Whether this collection manages no field of the object. `item` must include its managedFields."""
    return all(one.get("manager") != FIELD_MANAGER for one in item["metadata"].get("managedFields") or [])


def parse(kubectl: Kubectl, text: str) -> list[Json]:
    """Parse a YAML or JSON stream offline with kubectl, because hosts have no YAML library."""
    return parse_output(kubectl.checked(TO_JSON, stdin=text))


def parse_output(result: Result) -> list[Json]:
    """The objects that kubectl printed with `-o json`: none, one, several in a row, or a List."""
    documents = parse_stream(result.stdout)
    return [item for one in documents for item in (one["items"] if one.get("kind") == "List" else [one])]


def existing(kubectl: Kubectl, references: Sequence[Reference]) -> list[Json]:
    """The referenced objects that exist, with their managedFields."""
    return parse_output(_run_on_served_kinds(kubectl, ["get", "-o", "json", "--show-managed-fields"], references))


def delete(kubectl: Kubectl, references: Sequence[Reference]) -> None:
    """Delete objects in reverse order."""
    _run_on_served_kinds(kubectl, ["delete", "--wait=false"], references[::-1])


def _run_on_served_kinds(kubectl: Kubectl, command: Sequence[str], references: Sequence[Reference]) -> Result:
    """Run a command on objects, skipping kinds that the API does not serve: no such object can exist."""
    remaining, arguments = list(references), [command[0], "--ignore-not-found", *command[1:], "-f", "-"]
    while remaining:
        items = [one.bare for one in remaining]
        result = kubectl.run(arguments, stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        if result.ok:
            return result
        unserved = set(_NOT_SERVED.findall(result.stderr))
        served = [one for one in remaining if (one.kind, one.version) not in unserved]
        if served == remaining:
            raise kubectl_error(arguments, result)
        remaining = served
    return Result(0)
