# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes secrets from logs: known values wherever they occur, and unknown ones by their form or label."""

from __future__ import annotations

import base64
import contextlib
import json
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from itertools import groupby
from urllib.parse import quote, quote_plus, unquote

from .files import CREDENTIAL_KEYS, HIDDEN

MIN_LENGTH = 4
"""Shorter values would match all over a log."""

_NOT_SECRET = re.compile(r"true|false|null|none|-----.*-----", re.IGNORECASE)
_LABEL = rf"(?:{CREDENTIAL_KEYS}|(?:certificate|private|secret|account|ssh).?key|key-data|signature|\bsig|\bauth)"
_VALUE = r"""(?:(?<=")(?:[^"\\\n]|\\.)+|(?<=')[^'\n]+|[^\s"']+)"""
# In each pattern, the first group is context, and the second is the secret.
_CREDENTIALS = (
    re.compile(r"(-----BEGIN [A-Z ]*PRIVATE KEY-----)([\s\S]{1,16000}?(?=-----END )|.+)"),
    re.compile(r"(://(?:[^/\s:@]*:)?)([^/\s]+)(?=@)"),
    re.compile(rf"""({_LABEL}\\*["']?[ \t]*[=:][ \t]*\[?\\*["']?(?:basic |bearer )?)({_VALUE})""", re.IGNORECASE),
    re.compile(rf"(--[\w-]{{0,40}}{_LABEL} |bearer (?!token))({_VALUE})", re.IGNORECASE),
)
_FORMS = (
    re.compile(r"\b([a-z0-9]{6}\.)([a-z0-9]{16})\b"),  # a bootstrap token
    re.compile(r"(?<![\w-])()(eyJ[\w-]+\.[\w-]+\.[\w-]*)"),  # a JSON Web Token
    # kubeadm's certificate key looks like a container ID, of which crictl accepts a prefix.
    re.compile(r"\b(?<!sha256:)([0-9a-f]{12})([0-9a-f]{52})\b"),
    # Keys in base64. Unlike URL paths, they have several capital letters.
    re.compile(r"(?<![A-Za-z0-9+/])(?=(?:[a-z0-9+/]*[A-Z]){6})()([A-Za-z0-9+/]{64,}=*|[A-Za-z0-9+/]{43}=)"),
)


def find(text: str) -> Iterator[str]:
    """The credentials in a configuration file, a key file or a URL."""
    for pattern in _CREDENTIALS:
        for _context, secret in pattern.findall(text):
            yield from (secret, unquote(secret))
            with contextlib.suppress(ValueError):
                yield json.loads(f'"{secret}"')
            with contextlib.suppress(ValueError):  # USER:PASSWORD, or a kubeconfig's key
                yield base64.b64decode(secret.removeprefix("Basic ")).decode().split(":", 1)[-1]


def hide_unknown(text: str) -> str:
    """Hide whatever looks like a secret. Hide known values first, because this may replace only a part of one."""
    for pattern in (*_CREDENTIALS, *_FORMS):
        text = pattern.sub(rf"\1{HIDDEN}", text)
    return text


def hiding(secrets: Iterable[str]) -> Callable[[str], str]:
    """A function that hides each line of these values, in any common encoding."""
    lines = {line.strip() for secret in set(secrets) for line in secret.splitlines()}
    lines = {line for line in lines if len(line) >= MIN_LENGTH and not _NOT_SECRET.fullmatch(line)}
    forms = {form for line in lines for form in _encodings(line) if len(form) >= MIN_LENGTH}
    return partial(re.compile(_any_of(sorted(forms, reverse=True))).sub, HIDDEN) if forms else str


def _encodings(secret: str) -> Iterator[str]:
    data = secret.encode(errors="replace")
    yield from (secret, quote(data), quote(data, safe=""), quote_plus(data), json.dumps(secret)[1:-1])
    for _nesting in range(2):  # the kubelet quotes the container runtime's errors again
        secret = json.dumps(secret, ensure_ascii=False)[1:-1]
        yield secret
        yield re.sub("[<>&]", lambda char: f"\\u{ord(char[0]):04x}", secret)  # Go's JSON encoder
    for offset in range(3):  # within a longer text, the base64 of a value depends on its position
        aligned = data[offset:]
        yield base64.b64encode(aligned).decode()
        yield base64.b64encode(aligned[: len(aligned) // 3 * 3]).decode()


def _any_of(texts: Sequence[str], depth: int = 3) -> str:
    """A pattern for texts in descending order, so that the longest match wins. A prefix tree keeps thousands fast."""
    if not depth:
        return "|".join(map(re.escape, texts))
    branches = groupby(texts, key=lambda text: text[0])
    return "|".join(
        f"{re.escape(first)}(?:{_any_of([text[1:] for text in group], depth - 1)})" for first, group in branches
    )
