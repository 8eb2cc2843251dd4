# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read the kubelet flags that an administrator set in its environment file. They override all other settings."""

from __future__ import annotations

import re

# An assignment in a systemd EnvironmentFile: in quotes, or up to a line break without a backslash.
_ASSIGNMENT = re.compile(
    r"""^[ \t]*KUBELET_EXTRA_ARGS[ \t]*=[ \t]*("(?:\\.|[^"])*"|'[^']*'|(?:\\.|[^\n])*)""", re.M | re.S
)
_SECRET = re.compile(r"(--manifest-url-header|--storage-driver-password)[=\s](?:(?!\s--).)*", re.S)


def extra_args(text: str) -> list[str]:
    """Split KUBELET_EXTRA_ARGS in the file's text into words, omitting the values of flags that hold credentials."""
    assignments = _ASSIGNMENT.findall(text)
    value = _SECRET.sub(r"\1=", assignments[-1].replace("\\\n", "")) if assignments else ""
    return re.sub(r"""["'\\]""", "", value).split()


def flags(arguments: tuple[str, ...]) -> list[tuple[str, str]]:
    """Name and value of each long flag: `--name=value`, `--name value`, or `--name` alone for true."""
    pairs = []
    for word, following in zip(arguments, (*arguments[1:], "--")):
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            pairs.append(
                (name.replace("_", "-"), value if equals else "true" if re.match(r"-\D", following) else following)
            )
    return pairs
