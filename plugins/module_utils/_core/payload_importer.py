# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Lets a host compile each of the collection's files only once per task.

Ansible sends a module as a zip archive of source files. zipimport compiles each file twice: once to find its name,
and once to run it.
"""

from __future__ import annotations

import os
import sys
from zipimport import zipimporter


class SourceImporter(zipimporter):
    """Imports from an archive that has no bytecode."""

    def get_filename(self, fullname: str) -> str:
        stem = os.path.join(self.archive, self.prefix, fullname.rpartition(".")[2])
        return os.path.join(stem, "__init__.py") if self.is_package(fullname) else f"{stem}.py"


def install(loader: object) -> None:
    """Use SourceImporter for all later imports from the archive of `loader`. Any other loader changes nothing."""
    if not isinstance(loader, zipimporter):
        return
    prefix = loader.archive + os.sep

    def find_importer(path: str) -> SourceImporter:
        if not path.startswith(prefix):
            raise ImportError(path)  # Python then tries the next hook
        return SourceImporter(path)

    sys.path_hooks.insert(0, find_importer)
    for path in [path for path in sys.path_importer_cache if path.startswith(prefix)]:
        del sys.path_importer_cache[path]
