# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Kubernetes resource quantities, such as 500Mi."""

from __future__ import annotations

import re
from decimal import Decimal

_UNITS = {"": 1, "k": 10**3, "M": 10**6, "G": 10**9, "T": 10**12, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}
_QUANTITY = re.compile(r"([0-9]+(?:\.[0-9]+)?)([kMGT]|[KMGT]i)?")


def value(quantity: object) -> Decimal | None:
    """The exact value of a CPU or memory quantity, None if it is invalid."""
    text = str(quantity)
    if re.fullmatch(r"[0-9]+m", text):
        return Decimal(text[:-1]) / 1000
    match = _QUANTITY.fullmatch(text)
    return (Decimal(match[1]) * _UNITS[match[2] or ""]) if match else None


def mib(quantity: object) -> float:
    """Convert a quantity of bytes to MiB. Returns 0 if it is not a valid quantity."""
    match = _QUANTITY.fullmatch(str(quantity or "0"))
    return float(match[1]) * _UNITS[match[2] or ""] / 2**20 if match else 0.0
