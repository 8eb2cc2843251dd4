# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run parts of the playbooks and roles with Ansible."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

from tests.support.runs.forkserver import ansible_playbook


def write_plays(plays: list[dict[str, Any]], inventory: dict[str, Any], folder: Path) -> list[str]:
    """Write plays and an inventory of these groups. Return the arguments with which ansible-playbook runs them."""
    playbook, hosts = folder / "playbook.json", folder / "inventory.json"
    playbook.write_text(json.dumps(plays))
    hosts.write_text(json.dumps(inventory))
    return ["-i", str(hosts), str(playbook)]


def run_plays(
    plays: list[dict[str, Any]], inventory: dict[str, Any], folder: Path, *options: str, **settings: str
) -> subprocess.CompletedProcess[str]:
    """Run plays in a separate directory. The caller checks the exit status."""
    return ansible_playbook(folder, *options, *write_plays(plays, inventory, folder), **settings)
