# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The rollback journal: the state of objects before a change, stored until the change is verified.

It is stored in a Secret: the objects may include Secrets, and the next run may use another control plane.
"""

from __future__ import annotations

import base64
import json
import zlib
from collections.abc import Sequence
from dataclasses import asdict, dataclass, field

from .._api import apply, objects
from .._api.kubectl import Kubectl
from .._api.objects import Reference
from .._core.errors import QuorumError
from .._core.module import Json

NAMESPACE = "kube-system"
#: The API server's limit for the data of a Secret.
MAX_BYTES = 1 << 20
_SET_BY_SERVER = ("creationTimestamp", "generation", "resourceVersion", "uid")


@dataclass
class Journal:
    """The objects before a change (`previous`), the new ones (`created`), and the `workloads` that roll out.

    `unready` maps `str(workload)` to the nodes on which its pod was already not ready before the change.
    """

    previous: list[Json] = field(default_factory=list)
    created: list[Reference] = field(default_factory=list)
    workloads: list[Reference] = field(default_factory=list)
    unready: dict[str, list[str]] = field(default_factory=dict)

    def add(self, desired: Sequence[Json], live: Sequence[Json]) -> None:
        """Record the state of objects that are about to be applied. Entries of an interrupted run are kept."""
        for item in desired:
            if objects.find(item, [*self.previous, *(one.bare for one in self.created)]):
                continue
            found = objects.find(item, live)
            if found is None:
                self.created.append(objects.reference(item))
            elif item["kind"] != "CustomResourceDefinition":  # an older schema would drop fields of stored objects
                self.previous.append(_without_server_fields(found))


def _without_server_fields(item: Json) -> Json:
    """An object without its status and the metadata that the API server sets."""
    metadata = {key: value for key, value in item["metadata"].items() if key not in _SET_BY_SERVER}
    return {**{key: value for key, value in item.items() if key != "status"}, "metadata": metadata}


def _secret_name(name: str) -> str:
    return f"quorum-rollback-{name}"


def _is_forbidden(error: QuorumError) -> bool:
    """Whether access to Secrets in kube-system is forbidden. The journal is then kept only in memory."""
    return error.code == "E2015" or (error.code != "E2011" and "forbidden" in error.problem.lower())


def load(kubectl: Kubectl, name: str) -> Journal | None:
    """The journal of an interrupted change, None if there is none."""
    try:
        secret = kubectl.get("secret", _secret_name(name), NAMESPACE)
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
    secret = Reference("v1", "Secret", NAMESPACE, _secret_name(name)).bare
    try:
        apply.apply(kubectl, apply.stream([{**secret, "data": {"journal": base64.b64encode(data).decode()}}], []))
    except QuorumError as error:
        if _is_forbidden(error):
            return False
        raise
    return True


def discard(kubectl: Kubectl, name: str) -> None:
    kubectl.delete("secret", [_secret_name(name)], NAMESPACE)


def restore(kubectl: Kubectl, journal: Journal) -> None:
    """Restore the previous objects. Workloads come last, so that their new pods read the previous ConfigMaps."""
    live = objects.existing(kubectl, [objects.reference(item) for item in journal.previous])
    for item in sorted(journal.previous, key=lambda item: objects.reference(item) in journal.workloads):
        found = objects.find(item, live)
        if found and _without_server_fields(found) != item:
            # Use a patch: an apply would take ownership of every field, and a replace would conflict with status
            # updates. The first patch makes kubectl the owner of the changed fields; the second restores the owners.
            _patch(kubectl, item, _restore_operations(_without_server_fields(found), item))
            managers = item["metadata"].get("managedFields") or [{}]
            _patch(kubectl, item, [{"op": "add", "path": "/metadata/managedFields", "value": managers}])
    objects.delete(kubectl, [one for one in journal.created if one.kind not in objects.NEVER_DELETED])


def _restore_operations(live: Json, previous: Json) -> list[Json]:
    """The JSON patch that gives an object its previous content, labels and annotations."""

    def fields(item: Json) -> Json:
        metadata = {f"metadata/{key}": item["metadata"].get(key) for key in ("labels", "annotations")}
        return {path: value for path, value in {**item, **metadata, "metadata": None}.items() if value is not None}

    current, before = fields(live), fields(previous)
    removed: list[Json] = [{"op": "remove", "path": f"/{path}"} for path in current if path not in before]
    return removed + [
        {"op": "add", "path": f"/{path}", "value": one} for path, one in before.items() if current.get(path) != one
    ]


def _patch(kubectl: Kubectl, item: Json, operations: list[Json]) -> None:
    ref = objects.reference(item)
    group, _slash, version = ref.version.rpartition("/")
    arguments = ["patch", f"{ref.kind}.{version}.{group}", ref.name, "--type=json", "--patch-file=/dev/stdin"]
    if operations:
        kubectl.checked([*arguments, *(["-n", ref.namespace] if ref.namespace else [])], stdin=json.dumps(operations))
