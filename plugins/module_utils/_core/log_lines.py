# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Extract timestamps, and the reason why a process exited, from logs. Logs are untrusted, so they are sanitized."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from datetime import datetime

MAX_LENGTH = 240

# Patterns for the line that explains an exit, most specific first. It is not always the last line: an invalid flag is
# followed by a long usage text. A klog (Kubernetes) line starts with its severity and date, such as F1223.
_ERROR_PATTERNS = (
    re.compile(r"^panic: |^F\d{4} |\bfatal\b|\bflag provided but not defined\b|\bunknown flag\b", re.IGNORECASE),
    re.compile(r"^E\d{4} |\b(?:error|failed|cannot|refused)\b", re.IGNORECASE),
)
# Logs can leak tokens, and passwords in URLs and settings.
_SECRETS = (
    (re.compile(r"(' is missing) in '.*"), r"\1"),  # the error about a missing `kind` quotes the whole file
    (re.compile(r"(://(?:[^/\s:@]*:)?)[^/\s]+@"), r"\1…@"),
    (re.compile(r"((?:passw\w*|token|secret|api_?key)\\*[\"']?\s*[=:]\s*|\bbearer\s+)[^\s,;]+", re.IGNORECASE), r"\1…"),
)
_KLOG = re.compile(r"^[IWEF]\d{4} [\d:.]+ +\d+ \S+:\d+\] ")
_RFC_3339 = re.compile(r"([0-9-]{10}T[0-9:]{8})(\.[0-9]+)?(?:Z|([+-][0-9:]{5}))")


def printable(text: str) -> str:
    """Replace non-printable characters with spaces, so that the text cannot send escape sequences to a terminal."""
    return "".join(char if char.isprintable() else " " for char in text)


def sanitized(text: str, max_length: int = MAX_LENGTH) -> str:
    """The text as one printable line of limited length, with secrets redacted."""
    line = " ".join(printable(text).split())
    for secret, replacement in _SECRETS:
        line = secret.sub(replacement, line)
    # Cut the middle: a chain of wrapped errors starts with the failed operation and ends with the root cause.
    return line if len(line) <= max_length else f"{line[: max_length // 3]}…{line[1 + max_length // 3 - max_length :]}"


def exit_reason(lines: Sequence[str]) -> str:
    """The last fatal line of a log, else its last error, else its last line. "" for an empty log."""
    nonempty = [line for line in map(str.strip, lines) if line]
    for pattern in _ERROR_PATTERNS:
        error_line = next((line for line in reversed(nonempty) if pattern.search(line)), None)
        if error_line:
            return sanitized(_strip_log_metadata(error_line))
    return sanitized(_strip_log_metadata(nonempty[-1])) if nonempty else ""


def _strip_log_metadata(line: str) -> str:
    """The message in an etcd (JSON) or klog log line, without timestamp and source location."""
    try:
        entry = json.loads(line)
    except ValueError:
        return _KLOG.sub("", line)
    if not isinstance(entry, dict):
        return line
    return ": ".join(str(entry[key]) for key in ("msg", "error") if entry.get(key)) or line


def epoch(text: str) -> float:
    """Parse an RFC 3339 timestamp, or raise ValueError. Python 3.9's fromisoformat takes neither Z nor nanoseconds."""
    if not (match := _RFC_3339.fullmatch(text)):
        raise ValueError(f"{text!r} is not an RFC 3339 timestamp")
    seconds, fraction, offset = match.groups()
    return datetime.fromisoformat(seconds + (offset or "+00:00")).timestamp() + float(fraction or 0)
