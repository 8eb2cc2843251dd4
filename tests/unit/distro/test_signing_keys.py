# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Signing keys are pinned by fingerprint and renewed before they expire."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import openpgp, signing_keys
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository
from ansible_collections.quorum.kubernetes.tests.unit.distro import test_openpgp
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_openpgp import (
    ENDS_IN_2027,
    ENDS_IN_2029,
    FIRST,
    SECOND,
    TWO_KEYS,
)

# In seconds since the epoch. The key expires on 2027-01-01.
OCTOBER, DECEMBER, FEBRUARY = 1791000000.0, 1797638400.0, 1801440000.0


def renewed(
    monkeypatch: pytest.MonkeyPatch, seen: bytes, offered: bytes, now: float = DECEMBER, is_needed: bool = False
) -> tuple[bytes, list[str]]:
    """The key that a host with this one has when the repository offers another, and warnings."""
    fingerprint = FIRST if offered == TWO_KEYS else test_openpgp.REPOSITORY
    repository = Repository("kubernetes", ("https://example.com/",), ("/",), (), "https://example.com/key", fingerprint)
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: offered or pytest.fail("downloaded"))
    text, warnings = signing_keys.renew(repository, seen.decode(), is_needed, now)
    return text.encode(), warnings


@pytest.mark.parametrize(
    "seen",
    [b"", b"-----BEGIN PGP", openpgp.armor(openpgp.extract(TWO_KEYS, SECOND)).encode(), TWO_KEYS],
    ids=["none", "damaged", "with another fingerprint", "with another key beside it"],
)
def test_only_the_key_with_the_fingerprint_is_trusted(monkeypatch: pytest.MonkeyPatch, seen: bytes) -> None:
    text, warnings = renewed(monkeypatch, seen, TWO_KEYS, OCTOBER)
    assert (list(openpgp.keys(text)), warnings) == ([FIRST], [])


def test_key_far_from_expiry_is_not_downloaded(monkeypatch: pytest.MonkeyPatch) -> None:
    assert renewed(monkeypatch, ENDS_IN_2027, b"", OCTOBER) == (ENDS_IN_2027, [])


@pytest.mark.parametrize(("now", "said"), [(DECEMBER, "expires on 2027-01-01"), (FEBRUARY, "expired on 2027-01-01")])
def test_warning_if_no_renewed_key_is_available(monkeypatch: pytest.MonkeyPatch, now: float, said: str) -> None:
    text, (warning,) = renewed(monkeypatch, ENDS_IN_2027, ENDS_IN_2027, now)
    assert openpgp.expiry(text) == openpgp.expiry(ENDS_IN_2027)
    assert said in warning and "available at https://example.com/key" in warning


def test_older_key_from_a_mirror_does_not_replace_a_newer_one(monkeypatch: pytest.MonkeyPatch) -> None:
    text, warnings = renewed(monkeypatch, ENDS_IN_2029, ENDS_IN_2027, is_needed=True)
    assert (packets(text), warnings) == (packets(ENDS_IN_2027 + ENDS_IN_2029), [])
    assert renewed(monkeypatch, text, ENDS_IN_2029, is_needed=True) == (text, [])


def packets(key: bytes) -> set[openpgp.Packet]:
    return set(openpgp.packets(openpgp.dearmor(key)))


