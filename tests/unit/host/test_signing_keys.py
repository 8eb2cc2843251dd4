# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Signing keys are pinned by fingerprint and renewed before they expire."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import openpgp, signing_keys
from ansible_collections.quorum.kubernetes.plugins.module_utils.host.package_manager import Repository
from ansible_collections.quorum.kubernetes.tests.unit.host import test_openpgp
from ansible_collections.quorum.kubernetes.tests.unit.host.test_openpgp import (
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
    assert renewed(monkeypatch, ENDS_IN_2029, ENDS_IN_2027, is_needed=True) == (ENDS_IN_2029, [])
