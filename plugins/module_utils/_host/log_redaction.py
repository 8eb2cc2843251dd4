# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes secrets from logs: known values wherever they occur, and unknown ones by their form or label."""

from __future__ import annotations

import base64
import contextlib
import json
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from urllib.parse import quote, quote_plus, unquote

from .files import CREDENTIAL_KEYS, HIDDEN

MIN_LENGTH = 4
"""Shorter values would match all over a log."""

_NOT_SECRET = re.compile(r"true|false|null|none|-----.*-----", re.IGNORECASE)
_LABEL = (
    rf"(?:{CREDENTIAL_KEYS}|(?:certificate|private|secret|account|ssh).?key|key-data|signature|\bsig|(?<![\w-])auth)"
)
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


class Redactor:
    """Knows each line of these secrets, in any common encoding.

    All matches are found before any is replaced, because a partly replaced secret or label would no longer match.
    """

    def __init__(self, secrets: Iterable[str]) -> None:
        lines = {line.strip() for secret in set(secrets) for line in secret.splitlines()}
        lines = {line for line in lines if len(line) >= MIN_LENGTH and not _NOT_SECRET.fullmatch(line)}
        forms = {form for line in lines for form in _encodings(line)}
        self._known = re.compile(_any_of(sorted(forms, reverse=True)) or "(?!)")

    def hide_all(self, text: str) -> str:
        """Hide the known values, and whatever looks like a secret."""
        return self._hide(text, _suspects(text))

    def hide_known(self, text: str) -> str:
        """Hide the known values and the secrets that contain one. The rest stays for a Redactor that knows others."""
        if not self._known.search(text):
            return text
        return self._hide(text, (match for match in _suspects(text) if self._known.search(match[0])))

    def _hide(self, text: str, suspects: Iterable[re.Match[str]]) -> str:
        spans = [match.span() for match in self._known.finditer(text)] + [match.span(2) for match in suspects]
        visible, position = [], 0
        for start, end in sorted(spans):
            if start >= position:
                visible.append(text[position:start])
            position = max(position, end)
        return HIDDEN.join([*visible, text[position:]])


def _suspects(text: str) -> Iterator[re.Match[str]]:
    return (match for pattern in (*_CREDENTIALS, *_FORMS) for match in pattern.finditer(text))


def _encodings(secret: str) -> Iterator[str]:
    data = secret.encode(errors="replace")
    yield from (secret, quote(data), quote(data, safe=""), quote_plus(data), json.dumps(secret)[1:-1])
    for _nesting in range(2):  # the kubelet quotes the container runtime's errors again
        secret = json.dumps(secret, ensure_ascii=False)[1:-1]
        yield secret
        yield re.sub("[<>&]", lambda char: f"\\u{ord(char[0]):04x}", secret)  # Go's JSON encoder
    for offset in range(3):  # within a longer text, the base64 of a value depends on its position
        aligned = data[offset:]
        parts = (aligned, aligned[: len(aligned) // 3 * 3])
        yield from (base64.b64encode(part).decode() for part in parts if len(part) >= MIN_LENGTH)


def _any_of(texts: Sequence[str], depth: int = 3) -> str:
    """A pattern for texts in descending order, so that the longest match wins. A prefix tree keeps thousands fast."""
    if not depth:
        return "|".join(map(re.escape, texts))
    branches = groupby(texts, key=lambda text: text[0])
    return "|".join(
        f"{re.escape(first)}(?:{_any_of([text[1:] for text in group], depth - 1)})" for first, group in branches
    )
