# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure this machine's speed with Ansible's ping module."""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path

from tests.support.hosts.inventory import Inventory, tool
from tests.support.hosts.nodes import ROOT

USUAL = 8.0  # seconds that the calls of `slowness` take with seven hosts on the machine of docs/measurements.md


def empty_plays(calls: Mapping[str, int]) -> list[dict[str, object]]:
    """Plays that call each host the given number of times."""
    play = {"become": True, "gather_facts": False, "tasks": [{"ansible.builtin.ping": None}]}
    return [{"hosts": [host for host in calls if calls[host] > done], **play} for done in range(max(calls.values()))]


def slowness(inventory: Inventory, folder: Path) -> float:
    """The time for an unchanged run's round trips, relative to the reference machine; at least 1."""
    playbook = folder / "pace.yml"
    calls = {**dict.fromkeys(inventory.hosts, 2), inventory.control_planes[0].name: 6}
    playbook.write_text(json.dumps(empty_plays(calls)), encoding="utf-8")
    command = [tool("ansible-playbook"), "-i", str(inventory.path), str(playbook)]
    environment = dict(os.environ, ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"))
    begin = time.monotonic()
    subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, timeout=300, check=True)
    return max(1.0, (time.monotonic() - begin) / USUAL)
