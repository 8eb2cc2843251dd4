# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sends a request to an image registry, with Basic or token authentication."""

from __future__ import annotations

import json
import re
import ssl
import urllib.error
from collections.abc import Mapping
from email.message import Message
from functools import partial
from http import HTTPStatus
from typing import TYPE_CHECKING, cast
from urllib.parse import urlencode

from .registry_access import Access, tls_context

if TYPE_CHECKING:
    from ansible.module_utils.urls import Request

_CHALLENGE_PARAMETER = re.compile(r'(\w+)="([^"]*)"')
_CERTIFICATE_ALERT = re.compile(r"ALERT_\w*(CERTIFICATE|UNKNOWN_CA)")


class TokenServiceError(ValueError):
    """The registry and its token service use different URL schemes, such as https and http."""


def request(method: str, url: str, access: Access | None, headers: Mapping[str, str], timeout: float) -> Message:
    """Return the response's headers. Raises OSError, ValueError or http.client.HTTPException."""
    from urllib.request import getproxies_environment

    from ansible.module_utils.urls import Request  # slow to import, and most runs send no request

    context = tls_context(access) if access else None
    if context:
        context.load_default_certs()
    basic = access.headers if access else {}
    client = Request(timeout=timeout, unredirected_headers=["Authorization"], use_netrc=not basic, context=context)
    # Without proxy variables, urllib asks macOS for its settings, which kills a forked worker of the controller.
    client.use_proxy = bool(getproxies_environment())
    send = partial(_response_headers, client, method, url)
    try:
        return send({**headers, **basic})
    except urllib.error.HTTPError as error:
        challenge = error.headers.get("WWW-Authenticate") or ""
        if error.code != HTTPStatus.UNAUTHORIZED or not challenge.lower().startswith("bearer"):
            raise
        if error.url.split("/")[:3] != url.split("/")[:3]:  # redirected: the challenge is another server's
            basic = {}
    return send({**headers, "Authorization": f"Bearer {_token(client, url, challenge, basic)}"})


def _response_headers(client: Request, method: str, url: str, headers: dict[str, str]) -> Message:
    with client.open(method, url, headers=headers) as response:
        return cast("Message", response.headers)


def _token(client: Request, url: str, challenge: str, headers: dict[str, str]) -> str:
    parameters = dict(_CHALLENGE_PARAMETER.findall(challenge))
    realm = parameters.pop("realm", "")
    if not realm.startswith(url.partition("//")[0] + "//"):
        raise TokenServiceError(f"its token service {realm} does not use {url.partition(':')[0]}")
    with client.open("GET", f"{realm}{'&' if '?' in realm else '?'}{urlencode(parameters)}", headers=headers) as reply:
        body = json.load(reply)
    return str(body.get("token") or body.get("access_token") or "") if isinstance(body, dict) else ""


def rejection(error: Exception, access: Access) -> str:
    """Why the credentials or certificates were rejected, or "" for an inconclusive error such as a timeout."""
    if isinstance(error, urllib.error.HTTPError):
        is_rejected = access.auth and error.code == HTTPStatus.UNAUTHORIZED
        return "it rejected the username or password (HTTP 401)" if is_rejected else ""
    cause = error.reason if isinstance(error, urllib.error.URLError) else error
    if isinstance(cause, ssl.SSLCertVerificationError):
        return f"its certificate is not trusted ({cause.verify_message})"
    if isinstance(cause, ssl.SSLError) and _CERTIFICATE_ALERT.search(str(cause)):
        return "it rejected the client certificate" if access.client else "it requires a client certificate"
    return str(error) if access.auth and isinstance(error, TokenServiceError) else ""
