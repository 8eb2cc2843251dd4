# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The signing keys of repositories. A renewed key has the same fingerprint and a later expiry date."""

from __future__ import annotations

import time

from ..core.errors import QuorumError
from . import openpgp
from .apt import Repository
from .download import download

RENEWAL = 60 * 86400
"""Seconds before its expiry at which a key is renewed."""

_AFTER_EXPIRY = "From then on apt may reject the whole repository, so that no host can be added or upgraded."


def trusted(text: str, fingerprint: str) -> bytes:
    """The key in a key file. Empty if the file is damaged, or has any other key."""
    wanted = openpgp.normal_fingerprint(fingerprint)
    try:
        keys = openpgp.keys(text.encode())
    except QuorumError:
        return b""
    return keys[wanted] if list(keys) == [wanted] else b""


def renew(repository: Repository, text: str, is_needed: bool, now: float) -> tuple[str, list[str]]:
    """The text that a repository's key file should have, and a warning if its key still expires soon.

    The key is downloaded if it is missing, expires soon, or `is_needed` for an installation. If nothing needs it now,
    the download may fail. Then there is only one short try, because a firewall that drops packets would delay every
    run. `now` is in seconds since the epoch.
    """
    seen = trusted(text, repository.key_fingerprint)
    end, soon = openpgp.end(seen) if seen else 0.0, now + RENEWAL
    if end > soon and not is_needed:
        return text, []
    must_come = is_needed or not seen
    why = f"{repository.key_url} has no renewed key yet. The next run tries again."
    try:
        offered = openpgp.extract(download(repository.key_url, must_come), repository.key_fingerprint)
    except QuorumError as error:
        if must_come:
            raise
        why = str(error)
    else:
        # A mirror may have an older copy than the host.
        if openpgp.end(offered) >= end:
            text, end = openpgp.armor(offered), openpgp.end(offered)
    if end > soon:
        return text, []
    day = time.strftime("%Y-%m-%d", time.gmtime(end))
    expires = "expires" if end > now else "expired"
    return text, [f"The signing key of {repository.uris[0]} {expires} on {day}. {_AFTER_EXPIRY} {why}"]
