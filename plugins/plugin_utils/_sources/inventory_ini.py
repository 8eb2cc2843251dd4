# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds lines of an INI inventory that Ansible accepts but does not interpret as intended."""

import ast
import re
import shlex
import warnings
from collections.abc import Iterator

from .._inventory.model import UNLESS_CLUSTER_EXISTS, SkippedSource

_PREFIXES = ("ansible_", "kube_")


class HostValues:
    """Detects a host that is listed twice in a file with different values for a variable."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._first: dict[tuple[str, str], tuple[str, int]] = {}

    def conflict(self, host: str, name: str, value: str, line: int) -> Iterator[SkippedSource]:
        """Record a value, and report it if an earlier line has a different one."""
        first_value, first_line = self._first.setdefault((host, name), (value, line))
        if first_value != value:
            message = f"sets a different {name} for {host} than line {first_line}, and Ansible uses only one of them"
            fix = "give each host a unique name, or remove one of the two values"
            yield SkippedSource(self._path, line, message, fix, blocks=UNLESS_CLUSTER_EXISTS)


def problems(path: str, text: str) -> Iterator[SkippedSource]:
    """Conflicting host variables, and comments that change a value, in a file that Ansible has parsed."""
    host_values, section = HostValues(path), ""
    for number, line in enumerate(map(str.strip, text.splitlines()), 1):
        if line.startswith("["):
            section = line.partition("]")[0]
        elif "=" not in line or line[0] in "#;":
            continue
        elif section.endswith(":vars"):  # a value is the rest of its line, unless it is a Python literal
            name, _equals, value = (part.strip() for part in line.partition("="))
            if name.startswith(_PREFIXES) and re.search(r"(^|\s)[#;](\s|$)|\s[#;]", value) and not _is_literal(value):
                message = f"has a comment after {name}, and Ansible reads it as part of the value"
                fix = (
                    "move the comment to its own line; if the text belongs to the "
                    "value (such as an existing passphrase), quote the whole value"
                )
                yield SkippedSource(path, number, message, fix, code="W0946")
        elif ":" not in section:  # on a host's line, a # starts a comment even inside a word
            host, *words = shlex.split(line, comments=True)
            for name, _equals, value in (word.partition("=") for word in words):
                yield from host_values.conflict(host, name, value, number)
            if words and words[-1].startswith(_PREFIXES) and f"{words[-1]}#" in line:
                message = (
                    f"has a # in the value of {words[-1].partition('=')[0]}, and Ansible drops the rest of the line"
                )
                yield SkippedSource(
                    path, number, message, "quote the value, or put a space before the comment", code="W0946"
                )


def _is_literal(value: str) -> bool:
    try:
        with warnings.catch_warnings(action="ignore"):
            ast.literal_eval(value)
    except ValueError, SyntaxError:
        return False
    return True
