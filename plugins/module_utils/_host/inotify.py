# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Raises the inotify limits, which all containers of a node that run as the same user share."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from .files import DesiredFile
from .kernel import KernelView

if TYPE_CHECKING:
    from .configuration import HostConfig

# The kernel's default for watches grows with memory, up to this value.
LIMITS = {"fs.inotify.max_user_instances": 8192, "fs.inotify.max_user_watches": 1048576}
# It sorts first, so that every other file overrides it at boot.
FILE = "/etc/sysctl.d/00-kubernetes-inotify.conf"
_DIRECTORIES = [f"{root}/sysctl.d" for root in ("/etc", "/run", "/usr/local/lib", "/usr/lib")]


def _names_in(text: str) -> set[str]:
    return set(re.findall(r"^[ \t]*-?([\w.]+)[ \t]*=", text.replace("/", "."), re.MULTILINE))


def pending(kernel: KernelView) -> list[str]:
    """The limits to raise or to persist. One that is higher already, or that another file sets, is left alone."""
    disk = kernel.disk
    files = [f"{path}/{name}" for path in _DIRECTORIES for name in disk.names(path) if name.endswith(".conf")]
    unmanaged = _names_in("\n".join(disk.read(path) for path in ("/etc/sysctl.conf", *files) if path != FILE))
    persisted = _names_in(disk.read(FILE))
    current = {name: int(value) for name in LIMITS if name not in unmanaged and (value := kernel.sysctl(name))}
    return [
        name
        for name, value in current.items()
        if value < LIMITS[name] or (value == LIMITS[name] and name not in persisted)
    ]


def raise_limits(host: HostConfig, kernel: KernelView) -> None:
    """Raise the `pending` limits, now and at boot."""
    if names := pending(kernel):
        persisted = {*names, *_names_in(kernel.disk.read(FILE))}
        lines = "".join(f"{name} = {limit}\n" for name, limit in LIMITS.items() if name in persisted)
        host.write_files([DesiredFile(kernel.disk.path(FILE), f"# Ansible managed (quorum.kubernetes)\n{lines}")])
        host.set_sysctls({name: str(LIMITS[name]) for name in names})
