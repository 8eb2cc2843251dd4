# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads the most common objects over HTTPS, because starting kubectl takes ten times as long as the answer.

This is only a shortcut. Whatever does not succeed at once is left to kubectl, with its retries and its messages.
"""

from __future__ import annotations

import base64
import builtins
import contextlib
import http.client
import json
import os
import re
import ssl
from collections.abc import Sequence
from functools import cached_property
from urllib.parse import quote, urlsplit

from ..core.disk import Disk
from ..core.module import Json
from ..core.runner import Result
from .kubectl import Kubectl

SECONDS = 2.0
#: By the names that callers give to kubectl.
PATHS = {
    "nodes": "/api/v1/nodes",
    "pods": "/api/v1/namespaces/{}/pods",
    "configmap": "/api/v1/namespaces/{}/configmaps",
    "secret": "/api/v1/namespaces/{}/secrets",
    "daemonset": "/apis/apps/v1/namespaces/{}/daemonsets",
    "deployments.apps": "/apis/apps/v1/namespaces/{}/deployments",
    "leases": "/apis/coordination.k8s.io/v1/namespaces/{}/leases",
}
#: Kinds whose resource is their name in lower case with an s.
_REGULAR = "Pod Service ServiceAccount ConfigMap Deployment DaemonSet Role RoleBinding ClusterRole ClusterRoleBinding"
#: KeyError is for another resource, ValueError for another kubeconfig or answer, AttributeError for a Python
#: without memfd_create.
_NO_SHORTCUT = (AttributeError, KeyError, ValueError, OSError, http.client.HTTPException)

_SETTING = re.compile(r"^[ -]*([\w-]+): *(.*)$", re.MULTILINE)
_LOGIN = ("server", "certificate-authority-data", "client-certificate-data", "client-key-data")
_FRAME = "apiVersion kind name preferences clusters cluster contexts context current-context users user"


def login(kubeconfig: str) -> tuple[str, ssl.SSLContext]:
    """The server and the certificates of a kubeconfig. ValueError if it has more or less than kubeadm writes."""
    found = [(key, value) for key, value in _SETTING.findall(kubeconfig) if key not in _FRAME.split()]
    if sorted(key for key, _value in found) != sorted(_LOGIN):
        raise ValueError("not a kubeconfig of kubeadm")
    server, *coded = (dict(found)[key] for key in _LOGIN)
    authority, certificate, private_key = map(base64.b64decode, coded)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=authority.decode())
    # ssl takes a key only from a file. This one is in memory, and gone when it is closed.
    with os.fdopen(os.memfd_create("login"), "wb", buffering=0) as file:
        file.write(certificate + b"\n" + private_key)
        context.load_cert_chain(f"/proc/self/fd/{file.fileno()}")
    return server.strip("\"'"), context


class DirectKubectl(Kubectl):
    """For those who read much or often. Objects come with their `managedFields`."""

    def get(self, resource: str, name: str, namespace: str = "", managed: bool = False) -> Json | None:
        """See Kubectl.get."""
        with contextlib.suppress(*_NO_SHORTCUT):
            return self._object(resource, name, namespace)
        return super().get(resource, name, namespace, managed)

    def get_each(self, resource: str, names: Sequence[str], namespace: str = "") -> dict[str, Json]:
        """See Kubectl.get_each."""
        with contextlib.suppress(*_NO_SHORTCUT):
            return {name: found for name in names if (found := self._object(resource, name, namespace))}
        return super().get_each(resource, names, namespace)

    def get_all(self, objects: Sequence[Json], managed: bool = False) -> builtins.list[Json]:
        """See Kubectl.get_all."""
        with contextlib.suppress(*_NO_SHORTCUT):
            texts = self._read_each([_path_of(one) for one in objects], http.client.NOT_FOUND)
            return [found for found in map(json.loads, texts) if found["kind"] != "Status"]
        return super().get_all(objects, managed)

    def list(self, resource: str, namespace: str = "", selector: str = "", fields: str = "") -> builtins.list[Json]:
        """See Kubectl.list."""
        if not (selector or fields):
            with contextlib.suppress(*_NO_SHORTCUT):
                lists = [json.loads(self._read(_path(one, namespace))) for one in resource.split(",")]
                return [item for one in lists for item in _items(one)]
        return super().list(resource, namespace, selector, fields)

    def raw(self, path: str) -> Result:
        """See Kubectl.raw."""
        with contextlib.suppress(*_NO_SHORTCUT):
            return Result(0, self._read(path))
        return super().raw(path)

    @cached_property
    def _login(self) -> tuple[str, ssl.SSLContext]:
        return login(Disk().read(self._kubeconfig))

    def _object(self, resource: str, name: str, namespace: str) -> Json | None:
        path = f"{_path(resource, namespace)}/{quote(name, safe='')}"
        found: Json = json.loads(self._read(path, http.client.NOT_FOUND))
        return None if found["kind"] == "Status" else found

    def _read(self, path: str, *also_good: int) -> str:
        return self._read_each([path], *also_good)[0]

    def _read_each(self, paths: Sequence[str], *also_good: int) -> builtins.list[str]:
        """All on one connection, because the TLS handshake costs more than a request."""
        server, context = self._login
        url = urlsplit(self._server or server)
        texts = []
        with contextlib.closing(http.client.HTTPSConnection(url.netloc, timeout=SECONDS, context=context)) as api:
            for path in paths:
                api.request("GET", url.path.rstrip("/") + path)
                answer = api.getresponse()
                if answer.status not in (http.client.OK, *also_good):
                    raise ValueError(f"status {answer.status}")
                texts.append(answer.read().decode())
        return texts


def _path_of(one: Json) -> str:
    if one["kind"] not in _REGULAR.split():
        raise KeyError(one["kind"])
    version, metadata = one["apiVersion"], one["metadata"]
    namespace = "" if one["kind"].startswith("Cluster") else f"/namespaces/{quote(metadata['namespace'], safe='')}"
    resource = f"{one['kind'].lower()}s/{quote(metadata['name'], safe='')}"
    return f"/{'apis' if '/' in version else 'api'}/{version}{namespace}/{resource}"


def _path(resource: str, namespace: str) -> str:
    return PATHS[resource].format(quote(namespace or "default", safe=""))


def _items(listed: Json) -> list[Json]:
    """The API names the kind once for a list, kubectl in each item."""
    kind = {"apiVersion": listed["apiVersion"], "kind": listed["kind"].removesuffix("List")}
    return [{**kind, **item} for item in listed["items"] or ()]
