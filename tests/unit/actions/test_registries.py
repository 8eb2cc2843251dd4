# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Digests are read from registries that require an anonymous token. Unreachable registries yield none."""

from __future__ import annotations

import os
import socket
import threading
import urllib.request
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import registries

DIGEST = "sha256:" + "0a" * 32


class Registry(BaseHTTPRequestHandler):
    """It has the tag 1 of every image, and gives the token `everybody`; at /file it names a file instead."""

    def do_HEAD(self) -> None:
        """Return the digest."""
        if self.headers["Authorization"] != "Bearer everybody":
            place = "file:///etc" if "/file/" in self.path else f"http://{self.headers['Host']}"
            self.send_response(401)
            self.send_header("WWW-Authenticate", f'Bearer realm="{place}/token",service="here",scope="pull"')
        elif self.path.endswith("/1"):
            self.send_response(200)
            self.send_header("Docker-Content-Digest", DIGEST)
        else:
            self.send_response(404)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self) -> None:
        """Return the token."""
        found = b'{"token": "everybody"}' if self.path == "/token?service=here&scope=pull" else b"[]"
        self.send_response(200)
        self.send_header("Content-Length", str(len(found)))
        self.end_headers()
        self.wfile.write(found)

    def log_message(self, *_arguments: object) -> None:
        """Log nothing."""


@pytest.fixture
def address() -> Iterator[str]:
    """The address of a registry."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Registry) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/v2"
        server.shutdown()


def test_each_image_has_the_digest_from_the_first_registry_that_has_it(address: str) -> None:
    there, missing = f"{address}/a/manifests/1", f"{address}/a/manifests/2"
    assert registries.digests([[there], [missing, there], [missing]]) == [DIGEST, DIGEST, ""]


def test_a_redirect_to_a_file_url_is_not_followed(address: str) -> None:
    assert registries.digests([[f"{address}/file/manifests/1"]]) == [""]


def test_an_unreachable_registry_is_not_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registries, "TIMEOUT", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"http://127.0.0.1:{silent.getsockname()[1]}/v2/a/manifests/1"
        assert registries.digests([[url]]) == [""]


def test_the_system_is_not_asked_for_its_proxies(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """On macOS, that kills a forked process."""
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    for function in ("getproxies", "proxy_bypass"):
        monkeypatch.setattr(urllib.request, function, lambda *_arguments: pytest.fail("the worker would die"))
    assert registries.digests([[f"{address}/a/manifests/1"]]) == [DIGEST]


def test_proxy_variables_are_used(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    with socket.create_server(("127.0.0.1", 0)) as proxy:
        monkeypatch.setattr(registries, "TIMEOUT", 0.2)
        monkeypatch.setenv("http_proxy", f"http://127.0.0.1:{proxy.getsockname()[1]}")
        assert registries.digests([[f"{address}/a/manifests/1"]]) == [""]
