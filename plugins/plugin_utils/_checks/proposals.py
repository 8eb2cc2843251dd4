# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Suggests a correction for an invalid address or host name."""

import re
from collections.abc import Callable

# Common extras around an address or name: whitespace, quotes and commas, a scheme, a user, a path or prefix length,
# a trailing dot, a port, IPv6 brackets, and leading zeros.
_EXTRAS = (
    *(r"^[\s'\",;]+|[\s'\",;]+$", r"^[A-Za-z]+://", r"^[^/@]+@", r"(?<=.)/.*$"),
    *(r"\.$", r":[0-9]*$", r"^\[|\]$", r"\b0+(?=[0-9])"),
)


def short(text: str) -> str:
    """The text, or "" if it is too long to be a typo. The search for a correction takes more than linear time."""
    return text if len(text) <= 512 else ""


def corrected(text: str, is_valid: Callable[[str], bool]) -> str:
    """Strip extra parts from the text until it is valid; "" if it stays invalid."""
    for pattern in _EXTRAS:
        text = re.sub(pattern, "", short(text))
        for candidate in (text, text.lower()):
            if is_valid(candidate):
                return candidate
    return ""


def correction_fix(text: str, is_valid: Callable[[str], bool], fallback: str) -> str:
    """A fix that suggests the corrected value, or `fallback` if the text cannot be corrected."""
    candidate = corrected(text, is_valid)
    return f"change it to '{candidate}'" if candidate else fallback
