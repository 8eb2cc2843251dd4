# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Queries registries for image digests, following the OCI distribution specification."""

from __future__ import annotations

import http.client
import json
import re
import urllib.error
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlencode

from ansible.module_utils.urls import open_url

TIMEOUT = 5  # seconds
_THREADS = 16
_MEDIA_TYPES = (
    "application/vnd.oci.image.index.v1+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.docker.distribution.manifest.v2+json",
)
_CHALLENGE_PARAMETER = re.compile(r'(\w+)="([^"]*)"')


def digests(images: Iterable[Sequence[str]]) -> list[str]:
    """The digest of each image, given as its candidate manifest URLs; "" if none of them returns one."""
    with ThreadPoolExecutor(_THREADS) as pool:
        return list(pool.map(_first_digest, images))


def _first_digest(urls: Sequence[str]) -> str:
    return next(filter(None, map(_digest, urls)), "")


def _digest(url: str) -> str:
    try:
        try:
            return _request_digest(url)
        except urllib.error.HTTPError as error:
            token = _anonymous_token(url, error.headers.get("WWW-Authenticate") or "") if error.code == 401 else ""
            return _request_digest(url, {"Authorization": f"Bearer {token}"}) if token else ""
    except (OSError, ValueError, http.client.HTTPException):
        return ""


def _request_digest(url: str, authorization: dict[str, str] | None = None) -> str:
    headers = {"Accept": ", ".join(_MEDIA_TYPES), **(authorization or {})}
    with open_url(
        url, method="HEAD", headers=headers, timeout=TIMEOUT, unredirected_headers=["Authorization"]
    ) as response:
        return str(response.headers.get("Docker-Content-Digest") or "")


def _anonymous_token(url: str, challenge: str) -> str:
    """An anonymous token from the challenge's realm, unless the realm and the registry use different schemes."""
    parts = dict(_CHALLENGE_PARAMETER.findall(challenge))
    realm = parts.pop("realm", "")
    if not realm.startswith(url.partition("//")[0] + "//"):
        return ""
    with open_url(f"{realm}?{urlencode(parts)}", timeout=TIMEOUT) as response:
        body = json.load(response)
    return str(body.get("token") or body.get("access_token") or "") if isinstance(body, dict) else ""
