# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The resources and objects of an open backup."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterator
from typing import NamedTuple
from urllib.parse import quote

from .._api import rest
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import Json
from .._encryption.stored_secrets import PAGE_SIZE
from .._etcd.client import RANGE
from .private_server import Servers

#: What the cluster's own processes keep. The kubelet evicts pods below 100 MiB.
RESERVE_MIB = 200
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
_API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices"
_ALIAS = "events.k8s.io"  # serves the same objects as the core group


class Resource(NamedTuple):
    group: str
    version: str
    plural: str
    kind: str
    namespaced: bool = True
    is_custom: bool = False
    needs_webhook: bool = False  # some objects are stored in another version, which only a webhook can convert

    def __str__(self) -> str:
        return f"{self.plural}.{self.group}" if self.is_custom else self.plural

    def path(self, namespace: str = "", name: str = "") -> str:
        scope = f"/namespaces/{quote(namespace, safe='')}" if namespace and self.namespaced else ""
        base = f"/apis/{self.group}/{self.version}" if self.group else f"/api/{self.version}"
        return f"{base}{scope}/{self.plural}/{quote(name, safe='')}".rstrip("/")


NAMESPACES = Resource("", "v1", "namespaces", "Namespace", namespaced=False)
VOLUMES = Resource("", "v1", "persistentvolumes", "PersistentVolume", namespaced=False)


class Saved(NamedTuple):
    """An object in the backup."""

    resource: Resource
    body: Json

    @property
    def metadata(self) -> Json:
        metadata: Json = self.body["metadata"]
        return metadata

    @property
    def kind(self) -> str:
        """With its group if it is a custom resource, so that it differs from a built-in kind of the same name."""
        return f"{self.resource.kind}.{self.resource.group}" if self.resource.is_custom else self.resource.kind

    @property
    def name(self) -> str:
        return "/".join(filter(None, (self.metadata.get("namespace"), self.metadata["name"])))

    @property
    def path(self) -> str:
        return self.resource.path(self.metadata.get("namespace", ""), self.metadata["name"])

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


def discover(api: rest.Client) -> list[Resource]:
    """The resources that are stored in etcd. Aggregated APIs keep their objects elsewhere, or in custom resources."""
    custom = [one for crd in api.each(_CRDS) for one in _of_definition(crd)]
    aggregated = {one["metadata"]["name"] for one in api.each(_API_SERVICES) if one["spec"].get("service")}
    found = {(one.group, one.plural): one for one in custom}
    builtin = (group for group in (api.get("/apis") or {})["groups"] if group["name"] != _ALIAS)
    for group, version in [
        ("", "v1"),
        *((one["name"], each["version"]) for one in builtin for each in one["versions"]),
    ]:
        if f"{version}.{group}" not in aggregated:
            for one in (api.get(f"/apis/{group}/{version}" if group else "/api/v1") or {}).get("resources", ()):
                if {"list", "create"} <= set(one["verbs"]):  # the preferred version comes first
                    resource = Resource(group, version, one["name"], one["kind"], one["namespaced"])
                    found.setdefault((group, one["name"]), resource)
    return sorted(found.values())


def _of_definition(crd: Json) -> Iterator[Resource]:
    spec, names = crd["spec"], crd["status"].get("acceptedNames", {})
    served = sorted((one for one in spec["versions"] if one["served"]), key=lambda one: not one["storage"])
    if served and names.get("plural") and names.get("kind"):
        version, is_namespaced = served[0]["name"], spec["scope"] == "Namespaced"
        needs_webhook = spec["conversion"]["strategy"] == "Webhook" and crd["status"]["storedVersions"] != [version]
        yield Resource(spec["group"], version, names["plural"], names["kind"], is_namespaced, True, needs_webhook)


def read(servers: Servers, resource: Resource, namespace: str = "") -> Iterator[Saved]:
    """Raises QuorumError if an object cannot be decoded or decrypted, or if the host is about to run out of memory."""
    api_version = f"{resource.group}/{resource.version}".lstrip("/")
    items = (
        _stored(servers, resource, namespace) if resource.needs_webhook else servers.api.each(resource.path(namespace))
    )
    try:
        for number, item in enumerate(items):
            if number % PAGE_SIZE == 0:
                require_memory(0)
            body = {"apiVersion": api_version, "kind": resource.kind, **item}
            yield Saved(resource._replace(version=body["apiVersion"].rpartition("/")[2]), body)
    except (rest.RequestError, ValueError) as error:
        reason = error.response.message if isinstance(error, rest.RequestError) else "some are not stored as JSON"
        fix = "use another backup"
        if re.search("transform|decrypt|no matching key", reason):
            fix = "add a backup with the same keys as -e kube_restore_backup=FILE; rotate.yml takes one at its start"
        raise QuorumError("E2381", f"the backup's {resource} cannot be read: {reason}", fix) from error


def _stored(servers: Servers, resource: Resource, namespace: str) -> Iterator[Json]:
    """Custom resources as they are in etcd, each in its own version."""
    directory = "/".join(filter(None, (servers.prefix, resource.group, resource.plural, namespace)))
    start, end = f"{directory}/".encode(), base64.b64encode(f"{directory}0".encode()).decode()
    while True:
        query = {"key": base64.b64encode(start).decode(), "range_end": end, "limit": 3}  # each has up to 2 MiB
        if not (entries := servers.etcd.request("POST", RANGE, query).body.get("kvs")):
            return
        yield from (json.loads(base64.b64decode(entry["value"])) for entry in entries)
        start = base64.b64decode(entries[-1]["key"]) + b"\0"


def require_memory(mib: int) -> None:
    """A control plane's memory belongs to its etcd and API server."""
    available = Disk().memory_kib("MemAvailable") // 1024
    if available < mib + RESERVE_MIB:
        problem = f"opening the backup needs {mib + RESERVE_MIB} MiB of available memory, but this host has {available}"
        raise QuorumError("E2382", problem, "add memory; if another control plane has more, choose it with --limit")
