# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Files of an inventory that are not UTF-8, as editors on Windows save them."""

from __future__ import annotations

import codecs

from ..module_utils.inventory.model import Unread

_FIX = "save it as UTF-8"


def mistake(path: str) -> Unread | None:
    """The first line that is not UTF-8; None if there is none, or if the file cannot be opened."""
    try:
        with open(path, "rb") as stream:
            content = stream.read()
        if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) or b"\0" in content:
            return Unread(path, 0, "is encoded in UTF-16 or UTF-32, and Ansible reads only UTF-8", _FIX)
        content.decode("utf-8")
    except OSError:
        return None
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        return Unread(path, line, "has a character in another encoding than UTF-8, such as Windows-1252", _FIX)
    return None
