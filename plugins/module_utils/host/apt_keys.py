# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads and renews the signing keys of repositories. A renewed key has the same fingerprint and expires later."""

from __future__ import annotations

import time

from ..core.errors import QuorumError
from . import openpgp
from .download import download
from .package_manager import Repository

RENEWAL = 60 * 86400
"""A key is renewed this many seconds before it expires."""

_AFTER_EXPIRY = "After that date apt may reject the repository, and no host can be added or upgraded."


def trusted(text: str, fingerprint: str) -> bytes:
    """The key in a key file. Empty if the file is corrupt or contains any other key."""
    wanted = openpgp.normal_fingerprint(fingerprint)
    try:
        keys = openpgp.keys(text.encode())
    except QuorumError:
        return b""
    return keys[wanted] if list(keys) == [wanted] else b""


def renew(repository: Repository, text: str, is_needed: bool, now: float) -> tuple[str, list[str]]:
    """The desired content of a repository's key file, and a warning if the key still expires soon.

    The key is downloaded if it is missing, expires soon, or `is_needed` for an installation. If it only expires soon, a
    failed download is not an error and is not retried: a firewall that drops packets would delay every run.
    `now` is a Unix timestamp.
    """
    current = trusted(text, repository.key_fingerprint)
    expiry, soon = openpgp.expiry(current) if current else 0.0, now + RENEWAL
    if expiry > soon and not is_needed:
        return text, []
    is_required = is_needed or not current
    reason = f"{repository.key_url} has no renewed key yet. The next run tries again."
    try:
        offered = openpgp.extract(download(repository.key_url, is_required), repository.key_fingerprint)
    except QuorumError as error:
        if is_required:
            raise
        reason = str(error)
    else:
        # A mirror may have an older copy than the host.
        if openpgp.expiry(offered) >= expiry:
            text, expiry = openpgp.armor(offered), openpgp.expiry(offered)
    if expiry > soon:
        return text, []
    day = time.strftime("%Y-%m-%d", time.gmtime(expiry))
    expires = "expires" if expiry > now else "expired"
    return text, [f"The signing key of {repository.uris[0]} {expires} on {day}. {_AFTER_EXPIRY} {reason}"]
