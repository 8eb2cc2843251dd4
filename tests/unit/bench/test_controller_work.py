# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What cluster.yml makes the controller load and compile. Unlike seconds, these counts are the same everywhere."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import PLAYBOOKS, STEPS, load, plays, tasks_in

from bench import scale
from tools.collection_link import ROOT

#: A callback plugin that logs the process ID for each compiled template. A worker runs one task on one host.
COUNTER = """
import os
from ansible.plugins.callback import CallbackBase
from jinja2 import Environment

class CallbackModule(CallbackBase):
    CALLBACK_NEEDS_ENABLED = True

def counting(*args, original=Environment.compile, **kwargs):
    with open(__file__ + ".log", "a") as log:
        print(os.getpid(), file=log)
    return original(*args, **kwargs)

Environment.compile = counting
"""


def test_optional_steps_load_no_role_in_advance() -> None:
    loading = {
        play["name"]
        for play in plays(ROOT / "playbooks" / "cluster.yml")
        if any("rollout_step" not in role for role in play.get("roles", ()))  # that small role includes the other
        or any("ansible.builtin.import_role" in task for task in tasks_in([play]))
    }
    assert loading == {
        "Validate the inventory",
        "Gather facts and plan",
        "Prepare the hosts",
        "Initialize the first control plane",
        "Install the pod network",
        "Join the other nodes of a new cluster",
        "Join the other control planes",
        "Join the workers",
        "Finalize the cluster",
        "Finalize the hosts when --limit excludes all control planes",
        "Release the cluster lock",
    }


def test_included_entry_points_exist() -> None:
    """Ansible would notice a missing one only in the middle of a run."""
    calls = (task.get("ansible.builtin.include_role") for path in PLAYBOOKS + STEPS for task in tasks_in(load(path)))
    files = {f"{call['name'].split('.')[-1]}/tasks/{call.get('tasks_from', 'main')}.yml" for call in calls if call}
    assert files
    assert [name for name in files if not (ROOT / "roles" / name).exists()] == []


def test_templates_per_task_and_host_are_limited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ansible compiles a variable's template again for each template that uses it."""
    plugins = tmp_path / "callbacks"
    plugins.mkdir()
    (plugins / "counter.py").write_text(COUNTER)
    monkeypatch.setenv("ANSIBLE_CALLBACK_PLUGINS", str(plugins))
    seen = scale.measure(tmp_path, 7)
    assert seen.good, seen.cost.output
    assert 100 < max(Counter((plugins / "counter.py.log").read_text().split()).values()) <= 180
