# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check OIDC discovery from a control plane.

The API server starts even if an issuer is unreachable, but then rejects all tokens from that issuer.
"""

from __future__ import annotations

import json
import ssl
from urllib.parse import urlsplit

from .._core import log_lines
from .._host import web

TIMEOUT_SECONDS = 5.0
MAX_BYTES = 1 << 20


def problems(authentication_config: str) -> list[str]:
    """An error message for each issuer whose discovery fails. The argument is an AuthenticationConfiguration."""
    issuers = [authenticator["issuer"] for authenticator in json.loads(authentication_config).get("jwt", ())]
    reasons = {issuer["url"]: _discovery_error(issuer["url"], issuer.get("certificateAuthority")) for issuer in issuers}
    return [
        f"OIDC discovery fails for {url}: {log_lines.sanitized(reason)}" for url, reason in reasons.items() if reason
    ]


def _discovery_error(url: str, ca: str | None) -> str:
    try:
        parts = urlsplit(url)
        context = ssl.create_default_context(cadata=ca and ca.encode("ascii", "ignore").decode())
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the API server is less strict than Python 3.13
        path = f"{parts.path.removesuffix('/')}/.well-known/openid-configuration"
        with web.get(parts.netloc, None, path, TIMEOUT_SECONDS, context) as response:
            if response.status != 200:
                return f"HTTP status {response.status}"
            announced = json.loads(response.read(MAX_BYTES))["issuer"]
    except web.ERRORS as error:
        return str(error) or type(error).__name__
    except (ValueError, KeyError, TypeError):
        return "the response is not an OIDC discovery document"
    return "" if announced == url else f"the discovery document names a different issuer, {announced}"
