# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Findings show nothing of a value that is secret or encrypted, wherever it appears."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from ..inventory import credentials
from ..inventory.codes import CATALOGUE
from ..inventory.model import Inventory
from ..inventory.variables import VARIABLES
from .findings import Finding

_SHORT = 4
"""Shorter words are in too many texts, so they count only where their own variable is the subject."""


def words(value: object) -> frozenset[str]:
    """The words of a value and of all its parts, in lower case."""
    return frozenset(word.strip(".-") for word in re.findall(r"[\w.-]+", str(value).lower()))


_PUBLIC = words((CATALOGUE, VARIABLES))
"""Words of this collection. Messages have them whatever the secrets are."""


def hide(findings: Iterable[Finding], inventory: Inventory) -> list[Finding]:
    """The findings. Of those that would tell a secret, only what their code means is left."""
    own = {name: words(values) for name, values in inventory.secrets.items()}
    findings = list(findings)
    # Hosts share the values of their groups.
    values = {id(value): value for mine in inventory.values.values() for value in mine.values()} if findings else {}
    embedded = words(list(credentials.find(list(values.values()))))
    long = {word for found in (*own.values(), embedded) for word in found - _PUBLIC if len(word) >= _SHORT}
    return [_only_meaning(one) if _tells(one, own.get(one.subject), long) else one for one in findings]


def _tells(finding: Finding, own: frozenset[str] | None, long: set[str]) -> bool:
    said = words((finding.seen, finding.wrong, finding.fix))
    return bool(said & long or (own is not None and (finding.seen or said & own)))


def _only_meaning(finding: Finding) -> Finding:
    meaning = CATALOGUE[finding.code].meaning.rstrip(".")
    return replace(finding, seen="(value not shown)", wrong=meaning, fix="correct the value")
