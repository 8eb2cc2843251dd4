# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads files, and retries if the error may be temporary."""

from __future__ import annotations

import hashlib
import http.client
import io
import shutil
import time
import urllib.error
from typing import IO

from ansible.module_utils.urls import open_url

from ..core.errors import QuorumError
from .apt import UNTRUSTED_CERTIFICATE

TIMEOUT = 30
"""Seconds without any data after which a try ends."""
SHORT_TIMEOUT = 5
"""The same for a file that the run does not need."""
PAUSES = (2.0, 8.0)
"""Seconds before the second and the third try."""

_TOO_MANY_REQUESTS = 429


def download(url: str, patient: bool = True) -> bytes:
    """Fetch a small file. Without `patient` there is only one short try. Raises QuorumError if it fails."""
    content = io.BytesIO()
    try:
        if patient:
            fetch(url, content)
        else:
            _copy(url, content, SHORT_TIMEOUT)
    except (OSError, ValueError) as error:
        is_untrusted = "CERTIFICATE_VERIFY_FAILED" in str(error)
        fix = UNTRUSTED_CERTIFICATE if is_untrusted else "check the address, the network and the proxy"
        raise QuorumError("E2413", f"{url} cannot be downloaded: {error}", fix) from error
    return content.getvalue()


def fetch_digest(url: str, path: str) -> str:
    """Write the content of `url` to `path`; its SHA-256 in hexadecimal. Raises OSError."""
    seen = hashlib.sha256()
    with open(path, "w+b") as target:
        fetch(url, target)
        target.seek(0)
        for piece in iter(lambda: target.read(1 << 20), b""):
            seen.update(piece)
    return seen.hexdigest()


def fetch(url: str, target: IO[bytes]) -> None:
    """Write the content of `url` to `target`. Raises OSError, or ValueError for a bad URL."""
    for pause in PAUSES:
        try:
            return _copy(url, target)
        except OSError as error:
            if isinstance(error, urllib.error.HTTPError) and error.code < 500 and error.code != _TOO_MANY_REQUESTS:
                raise  # a retry would get the same answer
        time.sleep(pause)
    return _copy(url, target)


def _copy(url: str, target: IO[bytes], timeout: int = TIMEOUT) -> None:
    target.seek(0)
    target.truncate()
    try:
        with open_url(url, timeout=timeout) as answer:
            shutil.copyfileobj(answer, target)
            length = "" if answer.headers.get("Content-Encoding") else answer.headers.get("Content-Length")
    except http.client.HTTPException as error:
        raise OSError(f"the connection broke: {error}") from error
    # A broken connection looks like the end of the file.
    if length and target.tell() != int(length):
        raise OSError(f"the connection ended after {target.tell()} of {length} bytes")
