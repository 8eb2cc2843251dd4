# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ID (`kid`) by which a service account token names the key that signed it."""

from __future__ import annotations

import base64
import hashlib
import json

from . import x509


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def of_public_keys(pem: str) -> list[str]:
    """The ID of each key in a file such as sa.pub."""
    keys = (base64.b64decode(block.split("-----")[2]) for block in x509.pem_blocks(pem))
    return [base64url(hashlib.sha256(key).digest()) for key in keys]


def of_token(token: bytes) -> str:
    """The ID in a token's header, "" if it has none."""
    try:
        return str(json.loads(base64.urlsafe_b64decode(token.partition(b".")[0] + b"=="))["kid"])
    except (ValueError, KeyError, TypeError):
        return ""
