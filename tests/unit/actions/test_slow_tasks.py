# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A module's progress reaches the output of ansible-playbook while it runs. `ssh` is a script that runs the command."""

from __future__ import annotations

import queue
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import slow_tasks
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output.layout import Layout
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import write_plays

from tests.support.runs.forkserver import ENVIRONMENT
from tools.collection_link import ROOT

#: It ends only when the test has seen its line.
MODULE = """#!/usr/bin/python
import os
from ansible.module_utils.basic import AnsibleModule
from ..module_utils._core.waiter import wait_until

module = AnsibleModule({})
wait_until(lambda: os.path.exists(os.environ["SEEN"]), lambda seen: [] if seen else ["3 of\\a 7 pods"], 60, "E2014")
module.exit_json()
"""
SSH = """#!/bin/sh
for command; do :; done
case "$*" in
  *" hanging "*"cat "*) exec sleep 600;;
  *" refusing "*"cat "*) echo refused; exit 255;;
esac
exec sh -c "$command"
"""
EXPECTED = {"cp1": "Waiting: 3 of 7 pods"} | dict.fromkeys(("hanging", "refusing", "secret"), "still running")


@pytest.fixture(scope="module")
def collections(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("collections")
    plugins = root / "ansible_collections/quorum/kubernetes/plugins"
    shutil.copytree(ROOT / "plugins", plugins)
    shutil.copytree(ROOT / "meta", plugins.with_name("meta"))
    for name in ("kube_drain", "kube_health"):
        (plugins / f"modules/{name}.py").write_text(MODULE)
    with (plugins / "plugin_utils/_actions/slow_tasks.py").open("a") as source:
        source.write(f"INTERVAL_SECONDS, READ_SECONDS, progress.DIRECTORY = 0.5, 2, '{root}/run'\n")
    (root / "ssh").write_text(SSH)
    (root / "ssh").chmod(0o755)
    return root


@pytest.mark.parametrize(
    ("callback", "module"), [("default", "kube_drain"), ("quorum.kubernetes.timeline", "kube_health")]
)
def test_progress_is_live_and_never_fails_a_task(collections: Path, tmp_path: Path, callback: str, module: str) -> None:
    task = {"name": "Slow", f"quorum.kubernetes.{module}": {}, "no_log": "{{ inventory_hostname == 'secret' }}"}
    play = {"hosts": "all", "gather_facts": False, "tasks": [task], "environment": {"SEEN": f"{tmp_path}/seen"}}
    variables = {"ansible_python_interpreter": sys.executable, "ansible_ssh_executable": f"{collections}/ssh"}
    variables["ansible_timeout"] = 1
    files = write_plays([play], {"all": {"hosts": dict.fromkeys(EXPECTED), "vars": variables}}, tmp_path)
    environment = ENVIRONMENT | {"ANSIBLE_COLLECTIONS_PATH": str(collections), "HOME": str(tmp_path)}
    environment |= {"ANSIBLE_PIPELINING": "true", "ANSIBLE_STDOUT_CALLBACK": callback}
    latest = {}
    with subprocess.Popen(
        ["ansible-playbook", *files], cwd=tmp_path, env=environment, text=True,
        stdin=subprocess.DEVNULL, stderr=subprocess.PIPE,
    ) as run:  # fmt: skip
        assert run.stderr
        for line in (line.strip() for line in run.stderr if ": Slow (" in line):
            host, _title, latest[host] = line.split(": ", 2)
            assert latest[host] in (EXPECTED[host], "still running")
            if latest == EXPECTED:
                (tmp_path / "seen").touch()
    assert run.returncode == 0, latest
    assert list((collections / "run").iterdir()) == []


def test_a_progress_line_fits_the_terminal(monkeypatch):
    shown = queue.Queue()
    monkeypatch.setattr(Layout, "current", Layout(width=40))
    monkeypatch.setattr(slow_tasks, "INTERVAL_SECONDS", 0.01)
    monkeypatch.setattr(slow_tasks.Display, "display", lambda _self, text, **_options: shown.put(text))
    with slow_tasks._printing(lambda: "cp1: Install packages and pull images (30 s): still running"):
        lines = shown.get(timeout=30).splitlines()
    assert lines == [f"{' ' * 10}cp1: Install packages and pull", f"{' ' * 12}images (30 s): still running"]
