# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run parts of the playbooks and roles with Ansible."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any


def run_plays(
    plays: list[dict[str, Any]], inventory: dict[str, Any], folder: Path, *options: str, wrapper: tuple[str, ...] = ()
) -> subprocess.CompletedProcess[str]:
    """Run plays in a separate directory, with an inventory of these groups. The caller checks the exit status."""
    playbook, hosts = folder / "playbook.json", folder / "inventory.json"
    playbook.write_text(json.dumps(plays))
    hosts.write_text(json.dumps(inventory))
    return subprocess.run(
        [*wrapper, str(Path(sys.executable).with_name("ansible-playbook")), "-i", str(hosts), *options, str(playbook)],
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
        cwd=folder,
        env={**os.environ, "ANSIBLE_HOME": str(folder), "ANSIBLE_NOCOLOR": "1"},
    )
