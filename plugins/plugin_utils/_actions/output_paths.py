# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds where a run will write kubeconfigs and backups on the controller, and whether they are safe there."""

import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from .._checks import scope
from .._checks.context import BUILD, RESTORE, UPGRADE
from .._inventory.model import Deferred, Output, RawInventory
from .._sources.inventory_reader import DEFAULTS
from .._sources.play_variables import COLLECTION, VariablesOf
from . import kubeconfig_files


class _Target(NamedTuple):
    directory: str  # in roles/; its main.yml defines the role variable
    role_variable: str  # holds the effective path
    setting: str
    is_file: bool


_ADMIN = _Target("decisions/vars", "__quorum_kubeconfig_path", "kube_kubeconfig_path", True)
_PERSONAL = _Target("kubeconfig/defaults", "kubeconfig_user_directory", "kube_kubeconfig_path", False)
_BACKUPS = _Target("backup/defaults", "backup_fetch_directory", "kube_backup_fetch_directory", False)
_TARGETS: dict[str, tuple[_Target, ...]] = {
    **dict.fromkeys((BUILD, UPGRADE, RESTORE, "patch", "renew_certs"), (_ADMIN,)),
    scope.INVENTORY: (_ADMIN, _BACKUPS),
    scope.ADOPT: (_ADMIN, _BACKUPS),
    scope.ROTATE: (_ADMIN, _BACKUPS),
    "backup": (_BACKUPS,),
    "kubeconfig": (_PERSONAL,),
}
_JOB_DIRECTORY = "/runner"  # in the containers that ansible-runner starts for AWX and ansible-navigator


def find(
    raw: RawInventory, operation: str, variables_of: VariablesOf, templar: Templar, loader: DataLoader
) -> tuple[Output, ...]:
    """The operation's outputs, with the paths that the roles will use on the first control plane."""
    return tuple(
        output
        for host in raw.groups.get("kube_control_plane", [])[:1]
        for output in _outputs(raw.values[host], operation, variables_of(host), templar, loader)
        if not raw.occupied.get(output.path)  # reported as E0914
    )


def deferred(outputs: tuple[Output, ...], operation: str) -> Deferred:
    """What later tasks need to know about the outputs."""
    result = Deferred()
    for output in outputs:
        if output.variable == _ADMIN.setting and output.path and operation in (BUILD, scope.ROTATE):
            result["kubeconfig"] = kubeconfig_files.inspect(Path(os.path.expanduser(output.path)))
        elif output.variable == _BACKUPS.setting and operation == "backup":
            result["backup_deleted_with"] = output.deleted_with
    return result


def _outputs(
    settings: Mapping[str, object],
    operation: str,
    variables: Mapping[str, object],
    templar: Templar,
    loader: DataLoader,
) -> Iterator[Output]:
    for target in _TARGETS.get(operation, ()):
        if target == _PERSONAL and not _issues_kubeconfig(settings):
            continue
        # A backup is still taken, and a cluster still restored, if only the copy on the controller fails.
        is_required = target != _BACKUPS and operation not in (RESTORE, scope.INVENTORY)
        is_default = target.setting not in variables and target.role_variable not in variables
        if is_default and not variables.get("inventory_dir"):
            problem = "has no default, because the hosts come from add_host or a host list, not from an inventory file"
            yield Output(target.setting, "", problem, is_required)
        elif text := _render(target, variables, templar, loader):
            path = Path(os.path.realpath(os.path.expanduser(text)))
            problem = obstacle(path.parent if target.is_file else path)
            if target.is_file and os.path.isdir(path):
                problem = "is a directory"
            has_other_copy = target == _BACKUPS and settings.get("kube_backup_repository")
            may_vanish = operation != scope.INVENTORY and not has_other_copy
            deleted_with = _deleted_with(path, is_default, variables) if may_vanish else ""
            # An existing kubeconfig is only written if it is out of date.
            yield Output(target.setting, text, problem, is_required and not os.path.isfile(path), deleted_with)


def _issues_kubeconfig(settings: Mapping[str, object]) -> bool:
    return bool(settings.get("kube_user_role")) and not boolean(str(settings.get("kube_user_revoke")), strict=False)


def _render(target: _Target, variables: Mapping[str, object], templar: Templar, loader: DataLoader) -> str:
    """The path as the role computes it; "" if it depends on facts or on an invalid setting."""
    file = COLLECTION / "roles" / target.directory / "main.yml"
    available = {
        **DEFAULTS,
        **loader.load_from_file(str(file), trusted_as_template=True),
        **variables,
    }
    try:
        path = templar.copy_with_new_env(available_variables=available).template(available[target.role_variable])
    except AnsibleError:
        return ""
    return path if isinstance(path, str) and "\0" not in path else ""


def obstacle(directory: Path) -> str:
    """Why no file can be written in this absolute directory, which is created if it is missing; "" if one can."""
    existing = next(path for path in (directory, *directory.parents) if os.path.lexists(path))
    if not os.path.isdir(existing):
        return f"cannot be written, because {existing} is not a directory"
    return "" if os.access(existing, os.W_OK | os.X_OK) else f"cannot be written, because {existing} is not writable"


def _deleted_with(path: Path, is_default: bool, variables: Mapping[str, object]) -> str:
    """What the path does not outlive, or "". Outside an execution environment, a job's explicit path is trusted."""
    if os.environ.get("AWX_ISOLATED_DATA_DIR", "").startswith(f"{_JOB_DIRECTORY}/"):
        is_on_volume = any(map(os.path.ismount, (path, *path.parents[:-1])))
        if path.is_relative_to(_JOB_DIRECTORY) or not is_on_volume:
            return "this execution environment"
    if path.is_relative_to(COLLECTION / "playbooks"):  # playbook_dir, in an imported playbook
        return "the installed collection at its next update"
    if is_default and variables.keys() & {"awx_job_id", "tower_job_id"}:
        return "this AWX job"
    is_ci = os.environ.get("CI", "").lower() not in ("", "0", "false")
    return "this CI job" if is_default and is_ci else ""
