# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads and renews the signing keys of repositories. A renewed key has the same fingerprint and expires later."""

from __future__ import annotations

import time

from ..core.errors import QuorumError
from . import openpgp
from .download import download
from .package_manager import Repository

RENEW_BEFORE_SECONDS = 60 * 86400
"""Renewal of a key starts this many seconds before it expires."""

_EXPIRY_IMPACT = "A repository with an expired key may be rejected, which prevents adding or upgrading hosts."


def pinned_key(text: str, fingerprint: str) -> bytes:
    """The key with this fingerprint in a key file. Empty if the file is corrupt or contains any other key."""
    expected = openpgp.normalize_fingerprint(fingerprint)
    try:
        keys = openpgp.keys(text.encode())
    except QuorumError:
        return b""
    return keys[expected] if list(keys) == [expected] else b""


def renew(repository: Repository, text: str, for_install: bool, now: float) -> tuple[str, list[str]]:
    """The desired content of a repository's key file, and a warning if the key still expires soon.

    The key is downloaded if it is missing, expires soon, or `for_install` is set. If it only expires soon, a
    failed download is not an error and is not retried: a firewall that drops packets would delay every run.
    `now` is a Unix timestamp.
    """
    current = pinned_key(text, repository.key_fingerprint)
    expiry, renewal_deadline = openpgp.expiry(current) if current else 0.0, now + RENEW_BEFORE_SECONDS
    if expiry > renewal_deadline and not for_install:
        return text, []
    is_required = for_install or not current
    reason = f"No renewed key is available at {repository.key_url} yet; the next run checks again."
    try:
        downloaded = openpgp.extract(download(repository.key_url, is_required), repository.key_fingerprint)
    except QuorumError as error:
        if is_required:
            raise
        reason = str(error)
    else:
        # A mirror may have an older copy than the host.
        if openpgp.expiry(downloaded) >= expiry:
            text, expiry = openpgp.armor(downloaded), openpgp.expiry(downloaded)
    if expiry > renewal_deadline:
        return text, []
    day = time.strftime("%Y-%m-%d", time.gmtime(expiry))
    expires = "expires" if expiry > now else "expired"
    return text, [f"The signing key of {repository.uris[0]} {expires} on {day}. {_EXPIRY_IMPACT} {reason}"]
