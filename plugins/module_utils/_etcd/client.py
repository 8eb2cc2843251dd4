# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A client for etcd's gRPC gateway (JSON over POST /v3/...), with mutual TLS. The host does not need etcdctl.

Every call opens its own connection and has a timeout in seconds. It returns the response or raises QuorumError.
"""

from __future__ import annotations

import base64
import contextlib
import http.client
import json
import re
import ssl
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any, Callable, Protocol, TypedDict, TypeVar
from urllib.parse import urlsplit

from .._core.addresses import ETCD_CLIENT_PORT
from .._core.errors import QuorumError
from .._core.paths import STACKED_ETCD_PKI
from .._host import tls
from .members import (
    ClusterStatus,
    ClusterView,
    EndpointStatus,
    Member,
    StatusResponse,
    merge,
    parse_members,
    parse_status,
)

Response = TypeVar("Response")

MEMBER_LIST = "/v3/cluster/member/list"
MEMBER_ADD = "/v3/cluster/member/add"
MEMBER_PROMOTE = "/v3/cluster/member/promote"
MEMBER_REMOVE = "/v3/cluster/member/remove"
STATUS = "/v3/maintenance/status"
MOVE_LEADER = "/v3/maintenance/transfer-leadership"
SNAPSHOT = "/v3/maintenance/snapshot"
HASHKV = "/v3/maintenance/hashkv"
RANGE = "/v3/kv/range"
COMPACT = "/v3/kv/compaction"
DEFRAGMENT = "/v3/maintenance/defragment"
ALARM = "/v3/maintenance/alarm"
LEASE_GRANT = "/v3/lease/grant"

# Timeouts in seconds for slow requests.
# SNAPSHOT first commits pending writes to disk. The others read the whole database, of up to 8 GiB.
LONG_TIMEOUTS = {HASHKV: 600.0, COMPACT: 600.0, DEFRAGMENT: 600.0, SNAPSHOT: 60.0}

# The gateway writes one message of a stream per line. etcd sends a snapshot in base64-encoded chunks of 32 KiB.
MAX_LINE = 16 * 1024 * 1024

CHECK_LOGS = "check the etcd log on each member (crictl logs for stacked etcd, journalctl -u etcd for external etcd)"

# A flag in a static pod manifest. kubeadm writes one flag per line.
_ETCD_FLAG = re.compile(r"^\s*-\s*[\"']?--(etcd-[a-z]+)=(.*?)[\"']?\s*$", re.MULTILINE)
_UID = re.compile(rb"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class KeyValue(TypedDict):
    """An entry in the response of /v3/kv/range, base64-encoded. With ``keys_only`` it has no value."""

    key: str
    value: str


@dataclass(frozen=True)
class Credentials:
    """Paths of PEM files. By default those that kubeadm generates for stacked etcd."""

    ca: str = STACKED_ETCD_PKI + "/ca.crt"
    cert: str = STACKED_ETCD_PKI + "/healthcheck-client.crt"
    key: str = STACKED_ETCD_PKI + "/healthcheck-client.key"


def api_server_connection(manifest: str) -> tuple[list[str], Credentials] | None:
    """The etcd endpoints and credentials in a kube-apiserver manifest. None if it lacks one of the flags."""
    flags = dict(_ETCD_FLAG.findall(manifest))
    files = [flags.get(name, "") for name in ("etcd-cafile", "etcd-certfile", "etcd-keyfile")]
    endpoints = [url for url in flags.get("etcd-servers", "").split(",") if url]
    return (endpoints, Credentials(*files)) if endpoints and all(files) else None


class Gateway(Protocol):
    """Sends requests to etcd members. Tests replace it."""

    def call(self, endpoint: str, path: str, body: Mapping[str, object]) -> Any:
        """POST ``body`` as JSON to ``path`` at ``endpoint``, and return the parsed response."""


class HttpGateway:
    """A Gateway over HTTPS. ``timeout`` in seconds applies to connecting and to each read; see also LONG_TIMEOUTS."""

    def __init__(self, credentials: Credentials, timeout: float = 5.0) -> None:
        self.timeout = timeout
        self.credentials = credentials
        self._context: ssl.SSLContext | None = None

    def call(self, endpoint: str, path: str, body: Mapping[str, object]) -> Any:
        with self._post(endpoint, path, body) as response:
            parsed = json.loads(response.read())
        if not isinstance(parsed, dict):
            raise unreachable(endpoint, "the response is not a JSON object")
        if path == STATUS and "dbSizeQuota" not in parsed and str(parsed.get("version")).startswith("3.5."):
            parsed["dbSizeQuota"] = self._quota(endpoint)
        return parsed

    def _quota(self, endpoint: str) -> int:
        """etcd 3.5 has its quota only in its metrics. 0 if they cannot be read."""
        with contextlib.suppress(QuorumError), self._post(endpoint, "/metrics", {}) as response:
            for line in response:
                if line.startswith(b"etcd_server_quota_backend_bytes "):
                    return int(float(line.split()[1]))
        return 0

    def snapshot(self, endpoint: str) -> Iterator[bytes]:
        """Stream a snapshot in chunks: the member's database, then its SHA-256 digest (32 bytes)."""
        with self._post(endpoint, SNAPSHOT, {}) as response:
            while line := response.readline(MAX_LINE):
                yield decode_chunk(line, endpoint)

    def repeat(self, endpoint: str, path: str, body: Mapping[str, object], times: int) -> None:
        """Send a request several times over one connection, and discard the responses."""
        with self._post(endpoint, path, body, times):
            pass

    def _connection(self, endpoint: str, timeout: float) -> http.client.HTTPConnection:
        host, port = split_endpoint(endpoint)
        # Loaded on first use, because a new host has no certificate yet.
        self._context = self._context or client_context(self.credentials)
        return http.client.HTTPSConnection(host, port, timeout=timeout, context=self._context)

    @contextlib.contextmanager
    def _post(
        self, endpoint: str, path: str, body: Mapping[str, object], times: int = 1
    ) -> Iterator[http.client.HTTPResponse]:
        """Yield the last response, still open. Errors in reading or parsing it become QuorumError too."""
        connection = self._connection(endpoint, max(self.timeout, LONG_TIMEOUTS.get(path, 0.0)))
        try:
            for remaining in reversed(range(times)):
                connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
                response = connection.getresponse()
                if response.status != http.client.OK:
                    problem = f"etcd at {endpoint} rejected {path}: {error_message(response.read())}"
                    raise QuorumError("E2302", problem, CHECK_LOGS)
                if remaining:
                    response.read()
            yield response
        except (OSError, http.client.HTTPException, ValueError) as error:
            raise unreachable(endpoint, error) from error
        finally:
            connection.close()


