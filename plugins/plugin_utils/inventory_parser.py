# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Asks Ansible's own parsers where they stop in a file, and why."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from ansible.inventory.data import InventoryData
from ansible.plugins.loader import inventory_loader


def complaint(parser: str, path: str, loader: Any, groups: Iterable[str]) -> tuple[int, str]:
    """The line, 0 if it is not known, and the reason, "" if the file is right.

    The file may refer to `groups` of other files. If only that makes it right, those files were read too late for it.
    """
    return _ask(parser, path, loader, groups) or _ask(parser, path, loader, ()) or (0, "")


def _ask(parser: str, path: str, loader: Any, groups: Iterable[str]) -> tuple[int, str] | None:
    inventory = InventoryData()
    for group in groups:
        inventory.add_group(group)
    plugin = inventory_loader.get(parser)
    lines: list[int] = []
    _note_line(plugin, lines)
    try:
        plugin.parse(inventory, loader, path)
    except Exception as error:  # parsers raise anything
        reason: BaseException = error
        while reason.__cause__:
            reason = reason.__cause__
        told = re.search(r"\bline (\d+)", str(reason))
        return (lines or [int(told[1]) if told else 0])[0], " ".join(str(reason).split())
    return None


def _note_line(plugin: Any, lines: list[int]) -> None:
    """Note the line where the parser of ini files stops: it forgets the line before it raises its error."""
    parse = getattr(plugin, "_parse", None)
    if parse is None:
        return

    def watched(text: list[str]) -> None:
        try:
            parse(text)
        except Exception:
            lines.append(getattr(getattr(plugin, "_origin", None), "line_num", None) or 0)
            raise

    plugin._parse = watched
