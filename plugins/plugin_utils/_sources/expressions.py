# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Jinja expressions in variables: which variables they use, and a cache of their results across hosts."""

import re
from collections.abc import Callable, Hashable, Mapping

_WORD = re.compile(r"\w+")
_SAME_FOR_ALL_HOSTS = frozenset(("groups", "hostvars"))
_INDIRECT_ACCESS = frozenset(("vars", "lookup", "query", "q"))  # these can read variables without naming them


def has_template(value: object) -> bool:
    """Whether the value contains a Jinja expression. Templating is slow, so other values skip it."""
    if isinstance(value, str):
        return "{{" in value or "{%" in value or "{#" in value
    if isinstance(value, Mapping):
        return any(has_template(key) or has_template(item) for key, item in value.items())
    return isinstance(value, (list, tuple, set)) and any(has_template(item) for item in value)


class Expressions:
    """Evaluates an expression only once for all hosts on which its variables have the same values.

    Cache keys contain the id() of those values, so the caller must keep them alive while it uses the cache.
    """

    def __init__(self) -> None:
        self._words: dict[int, frozenset[str]] = {}
        self._results: dict[Hashable, tuple[object, Exception | None]] = {}

    def words(self, value: object) -> frozenset[str]:
        """The words in an expression, which include its variable names. Empty for a value without an expression."""
        if id(value) not in self._words:
            self._words[id(value)] = frozenset(_WORD.findall(str(value)) if has_template(value) else ())
        return self._words[id(value)]

    def all_words(self, value: object, variables: Mapping[str, object]) -> set[str]:
        """The words in an expression and, recursively, in the variables that it uses."""
        found: set[str] = set()
        pending = set(self.words(value))
        while pending:
            word = pending.pop()
            found.add(word)
            if word in variables and word not in _SAME_FOR_ALL_HOSTS:
                pending |= self.words(variables[word]) - found
        return found

    def evaluate(
        self, value: object, variables: Mapping[str, object], render: Callable[[], object], name: str = ""
    ) -> object:
        """The result of `render` for a host with these variables. Exceptions are cached too."""
        words = self.all_words(value, variables)
        if words & _INDIRECT_ACCESS:
            return render()
        inputs = [
            (word, _cache_key(variables[word])) for word in sorted(words & variables.keys() - _SAME_FOR_ALL_HOSTS)
        ]
        key = (name, id(value), *inputs)
        if key not in self._results:
            try:
                self._results[key] = render(), None
            except Exception as error:  # templates and vaults may raise anything
                self._results[key] = None, error
        result, cached_error = self._results[key]
        if cached_error is not None:
            raise cached_error
        return result


def _cache_key(value: object) -> Hashable:
    """The value of a literal string, otherwise the object's id, so that equal numbers such as 010 and 8 differ."""
    return value if isinstance(value, str) and not has_template(value) else id(value)
