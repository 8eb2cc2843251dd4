# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads API lists in pages of a bounded size, and keeps a polled list current by reading only its changes."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple
from urllib.parse import quote, urlencode

from .._core.module import Json
from .connection import FALLBACK_ERRORS, Connection

#: The API limits a page by its number of objects, so that number is adapted to their size.
PAGE_OBJECTS = 500
PAGE_BYTES = 2 << 20
#: A larger page is abandoned and requested again with fewer objects.
MAX_PAGE_BYTES = 8 << 20
#: A watch takes a second, so a shorter list is read again instead.
MIN_FOLLOWED_OBJECTS = 100
#: After a longer pause, one second may not be enough to receive all changes.
MAX_FOLLOW_SECONDS = 30

#: {} stands for the namespace.
_RESOURCES = {
    "/api/v1": "nodes namespaces",
    "/api/v1{}": "pods configmaps secrets services events",
    "/apis/admissionregistration.k8s.io/v1": "mutatingwebhookconfigurations validatingwebhookconfigurations",
    "/apis/apiregistration.k8s.io/v1": "apiservices",
    "/apis/apps/v1{}": "controllerrevisions daemonsets deployments replicasets statefulsets",
    "/apis/batch/v1{}": "cronjobs",
    "/apis/coordination.k8s.io/v1{}": "leases",
    "/apis/discovery.k8s.io/v1{}": "endpointslices",
    "/apis/networking.k8s.io/v1{}": "networkpolicies",
    "/apis/node.k8s.io/v1": "runtimeclasses",
    "/apis/policy/v1{}": "poddisruptionbudgets",
}
_PREFIXES = {name: prefix for prefix, names in _RESOURCES.items() for name in names.split()}


def path_of(resource: str, namespace: str = "") -> str:
    """The API path of a resource as kubectl names it, by default in all namespaces. KeyError if it is unknown."""
    name, _dot, group = resource.partition(".")
    plural = name if name in _PREFIXES else f"{name}s"
    if group and f"/{group}/" not in _PREFIXES[plural]:
        raise KeyError(resource)
    scope = f"/namespaces/{quote(namespace, safe='')}" if namespace else ""
    return f"{_PREFIXES[plural].format(scope)}/{plural}"


class Query(NamedTuple):
    path: str
    selector: str = ""
    fields: str = ""

    def url(self, parameters: Json) -> str:
        query = {"labelSelector": self.selector, "fieldSelector": self.fields, **parameters}
        return f"{self.path}?{urlencode({key: value for key, value in query.items() if value})}"


def pages(read: Callable[[str], tuple[Json, int] | None], query: Query) -> Iterator[Json]:
    """Follow a list's continue tokens. `read` returns a page with its size in bytes, or None if it is too large."""
    limit, token = PAGE_OBJECTS, ""
    while True:
        response = read(query.url({"continue": token, "limit": limit}))
        if response is None:
            limit = max(1, limit // 8)
            continue
        page, size = response
        if page.get("items"):
            limit = max(1, min(PAGE_OBJECTS, PAGE_BYTES * len(page["items"]) // size))
        yield page
        token = page.get("metadata", {}).get("continue")
        if not token:
            return


def take_items(page: Json) -> Iterator[Json]:
    """Empty a page, and add apiVersion and kind to each object. The API states them only on the list."""
    kind: Json = {key: page[key].removesuffix("List") for key in ("apiVersion", "kind") if key in page}
    return (_trimmed({**kind, **item}) for item in page.pop("items", None) or ())


def _trimmed(item: Json) -> Json:
    """Remove what often makes up most of an object: its managedFields, and the images of a Node."""
    item.get("metadata", {}).pop("managedFields", None)
    if item.get("kind") == "Node":
        item.get("status", {}).pop("images", None)
    return item


class _Snapshot(NamedTuple):
    items: list[Json]
    version: str
    taken_at: float


class Lister:
    """Lists over HTTPS. Raises one of FALLBACK_ERRORS if that fails."""

    def __init__(self, connection: Connection, clock: Callable[[], float] = time.monotonic) -> None:
        self._connection = connection
        self._clock = clock
        self._followed: dict[Query, _Snapshot] = {}

    def page(self, url: str, metadata_only: bool = False) -> tuple[Json, int] | None:
        body = self._connection.page(url, metadata_only, MAX_PAGE_BYTES)
        if body is None:
            if url.endswith("limit=1"):
                raise ValueError("a single object exceeds the size of a page")
            return None
        page = json.loads(body)
        if page["kind"] == "Status" and not page["metadata"].get("continue"):
            raise ValueError("the list cannot be continued")
        return page, len(body)

    def read(self, query: Query, follow: bool) -> list[Json]:
        """All objects. With `follow`, a long list is kept, and the next such call reads only the changes."""
        previous, snapshot = self._followed.pop(query, None), None
        if follow and previous and self._clock() - previous.taken_at < MAX_FOLLOW_SECONDS:
            with contextlib.suppress(*FALLBACK_ERRORS):
                snapshot = self._updated(query, previous)
        snapshot = snapshot or self._listed(query)
        if follow and len(snapshot.items) >= MIN_FOLLOWED_OBJECTS:
            self._followed[query] = snapshot
        return snapshot.items

    def _listed(self, query: Query) -> _Snapshot:
        items: list[Json] = []
        version = ""
        for page in pages(self.page, query):
            version = version or page.get("metadata", {}).get("resourceVersion", "")
            items += take_items(page)
        return _Snapshot(items, version, self._clock())

    def _updated(self, query: Query, previous: _Snapshot) -> _Snapshot | None:
        """None if there are too many changes, or if the API server no longer has them."""
        started, version = self._clock(), previous.version
        url = query.url({"watch": 1, "resourceVersion": version, "timeoutSeconds": 1})
        body = self._connection.page(url, False, MAX_PAGE_BYTES)
        if body is None or self._clock() - started < 1:  # a watch that ends early may be incomplete
            return None
        items = {item["metadata"]["uid"]: item for item in previous.items}
        for event in map(json.loads, body.splitlines()):
            if event["type"] == "ERROR":
                return None
            metadata = event["object"]["metadata"]
            items[metadata["uid"]], version = _trimmed(event["object"]), metadata["resourceVersion"]
            if event["type"] == "DELETED":
                del items[metadata["uid"]]
        return _Snapshot(list(items.values()), version, self._clock())
