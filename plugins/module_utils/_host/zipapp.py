# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build a Python zip application from modules of this collection.

This way a systemd timer runs the same code as the playbooks, and the host needs only Python.
"""

from __future__ import annotations

import inspect
import io
import re
import zipfile
from collections.abc import Iterator
from importlib import import_module
from pathlib import PurePosixPath
from types import ModuleType

# A fixed timestamp, so that a program has the same bytes on every host and in every run.
_EPOCH = (1980, 1, 1, 0, 0, 0)
# Functions import too. Every plan builds the programs, and parsing all their sources would take most of that time.
_RELATIVE_IMPORT = re.compile(r"^ *from (\.[\w.]*) import (\([^)]*|.*)", re.MULTILINE)


def build(entry: ModuleType) -> bytes:
    """A program that calls `entry.main()`."""
    files = {f"{name.replace('.', '/')}.py": source for name, source in sources(entry).items()}
    # Python needs __init__.py files to find packages in a zip.
    packages = {str(parent) for path in files for parent in PurePosixPath(path).parents} - {"."}
    files.update({f"{package}/__init__.py": "" for package in packages})
    files["__main__.py"] = f"from {entry.__name__} import main\n\nmain()\n"
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_STORED) as archive:
        for name in sorted(files):
            archive.writestr(zipfile.ZipInfo(name, _EPOCH), files[name])
    return buffer.getvalue()


def sources(entry: ModuleType) -> dict[str, str]:
    """The source of `entry` and of all modules that it imports from this collection, by module name."""
    found: dict[str, str] = {}
    pending = [entry]
    while pending:
        module = pending.pop()
        if module.__name__ not in found:
            # The sources are not files on a host: Ansible sends them in a zip of its own.
            found[module.__name__] = inspect.getsource(module)
            pending += _relative_imports(found[module.__name__], module.__name__.rpartition(".")[0])
    return found


def _relative_imports(source: str, package: str) -> Iterator[ModuleType]:
    for name, members in _RELATIVE_IMPORT.findall(source):
        origin = import_module(name, package)
        if hasattr(origin, "__path__"):
            names = re.findall(r"(\w+)(?: as \w+)?", re.sub("#.*", "", members))
            yield from (import_module(f"{origin.__name__}.{member}") for member in names)
        else:
            yield origin
