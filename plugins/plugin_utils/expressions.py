# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Expressions in variables: which other variables they use, and their values, worked out once for hosts alike."""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Mapping
from typing import Any

_WORD = re.compile(r"\w+")
_SAME_FOR_ALL = frozenset(("groups", "hostvars"))
"""Variables that every host sees alike."""

_ANY_VARIABLE = frozenset(("vars", "lookup", "query", "q"))
"""With these an expression can use variables that it does not name."""


def has_template(value: Any) -> bool:
    """Whether there is an expression in the value. The engine takes most of the time, so other values skip it."""
    if isinstance(value, str):
        return "{{" in value or "{%" in value or "{#" in value
    if isinstance(value, Mapping):
        return any(has_template(key) or has_template(item) for key, item in value.items())
    return isinstance(value, (list, tuple, set)) and any(has_template(item) for item in value)


class Expressions:
    """The expressions of an inventory. It compares values by identity, so they must outlive it."""

    def __init__(self) -> None:
        self._words: dict[int, frozenset[str]] = {}
        self._known: dict[Hashable, tuple[object, Exception | None]] = {}

    def words(self, value: Any) -> frozenset[str]:
        """All words of an expression, variables among them. A value without an expression has none."""
        if id(value) not in self._words:
            self._words[id(value)] = frozenset(_WORD.findall(str(value)) if has_template(value) else ())
        return self._words[id(value)]

    def words_in_all(self, value: Any, variables: Mapping[str, Any]) -> set[str]:
        """The words of an expression and of the variables that it uses."""
        found: set[str] = set()
        left = set(self.words(value))
        while left:
            word = left.pop()
            found.add(word)
            if word in variables and word not in _SAME_FOR_ALL:
                left |= self.words(variables[word]) - found
        return found

    def evaluate(
        self, value: Any, variables: Mapping[str, Any], work_out: Callable[[], object], name: str = ""
    ) -> object:
        """What the expression gives for a host with these variables. Raises what `work_out` raises."""
        words = self.words_in_all(value, variables)
        if words & _ANY_VARIABLE:
            return work_out()
        used = [(word, _identity(variables[word])) for word in sorted(words & variables.keys() - _SAME_FOR_ALL)]
        key = (name, id(value), *used)
        if key not in self._known:
            try:
                self._known[key] = work_out(), None
            except Exception as error:  # templates and vaults may raise anything
                self._known[key] = None, error
        result, raised = self._known[key]
        if raised is not None:
            raise raised
        return result


def _identity(value: Any) -> Hashable:
    """Plain text is the same wherever it stands. Numbers are not: 010 and 8 are equal, and were written otherwise."""
    return value if isinstance(value, str) and not has_template(value) else id(value)
