# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Ansible reads otherwise than it was meant in an inventory of sections, without a word."""

from __future__ import annotations

import ast
import re
import shlex
import warnings
from collections.abc import Iterator

from .inventory_yaml import Given, Mistake

_READ_HERE = ("ansible_", "kube_")


def mistakes(text: str) -> Iterator[Mistake]:
    """Two values for a variable of a host, and comments that change a value, in a file that Ansible could read."""
    given, section = Given(), ""
    for number, line in enumerate(map(str.strip, text.splitlines()), 1):
        if line.startswith("["):
            section = line.partition("]")[0]
        elif "=" not in line or line[0] in "#;":
            continue
        elif section.endswith(":vars"):
            yield from _comment_in_value(line, number)
        elif ":" not in section:
            host, *words = shlex.split(line, comments=True)
            for name, _equals, value in (word.partition("=") for word in words):
                yield from given.again(host, name, value, number)
            yield from _value_cut_off(line, words, number)


def _comment_in_value(line: str, number: int) -> Iterator[Mistake]:
    """Under :vars a value is the rest of its line, unless it is a Python literal. It is not cut off here.

    A backup may be encrypted with the whole text.
    """
    name, _equals, value = (part.strip() for part in line.partition("="))
    if name.startswith(_READ_HERE) and re.search(r"(^|\s)[#;](\s|$)|\s[#;]", value) and not _is_literal(value):
        wrong = f"has a comment after {name}, and Ansible reads it as a part of the value"
        fix = "move the comment to its own line; if the whole text is in use, as a passphrase may be, put it in quotes"
        yield Mistake(number, wrong, fix, "0946")


def _is_literal(value: str) -> bool:
    try:
        with warnings.catch_warnings(action="ignore"):
            ast.literal_eval(value)
    except (ValueError, SyntaxError):
        return False
    return True


def _value_cut_off(line: str, words: list[str], number: int) -> Iterator[Mistake]:
    """On the line of a host, a # starts a comment even in the middle of a word."""
    name = words[-1].partition("=")[0] if words else ""
    if name.startswith(_READ_HERE) and f"{words[-1]}#" in line:
        wrong = f"has a # in the value of {name}, and Ansible drops the rest of the line"
        yield Mistake(number, wrong, "put the value in quotes, or write a space before the comment", "0946")
