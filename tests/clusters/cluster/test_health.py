# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""check.yml reports no problem on a cluster that passes the other tests."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.figures import Figure
from tests.support.inventory import Inventory
from tests.support.playbook import PlaybookRun
from tests.support.waiting import PATIENCE


def test_a_healthy_cluster_has_no_problems(inventory: Inventory, tmp_path: Path, figure: Figure) -> None:
    report = tmp_path / "report.json"
    with PlaybookRun(inventory.path, "check.yml", tmp_path / "check.log", "-e", f"kube_check_json={report}") as run:
        outcome = run.wait(timeout=120 * PATIENCE)
        assert report.exists(), run.tail()
    figure(f"check.yml: {len(inventory.hosts)} hosts in {outcome.seconds:.0f} s")
    problems = json.loads(report.read_text(encoding="utf-8"))["troubles"]
    assert problems == [], json.dumps(problems, indent=2)
    assert outcome.rc == 0
