# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds variables that Ansible passes over without a word, because of the name or the place of their file."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..module_utils.inventory.model import ALWAYS, IF_CLUSTER_IS_NEW, UNLESS_CLUSTER_EXISTS, Unread

_COPY = re.compile(r"~$|\.(bak|old|orig|save|swp|example|sample|dist|j2)$")
_VARIANT = re.compile(r"\.(ya?ml|json)[._-](?!txt$)")  # editors on Windows append .txt
_FOLDER = re.compile(r"(group|host)s?[-_]?vars?(\.ya?ml)?")  # and what it is taken for
_OURS = re.compile(r"^(kube_\w+)\s*[:=]", re.MULTILINE)


def find(task_vars: Mapping[str, Any], loader: Any, sources: Sequence[str]) -> Iterator[Unread]:
    """Files with settings of this collection that a group or host was to get, and gets from nowhere else."""
    hostvars = task_vars["hostvars"]
    beside = {path if os.path.isdir(path) else os.path.dirname(path) for path in sources if os.path.exists(path)}
    # Of a folder with many inventories, Ansible reads all of these, but only the variables at its top.
    read = {os.path.dirname(path) for path in hostvars._inventory._inventory.processed_sources if path}
    deeper = read - {*beside, ""}  # a list of hosts has no folder
    # Beside ansible.cfg or a folder above the inventory, they may be for others, unless this one has no version.
    above = {folder for path in beside for folder in (os.getcwd(), os.path.dirname(path))} - beside - deeper
    owners = {"group_vars": task_vars["groups"], "host_vars": {host: [host] for host in task_vars["groups"]["all"]}}
    for top in sorted(path for folder in beside | deeper | above for path in Path(folder).glob("[gh]*")):
        folder, name = os.path.split(top)
        alike = _FOLDER.fullmatch(name)
        kind = f"{alike[1]}_vars" if alike else ""
        for file, owner in _files(top, owners[kind]) if kind else ():
            if folder in beside and name == kind and str(file) in loader.find_vars_files(str(top), owner):
                continue
            lost = set(_OURS.findall(file.read_text(encoding="utf-8", errors="replace")))
            for host in owners[kind][owner][:1]:
                lost.difference_update(hostvars.raw_get(host))
            if lost and (folder not in above or "kube_version" in lost):
                why, fix = "its place", f"name {folder} with -i"
                if folder in above:
                    fix = f"move {kind} into {min(beside)}"
                if folder in beside:
                    # A folder of the owner's name hides the file OWNER.yml beside it.
                    inside = f"/{file.name.partition('.')[0]}" if os.path.isdir(os.path.join(top, owner)) else ""
                    why, fix = "its name", f"write that into {kind}/{owner}{inside}.yml"
                if name != kind and top.is_dir():
                    why, fix = "its folder's name", f"rename {name} to {kind}"
                wrong = f"is not read by Ansible because of {why}, and sets {', '.join(sorted(lost))}"
                yield Unread(str(file), 0, wrong, fix, code="0916", blocks=_blocks(file, lost))


def _blocks(file: Path, lost: set[str]) -> str:
    """No cluster was built without a version. A name such as all.yml.prod is often a variant that is off on purpose."""
    if "kube_version" in lost:
        return ALWAYS
    return IF_CLUSTER_IS_NEW if _VARIANT.search(file.name) else UNLESS_CLUSTER_EXISTS


def _files(top: Path, owners: Mapping[str, list[str]]) -> Iterator[tuple[Path, str]]:
    """The files, each with the group or host it is named after. Copies that people and editors keep do not count."""
    if top.is_file():
        yield from ((top, name) for name in owners if name == "all")
    for entry in sorted(top.iterdir()) if top.is_dir() else ():
        owner = next((name for name in (entry.name, entry.stem, Path(entry.stem).stem) if owners.get(name)), "")
        for file in sorted(entry.rglob("*")) if entry.is_dir() else [entry]:
            if owner and file.is_file() and not file.name.startswith(".") and not _COPY.search(file.name):
                yield file, owner
