# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads and renews the signing keys of repositories. A renewed key has the same fingerprint and expires later.

pkgs.k8s.io extends its key by replacing the self-signature, and a minor version gets that copy only when it is
published again. gpgv needs a self-signature that is valid now, and sqv one that was valid when the index was signed.
So the copies of several minors are merged.
"""

from __future__ import annotations

import math
import re
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar

from .._core import versions
from .._core.errors import QuorumError
from .._host.download import SHORT_TIMEOUT, download
from .._host.files import redact
from . import openpgp
from .package_manager import Repository, fingerprints

RENEW_BEFORE_SECONDS = 60 * 86400
"""Renewal of a key starts this many seconds before it expires."""

_EXPIRY_IMPACT = "A repository with an expired key may be rejected, which prevents adding or upgrading hosts."
_MINOR_IN_PATH = re.compile(r"(\w+://[^/]*/.*(?<![\d.])1\.)(\d\d)(?!\.?\d)(.*)")
_KEY_FILE = "/Release.key"

Keys = Mapping[str, bytes]

_is_offline = ContextVar("is_offline", default=False)


class DownloadNeededError(Exception):
    """A key is missing or expires soon, and the caller is `offline`."""


@contextmanager
def offline() -> Iterator[None]:
    """In this block, `renew` raises DownloadNeededError instead of using the network."""
    token = _is_offline.set(True)
    try:
        yield
    finally:
        _is_offline.reset(token)


def pinned_keys(text: str, fingerprints: str) -> Keys:
    """The keys in a key file that have one of these comma-separated fingerprints. Empty if the file is corrupt."""
    try:
        return openpgp.keys(openpgp.extract(text.encode(), fingerprints))
    except QuorumError:
        return {}


def fallback_urls(key_url: str) -> list[str]:
    """The URL with newer minor versions in its path: the newest supported one, the one after it, then the others."""
    match = _MINOR_IN_PATH.fullmatch(key_url)
    if not match:
        return []
    own, newest = int(match[2]), int(versions.SUPPORTED[-1].partition(".")[2])
    minors = (newest, newest + 1, *range(newest - 1, own, -1))
    return [f"{match[1]}{minor}{match[3]}" for minor in minors if minor > own]


def renew(
    repository: Repository, text: str, for_install: bool, now: float, check_mode: bool = False, force: bool = False
) -> tuple[str, list[str]]:
    """The desired content of a repository's key file, and warnings. `now` is a Unix timestamp.

    The keys are downloaded if one is missing or expires soon, or if `for_install` or `force` is set. If the host has a
    key and installs nothing, a failed download is not an error and is not retried: a firewall that drops packets would
    delay every run. In check mode an unreachable URL is a warning, because skipped tasks may make it reachable. The
    content is then empty for a host without a key.
    """
    keys = pinned_keys(text, repository.key_fingerprint)
    is_required, deadline = for_install or not keys, now + RENEW_BEFORE_SECONDS
    is_complete = list(keys) == fingerprints(repository.key_fingerprint)
    if is_complete and _expiry(keys) > deadline and not (for_install or force):
        return _content(keys, text), []
    if _is_offline.get():
        raise DownloadNeededError
    try:
        keys = _merge(_download(repository, repository.key_url, is_required), keys)
    except QuorumError as error:
        if is_required and not (check_mode and error.code == "E2413"):
            raise
        if is_required:
            return _content(keys, text), [redact(f"The signing key was not checked: {error}")]
        reason = str(error)
    else:
        keys = _with_repository_copy(repository, keys)
        keys, attempts = _with_extension(repository, keys, deadline, retry=is_required and _expiry(keys) <= now)
        reason = f"No renewed key is available at {', '.join([repository.key_url, *attempts])}."
    warnings = []
    for name, key in keys.items():
        if (expiry := openpgp.expiry(key)) <= deadline:
            expires = f"{'expires' if expiry > now else 'expired'} on {time.strftime('%Y-%m-%d', time.gmtime(expiry))}"
            warnings.append(f"The signing key {name} of {repository.uris[0]} {expires}. {_EXPIRY_IMPACT} {reason}")
    return _content(keys, text), list(map(redact, warnings))


def _with_repository_copy(repository: Repository, keys: Keys) -> Keys:
    """If the key URL is that of another flat repository, add the copy that was published with this one's index."""
    url = repository.uris[0].rstrip("/") + _KEY_FILE
    if repository.key_url != url and not repository.components and repository.suites and _expiry(keys) < math.inf:
        with suppress(QuorumError):  # a mirror need not have this file
            return _merge(keys, _download(repository, url, retry=False))
    return keys


def _with_extension(repository: Repository, keys: Keys, deadline: float, retry: bool) -> tuple[Keys, list[str]]:
    """Add the copies of newer minors until no key expires by the deadline. Also return what was tried."""
    attempts, started = [], time.monotonic()
    for url in fallback_urls(repository.key_url):
        # All URLs are on one server, so one timeout ends the search.
        if _expiry(keys) > deadline or time.monotonic() - started >= SHORT_TIMEOUT:
            break
        try:
            keys = _merge(keys, _download(repository, url, retry))
            attempts.append(url)
        except QuorumError as error:
            attempts.append(f"{url} ({error.problem.removeprefix(url).strip()})")
    return keys, attempts


def _download(repository: Repository, url: str, retry: bool) -> Keys:
    keys = openpgp.keys(openpgp.extract(download(url, retry), repository.key_fingerprint))
    _expiry(keys)  # raises QuorumError for a corrupt signature
    return keys


def _merge(keys: Keys, copies: Keys) -> Keys:
    return {**copies, **{name: openpgp.merge(key, copies.get(name, b"")) for name, key in keys.items()}}


def _expiry(keys: Keys) -> float:
    return min(map(openpgp.expiry, keys.values()))


def _content(keys: Keys, text: str) -> str:
    """A key file with these keys. The current `text` is kept if it has the same packets."""
    with suppress(QuorumError):
        if set(openpgp.packets(openpgp.dearmor(text.encode()))) == set(openpgp.packets(b"".join(keys.values()))):
            return text
    return "".join(openpgp.armor(keys[name]) for name in sorted(keys))
