# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Ansible leaves out of an inventory in YAML, often without a word, or cannot read in it."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

import yaml

from ..module_utils.inventory.model import ALWAYS, UNLESS_CLUSTER_EXISTS, Unread
from ..module_utils.inventory.variables import GROUPS, VARIABLES

SECTIONS = ("hosts", "children", "vars")

_LOADER: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_NULL = "tag:yaml.org,2002:null"
_TEXT = "tag:yaml.org,2002:str"
_SPACE = r"[\s\u200b-\u200d\u2060\ufeff]"
_BEFORE_VALUE = re.compile(rf"{_SPACE}*(-{_SPACE}+)?([\w./-]+{_SPACE}*[:\uff1a]{_SPACE}?)?")


class Mistake(NamedTuple):
    """What is wrong at a line (0 for the whole file), and what to do."""

    line: int
    wrong: str
    fix: str
    code: str = "0118"
    blocks: str = ALWAYS

    def of(self, file: str) -> Unread:
        """The mistake as a part of this file."""
        return Unread(file, self.line, self.wrong, self.fix, code=self.code, blocks=self.blocks)


class Given:
    """Finds hosts that are written twice, with two values for a variable."""

    def __init__(self) -> None:
        self._first: dict[tuple[str, str], tuple[str, int]] = {}

    def again(self, host: str, name: str, value: str, line: int) -> Iterator[Mistake]:
        """The mistake, if an earlier line has another value."""
        first, where = self._first.setdefault((host, name), (value, line))
        if first != value:
            wrong = f"gives {host} another {name} than line {where}, and only one of them counts"
            fix = "give each machine a name of its own, or remove one of the two"
            yield Mistake(line, wrong, fix, blocks=UNLESS_CLUSTER_EXISTS)


def mistakes(text: str, known: Collection[str] = ()) -> list[Mistake]:
    """All mistakes in the order of their lines. A file that configures a plugin has none.

    `known` are groups that there are, whatever this file has of them.
    """
    # JSON may be indented with tabs, and YAML may not.
    reader = _Reader(text.replace("\t", " ") if text.lstrip().startswith("{") else text, known)
    try:
        root = reader.loader.get_single_node()
    except yaml.YAMLError as error:
        return [broken(text, error)]
    if isinstance(root, yaml.MappingNode):
        if not any(key.value == "plugin" for key, _value in root.value):
            reader.read_groups(root, top=True)
            reader.check_children()
        return sorted(reader.found)
    what = "a list, as a playbook is" if isinstance(root, yaml.SequenceNode) else "something else"
    return [Mistake(0, f"is not an inventory but {what}", "name the file that has your hosts")]


def broken(text: str, error: yaml.YAMLError) -> Mistake:
    """Where YAML ends, and why. Nothing of the text is shown, as it may be a secret."""
    mark = getattr(error, "problem_mark", None)
    line = mark.line + 1 if mark else 0
    lines = text.splitlines()
    written = lines[line - 1] if 0 < line <= len(lines) else ""
    # YAML notices an error in a name only in one of the next lines.
    if lookalikes := [one for one in false_syntax(text) if one.line <= line]:
        return lookalikes[-1]
    if "\t" in written:
        return Mistake(line, "has a tab, which YAML does not allow there", "indent with blanks")
    if re.search(r":\s+\{\{", written):
        return Mistake(line, "has an expression that is not in quotes", 'write the value as "{{ ... }}", in quotes')
    problem = (getattr(error, "problem", None) or "it has characters that are not text").partition(" '")[0]
    wrong = f"is not YAML: {problem}"
    return Mistake(line, wrong, "correct this line or the one above; the blanks in front say what belongs together")


def false_syntax(text: str) -> Iterator[Mistake]:
    """Characters that look like a space or a colon where YAML needs one: in the indentation and around a key."""
    for number, line in enumerate(text.removeprefix("\ufeff").splitlines(), 1):
        start = _BEFORE_VALUE.match(line)
        odd = [one for one in (start[0] if start else "") if not (one.isascii() or one.isalnum())]
        if odd:
            name = f"U+{ord(odd[0]):04X} {unicodedata.name(odd[0], '')}".strip()
            yield Mistake(number, f"has the character {name} where YAML needs a plain one", "type this line again")


