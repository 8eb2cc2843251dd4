# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where an inventory value comes from: its file, its spelling there, and whether it is encrypted."""

import os
import re
from collections.abc import Mapping

import yaml
from ansible import context
from ansible._internal._datatag._tags import Origin
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import EncryptedString, is_encrypted

_NUMBER = r"([-+.]?[0-9][\w.:+-]*)"
_YAML_NUMBER = re.compile(r"(?:[&!]\S*\s+)*" + _NUMBER)  # after an optional anchor or tag


class Origins:
    """Reads the origin tags that Ansible attaches to values. An unknown file is returned as ""."""

    def __init__(self, inventory_dir: str, loader: DataLoader) -> None:
        self._roots = [root for root in (inventory_dir, os.getcwd()) if root]
        self._loader = loader
        self._relative: dict[str, str] = {}
        self._encrypted: dict[str, bool] = {}
        self._lines: dict[str, list[str]] = {}

    def _path(self, *candidates: object) -> str:
        """The file of the first candidate with a known origin. Values from the command line have no file."""
        for candidate in candidates:
            if (tag := Origin.get_tag(candidate)) is not None:
                return str(tag.path or "")
        return ""

    def file_of(self, key: object, value: object) -> str:
        """The file of a variable, relative to the inventory if it is below it."""
        path = self._path(value, key)
        if path and path not in self._relative:
            parents = [root for root in self._roots if path.startswith(root.rstrip("/") + "/")]
            self._relative[path] = os.path.relpath(path, parents[0]) if parents else path
        return self._relative.get(path, "")

    def is_repeated(self, key: object, value: object) -> bool:
        """Whether a variable is defined twice in its YAML file. Ansible uses the last definition."""
        path = self._path(value, key)
        return sum(line.startswith(f"{key}:") for line in (self._read_lines(path) if path else ())) > 1

    def exposed_mode(self, value: object) -> str:
        """The file's mode if the value is stored in plain text in a world-readable file, else ""."""
        path = self._path(value) if isinstance(value, str) and value else ""
        try:
            mode = os.stat(path).st_mode & 0o7777 if path and not self._is_file_encrypted(path) else 0
        except OSError:
            return ""
        return f"{mode:04o}" if mode & 0o004 else ""

    def is_encrypted(self, value: object, key: object = "") -> bool:
        """Whether the value or a part of it is encrypted, alone or with its whole file."""
        if isinstance(value, EncryptedString) or self._is_file_encrypted(self._path(value, key)):
            return True
        parts = value.values() if isinstance(value, Mapping) else value if isinstance(value, list) else ()
        return any(self.is_encrypted(part) for part in parts)

    def _is_file_encrypted(self, path: str) -> bool:
        if path not in self._encrypted:
            try:
                with open(path, "rb") as stream:
                    self._encrypted[path] = is_encrypted(stream.readline())
            except OSError:
                self._encrypted[path] = False
        return self._encrypted[path]

    def spelling(self, value: object, name: str) -> str:
        """A number or date as it is spelt in its file or in -e; "" if that is unknown.

        For INI files Ansible records no column, so the value is found by the variable's name.
        """
        tag = Origin.get_tag(value)
        if tag is None or not tag.line_num:
            return ""
        if tag.path:
            return _number_at(self._read_lines(tag.path), tag, name)
        options = context.CLIARGS.get("extra_vars") or ()
        candidates = (_number_at(str(option).splitlines(), tag, name) for option in options)
        return next((text for text in candidates if text and str(yaml.safe_load(text)) == str(value)), "")

    def _read_lines(self, path: str) -> list[str]:
        if path not in self._lines:
            try:
                self._lines[path] = self._loader.get_text_file_contents(path).splitlines()
            except AnsibleError:
                self._lines[path] = []
        return self._lines[path]


def _number_at(lines: list[str], tag: Origin, name: str) -> str:
    line = lines[tag.line_num - 1] if tag.line_num <= len(lines) else ""
    if tag.col_num:
        match = _YAML_NUMBER.match(line, tag.col_num - 1)
    else:
        match = re.search(rf"(?<!\S){re.escape(name)}\s*=\s*[\"']?{_NUMBER}", line)
    return match[1] if match else ""
