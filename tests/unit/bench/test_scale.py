# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cluster.yml finishes without changes on simulated hosts. A call that they do not simulate fails the run."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bench import scale, simulation, validator
from tests.support.runs import budget
from tools.collection_link import ROOT

HOSTS = 8


def test_a_finished_cluster_is_left_as_it_is(tmp_path: Path) -> None:
    seen = scale.measure(tmp_path, HOSTS)
    assert seen.good, seen.cost.output
    assert "W1" not in seen.cost.output, "the simulated hosts differ from the inventory"
    assert 0 < max(seen.calls) <= budget.UNCHANGED
    assert seen.cost.mib > 0
    assert scale.alone(tmp_path, seen).calls == [seen.tasks] * HOSTS


def test_an_unsimulated_module_fails_the_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(simulation.ANSWERS, "host_setup")
    seen = scale.measure(tmp_path, HOSTS)
    assert not seen.good
    assert "the simulation does not know host_setup" in seen.cost.output


def test_a_run_that_plans_twice_prints_each_warning_once(tmp_path):
    playbook = tmp_path / "twice.yml"
    steps = ("inventory", "hosts", "hosts")
    playbook.write_text("".join(f"- import_playbook: {ROOT}/playbooks/steps/{step}.yml\n" for step in steps))
    inventory = simulation.write(tmp_path, HOSTS)
    run = validator.run(playbook, inventory, tmp_path, ANSIBLE_CONNECTION_PLUGINS=str(simulation.PLUGINS))
    assert (run.rc, run.output.count("W0611 stacked etcd")) == (0, 1)


def test_a_failed_final_health_check_names_no_host(tmp_path):
    inventory = simulation.write(tmp_path, HOSTS)
    for path in tmp_path.glob("answers/*.json"):
        failure = {"kube_health": {"failed": True, "msg": "w1 is NotReady"}}
        path.write_text(json.dumps(json.loads(path.read_text()) | failure))
    plugins = {"ANSIBLE_CONNECTION_PLUGINS": str(simulation.PLUGINS)}
    output = validator.run(ROOT / "playbooks/cluster.yml", inventory, tmp_path, **plugins).output
    assert output.count("w1 is NotReady") == 1
    assert ("FAILED" in output, "FAILED cp1" in output) == (True, False), output
