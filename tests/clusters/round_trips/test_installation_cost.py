# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cost of the installation. This must directly follow `converge`, because every playbook overwrites the counts."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.runs import budget


def test_round_trips_are_within_the_budget(inventory: Inventory, scenario_directory: Path, figure: Figure) -> None:
    counts = json.loads((scenario_directory / "cost.json").read_text(encoding="utf-8"))
    assert all(counts["changed"].get(host) for host in inventory.hosts), "these are not the counts of an installation"
    round_trips = max(counts["round_trips"].values())
    figure(f"installation: {round_trips} round trips on the busiest host")
    assert 0 < round_trips <= budget.INSTALLATION


def test_ansible_deprecates_nothing_that_the_installation_uses(scenario_directory: Path) -> None:
    log = (scenario_directory / "ansible.log").read_text(encoding="utf-8")
    assert "quorum.kubernetes.control_plane : " in log
    assert [line for line in log.splitlines() if "DEPRECATION" in line] == []
