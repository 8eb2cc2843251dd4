# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""TRANSITION: the former import path of facts/model.py, and readers of untyped values."""

from __future__ import annotations

from collections.abc import Mapping

from ..facts.model import Address, HostFacts

__all__ = ["Address", "Facts", "mapping", "read", "sequence", "strings", "text"]

Facts = HostFacts
read = HostFacts.from_json


def mapping(data: Mapping[str, object], key: str) -> dict[str, object]:
    """A nested dict, {} if it is missing or has another type."""
    value = data.get(key) if data else None
    return dict(value) if isinstance(value, Mapping) else {}


def text(data: Mapping[str, object], key: str) -> str:
    """A nested value as text, "" if it is missing."""
    value = data.get(key) if data else None
    return "" if value is None else str(value)


def sequence(value: object) -> list[object]:
    """The value if it is a list, else []."""
    return list(value) if isinstance(value, (list, tuple)) else []


def strings(value: object) -> tuple[str, ...]:
    """The items of a list as text, () if it is not a list."""
    return tuple(str(item) for item in sequence(value))
