# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads go through the proxy, except those from the cluster's own networks."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download, proxy


class Server(HTTPServer):
    """A proxy and a mirror in one: proxy requests have absolute URLs, mirror requests have paths."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Answers)
        self.asked: list[str] = []
        self.url = f"http://127.0.0.1:{self.server_port}"


class Answers(BaseHTTPRequestHandler):
    """Records each request, and serves it."""

    server: Server

    def do_GET(self) -> None:
        """Answer."""
        self.server.asked.append(self.path)
        self.send_response(200)
        self.send_header("Content-Length", "3")
        self.end_headers()
        self.wfile.write(b"key")

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


@pytest.fixture
def server() -> Iterator[Server]:
    """A server that runs while the test does."""
    with Server() as running:
        thread = threading.Thread(target=running.serve_forever)
        thread.start()
        yield running
        running.shutdown()
        thread.join()


@pytest.mark.parametrize(("direct", "asked"), [("localhost,192.0.2.0/24", "{url}/key"), ("127.0.0.0/8", "/key")])
def test_download_uses_the_proxy_unless_no_proxy_matches(
    server: Server, monkeypatch: pytest.MonkeyPatch, direct: str, asked: str
) -> None:
    url = f"{server.url}/key"
    used = proxy.environment({"http_proxy": server.url, "https_proxy": server.url, "no_proxy": direct}, [url])
    for name, value in used.items():
        monkeypatch.setenv(name, value)
    assert download.download(url) == b"key"
    assert server.asked == [asked.format(url=server.url)]


def test_host_settings_are_kept_without_a_proxy() -> None:
    assert proxy.environment({}, ["http://192.0.2.1/"]) == {}


def test_host_names_in_no_proxy_are_passed_through() -> None:
    given = {"http_proxy": "http://p:1", "https_proxy": "http://p:1", "no_proxy": ".example.com,10.0.0.7/8,[x/y"}
    urls = ["https://a.example.com/x", "http://10.7.0.1:80/", "http://192.0.2.1/"]
    assert proxy.environment(given, urls)["no_proxy"] == ".example.com,10.0.0.7/8,[x/y,10.7.0.1"