class _Reader:
    """Walks through groups as Ansible's plugin does. Only names are shown, as values may be secrets."""

    def __init__(self, text: str, known: Collection[str]) -> None:
        self.loader = _LOADER(text)
        self._known = set(known) | {*GROUPS}
        self._children: dict[str, Any] = {}
        self._given = Given()
        self.found: list[Mistake] = []
        self._text = text

    def read_groups(self, node: Any, top: bool = False) -> None:
        """Read the groups of the file, or those of `children`."""
        for name, key, value in self._entries(node):
            if top and self._text[value.start_mark.index :].startswith("&"):
                continue  # an anchor: a block that others refer to
            is_mapping = isinstance(value, yaml.MappingNode)
            if top and name not in GROUPS and (name in VARIABLES or (not is_mapping and value.tag != _NULL)):
                self._say(
                    key, f"has {name}, which is not a group", "put variables into group_vars/all beside the inventory"
                )
                return
            if is_mapping:
                self._known.add(name)
                self._read_group(name, value)
            elif value.tag != _NULL:
                self._say(
                    key, f"has no sections in the group {name}", f"write hosts: under {name}, and the hosts under that"
                )

    def _read_group(self, group: str, node: Any) -> None:
        for name, key, value in self._entries(node):
            if name not in SECTIONS:
                self._say(
                    key,
                    f"has {name} directly in the group {group}",
                    f"put it under hosts:, children: or vars: of {group}",
                )
                return
            if isinstance(value, yaml.SequenceNode):
                first = value.value[0] if value.value else key
                example = first.value[0][0].value if isinstance(first, yaml.MappingNode) else first.value
                fix = f"write {example}: with a colon and without a dash, and so every name"
                self._say(key, f"has a list in {name} of the group {group}", fix)
            elif isinstance(value, yaml.ScalarNode):
                if value.tag != _NULL:
                    self._check_name(value)  # a single name needs no colon
            elif name == "children":
                self.read_groups(value)
                if group in GROUPS:
                    self._children.update((str(key.value), key) for key, _value in value.value)
            elif name == "hosts":
                self._read_hosts(value)
            else:
                for key, inner in value.value:
                    if key.value in ("hosts", "children") and isinstance(inner, yaml.MappingNode):
                        self._say(key, f"has {key.value}: among variables", "indent it like vars:")

    def check_children(self) -> None:
        """A child without hosts is valid, but may be meant as a host."""
        for name, key in self._children.items():
            if name not in self._known:
                fix = f"write a host under hosts:, and an empty group as {name}: {{hosts: {{}}}}"
                wrong = f"has {name} under children:, which is a group without hosts"
                self.found.append(Mistake(key.start_mark.line + 1, wrong, fix, "0126"))

    def _read_hosts(self, node: Any) -> None:
        for name, key, value in self._entries(node):
            if name in SECTIONS:
                self._say(key, f"has {name}: among hosts", "indent it like hosts:")
            elif name in VARIABLES or name.startswith("ansible_"):
                self._say(
                    key, f"has the variable {name} among hosts", "indent it below its host, or put it under vars:"
                )
            elif value.value and value.tag != _NULL and not isinstance(value, yaml.MappingNode):
                self._say(key, f"has a bare value for the host {name}", f"write {name}: {{ansible_host: ADDRESS}}")
            elif isinstance(value, yaml.MappingNode):
                for inner, one in value.value:
                    if isinstance(one, yaml.ScalarNode):
                        line = inner.start_mark.line + 1
                        self.found += self._given.again(name, str(inner.value), str(one.value), line)

    def _entries(self, node: Any) -> list[tuple[str, Any, Any]]:
        """Names with their keys and values; of equal names only the last counts."""
        known: set[str] = set()
        for key, _value in node.value:
            if key.tag == _TEXT and key.value in known:
                self._say(key, f"has {key.value} for the second time, and only this one counts", "join the two")
            known.add(str(key.value))
        self.loader.flatten_mapping(node)  # follows `<<`
        for key, _value in node.value:
            self._check_name(key)
        return [(str(key.value), key, value) for key, value in node.value]

    def _check_name(self, key: Any) -> None:
        if key.tag != _TEXT:
            self._say(
                key, f"has the name {key.value}, which YAML takes for a number or for yes or no", "put it in quotes"
            )
        elif len(str(key.value).split()) > 1:
            self._say(key, f"has blanks in the name {key.value.split()[0]}", "write one name with a colon on each line")

    def _say(self, node: Any, wrong: str, fix: str) -> None:
        self.found.append(Mistake(node.start_mark.line + 1, wrong, fix))
