# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Files of the inventory that Ansible could not read, or read only in part. It warns of them and goes on."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..inventory.model import RawInventory, Unread
from .common import Rule
from .findings import Finding

# What Ansible's parser says, and the line -> what is wrong, and what to do. Other reasons are shown as they are.
_ADVICE = (
    (
        r"assignment, got: (?P<name>\w+)\n.*\b(?P=name)\s+=",
        "has a blank beside the '=' of {name}",
        "write {name}=VALUE without blanks",
    ),
    (
        r"assignment, got: (?P<got>.*)\n.*?\b(?P<name>\w+)=\s+(?P=got)",
        "has a blank beside the '=' of {name}",
        "write {name}=VALUE without blanks",
    ),
    (
        r"Expected key=value host",
        "has a word that is not NAME=VALUE",
        "write one host on a line, its variables as NAME=VALUE, and a VALUE with blanks in quotes",
    ),
    (
        r"Expected key=value",
        "has a word that is not NAME=VALUE",
        "write NAME=VALUE, and a VALUE with blanks in quotes",
    ),
    (
        r"Section \[(?P<group>.+):children\] includes undefined group '(?P<name>.+)'",
        "has {name} under [{group}:children], and there is no such group",
        "write a host under [{group}], or add the section [{name}] for a group",
    ),
    (
        r"Section \[(?P<group>.+):vars\] not valid",
        "has variables for the group {group}, which this file does not have",
        "correct the name, or add the section [{group}]",
    ),
    (
        r"Expected group name",
        "is not the name of a group, and only those stand under :children",
        "write a host under a section without :children",
    ),
    (
        r"\n(?P<name>\[[^]]*\]?)",
        "has {name}, which is not a section",
        "write [GROUP], [GROUP:children] or [GROUP:vars], without blanks",
    ),
    (
        r"(?P<why>host range must [^\n]*?)\.?\n",
        "cannot be read: {why}",
        "write a range like cp[1:3]",
    ),
    (
        r"ending in ':'",
        "ends with a colon, as in YAML",
        "remove the colon, or give a YAML file a name that ends in .yml",
    ),
)


def unread(raw: RawInventory) -> Iterator[Finding]:
    """What Ansible left out, or read differently than it was meant."""
    for part in raw.unread:
        wrong, fix = (part.wrong, part.fix) if part.fix else _explained(part)
        place = f"{part.file} line {part.line}" if part.line else part.file
        yield Finding(part.code, place, "", wrong, fix, blocks=part.blocks)


def _explained(part: Unread) -> tuple[str, str]:
    """Nothing of the line but names is shown, because it may have a password."""
    for pattern, wrong, fix in _ADVICE:
        match = re.search(pattern, f"{part.wrong}\n{part.text}")
        if match:
            return wrong.format(**match.groupdict()), fix.format(**match.groupdict())
    reason = part.wrong.replace(f" '{part.text}'", "").rstrip(".")
    return f"cannot be read: {reason}", "correct this line"


RULES = (Rule("0118", unread),)
