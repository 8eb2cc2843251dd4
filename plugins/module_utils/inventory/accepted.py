# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What each Kubernetes release accepts: configuration fields, flags, feature gates and admission plugins."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

Table = Mapping[str, Mapping[str, str]]
"""Section -> name -> kind of its value, as in kubernetes.py."""

_DURATION = r"0|((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h))+"
_QUANTITY = r"[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?"


class Kind(NamedTuple):
    """A scalar type: its name in messages, an example, a regular expression, and the YAML types that it accepts."""

    name: str
    example: str
    form: str
    types: tuple[type, ...]


_DURATION_KIND = Kind("a duration", "30s, 4m or 24h", _DURATION, (str,))
KINDS = {
    "": Kind("text", "text", r"(.|\n)*", (str,)),
    "bool": Kind("true or false", "true or false", r"(?i:true|false|t|f)|1|0", (bool,)),
    "int": Kind("a whole number", "10", r"[+-]?\d+(\.0)?", (int, float)),
    "float": Kind("a number", "0.5", r"[+-]?\d+(\.\d+)?", (int, float)),
    "duration": _DURATION_KIND,
    "duration?": _DURATION_KIND,
    "quantity": Kind("a quantity", "500Mi or 2Gi", _QUANTITY, (str, int, float)),
    "size": Kind("a quantity", "500Mi or 2Gi", _QUANTITY, (str,)),
    "threshold": Kind("a quantity or a percentage", "500Mi or 10%", rf"{_QUANTITY}%?", (str,)),
}
"""The scalar types of configuration fields and flags, in Go's syntax."""


def is_kind(kind: str, value: object) -> bool:
    """Whether a YAML value is of this kind. Alternatives are separated by `|`."""
    return any(_matches_kind(KINDS[name], value) for name in kind.split("|"))


def _matches_kind(kind: Kind, value: object) -> bool:
    has_type = isinstance(value, kind.types) and isinstance(value, bool) == (kind.types == (bool,))
    return has_type and bool(re.fullmatch(kind.form, str(value)))


@cache
def accepted(line: str) -> Table:
    """What a minor release such as ``1.37`` accepts; empty for an unknown release."""
    from .kubernetes import CHANGES  # imported lazily: most inventories do not need this large table

    return replay(CHANGES, line)


def replay(changes: Mapping[str, Mapping[str, str]], line: str) -> dict[str, dict[str, str]]:
    """Apply each release's changes in order, up to and including `line`."""
    table: dict[str, dict[str, str]] = {}
    for release, sections in changes.items() if line in changes else ():
        for section, entries in sections.items():
            names = table.setdefault(section, {})
            for entry in entries.split():
                name, _colon, kind = entry.partition(":")
                if name.startswith("-"):
                    del names[name[1:]]
                else:
                    names[name] = kind
        if release == line:
            break
    return {section: names for section, names in table.items() if names}


def removed_in(section: str, name: str) -> str:
    """The minor release that removed a name, "" if none did."""
    from .kubernetes import CHANGES  # imported lazily because of its size

    return next((line for line, sections in CHANGES.items() if f"-{name}" in sections.get(section, "").split()), "")
