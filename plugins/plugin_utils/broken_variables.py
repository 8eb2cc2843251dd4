# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds files of variables that Ansible cannot read. It ends there, and its error names neither file nor line."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from typing import Any

import yaml
from ansible.errors import AnsibleError

from ..module_utils.inventory.model import UNLESS_CLUSTER_EXISTS, Unread
from . import inventory_encoding, inventory_yaml


def find(variables: Mapping[str, Any], loader: Any) -> Iterator[Unread]:
    """What Ansible cannot read in the files of variables."""
    for path, shown in files(variables, loader):
        yield from (one._replace(file=shown) for one in _mistakes(path, loader))


def misread_names(variables: Mapping[str, Any], loader: Any) -> Iterator[Unread]:
    """Lines that Ansible reads without an error, but with an invisible character as a part of a variable's name."""
    for path, shown in files(variables, loader):
        try:
            content = loader.load_from_file(path, unsafe=True, trusted_as_template=True)  # from Ansible's cache
        except AnsibleError:  # of a group without hosts, or else the run would have ended
            continue
        if isinstance(content, Mapping) and not all(str(name).isprintable() for name in content):
            found = inventory_yaml.false_syntax(loader.get_text_file_contents(path))
            yield from (one._replace(blocks=UNLESS_CLUSTER_EXISTS).of(shown) for one in found)


def files(variables: Mapping[str, Any], loader: Any) -> Iterator[tuple[str, str]]:
    """Each file in group_vars and host_vars that a group or host would get, and its name for messages."""
    sources = [str(source) for source in variables.get("ansible_inventory_sources") or () if os.path.exists(source)]
    folders = [source if os.path.isdir(source) else os.path.dirname(source) for source in sources]
    groups = variables.get("groups", {})
    for folder in dict.fromkeys(map(os.path.realpath, [*folders, variables["playbook_dir"]])):
        for kind, owners in (("group_vars", groups), ("host_vars", groups.get("all", ()))):
            top = os.path.join(folder, kind)
            for owner in owners if os.path.isdir(top) else ():
                yield from ((path, os.path.relpath(path, folder)) for path in loader.find_vars_files(top, owner))


def _mistakes(path: str, loader: Any) -> Iterator[Unread]:
    try:
        content = loader.load_from_file(path, cache="none")
    except AnsibleError as error:
        if encoding := inventory_encoding.mistake(path):
            yield encoding
        elif isinstance(error.__cause__, yaml.YAMLError):
            yield inventory_yaml.broken(loader.get_text_file_contents(path), error.__cause__).of(path)
        else:
            yield Unread(path, 0, "cannot be opened", "let your user read it, or give the vault's password")
        return
    if content and not isinstance(content, Mapping):
        what = "a list" if isinstance(content, list) else "text"
        other = Unread(path, 0, f"has {what} instead of variables", "write each one as NAME: VALUE, without a dash")
        yield next((one.of(path) for one in inventory_yaml.false_syntax(loader.get_text_file_contents(path))), other)
