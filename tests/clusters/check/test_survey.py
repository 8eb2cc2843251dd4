# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The answers of an AWX survey: null for a blank text, a list for a multiple choice, and a final newline."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.hosts.inventory import Inventory
from tests.support.runs.playbook import PlaybookRun

BLANK = ("kube_flannel_interface", "kube_stop_after", "kube_remove_hosts", "kube_confirm_reset")


def test_a_survey_drains_a_node_and_changes_no_setting(inventory: Inventory, tmp_path: Path) -> None:
    answers = {
        **dict.fromkeys(BLANK),
        "kube_version": f"{inventory.variable('kube_version')}\n",
        "kube_maintenance_hosts": [inventory.kubernetes_hosts[-1].name],
    }
    for number, (playbook, *options) in enumerate(
        (["cluster.yml"], ["maintenance.yml"], ["maintenance.yml", "--tags=end"])
    ):
        with PlaybookRun(
            inventory.path, playbook, tmp_path / f"{number}.log", *options, "-e", json.dumps(answers)
        ) as run:
            outcome = run.wait(600)
            assert outcome.rc == 0, run.tail()
        assert playbook != "cluster.yml" or outcome.changed == {}
