# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds variable files that Ansible silently ignores because of their name or location."""

import os
import re
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path

from ansible import context
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from .._inventory.model import ALWAYS, IF_CLUSTER_IS_NEW, UNLESS_CLUSTER_EXISTS, SkippedSource
from .._inventory.variables import GROUPS, VARIABLES
from .ansible_types import TaskVars
from .play_variables import VariablesOf

_BACKUP_COPY = re.compile(r"~$|\.(bak|old|orig|save|swp|example|sample|dist|j2)$")
_VARIANT = re.compile(r"\.(ya?ml|json)[._-](?!txt$)")  # all.yml.prod, but not the .txt that Windows editors append
_VARS_DIRECTORY = re.compile(r"(group|host)s?[-_]?vars?(\.ya?ml)?")  # including misspellings
_KUBE_VARIABLE = re.compile(r"^(kube_\w+)\s*[:=]", re.MULTILINE)


def find(
    task_vars: TaskVars,
    loader: DataLoader,
    sources: Collection[str],
    parsed: Collection[str],
    variables_of: VariablesOf,
) -> Iterator[SkippedSource]:
    """Ignored files that set kube_* variables which are not set anywhere else for their group or host."""
    searched = {path if os.path.isdir(path) else os.path.dirname(path) for path in sources if os.path.exists(path)}
    # In an inventory directory Ansible parses subdirectories too, but only reads the variables at the top.
    nested = {os.path.dirname(path) for path in parsed} - {*searched, ""}
    # Files in the working or parent directory may be for other inventories. Report them only if they set kube_version.
    outer = {parent for path in searched for parent in (os.getcwd(), os.path.dirname(path))} - searched - nested
    owners = {"group_vars": task_vars["groups"], "host_vars": {host: [host] for host in task_vars["groups"]["all"]}}
    for vars_path in sorted(path for directory in searched | nested | outer for path in Path(directory).glob("[gh]*")):
        directory, name = os.path.split(vars_path)
        match = _VARS_DIRECTORY.fullmatch(name)
        kind = f"{match[1]}_vars" if match else ""
        for file, owner in _files(vars_path, owners[kind]) if kind else ():
            if directory in searched and name == kind and str(file) in loader.find_vars_files(str(vars_path), owner):
                continue
            missing = set(_KUBE_VARIABLE.findall(file.read_text(encoding="utf-8", errors="replace")))
            for host in owners[kind][owner][:1]:
                missing.difference_update(variables_of(host))
            if not missing or (directory in outer and "kube_version" not in missing):
                continue
            if name != kind and vars_path.is_dir():
                fix = f"rename {name} to {kind}"
            elif directory in searched:  # a directory OWNER hides the file OWNER.yml next to it
                suffix = f"/{file.name.partition('.')[0]}" if (vars_path / owner).is_dir() else ""
                fix = f"move its content to {kind}/{owner}{suffix}.yml"
            else:
                fix = f"move {kind} into {min(searched)}" if directory in outer else f"pass {directory} with -i"
            message = f"sets {', '.join(sorted(missing))}, but Ansible ignores the file because of its name or location"
            # A file such as all.yml.prod is often disabled on purpose, but kube_version is always required.
            blocks = IF_CLUSTER_IS_NEW if _VARIANT.search(file.name) else UNLESS_CLUSTER_EXISTS
            yield SkippedSource(
                str(file), 0, message, fix, code="E0916", blocks=ALWAYS if "kube_version" in missing else blocks
            )


def next_to_playbook(
    task_vars: TaskVars, loader: DataLoader, sources: Collection[str], variables_of: VariablesOf
) -> Iterator[SkippedSource]:
    """Settings in group_vars and host_vars next to the user's playbook, which the playbooks it imports do not get."""
    playbooks = [Path(path).absolute() for path in context.CLIARGS.get("args") or () if os.path.isfile(path)]
    loaded = [path if path.is_dir() else path.parent for path in map(Path, sources) if path.exists()]
    groups = task_vars["groups"]
    cluster = {host for group in GROUPS for host in groups.get(group, ())}
    for directory in dict.fromkeys(playbook.parent for playbook in playbooks):
        for kind, owners in (("group_vars", groups), ("host_vars", {host: [host] for host in cluster})):
            if any((directory / kind).resolve() == (other / kind).resolve() for other in loaded):
                continue
            for file, owner in _files(directory / kind, owners):
                hosts = [host for host in owners[owner] if host in cluster]
                if lost := _lost_settings(file, directory, hosts, loader, variables_of):
                    message = (
                        f"sets {', '.join(lost)}, but is next to your playbook, "
                        "and Ansible does not load it for an imported playbook"
                    )
                    fix = "move these variables into the inventory, or into the vars of import_playbook"
                    lacks_version = "kube_version" in lost and "kube_version" not in variables_of(hosts[0])
                    blocks = ALWAYS if lacks_version else UNLESS_CLUSTER_EXISTS
                    yield SkippedSource(str(file), 0, message, fix, code="E0916", blocks=blocks)


def _lost_settings(
    file: Path, directory: Path, hosts: Collection[str], loader: DataLoader, variables_of: VariablesOf
) -> list[str]:
    """The file's settings that would have another value on one of the hosts if this play were in `directory`."""
    try:
        content = loader.load_from_file(str(file), cache="none")
        names = sorted(VARIABLES.keys() & content.keys()) if isinstance(content, Mapping) else []
        for host in hosts if names else ():
            actual, basedir = variables_of(host), loader.get_basedir()
            loader.set_basedir(str(directory))
            try:
                intended = variables_of(host)
            finally:
                loader.set_basedir(basedir)
            lost = [name for name in names if intended.get(name) != actual.get(name)]
            if lost and lost != ["kube_own_variables"]:
                return lost
    except AnsibleError:  # it may be encrypted for other playbooks, with a password that this run does not have
        pass
    return []


def _files(vars_path: Path, owners: Mapping[str, list[str]]) -> Iterator[tuple[Path, str]]:
    """Each file with the group or host that it is named after. Backup copies are skipped."""
    if vars_path.is_file():
        yield from ((vars_path, name) for name in owners if name == "all")
    for entry in sorted(vars_path.iterdir()) if vars_path.is_dir() else ():
        owner = next((name for name in (entry.name, entry.stem, Path(entry.stem).stem) if owners.get(name)), "")
        for file in sorted(entry.rglob("*")) if entry.is_dir() else [entry]:
            if owner and file.is_file() and not file.name.startswith(".") and not _BACKUP_COPY.search(file.name):
                yield file, owner
