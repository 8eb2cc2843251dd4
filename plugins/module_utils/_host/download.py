# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads files, retrying on errors that may be temporary."""

from __future__ import annotations

import http.client
import io
import os
import time
import urllib.error
from typing import IO

from .._core import progress
from .._core.disk import sha256_of
from .._core.errors import QuorumError
from .._core.paths import BUNDLE_BLOBS
from .tls import UNTRUSTED_CERTIFICATE

TIMEOUT = 30
"""Seconds without data after which an attempt fails."""
SHORT_TIMEOUT = 5
"""The timeout in seconds for an optional download."""
PAUSES = (2.0, 8.0)
"""Seconds before the second and the third attempt."""

_TOO_MANY_REQUESTS = 429


def download(url: str, retry: bool = True) -> bytes:
    """Download a small file. If `retry` is false, try once with a short timeout. Raises QuorumError on failure."""
    content = io.BytesIO()
    try:
        if retry:
            fetch(url, content)
        else:
            _download_once(url, content, SHORT_TIMEOUT)
    except (OSError, ValueError) as error:
        is_untrusted = "CERTIFICATE_VERIFY_FAILED" in str(error)
        fix = UNTRUSTED_CERTIFICATE if is_untrusted else "check the URL and this host's network and proxy settings"
        raise QuorumError("E2413", f"{url} cannot be downloaded: {error}", fix) from error
    return content.getvalue()


def fetch_verified(url: str, sha256: str, path: str, *, setting: str, unreachable: str, mismatch: str) -> None:
    """Download `url`, which comes from `setting`, to `path`. `unreachable` and `mismatch` are the error codes."""
    if os.path.exists(delivered := f"{BUNDLE_BLOBS}/{sha256}"):
        url = f"file://{delivered}"
    try:
        actual = fetch_digest(url, path)
    except OSError as error:
        fix = f"check {setting} and this host's proxy settings"
        raise QuorumError(unreachable, f"{url} cannot be downloaded: {error}", fix) from error
    if actual != sha256:
        problem = f"{url} has the digest sha256:{actual}, but sha256:{sha256} is expected"
        raise QuorumError(mismatch, problem, "check the URL and the checksum; do not use the file until they match")


def fetch_digest(url: str, path: str) -> str:
    """Download `url` to `path` and return its SHA-256 in hexadecimal. Raises OSError."""
    with open(path, "w+b") as target:
        fetch(url, target)
    return sha256_of(path)


def fetch(url: str, target: IO[bytes]) -> None:
    """Write the content of `url` to `target`. Raises OSError, or ValueError for a bad URL."""
    for pause in PAUSES:
        try:
            return _download_once(url, target)
        except OSError as error:
            if isinstance(error, urllib.error.HTTPError) and error.code < 500 and error.code != _TOO_MANY_REQUESTS:
                raise  # a retry would get the same response
        time.sleep(pause)
    return _download_once(url, target)


def _download_once(url: str, target: IO[bytes], timeout: int = TIMEOUT) -> None:
    from ansible.module_utils.urls import open_url  # slow to import, and most runs download nothing

    target.seek(0)
    target.truncate()
    try:
        with open_url(url, timeout=timeout) as response:
            while chunk := response.read(1 << 20):
                target.write(chunk)
                if mebibytes := target.tell() >> 20:
                    progress.report(f"Downloaded {mebibytes} MiB")
            length = "" if response.headers.get("Content-Encoding") else response.headers.get("Content-Length")
    except http.client.HTTPException as error:
        raise OSError(f"the connection was interrupted: {error}") from error
    # A broken connection looks like the end of the file.
    if length and target.tell() != int(length):
        raise OSError(f"the connection closed after {target.tell()} of {length} bytes")
