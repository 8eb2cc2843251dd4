# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the inventory of an adopted cluster on the controller."""

import json
import os
import re
from collections.abc import Mapping

import yaml

from ...module_utils._core.disk import Disk
from ...module_utils._core.errors import QuorumError
from ...module_utils._host import files
from .description import FILES, Description

#: The variables that are copied from the old inventory. Passwords are not, because they may be encrypted there.
CONNECTION = re.compile(
    r"ansible_((ssh_)?(host|port|user|private_key_file|pipelining)|(ssh|scp|sftp)(_common|_extra)?_args"
    r"|connection|python_interpreter|control_path_dir|become(_method|_user|_flags|_exe)?)"
)
_OWN_TEMPLATE = re.compile(re.escape(FILES) + r"[\w./-]+")


class _Dumper(yaml.SafeDumper):
    """Keeps Ansible from evaluating text that comes from the cluster."""

    def represent_text(self, text: str) -> yaml.ScalarNode:
        is_unsafe = re.search(r"\{[{%#]|^#jinja2", text) and not _OWN_TEMPLATE.fullmatch(text)
        tag = "!unsafe" if is_unsafe else "tag:yaml.org,2002:str"
        return self.represent_scalar(tag, text, "|" if "\n" in text else None)


_Dumper.add_representer(str, _Dumper.represent_text)


def _dump(data: object) -> str:
    plain = json.loads(json.dumps(data))  # without Ansible's subclasses of str
    return "# Written by adopt.yml --check.\n---\n" + yaml.dump(plain, Dumper=_Dumper, sort_keys=False, width=120)


def render(description: Description, connections: Mapping[str, Mapping[str, object]]) -> dict[str, str]:
    """The text of each file by its relative path. `connections` has each host's connection variables."""
    first = next(iter(connections.values())).items()
    shared = {
        key: value
        for key, value in first
        if not key.endswith("_host") and all(own.get(key) == value for own in connections.values())
    }
    hosts = {host: {key: own[key] for key in own if key not in shared} for host, own in connections.items()}
    groups = {
        name: {"hosts": {host: dict[str, object]() for host in members}} for name, members in description.groups.items()
    }
    return {
        ".gitignore": "# These contain keys.\n/files/\n/backups/\n*.kubeconfig\n",
        "hosts.yml": _dump({"all": {"hosts": hosts, "vars": shared, "children": groups}}),
        "group_vars/all/cluster.yml": _dump(description.variables),
        **{f"host_vars/{host}.yml": _dump(own) for host, own in description.host_variables.items()},
        **{f"files{src.removeprefix(FILES)}": text for src, text in description.files.items()},
    }


def write(directory: str, texts: Mapping[str, str]) -> None:
    """Write files that only their owner can read. If one exists with other content, write none."""
    disk, fix = Disk(directory), "choose another directory with -e adopt_directory=PATH"
    for name, text in texts.items():
        if ".." in name.split("/") or (disk.exists(name) and disk.read(name) != text):
            raise QuorumError("E2972", f"{disk.path(name)} would be overwritten", f"delete it, or {fix}")
    try:
        for name, text in texts.items():
            files.replace(disk.path(name), text.encode(errors="surrogateescape"), lambda new: os.chmod(new, 0o600))
    except OSError as error:
        raise QuorumError("E2972", f"{directory} cannot be written: {error.strerror}", fix) from error
