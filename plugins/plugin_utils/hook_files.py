# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects the task files of kube_hooks, so that a broken one is reported before a node is drained."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from ..module_utils.inventory import hooks
from ..module_utils.inventory.model import Source


def unusable(values: Iterable[Mapping[str, object]], loader: DataLoader) -> dict[str, Source]:
    """The files in the variables of these hosts that Ansible could not include, by path."""
    paths = {str(path) for variables in values for _point, path in hooks.entries(variables.get(hooks.VARIABLE))}
    return {path: Source(problem=problem) for path in paths if (problem := _problem(path, loader))}


def _problem(path: str, loader: DataLoader) -> str:
    if not (os.path.isabs(path) and os.path.isfile(path)):
        return "is not the absolute path of a file on the controller"
    try:
        tasks = loader.load_from_file(path, cache="none") or []
    except AnsibleError:  # its message may quote a secret
        return "cannot be read as YAML"
    if not isinstance(tasks, list) or not all(isinstance(task, Mapping) for task in tasks):
        return "is not a list of tasks"
    return "is a playbook, not a list of tasks" if any("hosts" in task for task in tasks) else ""
