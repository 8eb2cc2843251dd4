# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build the program that takes scheduled etcd snapshots: a Python zip application with modules of this collection.

This way the timer runs the same code as the etcd_snapshot module, and the host needs only Python.
"""

from __future__ import annotations

import importlib
import inspect
import io
import os
import zipfile
from pathlib import PurePosixPath
from typing import NamedTuple

from ..core import paths
from ..host import files as host_files
from . import snapshot_job  # imported so that Ansible sends it and its imports to the host

PACKAGE = "ansible_collections.quorum.kubernetes.plugins.module_utils"

# The program consists of snapshot_job and everything that it imports.
PARTS = (
    "core.addresses",
    "core.disk",
    "core.errors",
    "core.paths",
    "core.releases",
    "core.runner",
    "core.versions",
    "etcd.backups",
    "etcd.client",
    "etcd.members",
    "etcd.quorum",
    "etcd.snapshot_job",
    "etcd.snapshots",
    "host.x509",
)


class Paths(NamedTuple):
    """Paths of the program, its units, and the file in which systemd records the last run."""

    program: str
    service: str
    stamp: str
    timer: str


PATHS = Paths(
    "/usr/local/lib/quorum-etcd-snapshot.pyz",
    "/etc/systemd/system/quorum-etcd-snapshot.service",
    "/var/lib/systemd/timers/stamp-quorum-etcd-snapshot.timer",
    paths.SNAPSHOT_TIMER,
)

MAIN = f"from {snapshot_job.__name__} import main\n\nmain()\n"

# A fixed timestamp, so that the program has the same bytes on every host and in every run.
_EPOCH = (1980, 1, 1, 0, 0, 0)


def build() -> bytes:
    """The content of the zip application."""
    # The sources are not files on the host: Ansible sends them in a zip of its own.
    modules = {part: importlib.import_module(f"{PACKAGE}.{part}") for part in PARTS}
    sources = {
        f"{PACKAGE}.{part}".replace(".", "/") + ".py": inspect.getsource(module) for part, module in modules.items()
    }
    # Python needs __init__.py files to find packages in a zip.
    packages = {str(parent) for path in sources for parent in PurePosixPath(path).parents} - {"."}
    sources.update({f"{package}/__init__.py": "" for package in sorted(packages)})
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_STORED) as archive:
        for name, text in {"__main__.py": MAIN, **sources}.items():
            archive.writestr(zipfile.ZipInfo(name, _EPOCH), text)
    return buffer.getvalue()


def read(path: str) -> bytes:
    """The content of a file. Empty if there is none."""
    try:
        with open(path, "rb") as file:
            return file.read()
    except FileNotFoundError:
        return b""


def put(path: str, content: bytes) -> None:
    """Replace the program atomically."""
    host_files.replace(path, content, lambda new: os.chmod(new, 0o644))