def client_context(credentials: Credentials) -> ssl.SSLContext:
    """A TLS context that presents the client certificate and verifies the server."""
    try:
        context = tls.trusting(cafile=credentials.ca)
        context.load_cert_chain(credentials.cert, credentials.key)
    except OSError as error:
        problem = f"the etcd client certificate cannot be loaded ({credentials.cert}, {credentials.ca}): {error}"
        raise QuorumError(
            "E2303", problem, "use the PEM files of a client certificate signed by the etcd CA"
        ) from error
    return context


def split_endpoint(endpoint: str) -> tuple[str, int]:
    """Return host and port of a URL such as https://10.0.0.1:2379 (the client port by default)."""
    try:
        parts = urlsplit(endpoint)
        host, port = parts.hostname, parts.port or ETCD_CLIENT_PORT
    except ValueError:
        parts, host, port = urlsplit(""), None, 0
    if parts.scheme != "https" or not host:
        raise QuorumError("E2304", f"{endpoint!r} is not a valid etcd endpoint", "use the form https://ADDRESS:2379")
    return host, port


def unreachable(endpoint: str, reason: object) -> QuorumError:
    detail = str(reason) or type(reason).__name__
    return QuorumError(
        "E2301",
        f"etcd at {endpoint} did not respond: {detail}",
        "check that this etcd member is running, and read its log",
    )


def error_message(body: bytes) -> str:
    """The message in the gateway's JSON error response, or the raw text."""
    try:
        parsed = json.loads(body)
    except ValueError:
        return body.decode(errors="replace").strip() or "no reason given"
    if isinstance(parsed, dict):
        error = parsed.get("error")
        parsed = error if isinstance(error, dict) else parsed
        return str(parsed.get("message") or error or parsed)
    return str(parsed)


def decode_chunk(line: bytes, endpoint: str) -> bytes:
    """Decode one line of a snapshot stream."""
    message = json.loads(line)
    if "error" in message:
        raise QuorumError("E2302", f"etcd at {endpoint} aborted the snapshot: {error_message(line)}", CHECK_LOGS)
    return base64.b64decode(message.get("result", {}).get("blob", ""), validate=True)


def read_members(gateway: Gateway, endpoint: str) -> tuple[Member, ...]:
    """The member list of this member. The read is serializable, so it works without quorum."""
    return parse_members(gateway.call(endpoint, MEMBER_LIST, {"linearizable": False}).get("members", ()))


