# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads common objects directly over HTTPS, because starting kubectl takes ten times as long as the request.

This is only an optimization. Every failure falls back to kubectl, with its retries and error messages.
"""

from __future__ import annotations

import builtins
import contextlib
import http.client
import json
from collections.abc import Mapping, Sequence
from typing import cast
from urllib.parse import quote

from .._core.module import Json
from .._core.runner import Result
from .connection import FALLBACK_ERRORS
from .kubectl import Kubectl
from .lists import path_of
from .schema import Object

#: Kinds whose resource name is the kind in lower case plus "s".
_KINDS = "Pod Service ServiceAccount ConfigMap Deployment DaemonSet Role RoleBinding ClusterRole ClusterRoleBinding"


class DirectKubectl(Kubectl):
    """A client for callers that poll or read many objects. Objects read by name include managedFields."""

    def get(self, resource: str, name: str, namespace: str = "", managed: bool = False) -> Json | None:
        with contextlib.suppress(*FALLBACK_ERRORS):
            return self._get_object(resource, name, namespace)
        return super().get(resource, name, namespace, managed)

    def get_each(self, resource: str, names: Sequence[str], namespace: str = "") -> dict[str, Json]:
        with contextlib.suppress(*FALLBACK_ERRORS):
            return {name: found for name in names if (found := self._get_object(resource, name, namespace))}
        return super().get_each(resource, names, namespace)

    def get_all(self, objects: Sequence[Mapping[str, object]], managed: bool = False) -> builtins.list[Json]:
        with contextlib.suppress(*FALLBACK_ERRORS):
            texts = self._connection.read([_object_path(cast("Object", one)) for one in objects], http.client.NOT_FOUND)
            return [found for found in map(json.loads, texts) if found["kind"] != "Status"]
        return super().get_all(objects, managed)

    def raw(self, path: str) -> Result:
        with contextlib.suppress(*FALLBACK_ERRORS):
            return Result(0, self._read(path))
        return super().raw(path)

    def _get_object(self, resource: str, name: str, namespace: str) -> Json | None:
        path = f"{path_of(resource, namespace or 'default')}/{quote(name, safe='')}"
        found: Json = json.loads(self._read(path, http.client.NOT_FOUND))
        return None if found["kind"] == "Status" else found

    def _read(self, path: str, *allowed_statuses: int) -> str:
        return self._connection.read([path], *allowed_statuses)[0]


def _object_path(item: Object) -> str:
    if item["kind"] not in _KINDS.split():
        raise KeyError(item["kind"])
    version, metadata = item["apiVersion"], item["metadata"]
    namespace = "" if item["kind"].startswith("Cluster") else f"/namespaces/{quote(metadata['namespace'], safe='')}"
    resource = f"{item['kind'].lower()}s/{quote(metadata['name'], safe='')}"
    return f"/{'apis' if '/' in version else 'api'}/{version}{namespace}/{resource}"
