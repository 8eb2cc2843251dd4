# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""check.yml reports no problem on a cluster that passes the other tests."""

from __future__ import annotations

import json
import math
import os
from pathlib import Path

from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.runs.playbook import PlaybookRun
from tests.support.waiting import PATIENCE

DEFAULT_TIMEOUT = 25  # seconds; the default of kube_check_timeout


def host_timeout(inventory: Inventory) -> int:
    """The inventory's kube_check_timeout, or the default times the number of lab nodes that share a CPU.

    The scenario `check` tests the default on seven hosts.
    """
    hosts_per_cpu = math.ceil(len(inventory.hosts) / len(os.sched_getaffinity(0)))
    return int(inventory.variable("kube_check_timeout", DEFAULT_TIMEOUT * hosts_per_cpu))


def test_a_healthy_cluster_has_no_problems(inventory: Inventory, tmp_path: Path, figure: Figure) -> None:
    report = tmp_path / "report.json"
    options = ("-e", f"kube_check_json={report}", "-e", f"kube_check_timeout={host_timeout(inventory)}")
    with PlaybookRun(inventory.path, "check.yml", tmp_path / "check.log", *options) as run:
        outcome = run.wait(timeout=120 * PATIENCE)
        assert report.exists(), run.tail()
    figure(f"check.yml: {len(inventory.hosts)} hosts in {outcome.seconds:.0f} s")
    problems = json.loads(report.read_text(encoding="utf-8"))["troubles"]
    assert problems == [], json.dumps(problems, indent=2)
    assert outcome.rc == 0
