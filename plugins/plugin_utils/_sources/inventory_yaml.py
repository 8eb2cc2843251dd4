# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Mistakes in a YAML inventory, most of which Ansible skips silently. Messages show no values: they may be secrets."""

from collections.abc import Collection

import yaml
from ansible.module_utils.common.yaml import SafeLoader
from yaml import MappingNode, Node, SequenceNode

from .._inventory.model import SkippedSource
from .._inventory.variables import GROUPS, VARIABLES
from . import inventory_parser, limits, lookalikes
from .inventory_ini import HostValues

_SECTIONS = ("hosts", "children", "vars")
_NULL, _STRING = "tag:yaml.org,2002:null", "tag:yaml.org,2002:str"


def problems(path: str, text: str, defined_groups: Collection[str]) -> list[SkippedSource]:
    """All problems, ordered by line. `defined_groups` are the groups already known to be defined."""
    if text.lstrip().startswith("{"):  # JSON may be indented with tabs, YAML may not
        text = text.replace("\t", " ")
    if limit := limits.of_yaml(text):
        return [SkippedSource(path, 0, limit, limits.FIX)]
    try:
        root = yaml.compose(text, SafeLoader)
    except (yaml.YAMLError, UnicodeError) as error:
        cause = lookalikes.cause_of_syntax_error(text)
        return [cause.in_file(path) if cause else inventory_parser.describe(path, error)]
    if not isinstance(root, MappingNode):
        return [SkippedSource(path, 0, "is not an inventory: it has no groups", "pass the file that lists your hosts")]
    if any(key.value == "plugin" for key, _value in root.value):
        return []
    checker = _Checker(path, text, defined_groups)
    try:
        checker.check_groups(root, is_top_level=True)
    except yaml.YAMLError as error:  # a merge key without a mapping
        return [inventory_parser.describe(path, error)]
    checker.check_children()
    return sorted(checker.problems)


class _Checker:
    """Walks through the groups as Ansible's yaml plugin does."""

    def __init__(self, path: str, text: str, defined_groups: Collection[str]) -> None:
        self._path, self._text = path, text
        self._defined_groups = {*defined_groups, *GROUPS}
        self._children: dict[str, Node] = {}
        self._host_values = HostValues(path)
        self.problems: list[SkippedSource] = []

    def check_groups(self, node: MappingNode, is_top_level: bool = False) -> None:
        """Check the groups of the file, or of a `children` section."""
        for name, key, value in self._entries(node):
            if is_top_level and self._text.startswith("&", value.start_mark.index):
                continue  # a YAML anchor that other entries refer to
            is_scalar_or_list = not isinstance(value, MappingNode) and value.tag != _NULL
            if is_top_level and name not in GROUPS and (name in VARIABLES or is_scalar_or_list):
                self._add(key, f"the top-level key {name} is not a group", "move variables to group_vars/all")
                return
            if is_scalar_or_list:
                self._add(key, f"group {name} has no 'hosts' section", f"list the hosts of {name} under 'hosts'")
            elif isinstance(value, MappingNode):
                self._defined_groups.add(name)
                self._check_group(name, value)

    def check_children(self) -> None:
        """Warn about child groups without hosts. They are valid, but are often misplaced hosts."""
        for name, key in self._children.items():
            if name not in self._defined_groups:
                fix = (
                    "if it is a host, move it under 'hosts'; "
                    f"otherwise define the empty group as {name}: {{hosts: {{}}}}"
                )
                self._add(
                    key, f"{name} is listed under 'children', so Ansible reads it as an empty group", fix, "W0126"
                )

    def _check_group(self, group: str, node: MappingNode) -> None:
        for name, key, value in self._entries(node):
            if name not in _SECTIONS:
                self._add(
                    key, f"group {group} has the unexpected key {name}", "move it under 'hosts', 'children' or 'vars'"
                )
                return
            if isinstance(value, SequenceNode):
                self._add(
                    key,
                    f"'{name}' of group {group} is a list, not a mapping",
                    "write each entry as 'NAME:', without a dash",
                )
            elif not isinstance(value, MappingNode):
                if value.tag != _NULL:
                    self._check_name(value)  # a single name needs no colon
            elif name == "children":
                self.check_groups(value)
                if group in GROUPS:
                    self._children.update((str(child.value), child) for child, _value in value.value)
            elif name == "hosts":
                self._check_hosts(value)
            else:
                for variable, variable_value in value.value:
                    if variable.value in ("hosts", "children") and isinstance(variable_value, MappingNode):
                        self._add(
                            variable,
                            f"'{variable.value}' is nested under 'vars'",
                            "indent it to the same level as 'vars'",
                        )

    def _check_hosts(self, node: MappingNode) -> None:
        for name, key, value in self._entries(node):
            if name in _SECTIONS or name in VARIABLES or name.startswith("ansible_"):
                self._add(
                    key, f"{name} is listed under 'hosts', so Ansible reads it as a host", "correct its indentation"
                )
            elif isinstance(value, MappingNode):
                for variable, child in value.value:
                    if isinstance(child, yaml.ScalarNode):
                        line = variable.start_mark.line + 1
                        self.problems += self._host_values.conflict(name, str(variable.value), child.value, line)
            elif value.value and value.tag != _NULL:
                self._add(
                    key,
                    f"the value of host {name} is not a mapping of variables",
                    f"use {name}: {{ansible_host: ADDRESS}}",
                )

    def _entries(self, node: MappingNode) -> list[tuple[str, Node, Node]]:
        """The name, key and value of each entry, with merge keys (`<<`) resolved."""
        names: set[str] = set()
        for key, _value in node.value:
            if key.tag == _STRING and key.value in names:
                self._add(key, f"repeats the key {key.value}, and Ansible uses only the last one", "merge the two")
            names.add(str(key.value))
        yaml.constructor.SafeConstructor().flatten_mapping(node)
        for key, _value in node.value:
            self._check_name(key)
        return [(str(key.value), key, value) for key, value in node.value]

    def _check_name(self, key: Node) -> None:
        if key.tag != _STRING:
            self._add(key, f"YAML does not read the name {key.value} as a string", "put it in quotes")
        elif len(key.value.split()) > 1:
            self._add(
                key,
                f"the name that starts with {key.value.split()[0]} contains a space",
                "put each name on its own line, followed by a colon",
            )

    def _add(self, node: Node, message: str, fix: str, code: str = "E0118") -> None:
        self.problems.append(SkippedSource(self._path, node.start_mark.line + 1, message, fix, code=code))
