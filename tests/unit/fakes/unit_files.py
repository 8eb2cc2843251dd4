# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads a setting of a unit file as systemd does."""

from __future__ import annotations

import re
import shlex


def words(unit: str, setting: str) -> list[str]:
    """Specifiers, and variables in commands, expand to nothing here."""
    (value,) = re.findall(rf"^{setting}=(.*)$", unit.replace("\\\n", " "), re.MULTILINE)
    found = [re.sub(r"%(%)|%\w", r"\1", word) for word in shlex.split(value)]
    return [re.sub(r"\$(\$)|\$\{\w+\}", r"\1", word) for word in found] if setting.startswith("Exec") else found
