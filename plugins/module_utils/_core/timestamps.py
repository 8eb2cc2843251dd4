# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""RFC 3339 timestamps. Python 3.9's fromisoformat accepts neither Z nor nanoseconds."""

from __future__ import annotations

import re
from datetime import datetime

_TIMESTAMP = re.compile(r"([0-9-]{10}T[0-9:]{8})(\.[0-9]+)?(?:Z|([+-][0-9:]{5}))")


def epoch(text: str) -> float:
    """Convert a timestamp to epoch seconds. Raises ValueError if it is malformed."""
    if not (match := _TIMESTAMP.fullmatch(text)):
        raise ValueError(f"{text!r} is not an RFC 3339 timestamp")
    seconds, fraction, offset = match.groups()
    return datetime.fromisoformat(seconds + (offset or "+00:00")).timestamp() + float(fraction or 0)
