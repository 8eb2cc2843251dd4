# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds what Ansible left out of the inventory. It only warns of that, and goes on with the rest.

Of the files that Ansible has read, only YAML is read again, because parts of it may have been skipped. No script and no
plugin that makes an inventory runs a second time.
"""

from __future__ import annotations

import codecs
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.inventory import manager
from ansible.utils.path import unfrackpath

from ..module_utils.inventory.model import Unread
from ..module_utils.inventory.variables import GROUPS
from . import inventory_encoding, inventory_ini, inventory_parser, inventory_yaml, skipped_variables

# Kinds of files. The first three have the names of Ansible's parsers, the next two those of encodings.
INI, TOML, YAML, MARKED, UTF_16, PROGRAM, BINARY = "ini", "toml", "yaml", "utf-8-sig", "utf-16", "program", "binary"

_HEAD = 1 << 16
"""So many bytes tell the kind. A backup beside the inventory may have gigabytes."""

_MISSING, _MADE, _EMPTY, _UNCHECKED = "0119", "0120", "0127", "0128"

_NO_HOSTS = "has no hosts"

_NOT_AN_INVENTORY = re.compile(r"(^|/)README[^/]*$|\.j2$")
"""Names of files that may speak of hosts without being an inventory."""


def unread(task_vars: Mapping[str, Any], loader: Any) -> tuple[Unread, ...]:
    """Each place where Ansible left something out. This needs private parts of Ansible, which may change."""
    try:
        return _unread(task_vars, loader)
    except AttributeError as error:
        wrong = f"was not checked for parts that Ansible left out, as this version of ansible-core has no {error.name}"
        return (
            Unread("inventory", 0, wrong, "read Ansible's own warnings, or update this collection", code=_UNCHECKED),
        )


def _unread(task_vars: Mapping[str, Any], loader: Any) -> tuple[Unread, ...]:
    given = [str(source) for source in task_vars.get("ansible_inventory_sources") or ()]
    sources = [source if "," in source else unfrackpath(source, follow=False) for source in given]
    reader = _Reader(task_vars["hostvars"]._inventory, loader)
    found = [one for source in sources for one in reader.look_at(source, sources)]
    if task_vars["groups"].get("all"):  # an empty source beside others is harmless
        found = [one._replace(code=_EMPTY) if one.wrong == _NO_HOSTS else one for one in found]
    for more in (reader.unseen(), skipped_variables.find(task_vars, loader, sources)):
        found += [] if any(one.is_fatal for one in found) else more
    return tuple(one._replace(file=_shown(one.file)) for one in found)


def groups(task_vars: Mapping[str, Any]) -> dict[str, list[str]]:
    """All groups, without the hosts that Ansible saw in files that are no inventories, such as a README."""
    try:
        inventory = task_vars["hostvars"]._inventory
        known = (None, *inventory._inventory.processed_sources)
        lost = {one.name for one in inventory.groups["ungrouped"].hosts if one.vars.get("inventory_file") not in known}
    except AttributeError:  # `unread` reports it
        lost = set()
    return {name: [host for host in members if host not in lost] for name, members in task_vars["groups"].items()}


class _Reader:
    def __init__(self, inventory: Any, loader: Any) -> None:
        self._loader = loader
        self._groups = inventory.groups
        self._owners = (*inventory.groups.values(), *inventory.hosts.values())
        self._read = frozenset(inventory._inventory.processed_sources)

    def look_at(self, source: str, sources: Sequence[str]) -> Iterator[Unread]:
        """What was left out of a source: of a file, of all files of a directory, or of a list of hosts."""
        if "," in source and not os.path.exists(source):
            if any(os.path.isfile(part.strip()) for part in source.split(",")):
                yield Unread(source, 0, "is a list of hosts to Ansible, not of files", "give each file its own -i")
            return
        files = [path for path in _files(source) if _first_entry(path)]
        if not files and not _brings_variables(source, sources):
            yield Unread(source, 0, _NO_HOSTS, "write hosts into it, or leave it out", code=_MISSING)
        for path in files:
            yield from self._look_into(path, source)

    def unseen(self) -> Iterator[Unread]:
        """Names with characters that nobody sees, such as the blanks of web pages, which separate nothing."""
        names = {str(name) for owner in self._owners for name in (owner.name, *owner.vars)}
        odd = [name for name in names if not name.isprintable()]
        for path in sorted(path for path in self._read if odd and path and os.path.isfile(path)):
            with open(path, encoding="utf-8", errors="replace") as stream:
                for number, line in enumerate(stream, 1):
                    if any(name in line for name in odd):
                        wrong = "has an invisible character in a name, as text from web pages often has"
                        yield Unread(path, number, wrong, "delete this line, and type it again")

    def _look_into(self, path: str, source: str) -> Iterator[Unread]:
        is_read = path in self._read
        if not is_read and not os.path.exists(path):
            fix = "name an inventory that exists, with -i, in ansible.cfg or in ANSIBLE_INVENTORY"
            yield Unread(path, 0, "does not exist", fix, code=_MISSING)
        if not os.path.isfile(path):
            return  # a pipe cannot be read twice
        try:
            kind = _kind(path)
            if is_read and kind in (TOML, PROGRAM):
                return
            text = self._text(path, kind)
        except (OSError, AnsibleError) as error:
            yield Unread(path, 0, f"cannot be opened: {error}", "let your user read it, or give the vault's password")
            return
        if path == source or kind == PROGRAM or self._is_inventory(path, text, source):
            yield from self._mistakes(path, kind, text, is_read)

    def _text(self, path: str, kind: str) -> str:
        if kind in (PROGRAM, BINARY):
            return ""
        return str(self._loader.get_text_file_contents(path, kind if kind in (MARKED, UTF_16) else None))

    def _is_inventory(self, path: str, text: str, source: str) -> bool:
        """Whether a file of a directory is about hosts, and neither a playbook nor an object of Kubernetes."""
        given = [os.path.abspath(option[1:]) for option in context.CLIARGS.get("extra_vars") or () if option[:1] == "@"]
        if path in given or _NOT_AN_INVENTORY.search(path) or _first_entry(path).startswith("- "):
            return False
        ours = [name for name, group in self._groups.items() if {name, *map(str, group.get_ancestors())} & {*GROUPS}]
        names = "|".join(map(re.escape, {"all", *GROUPS, *ours}))
        signs = rf"^\s*\[({names})(:\w+)?\]|^({names}|plugin):|^\s+(hosts|children):\s*$|\bansible_\w+\s*[=:]"
        if os.path.dirname(path) == source:  # deeper there may be variables of roles
            signs += r"|^kube_\w+:"
        return bool(re.search(signs, text, re.MULTILINE)) and not re.search("^apiVersion:", text, re.MULTILINE)

    def _mistakes(self, path: str, kind: str, text: str, is_read: bool) -> Iterator[Unread]:
        """What is wrong in a file that is an inventory, or should be one."""
        look = f"see what `ansible-inventory --list -i {_shown(path)}` says"
        if kind == PROGRAM:
            yield Unread(path, 0, "is a script that failed", look, code=_MADE)
        elif kind == BINARY:
            fix = "save it as UTF-8, or name the file that has your hosts"
            yield Unread(path, 0, "is not a text, or has another encoding than UTF-8", fix)
        elif kind in (MARKED, UTF_16):
            wrong = "begins with a byte order mark, as editors of Windows write it"
            yield Unread(path, 1, wrong, "save it as UTF-8 without this mark")
        elif kind != INI and not is_read and (encoding := inventory_encoding.mistake(path)):
            yield encoding
        elif text.startswith("#!"):
            yield Unread(path, 0, "is a script that may not be executed", f"chmod +x {_shown(path)}", code=_MADE)
        else:
            found = []
            if kind == YAML:
                found = inventory_yaml.mistakes(text, [name for name in self._groups if self._is_group(name, path)])
            elif kind == INI and is_read:
                found = list(inventory_ini.mistakes(text))
            parts = [mistake.of(path) for mistake in found]
            yield from parts
            if is_read or any(part.is_fatal for part in parts):
                return
            if kind == YAML and re.search("^plugin:", text, re.MULTILINE):
                yield Unread(path, 0, "configures a plugin that failed", look, code=_MADE)
                return
            line, reason = inventory_parser.complaint(kind, path, self._loader, self._groups)
            if reason:
                yield Unread(path, line, reason, text=text.splitlines()[line - 1].strip() if line else "")
            else:
                yield Unread(path, 0, "was read by none of Ansible's inventory plugins", look)

    def _is_group(self, name: str, path: str) -> bool:
        """Whether there is such a group without this file: one with hosts, or one that another source may have."""
        group = self._groups[name]
        others = [other for other in self._read if other and other != path and os.path.isfile(other)]
        return bool(group.hosts or group.child_groups or group.vars) or any(
            kind == PROGRAM or re.search(rf"^plugin:|(?<![\w.-]){re.escape(name)}(?![\w.-])", text, re.MULTILINE)
            for other in others
            for kind in [_kind(other)]
            for text in [self._text(other, kind)]
        )


def _files(path: str) -> Iterator[str]:
    """The file, or all files of a directory that Ansible takes for inventories."""
    if not os.path.isdir(path):
        yield path
        return
    for name in sorted(os.listdir(path)):
        if not manager.IGNORED.search(os.fsencode(name)):
            yield from _files(os.path.join(path, name))


def _kind(path: str) -> str:
    with open(path, "rb") as stream:
        head = stream.read(_HEAD)
    extension = os.path.splitext(path)[1]
    if head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return UTF_16
    if head.startswith((b"#!", b"\x7fELF")) and os.access(path, os.X_OK):
        return PROGRAM
    if b"\0" in head:
        return BINARY
    if extension in constants.YAML_FILENAME_EXTENSIONS:
        return YAML
    if not extension and re.match(r"{|[^[\s]+:(\s|$)", _first_entry(path)):
        return YAML
    if head.startswith(codecs.BOM_UTF8):
        return MARKED
    return TOML if extension == ".toml" else INI


def _first_entry(path: str) -> str:
    """The first line that is no comment, "?" if the file cannot be read here."""
    if not os.path.isfile(path) or not os.access(path, os.R_OK):
        return "?"
    with open(path, encoding="utf-8", errors="replace") as stream:
        lines = (line.strip() for line in stream)
        return next((line for line in lines if line and line[0] not in "#;" and not line.startswith("---")), "")


def _brings_variables(source: str, sources: Sequence[str]) -> bool:
    """Whether a source without hosts is named for the variables beside it, which no other source brings."""
    folder, *others = (
        path if os.path.isdir(path) else os.path.dirname(path)
        for path in (source, *(other for other in sources if other != source))
    )
    has_variables = any(os.path.isdir(os.path.join(folder, name)) for name in ("group_vars", "host_vars"))
    return has_variables and bool(others) and folder not in others


def _shown(path: str) -> str:
    here = os.path.join(os.getcwd(), "")
    return path[len(here) :] if path.startswith(here) else path
