# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Kubernetes resource quantities, such as 500Mi."""

from __future__ import annotations

import re
from decimal import Decimal

_UNITS = {
    **{unit: Decimal(1000) ** power for power, unit in enumerate(("n", "u", "m", "", *"kMGTPE"), -3)},
    **{f"{unit}i": Decimal(1024) ** power for power, unit in enumerate("KMGTPE", 1)},
}
_QUANTITY = re.compile(rf"(\+?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+))(?:([eE][+-]?[0-9]{{1,2}})|({'|'.join(_UNITS)}))")


def value(quantity: object) -> Decimal | None:
    """The exact value of a CPU or memory quantity, None if it is invalid or negative."""
    match = _QUANTITY.fullmatch(str(quantity))
    return Decimal(match[1] + (match[2] or "")) * _UNITS[match[3] or ""] if match else None


def mib(quantity: object) -> float:
    """Convert a quantity of bytes to MiB. Returns 0 if it is not a valid quantity."""
    return float(value(quantity) or 0) / 2**20
