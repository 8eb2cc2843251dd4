# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds files in group_vars and host_vars that Ansible cannot parse. Ansible's error omits the file and line."""

import os
import re
from collections.abc import Iterator, Mapping

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from .._inventory.model import UNLESS_CLUSTER_EXISTS, SkippedSource
from . import file_sources, inventory_parser, limits, lookalikes
from .ansible_types import TaskVars

# Only unindented lines, because an indented one may be part of a block scalar.
_WRONG_SEPARATOR = re.compile(r"[A-Za-z_]\w*( *= *[^=\s]|:[!-~])")


def find(task_vars: TaskVars, loader: DataLoader) -> Iterator[SkippedSource]:
    """The variable files that Ansible would fail to load, or that exceed a limit."""
    for path, name in _variable_files(task_vars, loader):
        if limit := file_sources.exceeded_limit(path, loader):
            yield SkippedSource(name, 0, limit, limits.FIX)
            continue
        try:
            content = loader.load_from_file(path, cache="none")
        except AnsibleError as error:
            if isinstance(error.__cause__, UnicodeError):
                yield inventory_parser.describe(name, error)
            elif isinstance(error.__cause__, yaml.YAMLError):
                text = loader.get_text_file_contents(path)
                cause = lookalikes.cause_of_syntax_error(text)
                yield _typo(name, text, cause) or inventory_parser.describe(name, error)
            else:
                yield SkippedSource(
                    name,
                    0,
                    "cannot be opened",
                    "make it readable, or pass the right vault password with --ask-vault-pass",
                )
        else:
            if content and not isinstance(content, Mapping):
                # Without a single valid key, the file is one string.
                text = loader.get_text_file_contents(path)
                problem, fix = "is not a dictionary of variables", "use NAME: VALUE lines without a dash"
                yield _typo(name, text, next(lookalikes.find(text), None)) or SkippedSource(name, 0, problem, fix)


def _typo(name: str, text: str, lookalike: lookalikes.Lookalike | None) -> SkippedSource | None:
    """YAML reads a line with a wrong separator as the start of a string, and fails only at the next key."""
    if lookalike:
        return lookalike.in_file(name)
    for number, line in enumerate(text.splitlines(), 1):
        if _WRONG_SEPARATOR.match(line):
            return SkippedSource(name, number, "is not a NAME: VALUE line", "put a colon and a space after the name")
    return None


def invisible_characters(task_vars: TaskVars, loader: DataLoader) -> Iterator[SkippedSource]:
    """Lines on which a Unicode space, used in place of an ASCII one, has become part of a variable's name."""
    for path, name in _variable_files(task_vars, loader):
        try:
            content = loader.load_from_file(path, unsafe=True, trusted_as_template=True)  # from Ansible's cache
        except AnsibleError:  # only possible for a group without hosts, whose files Ansible does not load
            continue
        if not isinstance(content, Mapping) or all(str(key).isprintable() for key in content):
            continue
        for found in lookalikes.find(loader.get_text_file_contents(path)):
            yield found.in_file(name)._replace(blocks=UNLESS_CLUSTER_EXISTS)


def _variable_files(task_vars: TaskVars, loader: DataLoader) -> Iterator[tuple[str, str]]:
    """Each variable file that applies to a group or host: its path, and its name for messages."""
    sources = [str(source) for source in task_vars.get("ansible_inventory_sources") or () if os.path.exists(source)]
    directories = [source if os.path.isdir(source) else os.path.dirname(source) for source in sources]
    groups = task_vars.get("groups", {})
    for directory in dict.fromkeys(map(os.path.realpath, [*directories, task_vars["playbook_dir"]])):
        for kind, owners in (("group_vars", groups), ("host_vars", groups.get("all", ()))):
            root = os.path.join(directory, kind)
            for owner in owners if os.path.isdir(root) else ():
                yield from ((path, os.path.relpath(path, directory)) for path in loader.find_vars_files(root, owner))
