# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Why a program ended, from the last lines of its log. Logs are foreign text: only plain characters of it are kept."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

LONGEST = 240

# From the clearest to the vaguest. klog (Kubernetes) begins a line with its level and the date, as F1223. After a wrong
# flag programs say at length how they are used.
_SIGNS = (
    re.compile(r"^panic: |^F\d{4} |\bfatal\b|\bflag provided but not defined\b|\bunknown flag\b", re.IGNORECASE),
    re.compile(r"^E\d{4} |\b(?:error|failed|cannot|refused)\b", re.IGNORECASE),
)
# Programs write what they should not: passwords in URLs and settings, tokens.
_SECRETS = (
    (re.compile(r"(://(?:[^/\s:@]*:)?)[^/\s]+@"), r"\1…@"),
    (re.compile(r"((?:passw\w*|token|secret|api_?key)[\"']?\s*[=:]\s*|\bbearer\s+)[^\s,;]+", re.IGNORECASE), r"\1…"),
)
_KLOG = re.compile(r"^[IWEF]\d{4} [\d:.]+ +\d+ \S+:\d+\] ")


def visible(text: str) -> str:
    """The text without control characters and other marks that nobody sees, which could order a terminal about."""
    return "".join(one if one.isprintable() else " " for one in text)


def plain(text: str, longest: int = LONGEST) -> str:
    """The text in one line, without secrets, control characters and other marks that nobody sees."""
    line = " ".join(visible(text).split())
    for secret, hidden in _SECRETS:
        line = secret.sub(hidden, line)
    # A long chain of reasons has what happened at its begin, and the cause at its end.
    return line if len(line) <= longest else f"{line[: longest // 3]}…{line[1 + longest // 3 - longest :]}"


def of(lines: Sequence[str]) -> str:
    """The line that tells best why a program ended, "" if it said nothing. The last one of its kind counts."""
    said = [line for line in map(str.strip, lines) if line]
    for sign in _SIGNS:
        telling = next((line for line in reversed(said) if sign.search(line)), None)
        if telling:
            return plain(_message(telling))
    return plain(_message(said[-1])) if said else ""


def _message(line: str) -> str:
    """The message of a line of etcd's JSON or of klog, without time and place."""
    try:
        entry = json.loads(line)
    except ValueError:
        return _KLOG.sub("", line)
    if not isinstance(entry, dict):
        return line
    return ": ".join(str(entry[key]) for key in ("msg", "error") if entry.get(key)) or line
