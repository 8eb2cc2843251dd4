# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds characters that only look like YAML's space or colon, as in text that was copied from a web page."""

import re
import sys
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

import yaml
from ansible.module_utils.common.yaml import SafeLoader

from .._inventory.model import SkippedSource

_ZERO_WIDTH = r"\u200b-\u200d\u2060\ufeff"
_SPACE = rf"[\s{_ZERO_WIDTH}]"
_INDENT_AND_KEY = re.compile(rf"{_SPACE}*(-{_SPACE}+)?([\w./-]+{_SPACE}*[:\uff1a]{_SPACE}?)?")


class Lookalike(NamedTuple):
    line: int
    character: str

    @property
    def problem(self) -> str:
        return f"has the character U+{ord(self.character):04X} where YAML needs an ASCII space or colon"

    def in_file(self, name: str) -> SkippedSource:
        return SkippedSource(name, self.line, self.problem, "retype this line")


def find(text: str) -> Iterator[Lookalike]:
    """The first one in the indentation or around the key of each line."""
    for number, (start, _rest) in enumerate(_split_lines(text), 1):
        if unexpected := [char for char in start if not (char.isascii() or char.isalnum())]:
            yield Lookalike(number, unexpected[0])


def cause_of_syntax_error(text: str) -> Lookalike | None:
    """The parser notices one only at the next key. It is the cause if the parser gets further with ASCII instead."""
    line = _error_line(text)
    suspects = [one for one in find(text) if one.line <= line]
    retyped = "\n".join(_retyped(start) + rest for start, rest in _split_lines(text))
    return suspects[-1] if suspects and _error_line(retyped) > line else None


def _split_lines(text: str) -> Iterator[tuple[str, str]]:
    for line in text.removeprefix("\ufeff").splitlines():
        end = start.end() if (start := _INDENT_AND_KEY.match(line)) else 0
        yield line[:end], line[end:]


def _retyped(start: str) -> str:
    if start.isascii():
        return start
    return unicodedata.normalize("NFKC", re.sub(f"[{_ZERO_WIDTH}]", "", start)).replace(":", ": ")


def _error_line(text: str) -> int:
    """`sys.maxsize` if the syntax is valid, and 0 if the error has no line."""
    try:
        for _event in yaml.parse(text.encode(), SafeLoader):  # libyaml rejects Ansible's subclass of str
            pass
    except (yaml.YAMLError, UnicodeError) as error:
        mark = getattr(error, "problem_mark", None)
        return int(mark.line) + 1 if mark else 0
    return sys.maxsize