def read_status(gateway: Gateway, endpoint: str) -> EndpointStatus:
    """The member's status. If the cluster has no quorum, the status is still returned, with ``read_error`` set.

    A learner serves only the status request and rejects the others.
    """
    status: StatusResponse = gateway.call(endpoint, STATUS, {})
    if status.get("isLearner"):
        return parse_status(status, None, "")
    members, read_error = read_members(gateway, endpoint), ""
    try:
        # A linearizable read, the default: it succeeds only if there is a leader with a majority.
        gateway.call(endpoint, RANGE, {"key": _base64("health"), "count_only": True})
    except QuorumError as error:
        read_error = error.problem
    return parse_status(status, members, read_error)


def query_cluster(gateway: Gateway, endpoints: Sequence[str]) -> ClusterView:
    """Read the member list from the first endpoint that responds, then query every member for its status.

    Unreachable members are in the result, with the error. A member that is cut off may have an outdated list, so that
    of a member with quorum replaces it.
    """
    members = _first_response(read_members, gateway, endpoints)
    if isinstance(members, str) or not members:
        return ClusterView((), str(members or "etcd returned an empty member list"))
    view = _query_members(gateway, members)
    current = [one.view.members for one in view.members if one.responds and one.view and one.view.members]
    return _query_members(gateway, current[0]) if current and members not in current else view


def _query_members(gateway: Gateway, members: Sequence[Member]) -> ClusterView:
    started = [member for member in members if member.client_urls]
    with ThreadPoolExecutor(max_workers=max(1, len(started))) as pool:
        responses = list(pool.map(lambda member: _first_response(read_status, gateway, member.client_urls), started))
    return merge(members, {member.member_id: response for member, response in zip(started, responses)})


def _first_response(read: Callable[[Gateway, str], Response], gateway: Gateway, urls: Sequence[str]) -> Response | str:
    """Try the URLs in order. Return the first response, or the last error message."""
    last_error = "no etcd endpoint was given"
    for url in urls:
        try:
            return read(gateway, url)
        except QuorumError as error:
            last_error = error.problem
    return last_error


def local_member(gateway: Gateway, endpoint: str) -> Member:
    """Query only the member at this URL. Raises QuorumError if it is unreachable or a learner."""
    status = read_status(gateway, endpoint)
    matching = [member for member in status.members or () if member.member_id == status.member_id]
    if not matching:
        raise QuorumError(
            "E2340",
            f"the etcd member at {endpoint} is a learner, which may not have all data yet",
            "run cluster.yml to finish adding the member, or use a voting member",
        )
    return merge(matching, {status.member_id: status}).members[0]


def describe(endpoints: Sequence[str], credentials: Credentials, timeout: float = 3.0) -> ClusterStatus:
    """The status of the cluster. Errors are part of the result, so that fact gathering never fails."""
    try:
        return query_cluster(HttpGateway(credentials, timeout), endpoints).as_dict()
    except QuorumError as error:
        return ClusterView((), error.problem).as_dict()


def kubernetes_nodes(gateway: Gateway, endpoint: str) -> list[str]:
    """The names of the Node objects in etcd. Reads only their keys."""
    return _names(gateway, endpoint, "/registry/minions/")


def api_servers(gateway: Gateway, endpoint: str) -> list[str]:
    """The addresses of the API servers that use this etcd now. Their leases expire after 15 seconds."""
    return _names(gateway, endpoint, "/registry/masterleases/")


def _names(gateway: Gateway, endpoint: str, key_prefix: str) -> list[str]:
    body = {"key": _base64(key_prefix), "range_end": _base64(key_prefix[:-1] + "0"), "keys_only": True}
    keys = [base64.b64decode(entry["key"]).decode() for entry in _range(gateway, endpoint, body)]
    return sorted(key[len(key_prefix) :] for key in keys)


def cluster_uid(gateway: Gateway, endpoint: str) -> str:
    """The UID of the namespace kube-system, which identifies the cluster. "" if it is missing or encrypted.

    The read is serializable, so it works without quorum. The first UID in the stored object is metadata.uid.
    """
    body = {"key": _base64("/registry/namespaces/kube-system"), "serializable": True}
    for entry in _range(gateway, endpoint, body):
        match = _UID.search(base64.b64decode(entry["value"]))
        return match.group().decode() if match else ""
    return ""


def current_revision(gateway: Gateway, endpoint: str) -> int:
    """The cluster's latest revision, from a linearizable read."""
    return int(gateway.call(endpoint, RANGE, {"key": _base64("health"), "count_only": True})["header"]["revision"])


def is_compacted(gateway: Gateway, endpoint: str, revision: int) -> bool:
    try:
        gateway.call(endpoint, RANGE, {"key": _base64("health"), "count_only": True, "revision": revision})
    except QuorumError as error:
        if "has been compacted" not in error.problem:
            raise
        return True
    return False


def _range(gateway: Gateway, endpoint: str, request: Mapping[str, object]) -> list[KeyValue]:
    return list(gateway.call(endpoint, RANGE, request).get("kvs", ()))


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
