# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A Kubernetes API client based on kubectl, which every control plane has.

Idempotent calls (get, server-side apply, delete) are retried after connection errors, because the load balancer
may still send a request to an API server that is shutting down. Lists are read over HTTPS if possible, because
kubectl needs many times their size in memory.
"""

from __future__ import annotations

import builtins
import contextlib
import heapq
import json
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Callable, cast

from .._core.errors import QuorumError
from .._core.module import Json, warn
from .._core.runner import RC_TIMEOUT, Result, Runner
from . import admission, lists
from .connection import FALLBACK_ERRORS, Connection
from .schema import ConfigMap, Event, Lease, Node, Pod, Service, Workload

ADMIN_KUBECONFIG = "/etc/kubernetes/admin.conf"
FIELD_MANAGER = "quorum.kubernetes"
_OUTPUT_FIX = "check that kubectl on this host is the packaged binary, not a wrapper that changes its output"
#: An empty local patch converts YAML to JSON.
TO_JSON = ("patch", "--local", "-f", "-", "--type=merge", "-p", "{}", "-o", "json")
MAX_EVENTS = 2000
#: The API server names a webhook that hangs only after the webhook's timeout, which is at most 30 seconds.
WEBHOOK_SECONDS = 35
_WRITES = ("annotate", "apply", "create", "delete", "label", "patch", "replace", "rollout", "scale", "taint")

# kubectl's errors when the API server is unreachable or shutting down.
CONNECTION_ERRORS = (
    "connection refused",
    "connection reset",
    "unexpected eof",
    ": eof",
    "i/o timeout",
    "tls handshake timeout",
    "no route to host",
    "network is unreachable",
    "unable to connect to the server",
    "the connection to the server",
    "connection lost",
    "http2: server sent goaway",
    "server closed idle connection",
    "context deadline exceeded",
    "client.timeout exceeded",
    "net/http: request canceled",
    "apiserver not ready",
    "the server is currently unable to handle the request",
    "apiserver is shutting down",
    "etcdserver: leader changed",
    "etcdserver: request timed out",
    "etcdserver: no leader",
    "too many requests",
    # An API server that has just started has not loaded its RBAC rules yet.
    'is forbidden: user "kubernetes-admin" cannot',
)


def is_connection_error(result: Result) -> bool:
    """Whether kubectl failed to reach a working API server, so that a retry may succeed."""
    if admission.rejection(result):  # it may quote the API server's own connection error
        return False
    return result.rc == RC_TIMEOUT or (not result.ok and any(one in result.stderr.lower() for one in CONNECTION_ERRORS))


def is_not_found(result: Result) -> bool:
    return not result.ok and "(notfound)" in result.stderr.lower()


class Kubectl:
    """Runs kubectl with one kubeconfig. `server` (https://host:port) overrides the kubeconfig's server.

    `request_timeout` limits each request, and `retry_seconds` limits the retries after connection errors.
    """

    def __init__(
        self,
        runner: Runner,
        kubeconfig: str = ADMIN_KUBECONFIG,
        server: str | None = None,
        request_timeout: int = 10,
        retry_seconds: float = 60.0,
        clock: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], None] = time.sleep,
    ) -> None:
        self._runner = runner
        self._connection = Connection(kubeconfig, server, request_timeout)
        self._lister = lists.Lister(self._connection, clock)
        self._base_command = ["kubectl", "--kubeconfig", kubeconfig, f"--request-timeout={request_timeout}s"]
        if server:
            self._base_command += ["--server", server]
        self._request_timeout = request_timeout
        self._retry_seconds = retry_seconds
        self._clock = clock
        self._sleep = sleep

    def run(self, arguments: Sequence[str], stdin: str | None = None) -> Result:
        """Run an idempotent kubectl command, and retry after connection errors."""
        deadline = self._clock() + self._retry_seconds
        pause, command = 0.5, arguments
        while True:
            result = self.run_once(command, stdin)
            if not is_connection_error(result) or self._clock() + pause > deadline:
                return result
            is_slow = arguments[0] in (*_WRITES, "diff") and self._may_await_webhook(result)
            command = [*arguments, f"--request-timeout={WEBHOOK_SECONDS}s"] if is_slow else arguments
            self._sleep(pause)
            pause = min(pause * 2, 4.0)

    def _may_await_webhook(self, result: Result) -> bool:
        """Whether a request timed out although the API server is ready."""
        if self._request_timeout < WEBHOOK_SECONDS and re.search("(?i)(deadline|timeout) exceeded", result.stderr):
            with contextlib.suppress(*FALLBACK_ERRORS):
                return self._connection.read(["/readyz"]) == ["ok"]
        return False

    def run_once(self, arguments: Sequence[str], stdin: str | None = None) -> Result:
        """Run kubectl exactly once, for calls that must not be repeated."""
        result = self._runner.run(
            self._base_command + list(arguments), stdin=stdin, timeout=self._request_timeout * 6.0
        )
        # Dry runs are probes and comparisons, which would repeat their warnings in every run.
        if arguments[0] in _WRITES and not any("--dry-run" in one or "dryRun=" in one for one in arguments):
            for warning in admission.warnings(result):
                warn(f"W2016 the API server warns about kubectl {arguments[0]}: {warning}")
        return result

    def checked(self, arguments: Sequence[str], stdin: str | None = None) -> Result:
        """Like `run`, but raise QuorumError if kubectl fails."""
        result = self.run(arguments, stdin)
        if not result.ok:
            raise kubectl_error(arguments, result)
        return result

    def get(self, resource: str, name: str, namespace: str = "", managed: bool = False) -> Json | None:
        """An object, or None if it does not exist. `managed` includes its managedFields."""
        arguments = ["get", resource, name, "-o", "json", *_namespace_args(namespace)]
        arguments += ["--show-managed-fields"] if managed else []
        result = self.run(arguments)
        if is_not_found(result):
            return None
        if not result.ok:
            raise kubectl_error(arguments, result)
        return _parse_object(result.stdout)

    def list(
        self, resource: str, namespace: str = "", selector: str = "", fields: str = "", follow: bool = False
    ) -> builtins.list[Json]:
        """List objects by label `selector` or field selector. `fields` without a namespace searches all namespaces.

        Use `each` for lists that grow with the applications. A caller that polls sets `follow`: see `Lister.read`.
        """
        with contextlib.suppress(*FALLBACK_ERRORS):
            paths = [lists.path_of(one, namespace or ("" if fields else "default")) for one in resource.split(",")]
            return [item for path in paths for item in self._lister.read(lists.Query(path, selector, fields), follow)]
        arguments = ["get", resource, "-o", "json", *_namespace_args(namespace)]
        if selector:
            arguments += ["-l", selector]
        if fields:
            arguments += [f"--field-selector={fields}", *([] if namespace else ["--all-namespaces"])]
        items = _parse_object(self.checked(arguments).stdout).get("items", [])
        return [item for item in items if isinstance(item, dict)]

    def each(self, path: str, selector: str = "", fields: str = "", metadata_only: bool = False) -> Iterator[Json]:
        """Yield the objects of an API path, such as /api/v1/pods, with only one page in memory.

        They have no managedFields. A list that outlasts a compaction of etcd continues at a newer revision.
        """
        for page in lists.pages(lambda url: self._page(url, metadata_only), lists.Query(path, selector, fields)):
            for item in lists.take_items(page):
                yield {"metadata": item["metadata"]} if metadata_only else item

    def _page(self, path: str, metadata_only: bool) -> tuple[Json, int] | None:
        with contextlib.suppress(*FALLBACK_ERRORS):
            return self._lister.page(path, metadata_only)
        text = self.checked(["get", "--raw", path]).stdout
        return _parse_object(text), len(text)

    def node(self, name: str) -> Node | None:
        return cast("Node | None", self.get("node", name))

    def config_map(self, name: str, namespace: str) -> ConfigMap | None:
        return cast("ConfigMap | None", self.get("configmap", name, namespace))

    def workload(self, resource: str, name: str, namespace: str) -> Workload | None:
        """A `daemonset` or `deployment`, or None if it does not exist."""
        return cast("Workload | None", self.get(resource, name, namespace))

    def workloads(self, resources: str, namespace: str, selector: str = "") -> builtins.list[Workload]:
        """List workloads, such as `deployments,daemonsets`."""
        return cast("list[Workload]", self.list(resources, namespace, selector))

    def nodes(self) -> builtins.list[Node]:
        return cast("list[Node]", self.list("nodes"))

    def pods(self, namespace: str = "", selector: str = "", fields: str = "") -> builtins.list[Pod]:
        return cast("list[Pod]", self.list("pods", namespace, selector, fields))

    def events(self, namespace: str = "", fields: str = "") -> builtins.list[Event]:
        """The newest MAX_EVENTS events, by default of all namespaces."""
        events = cast("Iterator[Event]", self.each(lists.path_of("events", namespace), fields=fields))
        return heapq.nlargest(MAX_EVENTS, events, key=event_time)

    def services(self, fields: str) -> builtins.list[Service]:
        """List the Services of all namespaces that match a field selector."""
        return cast("list[Service]", self.list("services", fields=fields))

    def leases(self, namespace: str, fields: str = "", follow: bool = False) -> builtins.list[Lease]:
        return cast("list[Lease]", self.list("leases", namespace, fields=fields, follow=follow))

    def get_each(self, resource: str, names: Sequence[str], namespace: str = "") -> dict[str, Json]:
        """Get two or more objects in one call, and return the existing ones by name."""
        arguments = ["get", resource, *names, "-o", "json", "--ignore-not-found", *_namespace_args(namespace)]
        text = self.checked(arguments).stdout
        items = _parse_object(text).get("items", []) if text.strip() else []
        return {item["metadata"]["name"]: item for item in items}

    def get_all(self, objects: Sequence[Mapping[str, object]], managed: bool = False) -> builtins.list[Json]:
        """Get objects of any kind in one call, and return the existing ones. `managed` includes managedFields."""
        arguments = ["get", "-f", "-", "-o", "json", "--ignore-not-found"]
        arguments += ["--show-managed-fields"] if managed else []
        stdin = json.dumps({"apiVersion": "v1", "kind": "List", "items": list(objects)})
        return [item for one in parse_stream(self.checked(arguments, stdin).stdout) for item in one.get("items", [one])]

    def raw(self, path: str) -> Result:
        """GET a path of the API server, such as /readyz, without a retry."""
        return self.run_once(["get", "--raw", path])

    def yaml_to_json(self, texts: Sequence[str]) -> builtins.list[Json]:
        """Parse YAML documents with kubectl, because hosts have no YAML library. Works offline."""
        if not texts:
            return []
        documents = parse_stream(self.checked(TO_JSON, stdin="\n---\n".join(texts)).stdout)
        if len(documents) != len(texts):
            raise QuorumError(
                "E2013",
                f"kubectl found {len(documents)} YAML documents instead of {len(texts)}",
                "check that each static pod manifest and kubelet or kubeadm configuration contains exactly one "
                "YAML document",
            )
        return documents

    def patch(
        self, resource: str, name: str, patch: Mapping[str, object], namespace: str = "", kind: str = "strategic"
    ) -> None:
        """Patch an object; `kind` is strategic, merge or json. The patch goes through standard input, not argv."""
        arguments = ["patch", resource, name, f"--type={kind}", f"--field-manager={FIELD_MANAGER}"]
        self.checked([*arguments, "--patch-file=/dev/stdin", *_namespace_args(namespace)], stdin=json.dumps(patch))

    def delete(self, resource: str, names: Sequence[str], namespace: str = "", now: bool = False) -> None:
        """Delete objects by name without waiting for finalizers. Missing objects are ignored.

        With `now`, pods get a grace period of one second.
        """
        options = ["--ignore-not-found", "--wait=false", *_namespace_args(namespace), *(["--now"] if now else [])]
        if names:
            self.checked(["delete", resource, *names, *options])


def event_time(event: Event) -> str:
    return event.get("lastTimestamp") or event.get("eventTime") or ""


def kubectl_error(arguments: Sequence[str], result: Result) -> QuorumError:
    """The error for a failed kubectl call, with a fix that fits the cause."""
    # A long list of resource types would hide the cause.
    command = " ".join(re.sub(",.*", ",...", word) for word in arguments[:3] if not word.startswith("-"))
    if rejection := admission.rejection(result):
        return rejection.error(f"kubectl {command}")
    if is_connection_error(result) and "(Forbidden)" not in result.stderr:
        return QuorumError(
            "E2011",
            f"kubectl {command} cannot reach the API server: {result.reason()}",
            "check the kube-apiserver container on this host (crictl ps -a), then run again",
        )
    return QuorumError(
        "E2012",
        f"kubectl {command} failed: {result.reason()}",
        "resolve the error that kubectl reports, then run again",
    )


def _namespace_args(namespace: str) -> list[str]:
    return ["-n", namespace] if namespace else []


def _parse_object(text: str) -> Json:
    documents = parse_stream(text)
    if len(documents) != 1:
        raise QuorumError("E2013", f"kubectl printed {len(documents)} JSON objects instead of one", _OUTPUT_FIX)
    return documents[0]


def parse_stream(text: str) -> list[Json]:
    """Parse concatenated JSON objects, which is how kubectl prints several documents."""
    decoder, documents, rest = json.JSONDecoder(), [], text.strip()
    while rest:
        try:
            parsed, end = decoder.raw_decode(rest)
        except ValueError as error:
            raise QuorumError("E2013", f"kubectl's output is not JSON: {error}", _OUTPUT_FIX) from error
        if not isinstance(parsed, dict):
            raise QuorumError("E2013", "kubectl's output is not a JSON object", _OUTPUT_FIX)
        documents.append(parsed)
        rest = rest[end:].lstrip()
    return documents
