# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects the task files of kube_hooks, so that a broken one is reported before a node is drained."""

import os
from collections.abc import Iterable, Iterator, Mapping

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.handler import Handler
from ansible.plugins.loader import action_loader, module_loader

from .._inventory import hooks
from .._inventory.model import Source
from . import file_sources

_SECTIONS = ("block", "rescue", "always")
_KEYWORDS = {*Handler.fattributes, "local_action", "static"}
# Hooks are included by a role of this collection, so Ansible looks for short names there too.
_COLLECTIONS = ["quorum.kubernetes", "ansible.legacy"]


def unusable(values: Iterable[Mapping[str, object]], loader: DataLoader) -> dict[str, Source]:
    """The files in the variables of these hosts that Ansible could not include, by path."""
    paths = {str(path) for variables in values for _point, path in hooks.entries(variables.get(hooks.VARIABLE))}
    return {path: source for path in paths if (source := _inspect(path, loader, set())) != Source()}


def _inspect(path: str, loader: DataLoader, seen: set[str]) -> Source:
    if not (os.path.isabs(path) and os.path.isfile(path)):
        return Source(problem="is not the absolute path of a file on the controller")
    if limit := file_sources.exceeded_limit(path, loader):
        return Source(problem=limit)
    try:
        tasks = loader.load_from_file(path, cache="none") or []
    except AnsibleError:  # its message may quote a secret
        return Source(problem="cannot be read as YAML")
    if not isinstance(tasks, list) or not all(isinstance(task, Mapping) for task in tasks):
        return Source(problem="is not a list of tasks")
    if any("hosts" in task or "import_playbook" in map(_short_name, task) for task in tasks):
        return Source(problem="is a playbook, not a list of tasks")
    seen.add(os.path.normpath(path))
    unresolved: list[str] = []
    for name, arguments, always_runs in _actions(tasks, always_runs=True):
        if not _is_installed(name):
            unresolved.append(name)
        elif _short_name(name) == "import_tasks" or (_short_name(name) == "include_tasks" and always_runs):
            file = arguments.get("file") if isinstance(arguments, Mapping) else arguments
            included = os.path.normpath(os.path.join(os.path.dirname(path), str(file)))
            unresolved += () if included in seen else _inspect(included, loader, seen).unresolved
    return Source(unresolved=tuple(dict.fromkeys(unresolved)))


def _short_name(key: object) -> str:
    return str(key).removeprefix("ansible.builtin.")


def _actions(tasks: object, always_runs: bool) -> Iterator[tuple[str, object, bool]]:
    """Each key that must be a module, its arguments, and whether its task runs unconditionally."""
    for task in tasks if isinstance(tasks, list) else ():
        if not isinstance(task, Mapping) or "collections" in task:  # that keyword changes how names resolve
            continue
        runs = always_runs and not any(key in ("when", "tags", "loop") or str(key).startswith("with_") for key in task)
        for key, value in task.items():
            if key in _SECTIONS:
                yield from _actions(value, runs and key != "rescue")
            elif key not in _KEYWORDS and not str(key).startswith("with_"):
                yield str(key), value, runs


def _is_installed(name: str) -> bool:
    try:
        return any(
            one.find_plugin_with_context(name, collection_list=_COLLECTIONS).resolved
            for one in (module_loader, action_loader)
        )
    except AnsibleError:  # the module was removed from its collection
        return False
