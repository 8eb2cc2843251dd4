# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host's files, sysctls and package versions before a change, stored on disk until the change is verified.

It is written before the first change. So if a run is killed, the next one finds it and rolls the host back.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import HOST_CHECKPOINT
from .._core.runner import Runner
from .._distro.package_manager import Package, PackageManager
from .._host import files
from .._host.configuration import HostConfig
from .._host.files import CurrentFile, DesiredFile
from .._host.kernel import KernelView, sysctl_path
from .._host.services import DesiredService


@dataclass(frozen=True)
class Checkpoint:
    """The state to roll back to. A rollback unloads the kernel `modules` and restarts or reloads the `services`.

    `probes` names the health probes that passed before the change. They must pass again, even in a later run.
    """

    files: Sequence[CurrentFile] = ()
    sysctls: dict[str, str] = field(default_factory=dict)
    modules: Sequence[str] = ()
    packages: dict[str, str] = field(default_factory=dict)
    services: Sequence[DesiredService] = ()
    probes: Sequence[str] = ()


def take(manager: PackageManager, kernel: KernelView, planned: HostConfig, packages: Iterable[str]) -> Checkpoint:
    """Record the current state of `packages`, and of everything that the dry run `planned` would change."""
    installed = manager.installed(list(packages))
    return Checkpoint(
        [files.read(path) for path in planned.touched_paths],
        {name: kernel.sysctl(name) for name in planned.touched_sysctls if kernel.disk.exists(sysctl_path(name))},
        planned.touched_modules,
        {name: package.version for name, package in installed.items() if package.complete},
        planned.known_services,
    )


def save(disk: Disk, checkpoint: Checkpoint, path: str = HOST_CHECKPOINT) -> None:
    """Write the checkpoint with mode 0600, since the saved files may contain passwords."""
    files.replace(disk.path(path), json.dumps(asdict(checkpoint)).encode(), lambda _new: None)


def load(disk: Disk, path: str = HOST_CHECKPOINT) -> Checkpoint | None:
    """The checkpoint that an interrupted or failed run has left, if any."""
    if not disk.exists(path):
        return None
    try:
        stored = json.loads(disk.read(path))
        return Checkpoint(
            [CurrentFile(**entry) for entry in stored["files"]],
            stored["sysctls"],
            stored["modules"],
            stored["packages"],
            [DesiredService(**entry) for entry in stored["services"]],
            stored["probes"],
        )
    except (ValueError, KeyError, TypeError) as error:
        fix = "delete the file; the next run then applies the inventory without a rollback"
        raise QuorumError("E2444", f"the rollback checkpoint {path} is corrupt: {error}", fix) from error


def discard(disk: Disk) -> None:
    """Delete the checkpoint."""
    disk.remove(HOST_CHECKPOINT)
    disk.remove_if_empty(os.path.dirname(HOST_CHECKPOINT))


def restore(runner: Runner, host: HostConfig, packages: PackageManager, checkpoint: Checkpoint) -> None:
    """Restore the checkpoint. All steps run even if one fails; then the first error is raised."""
    existing = [item for item in checkpoint.files if item.content is not None]
    versions = [Package(name, version, allow_downgrade=True) for name, version in checkpoint.packages.items()]
    errors: list[QuorumError] = []
    for step in (
        lambda: host.write_files([DesiredFile(f.path, f.content or "", f.mode, f.owner, f.group) for f in existing]),
        lambda: host.remove_files([item.path for item in checkpoint.files if item.content is None]),
        lambda: host.set_sysctls(dict(reversed(checkpoint.sysctls.items()))),
        lambda: _unload_modules(runner, checkpoint.modules),
        lambda: packages.reconcile([], versions, _held(packages, checkpoint)),
        # systemd refuses to start a unit that has failed several times in a row.
        lambda: [runner.run(["systemctl", "reset-failed", item.name], timeout=30) for item in checkpoint.services],
        lambda: host.apply_services(list(checkpoint.services)),
    ):
        try:
            step()
        except QuorumError as error:
            errors.append(error)
        except OSError as error:
            errors.append(QuorumError("E2440", f"the previous state could not be restored: {error}"))
    if errors:
        raise errors[0]


def _held(packages: PackageManager, checkpoint: Checkpoint) -> list[str]:
    """The packages to hold again, because installing a package releases its hold."""
    return [name for name, package in packages.installed(list(checkpoint.packages)).items() if package.held]


def _unload_modules(runner: Runner, modules: Sequence[str]) -> None:
    for name in modules:
        runner.run(["modprobe", "--remove", name], timeout=30)  # a module that is in use stays until the next boot
