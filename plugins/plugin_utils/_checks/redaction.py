# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Redacts findings that would reveal part of a secret or vault-encrypted value."""

import re
from collections.abc import Iterable
from dataclasses import replace

from ...module_utils._pki import authority
from .._inventory import codes, credentials
from .._inventory.model import Inventory
from .._inventory.variables import VARIABLES
from . import authorities, registries
from .findings import Finding

_MIN_SECRET_LENGTH = 4
"""Shorter words are too common, so they are only redacted in findings about their own variable."""


def words(value: object) -> frozenset[str]:
    """The words of a value and of all its parts, in lower case."""
    return frozenset(word.strip(".-") for word in re.findall(r"[\w.-]+", str(value).lower()))


def redact(findings: Iterable[Finding], inventory: Inventory) -> list[Finding]:
    """The findings, with the text of any that would reveal a secret replaced by the title of its code."""
    findings = list(findings)
    if not findings:
        return []
    by_variable = {name: words(values) for name, values in inventory.secrets.items()}
    by_variable[registries.VARIABLE] = words(
        [registries.secret_parts(value) for value in inventory.secrets.get(registries.VARIABLE, ())]
    )
    by_variable[authority.VARIABLE] = words(authorities.secret_parts(inventory.secrets.get(authority.VARIABLE, ())))
    # Hosts share the values of their groups.
    values = {id(value): value for host_vars in inventory.values.values() for value in host_vars.values()}
    embedded = words(list(credentials.find(list(values.values()))))
    secret_words = {word for word in embedded.union(*by_variable.values()) if len(word) >= _MIN_SECRET_LENGTH}
    if secret_words:  # words that the collection's own messages contain do not reveal a secret
        secret_words -= words((codes.check_titles(), VARIABLES))
    return [_redacted(one) if _reveals(one, by_variable.get(one.subject), secret_words) else one for one in findings]


def _reveals(finding: Finding, subject_words: frozenset[str] | None, secret_words: set[str]) -> bool:
    """Whether the finding contains part of a secret.

    If the finding is about a secret variable, `subject_words` has the words of its value. Otherwise it is None.
    """
    printed = words((finding.observed, finding.problem, finding.fix))
    return bool(printed & secret_words or (subject_words is not None and (finding.observed or printed & subject_words)))


def _redacted(finding: Finding) -> Finding:
    return replace(finding, observed="(value not shown)", problem=codes.title(finding.code), fix="correct the value")
