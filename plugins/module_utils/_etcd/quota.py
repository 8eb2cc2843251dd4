# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd's storage quota. Sizes are in bytes."""

from __future__ import annotations

import re

FLAG = "quota-backend-bytes"
MIB = 1 << 20
DEFAULT = 2048 * MIB
#: A database above this share of its quota is about to raise the NOSPACE alarm.
MAX_PERCENT = 95


def parse(value: object) -> int:
    """The quota that a value of the flag results in. A negative one is unlimited."""
    return (int(str(value)) if re.fullmatch(r"-?[0-9]+", str(value)) else 0) or DEFAULT


def fits(size: int, quota: int) -> bool:
    """Whether a database leaves space for writes. True for 0, which means that the quota is unknown."""
    return quota <= 0 or 100 * size <= MAX_PERCENT * quota


def is_lower(value: object, desired: int) -> bool:
    return 0 < parse(value) < desired
