# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The state of objects before a change that has not been verified yet, and how it is restored.

It is stored in a Secret: the objects may include Secrets, and the next run may work from another control plane.
"""

from __future__ import annotations

import base64
import json
import zlib
from collections.abc import Sequence
from dataclasses import asdict, dataclass, field

from ..core.errors import QuorumError
from ..core.module import Json
from . import apply, objects
from .kubectl import Kubectl
from .objects import Reference

NAMESPACE = "kube-system"
#: The API server's limit for the data of a Secret.
MAX_BYTES = 1 << 20
_SET_BY_SERVER = ("creationTimestamp", "generation", "resourceVersion", "uid")


@dataclass
class Journal:
    """`previous` are the objects that existed, `created` those that did not, `workloads` those whose pods are replaced.

    `unready` has, by `str(workload)`, the nodes on which its pod was not ready before.
    """

    previous: list[Json] = field(default_factory=list)
    created: list[Reference] = field(default_factory=list)
    workloads: list[Reference] = field(default_factory=list)
    unready: dict[str, list[str]] = field(default_factory=dict)

    def add(self, desired: Sequence[Json], live: Sequence[Json]) -> None:
        """Record the state of objects that are about to be applied. What an interrupted run recorded stays."""
        for item in desired:
            if objects.find(item, [*self.previous, *(one.bare for one in self.created)]):
                continue
            found = objects.find(item, live)
            if found is None:
                self.created.append(objects.reference(item))
            elif item["kind"] != "CustomResourceDefinition":  # an older schema would drop fields of stored objects
                self.previous.append(_content(found))


def _content(item: Json) -> Json:
    """An object without its status and the metadata that the API server sets."""
    metadata = {key: value for key, value in item["metadata"].items() if key not in _SET_BY_SERVER}
    return {**{key: value for key, value in item.items() if key != "status"}, "metadata": metadata}


def _secret(name: str) -> str:
    return f"quorum-rollback-{name}"


def _is_forbidden(error: QuorumError) -> bool:
    """Whether the kubeconfig may not use Secrets in kube-system. Then the journal lasts only as long as the module."""
    return error.code != "E2011" and "forbidden" in error.problem.lower()


def load(kubectl: Kubectl, name: str) -> Journal | None:
    """The journal of an interrupted change, None if there is none."""
    try:
        secret = kubectl.get("secret", _secret(name), NAMESPACE)
    except QuorumError as error:
        if _is_forbidden(error):
            return None
        raise
    if secret is None:
        return None
    stored = json.loads(zlib.decompress(base64.b64decode(secret["data"]["journal"])))
    created, workloads = ([Reference(*one) for one in stored[key]] for key in ("created", "workloads"))
    return Journal(stored["previous"], created, workloads, stored["unready"])


def save(kubectl: Kubectl, name: str, journal: Journal) -> bool:
    """Store the journal; return whether that was possible."""
    data = zlib.compress(json.dumps(asdict(journal)).encode())
    if len(data) > MAX_BYTES:
        return False
    secret = Reference("v1", "Secret", NAMESPACE, _secret(name)).bare
    try:
        apply.apply(kubectl, apply.stream([{**secret, "data": {"journal": base64.b64encode(data).decode()}}], []))
    except QuorumError as error:
        if _is_forbidden(error):
            return False
        raise
    return True


def discard(kubectl: Kubectl, name: str) -> None:
    """Delete the stored journal."""
    kubectl.delete("secret", [_secret(name)], NAMESPACE)


def restore(kubectl: Kubectl, journal: Journal) -> None:
    """Put the previous objects back, workloads last so that their new pods read the previous ConfigMaps."""
    live = objects.existing(kubectl, [objects.reference(item) for item in journal.previous])
    for item in sorted(journal.previous, key=lambda item: objects.reference(item) in journal.workloads):
        found = objects.find(item, live)
        if found and _content(found) != item:
            # An apply would take over every field, and a replace conflicts with the controller's status updates.
            # A patch becomes the manager of what it changes, so the previous managers follow in a second one.
            _patch(kubectl, item, _operations(_content(found), item))
            managers = item["metadata"].get("managedFields") or [{}]
            _patch(kubectl, item, [{"op": "add", "path": "/metadata/managedFields", "value": managers}])
    objects.delete(kubectl, [one for one in journal.created if one.kind not in objects.NEVER_DELETED])


def _operations(live: Json, previous: Json) -> list[Json]:
    """The JSON patch that gives an object its previous content, labels and annotations."""

    def parts(item: Json) -> Json:
        metadata = {f"metadata/{key}": item["metadata"].get(key) for key in ("labels", "annotations")}
        return {path: value for path, value in {**item, **metadata, "metadata": None}.items() if value is not None}

    now, before = parts(live), parts(previous)
    removed: list[Json] = [{"op": "remove", "path": f"/{path}"} for path in now if path not in before]
    return removed + [
        {"op": "add", "path": f"/{path}", "value": one} for path, one in before.items() if now.get(path) != one
    ]


def _patch(kubectl: Kubectl, item: Json, operations: list[Json]) -> None:
    one = objects.reference(item)
    group, _slash, version = one.version.rpartition("/")
    arguments = ["patch", f"{one.kind}.{version}.{group}", one.name, "--type=json", "--patch-file=/dev/stdin"]
    if operations:
        kubectl.checked([*arguments, *(["-n", one.namespace] if one.namespace else [])], stdin=json.dumps(operations))
