# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An earlier release of the collection. Its clusters and backups must work with every later one."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT
from tests.support.runs.playbook import PlaybookRun
from tests.support.sites.restoring import RestoreSite


def install(commit: str, collections: Path) -> Path:
    """Extract a commit into a collections path, and return the collection's directory."""
    tree = collections / "ansible_collections" / "quorum" / "kubernetes"
    tree.mkdir(parents=True)
    files = subprocess.run(["git", "archive", commit], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout
    subprocess.run(["tar", "--extract", "--directory", str(tree)], input=files, check=True)
    return tree


class ReleasedSite(RestoreSite):
    """A cluster on which the playbooks of a released commit run."""

    def __init__(self, commit: str, inventory: Inventory, folder: Path) -> None:
        super().__init__(commit, inventory, folder)
        self._collections = folder / commit
        self._tree = install(commit, self._collections)

    def start(self, playbook: str, *arguments: str, more: Mapping[str, str] = MappingProxyType({})) -> PlaybookRun:
        """Start a playbook of that commit."""
        found = {**more, "ANSIBLE_COLLECTIONS_PATH": os.fspath(self._collections)}
        return super().start(str(self._tree / "playbooks" / playbook), *arguments, more=found)
