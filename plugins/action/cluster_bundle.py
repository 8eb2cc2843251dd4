# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds an air-gap bundle on the controller."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import ClassVar

from ansible.utils.display import Display

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._distro.package_manager import Repository
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory
from ..plugin_utils._bundle import build, checksums, systems
from ..plugin_utils._bundle.manifest import step_path
from ..plugin_utils._inventory.model import Inventory
from ..plugin_utils._plan import route
from ..plugin_utils._plan.downloads import ARCHITECTURES
from ..plugin_utils._sources import manifest_files, packages, play_variables, role_variables
from ..plugin_utils._sources.ansible_types import TaskVars

_display = Display()
_REPOSITORY = {
    "name": {"type": "str", "required": True, "choices": ["debian", "ubuntu"]},
    "uris": {"type": "list", "elements": "str", "required": True},
    "suites": {"type": "list", "elements": "str", "required": True},
    "components": {"type": "list", "elements": "str", "default": []},
    "architectures": {"type": "list", "elements": "str", "default": [], "choices": list(ARCHITECTURES)},
    "key_url": {"type": "str", "required": True},
    "key_fingerprint": {"type": "str", "required": True},
}


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "path": {"type": "path", "required": True},
        "repositories": {"type": "list", "elements": "dict", "default": [], "options": _REPOSITORY},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        try:
            return self._build(task_vars)
        except QuorumError as error:
            return {"failed": True, "msg": str(error)}
        except OSError as error:
            fix = "check the permissions and the free space of the bundle's directory and of TMPDIR"
            return {"failed": True, "msg": str(QuorumError("E2448", f"cannot build the bundle: {error}", fix))}

    def _build(self, task_vars: TaskVars) -> Result:
        if not self.arguments["path"]:
            raise QuorumError("E2448", "kube_bundle is not set", "run with -e kube_bundle=cluster.tar")
        inventory = read_inventory(self, task_vars)
        path, request = Path(self.arguments["path"]).resolve(), self._request(inventory, task_vars)
        earlier = {
            one.text("kube_version"): self._request(one, task_vars) for one in route.earlier_inventories(inventory)
        }
        build.check(request, path)
        for version, step in earlier.items():
            build.check(step, step_path(path, version))
        _display.display(f"Systems: {', '.join(target.system.name for target in request.targets)}")
        if self._task.check_mode:
            return {"changed": True}
        with _unwind_on_signal():
            write = partial(build.build, report=_display.display, warn=_display.warning)
            steps = {
                version: f"sha256:{write(step, step_path(path, version)).file}" for version, step in earlier.items()
            }
            digests = write(request._replace(steps=steps), path)
        checksum = f"sha256:{digests.file}"
        _display.display(f"Carry this checksum separately from the bundle:\nkube_bundle_checksum: {checksum}")
        if directory := str(task_vars.get("inventory_dir") or ""):
            try:
                for version, one in {**steps, inventory.text("kube_version"): checksum}.items():
                    checksums.record(directory, version, one)
                _display.display(f"Runs find it in {directory}/{checksums.FILE}. Copy that file with the inventory.")
            except OSError as error:
                problem = f"the checksum cannot be recorded in {directory}: {error.strerror}"
                _display.warning(str(QuorumError("W0918", problem, "set kube_bundle_checksum in the inventory")))
        return {"changed": True, "checksum": checksum, "sha256": digests.manifest}

    def _request(self, inventory: Inventory, task_vars: TaskVars) -> build.Request:
        roles = role_variables.Roles(play_variables.of_task(self._task, task_vars), self._templar, self._loader)
        selected = systems.parse(inventory.strings("kube_bundle_systems"), inventory.text("kube_downloads_os_family"))
        targets = [
            packages.target(inventory, roles, system, self._repositories(system.architecture)) for system in selected
        ]
        values = role_variables.cilium_values(inventory, roles)
        return build.Request(inventory, targets, manifest_files.contents(inventory), values)

    def _repositories(self, architecture: str) -> list[Repository]:
        return [
            Repository(**{name: value for name, value in entry.items() if name != "architectures"})
            for entry in self.arguments["repositories"]
            if architecture in (entry["architectures"] or ARCHITECTURES)
        ]


@contextmanager
def _unwind_on_signal() -> Iterator[None]:
    """Ansible's worker exits at once on these signals, which would leave gigabytes and credentials behind."""

    def interrupt(_number: int, _frame: object) -> None:
        for number in previous:
            signal.signal(number, signal.SIG_IGN)
        raise KeyboardInterrupt

    previous = {number: signal.signal(number, interrupt) for number in (signal.SIGINT, signal.SIGTERM)}
    try:
        try:
            yield
        finally:
            for number, handler in previous.items():
                signal.signal(number, handler)
    except KeyboardInterrupt:
        signal.raise_signal(signal.SIGTERM)
        raise
