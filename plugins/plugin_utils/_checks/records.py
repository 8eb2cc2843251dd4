# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validates the keys of a dict in a variable. Messages never show a value, which may be secret."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import NamedTuple

from .._inventory.spelling import closest


class Field(NamedTuple):
    """A key of a dict. `expected` describes the values that `accepts` returns true for.

    `nullable` accepts null as unset. YAML yields null for a key whose items are all commented out.
    """

    expected: str
    accepts: Callable[[object], bool]
    required: bool = False
    nullable: bool = False


def matching(pattern: str) -> Callable[[object], bool]:
    return lambda value: isinstance(value, str) and bool(re.fullmatch(pattern, value, re.DOTALL))


def list_of(accepts: Callable[[object], bool], min_length: int = 0) -> Callable[[object], bool]:
    return lambda value: isinstance(value, list) and len(value) >= min_length and all(map(accepts, value))


def one_of(choices: Collection[str], required: bool = False) -> Field:
    return Field(" or ".join(choices), matching("|".join(map(re.escape, choices))), required)


STRING = Field("a string", matching(".*"))
STRINGS = Field("a list of strings", list_of(STRING.accepts), nullable=True)
BOOLEAN = Field("true or false", lambda value: isinstance(value, bool))
DICT = Field("a dict", lambda value: isinstance(value, dict), nullable=True)


def problems(record: Mapping[str, object], fields: Mapping[str, Field]) -> Iterator[tuple[str, str]]:
    """The problem and the fix for each unknown, invalid or missing key."""
    intended = {key: key if key in fields else closest(key, fields) for key in record}
    for key, name in intended.items():
        if key not in fields:
            yield f"has the unknown key {key}", f"rename it to {name}" if name else f"use only {', '.join(fields)}"
        elif not (fields[key].nullable if record[key] is None else fields[key].accepts(record[key])):
            yield f"has an invalid value for {key}", f"set {key} to {fields[key].expected}"
    for name, field in fields.items():
        if field.required and name not in intended.values():
            yield f"is missing the required key {name}", f"set {name} to {field.expected}"
