# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Credentials are normalized, and belong to one https server."""

from __future__ import annotations

import pytest
import tomllib
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_access import Access, for_url, parse
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_mirrors import hosts_files

from tests.support.servers.registry_pki import issue


@pytest.mark.parametrize(
    ("name", "url", "matches"),
    [
        ("r.example", "https://R.example:443/v2/project", True),
        ("r.example:443", "https://r.example", True),
        ("docker.io", "https://registry-1.docker.io/v2/", True),
        ("r.example", "http://r.example", False),
        ("r.example", "http://r.example:443", False),
        ("r.example", "https://r.example:5000", False),
        ("r.example", "https://r.example.org", False),
        ("r.example", "https://other.example/v2/r.example", False),
    ],
)
def test_credentials_belong_to_one_server(name: str, url: str, matches: bool) -> None:
    assert bool(for_url([Access(name)], url)) is matches
    mirrored, own = hosts_files({"_default": [url]}, "/certs.d", [Access(name, "YTpi")])
    assert ("YTpi" in mirrored["content"], mirrored.get("mode") == "0600") == (matches, matches)
    assert ("header" in tomllib.loads(own["content"])["host"][url]) is matches


def test_line_endings_and_text_around_certificates_are_dropped() -> None:
    ca = issue("ca")
    bundle = f"# Zürich\n{ca.certificate_pem}{ca.key_pem}{ca.certificate_pem}".replace("\n", "\r\n")
    parsed = parse({"r": {"username": "a", "password": "b\n", "ca": bundle}})
    assert parsed == [Access("r", "YTpi", ca.certificate_pem * 2)]
