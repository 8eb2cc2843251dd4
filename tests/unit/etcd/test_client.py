# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parsing of endpoints and responses. The requests are tested against real etcd in tests/etcd."""

from __future__ import annotations

import base64
import http.client
import json
import ssl
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client as etcd_client
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import (
    HASHKV,
    STATUS,
    Credentials,
    HttpGateway,
    api_server_connection,
    decode_chunk,
    describe,
    error_message,
    split_endpoint,
)


@pytest.mark.parametrize(
    ("endpoint", "expected"),
    [
        ("https://10.0.0.1:2379", ("10.0.0.1", 2379)),
        ("https://[fd00::1]:2379", ("fd00::1", 2379)),
        ("https://etcd1.example.org", ("etcd1.example.org", 2379)),
    ],
)
def test_an_endpoint_is_split(endpoint: str, expected: tuple[str, int]) -> None:
    assert split_endpoint(endpoint) == expected


@pytest.mark.parametrize("endpoint", ["", "10.0.0.1:2379", "http://10.0.0.1:2379", "https://:2379", "https://h:x"])
def test_invalid_endpoint_is_rejected(endpoint: str) -> None:
    with pytest.raises(QuorumError, match=r"E2304 .* is not a valid etcd endpoint"):
        split_endpoint(endpoint)


@pytest.mark.parametrize(
    ("body", "said"),
    [
        (b'{"error":"a","code":9,"message":"etcdserver: unhealthy cluster"}', "etcdserver: unhealthy cluster"),
        (b'{"code":14,"message":"etcdserver: no leader","details":[]}', "etcdserver: no leader"),
        (b'{"error":{"grpc_code":14,"message":"broken"}}', "broken"),
        (b'{"error":"only this"}', "only this"),
        (b"404 page not found\n", "404 page not found"),
        (b"", "no reason given"),
    ],
)
def test_error_message_is_taken_from_the_response(body: bytes, said: str) -> None:
    assert error_message(body) == said


def test_snapshot_chunk_is_decoded() -> None:
    line = json.dumps({"result": {"remaining_bytes": "0", "blob": base64.b64encode(b"\0data").decode()}}).encode()
    assert decode_chunk(line, "https://h:2379") == b"\0data"


def test_aborted_stream_is_an_error() -> None:
    with pytest.raises(QuorumError, match=r"E2302 .*aborted the snapshot: closing down"):
        decode_chunk(b'{"error":{"message":"closing down"}}', "https://h:2379")


def test_a_missing_client_certificate_is_named(tmp_path: Path) -> None:
    credentials = Credentials(*(str(tmp_path / name) for name in ("ca.crt", "client.crt", "client.key")))
    with pytest.raises(QuorumError, match=r"E2303 .*client.crt"):
        HttpGateway(credentials).call("https://127.0.0.1:2379", "/v3/maintenance/status", {})
    answer = describe(["https://127.0.0.1:2379"], credentials)
    assert answer["members"] == []
    assert answer["agreement"] is False
    assert "client.crt" in answer["reasons"][0]


def test_slow_requests_get_a_longer_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    waited: list[float] = []

    def silence(connection: http.client.HTTPSConnection, *_request: object) -> None:
        waited.append(connection.timeout or 0)
        raise TimeoutError

    monkeypatch.setattr(http.client.HTTPSConnection, "request", silence)
    monkeypatch.setattr(etcd_client, "client_context", lambda _credentials: ssl.create_default_context())
    gateway = HttpGateway(Credentials(), 5)
    for path in (STATUS, HASHKV):
        with pytest.raises(QuorumError, match="E2301"):
            gateway.call("https://127.0.0.1:2379", path, {})
    with pytest.raises(QuorumError, match="E2301"):
        list(gateway.snapshot("https://127.0.0.1:2379"))
    assert waited == [5, 600, 60]


MANIFEST = """
spec:
  containers:
  - command:
    - kube-apiserver
    - --enable-bootstrap-token-auth=true
    - --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
    - --etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379
"""


def test_connection_is_read_from_the_api_server_manifest() -> None:
    pki = "/etc/kubernetes/pki"
    client = f"{pki}/apiserver-etcd-client"
    expected = Credentials(f"{pki}/etcd/ca.crt", f"{client}.crt", f"{client}.key")
    assert api_server_connection(MANIFEST) == (["https://10.0.0.1:2379", "https://10.0.0.2:2379"], expected)


@pytest.mark.parametrize("manifest", ["", "spec: {}", MANIFEST.replace("--etcd-certfile", "--other")])
def test_manifest_without_all_etcd_flags_gives_no_connection(manifest: str) -> None:
    assert api_server_connection(manifest) is None
