# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Probes against a real HTTPS server."""

import ssl
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import tls, web
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import probes
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509

from tests.support.servers.registry_pki import issue

HOST = "127.0.0.1"
CA = issue("ca")
SERVER = issue("server", CA, HOST)


class Handler(BaseHTTPRequestHandler):
    """Sends the server's `reply` as it is, and keeps the connection open until the client closes it."""

    def do_GET(self):
        self.server.requests.append((self.path, self.headers["Authorization"], bool(self.connection.getpeercert())))
        self.wfile.write(self.server.reply)
        self.rfile.read()


@pytest.fixture
def server(tmp_path):
    for name, text in {"ca.crt": CA.certificate_pem, "a.crt": SERVER.certificate_pem, "a.key": SERVER.key_pem}.items():
        (tmp_path / name).write_text(text)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "a.crt", tmp_path / "a.key")
    context.load_verify_locations(tmp_path / "ca.crt")
    context.verify_mode = ssl.CERT_OPTIONAL
    with HTTPServer((HOST, 0), Handler) as started:
        started.socket = context.wrap_socket(started.socket, server_side=True)
        started.requests, started.reply = [], b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
        threading.Thread(target=started.serve_forever, args=(0.01,)).start()
        yield started
        started.shutdown()


def test_headers_and_client_certificate_reach_the_server(server, tmp_path):
    context = tls.unverified(str(tmp_path / "a"))
    with web.get(*server.server_address, "/pods", 30, context, [("Authorization", "Bearer x")]) as response:
        assert response.read() == b"ok"
    assert server.requests == [("/pods", "Bearer x", True)]


def test_proxies_and_redirects_are_ignored(server, monkeypatch):
    address = f"{HOST}:{server.server_port}"
    monkeypatch.setenv("https_proxy", f"http://{address}")  # would fail: the server is no proxy
    monkeypatch.setenv("no_proxy", "")
    server.reply = b"HTTP/1.1 302 Found\r\nLocation: /other\r\n\r\n"
    assert probes.api_ready(address).endswith("status 302")
    assert server.requests == [("/readyz", None, False)]


def test_a_status_probe_does_not_wait_for_the_body(server):
    server.reply = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
    assert probes.api_ready(f"{HOST}:{server.server_port}") == ""


@pytest.mark.parametrize(
    ("reply", "timeout", "reason"),
    [
        (b"HTTP/1.1 500 Error\r\nContent-Length: 7\r\n\r\n[-]etcd", 30, "status 500: etcd"),
        (b"not HTTP\r\n", 30, "not HTTP"),
        (b"", 0.1, "timed out"),
    ],
)
def test_a_failure_reaches_the_caller(server, tmp_path, reply, timeout, reason):
    server.reply = reply
    assert reason in cluster_facts.readyz(HOST, str(server.server_port), str(tmp_path / "ca.crt"), timeout)


def test_the_served_certificate_is_read_without_a_request(server):
    assert tls.served_certificate(*server.server_address, 30) == x509.certificate_der(SERVER.certificate_pem)
    assert server.requests == []
