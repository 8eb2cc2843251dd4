# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Redacts findings that would reveal part of a secret or vault-encrypted value."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from ..inventory import credentials
from ..inventory.codes import CATALOGUE
from ..inventory.model import Inventory
from ..inventory.variables import VARIABLES
from .findings import Finding

_MIN_SECRET_LENGTH = 4
"""Shorter words are too common, so they are only redacted in findings about their own variable."""


def words(value: object) -> frozenset[str]:
    """The words of a value and of all its parts, in lower case."""
    return frozenset(word.strip(".-") for word in re.findall(r"[\w.-]+", str(value).lower()))


_PUBLIC = words((CATALOGUE, VARIABLES))
"""The collection's own vocabulary, which appears in messages regardless of any secret."""


def hide(findings: Iterable[Finding], inventory: Inventory) -> list[Finding]:
    """The findings, with the text of any that would reveal a secret replaced by the title of its code."""
    own = {name: words(values) for name, values in inventory.secrets.items()}
    findings = list(findings)
    # Hosts share the values of their groups.
    values = {id(value): value for mine in inventory.values.values() for value in mine.values()} if findings else {}
    embedded = words(list(credentials.find(list(values.values()))))
    secret_words = {
        word for found in (*own.values(), embedded) for word in found - _PUBLIC if len(word) >= _MIN_SECRET_LENGTH
    }
    return [_redacted(one) if _reveals_secret(one, own.get(one.subject), secret_words) else one for one in findings]


def _reveals_secret(finding: Finding, own: frozenset[str] | None, secret_words: set[str]) -> bool:
    printed = words((finding.seen, finding.wrong, finding.fix))
    return bool(printed & secret_words or (own is not None and (finding.seen or printed & own)))


def _redacted(finding: Finding) -> Finding:
    meaning = CATALOGUE[finding.code].meaning.rstrip(".")
    return replace(finding, seen="(value not shown)", wrong=meaning, fix="correct the value")
