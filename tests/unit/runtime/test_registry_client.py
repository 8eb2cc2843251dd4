# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The password stays with its registry. tests/registries has the requests to real registries."""

from __future__ import annotations

import urllib.error
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import registry_client, registry_login
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_access import Access

from tests.support.servers.registry_pki import issue
from tests.support.servers.token_service import serve

ADDRESS = "127.0.0.1"
CA = issue("ca")


@pytest.fixture
def pem(tmp_path: Path) -> Path:
    server, path = issue("server", CA, ADDRESS), tmp_path / "server.pem"
    path.write_text(server.certificate_pem + server.key_pem)
    return path


def responding(status: int, header: str, value: str, received: list[str | None]) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            received.append(self.headers["Authorization"])
            self.send_response(status)
            self.send_header(header, value.replace("SELF", self.headers["Host"]))
            self.end_headers()

    return Handler


def access_to(url: str) -> Access:
    return Access(url.removeprefix("https://"), "YTpi", CA.certificate_pem)


def test_neither_a_redirect_target_nor_its_token_service_gets_the_password(pem: Path) -> None:
    received: list[str | None] = []
    with (
        serve(ADDRESS, responding(401, "WWW-Authenticate", 'Bearer realm="https://SELF/"', received), pem) as other,
        serve(ADDRESS, responding(307, "Location", other, received), pem) as url,
        pytest.raises(urllib.error.HTTPError),
    ):
        registry_client.request("GET", url, access_to(url), {}, 10)
    assert received == ["Basic YTpi", None, None]


def test_an_http_token_service_is_refused_even_on_a_new_host(pem: Path) -> None:
    received: list[str | None] = []
    with (
        serve(ADDRESS, responding(200, "Content-Length", "0", received)) as realm,
        serve(ADDRESS, responding(401, "WWW-Authenticate", f'Bearer realm="{realm}"', []), pem) as url,
        pytest.raises(QuorumError, match="E2427"),
    ):
        registry_login.verify([access_to(url)], {}, strict=False)
    assert received == []


@pytest.mark.parametrize("status", [403, 404, 429, 503])
def test_other_statuses_only_warn(pem: Path, status: int) -> None:
    with serve(ADDRESS, responding(status, "Content-Length", "0", []), pem) as url:
        (warning,) = registry_login.verify([access_to(url)], {}, strict=True)
    assert str(status) in warning
