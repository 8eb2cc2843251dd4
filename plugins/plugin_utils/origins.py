# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where the values of an inventory come from: the file, what stands there, and whether it is encrypted."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from typing import Any

import yaml
from ansible import context
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import EncryptedString, is_encrypted

_TAG_FIELDS = ("path", "line_num", "col_num")
_NUMBER = r"([-+.]?[0-9][\w.:+-]*)"
_IN_YAML = re.compile(r"(?:[&!]\S*\s+)*" + _NUMBER)  # behind an anchor or a tag


class Origins:
    """The files that values come from, "" if Ansible does not know them."""

    def __init__(self, inventory_dir: str, loader: DataLoader) -> None:
        self._roots = [root for root in (inventory_dir, os.getcwd()) if root]
        self._loader = loader
        self._modes: dict[str, int] = {}
        self._shown: dict[str, str] = {}
        self._encrypted: dict[str, bool] = {}
        self._lines: dict[str, list[str]] = {}
        try:
            from ansible._internal._datatag._tags import Origin
        except ImportError:  # a private part of Ansible, which may move; then messages have no file
            self._origin: Any = None
        else:
            is_known = hasattr(Origin, "get_tag") and all(hasattr(Origin, name) for name in _TAG_FIELDS)
            self._origin = Origin if is_known else None

    def _tag(self, value: Any) -> Any:
        return self._origin.get_tag(value) if self._origin else None

    def _path(self, *candidates: Any) -> str:
        """The file of the first candidate with a known origin. Values from the command line have no file."""
        for candidate in candidates:
            if (tag := self._tag(candidate)) is not None:
                return str(tag.path or "")
        return ""

    def file_of(self, key: Any, value: Any) -> str:
        """The file of a variable, relative to the inventory if it is below it."""
        path = self._path(value, key)
        if path and path not in self._shown:
            inside = [root for root in self._roots if path.startswith(root.rstrip("/") + "/")]
            self._shown[path] = os.path.relpath(path, inside[0]) if inside else path
        return self._shown.get(path, "")

    def is_repeated(self, key: Any, value: Any) -> bool:
        """Whether a variable stands twice in its YAML file, where the last one counts."""
        path = self._path(value, key)
        return sum(line.startswith(f"{key}:") for line in (self._text(path) if path else ())) > 1

    def open_mode(self, value: Any) -> str:
        """The mode of the file if everybody may read the text of this value there, else ""."""
        path = self._path(value) if isinstance(value, str) and value else ""
        mode = self._mode(path) if path and not self._is_encrypted(path) else 0
        return f"{mode:04o}" if mode & 0o004 else ""

    def _mode(self, path: str) -> int:
        if path not in self._modes:
            try:
                self._modes[path] = os.stat(path).st_mode & 0o7777
            except OSError:
                self._modes[path] = 0
        return self._modes[path]

    def is_encrypted(self, value: Any, key: Any = "") -> bool:
        """Whether the value or a part of it is encrypted, alone or with its whole file."""
        if isinstance(value, EncryptedString) or self._is_encrypted(self._path(value, key)):
            return True
        parts = value.values() if isinstance(value, Mapping) else value if isinstance(value, list) else ()
        return any(self.is_encrypted(part) for part in parts)

    def _is_encrypted(self, path: str) -> bool:
        if path not in self._encrypted:
            try:
                with open(path, "rb") as stream:
                    self._encrypted[path] = is_encrypted(stream.readline())
            except OSError:
                self._encrypted[path] = False
        return self._encrypted[path]

    def written(self, value: Any, name: str) -> str:
        """The text of a number or date as it stands in its file or behind -e, "" if that cannot be told.

        Of INI files Ansible knows the line alone, where the value stands behind the variable's name.
        """
        tag = self._tag(value)
        if tag is None or not tag.line_num:
            return ""
        if tag.path:
            return _number_at(self._text(tag.path), tag, name)
        options = context.CLIARGS.get("extra_vars") or ()
        found = (_number_at(str(option).splitlines(), tag, name) for option in options)
        return next((text for text in found if text and str(yaml.safe_load(text)) == str(value)), "")

    def _text(self, path: str) -> list[str]:
        if path not in self._lines:
            try:
                self._lines[path] = self._loader.get_text_file_contents(path).splitlines()
            except AnsibleError:
                self._lines[path] = []
        return self._lines[path]


def _number_at(lines: list[str], tag: Any, name: str) -> str:
    line = lines[tag.line_num - 1] if tag.line_num <= len(lines) else ""
    if tag.col_num:
        found = _IN_YAML.match(line, tag.col_num - 1)
    else:
        found = re.search(rf"(?<!\S){re.escape(name)}\s*=\s*[\"']?{_NUMBER}", line)
    return found[1] if found else ""