class Server:
    """Serves a key for each minor version in `copies`. A request for another one fails after `delay` seconds."""

    def __init__(self) -> None:
        self.copies = {"1.35": ENDS_IN_2027}
        self.requests: list[str] = []
        self.clock = self.delay = 0.0

    def download(self, url: str, _retry: bool) -> bytes:
        self.requests.append(minor := url.split("/")[3])
        if minor not in self.copies:
            self.clock += self.delay
            raise QuorumError("E2413", f"{url} cannot be downloaded")
        return self.copies[minor]

    def renew(self, text: bytes = b"", pins: str = test_openpgp.REPOSITORY, **options: bool) -> tuple[bytes, list[str]]:
        url = "https://me:hunter2@example.com/1.35/"
        repository = Repository("kubernetes", [url], ["/"], [], f"{url}Release.key", pins)
        content, warnings = signing_keys.renew(repository, text.decode(), False, FEBRUARY, **options)
        return content.encode(), warnings


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Server:
    fake = Server()
    monkeypatch.setattr(signing_keys, "download", fake.download)
    monkeypatch.setattr(signing_keys.time, "monotonic", lambda: fake.clock)
    monkeypatch.setattr(signing_keys.versions, "SUPPORTED", ("1.37", "1.38"))
    return fake


@pytest.mark.parametrize("minor", ["1.36", "1.37", "1.38", "1.39"])
def test_the_search_ends_at_the_first_extended_copy(server: Server, minor: str) -> None:
    server.copies[minor] = TWO_KEYS + ENDS_IN_2029
    text, warnings = server.renew()
    assert (packets(text), warnings, server.requests[-1]) == (packets(ENDS_IN_2027 + ENDS_IN_2029), [], minor)
    server.requests.clear()
    assert (server.renew(text), server.requests) == ((text, []), [])


@pytest.mark.parametrize(
    "copy",
    [
        b"<html>",
        TWO_KEYS,
        openpgp.dearmor(ENDS_IN_2029)[:-7],
        openpgp.dearmor(ENDS_IN_2029) + b"\xc2\x04\x04\x13\x16\x08",
        openpgp.dearmor(ENDS_IN_2029).replace(b"quorum", b"forged"),
    ],
    ids=["error page", "other keys", "truncated", "corrupt signature", "changed user id"],
)
def test_a_bad_copy_is_ignored(server: Server, copy: bytes) -> None:
    server.copies["1.38"] = copy
    text, (warning,) = server.renew()
    assert (text, server.requests) == (ENDS_IN_2027, ["1.35", "1.38", "1.39", "1.37", "1.36"])
    assert "hunter2" not in warning


@pytest.mark.parametrize("copies", [{}, {"1.35": ENDS_IN_2027}])
def test_one_timeout_ends_the_search(server: Server, copies: dict[str, bytes]) -> None:
    server.copies, server.delay = copies, signing_keys.SHORT_TIMEOUT
    assert (server.renew(ENDS_IN_2027)[0], server.clock) == (ENDS_IN_2027, server.delay)


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("http://10.1.36.1/core:/v1.38/deb/Release.key", ["http://10.1.36.1/core:/v1.39/deb/Release.key"]),
        ("https://m/k8s-1.38.key", ["https://m/k8s-1.39.key"]),
        ("http://k8s-1.36.example.com/key", []),
        ("https://m/10.0.1.36/1.36.3/key", []),
    ],
)
def test_only_a_minor_version_in_the_path_is_replaced(server: Server, url: str, expected: list[str]) -> None:
    assert signing_keys.fallback_urls(url) == expected


def test_a_list_of_fingerprints_bridges_the_replacement_of_a_key(server: Server) -> None:
    server.copies["1.35"], both = TWO_KEYS, f"{FIRST.lower()}, {test_openpgp.REPOSITORY}"
    assert set(openpgp.keys(server.renew(pins=both)[0])) == {FIRST}
    text, _warnings = server.renew(ENDS_IN_2029, both)
    assert set(openpgp.keys(text)) == {FIRST, test_openpgp.REPOSITORY}
    assert set(openpgp.keys(server.renew(text, FIRST)[0])) == {FIRST}


def test_check_mode_fails_for_a_wrong_key_and_warns_about_an_unreachable_one(server: Server) -> None:
    with pytest.raises(QuorumError, match="E2412"):
        server.renew(pins=FIRST, check_mode=True)
    server.copies.clear()
    text, (warning,) = server.renew(check_mode=True)
    assert (text, "E2413" in warning) == (b"", True)
