# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reports the inventory files that Ansible skipped or misread, as found by _sources/inventory_sources.py."""

from collections.abc import Iterator

from .._inventory.model import RawInventory
from .common import Rule
from .findings import Finding


def unread(raw: RawInventory) -> Iterator[Finding]:
    for part in raw.unread:
        place = f"{part.file} line {part.line}" if part.line else part.file
        yield Finding(part.code, place, "", part.message, part.fix, blocks=part.blocks)


SOURCE_RULES = (Rule("E0118", unread),)
