# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measures values and YAML files before anything else walks through them. Both stop as soon as a limit is exceeded."""

from collections.abc import Mapping
from contextlib import suppress

import yaml
from ansible.module_utils.common.yaml import SafeLoader

from .._inventory.values import MAX_DEPTH, MAX_VALUE_BYTES, TOO_DEEP, TOO_LARGE

MAX_FILE_BYTES = 32 << 20
FILE_TOO_LARGE = f"is larger than {MAX_FILE_BYTES >> 20} MiB"
FIX = "reduce the data in this file"
_ITEM_BYTES = 16  # added for each key and item, so that empty ones count too


def of_value(value: object) -> str:
    """The limit that a value exceeds, or "". Each use of a YAML alias counts."""
    pending, size = [(value, 0)], 0
    while pending:
        item, depth = pending.pop()
        if isinstance(item, Mapping | list | tuple):
            if depth == MAX_DEPTH:
                return TOO_DEEP
            parts = [*item, *item.values()] if isinstance(item, Mapping) else item
            pending += ((part, depth + 1) for part in parts)
            size += _ITEM_BYTES * len(parts)
        elif isinstance(item, str | bytes):
            size += len(item)
        if size > MAX_VALUE_BYTES:
            return TOO_LARGE
    return ""


def of_yaml(text: str) -> str:
    """The limit that a YAML text exceeds, or "". Syntax errors are left to its parser."""
    size, added = 0, 0
    anchors: dict[str | None, int] = {}
    opened: list[tuple[str | None, int]] = []  # the anchor of each enclosing collection, and the size before it
    with suppress(yaml.YAMLError, UnicodeError):
        for event in yaml.parse(text.encode(), SafeLoader):  # libyaml rejects Ansible's subclass of str
            match event:
                case yaml.ScalarEvent():
                    anchors[event.anchor] = _ITEM_BYTES + len(event.value)
                    size += anchors[event.anchor]
                case yaml.CollectionStartEvent():
                    opened.append((event.anchor, size))
                    anchors[event.anchor] = MAX_FILE_BYTES  # an alias inside its own anchor never ends
                    size += _ITEM_BYTES
                case yaml.CollectionEndEvent():
                    anchor, start = opened.pop()
                    anchors[anchor] = size - start
                case yaml.AliasEvent():
                    size += anchors.get(event.anchor, 0)
                    added += anchors.get(event.anchor, 0)
            if len(opened) > MAX_DEPTH:
                return TOO_DEEP
            if len(text) + added > MAX_FILE_BYTES:
                return f"{FILE_TOO_LARGE} with its YAML aliases expanded" if added else FILE_TOO_LARGE
    return ""
