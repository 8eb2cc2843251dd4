# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Installs Helm, and bash completion for helm and kubectl, for administrators who log in to a host."""

from __future__ import annotations

import os

from ..core.disk import Disk
from ..core.paths import TOOLS
from ..host import files
from . import charts

LINK = "/usr/local/bin/helm"
# bash-completion loads these files on first use.
COMPLETIONS = "/usr/local/share/bash-completion/completions"
COMPLETION_FILES = {f"{COMPLETIONS}/{name}": f"source <({name} completion bash)\n" for name in ("helm", "kubectl")}


def is_unmanaged(disk: Disk) -> bool:
    """Whether Helm was installed by something other than this collection."""
    return disk.exists(LINK) and not _symlink_target(disk).startswith(f"{TOOLS}/")


def install(disk: Disk, archive: charts.Archive, check_mode: bool) -> list[str]:
    """Install this Helm release and remove other releases. Return the steps."""
    binary = f"{TOOLS}/{charts.stored_name(archive)}"
    steps = [f"write {path}" for path, text in COMPLETION_FILES.items() if disk.read(path) != text]
    if not disk.exists(binary) or _symlink_target(disk) != binary:
        steps.append(f"install {LINK}")
    if steps and not check_mode:
        files.make_directory(disk.path(TOOLS))
        charts.obtain(archive, [disk.path(TOOLS)])
        for path, text in COMPLETION_FILES.items():
            files.replace(disk.path(path), text.encode(), lambda new: os.chmod(new, 0o644))
        disk.remove(LINK)
        os.symlink(binary, disk.path(LINK))
        for name in disk.names(TOOLS):
            if f"{TOOLS}/{name}" != binary:
                disk.remove(f"{TOOLS}/{name}")
    return steps


def remove(disk: Disk, check_mode: bool) -> list[str]:
    """Undo `install`. Return the steps."""
    if not disk.exists(TOOLS):
        return []
    # Binaries last, so that the next run can finish an interrupted removal.
    paths = [LINK, *COMPLETION_FILES, *(f"{TOOLS}/{name}" for name in disk.names(TOOLS))]
    existing = [path for path in paths if disk.exists(path)]
    if not check_mode:
        for path in existing:
            disk.remove(path)
        disk.remove_if_empty(TOOLS)
    return [f"remove {path}" for path in existing]


def _symlink_target(disk: Disk) -> str:
    try:
        return os.readlink(disk.path(LINK))
    except OSError:
        return ""
