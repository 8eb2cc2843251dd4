# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run the lock's tasks, action plugin and module in ansible-playbook. Each host's /run/quorum is a directory."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.run_lock import Lock, LockFile
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import write_plays

from tests.support.runs.forkserver import ENVIRONMENT
from tests.support.waiting import wait_until
from tools.collection_link import ROOT

STATES = {"cp3": "complete", "cp2": "unknown", "cp1": "complete", "cp0": "unknown"}
OTHER = Lock("other", "ann@a", 0, time.time() + 86400)


@pytest.fixture(scope="module")
def collections(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("collections")
    collection = root / "ansible_collections/quorum/kubernetes"
    for part in ("meta", "plugins", "roles/preflight", "roles/decisions"):
        shutil.copytree(ROOT / part, collection / part)
    module = collection / "plugins/modules/kube_lock.py"
    module.write_text(module.read_text().replace("LockFile()", "LockFile(run_lock.os.environ['RUN'])"))
    (collection / "plugins/modules/kube_drain.py").write_text("""#!/bin/sh\necho '{"changed": true}'\n""")
    tasks = collection / "roles/preflight/tasks/main.yml"
    tasks.write_text(json.dumps([task for task in load(tasks) if "lock.yml" in task.values()]))
    return root


def fail(collections: Path, directory: Path, tasks: list[dict[str, Any]], *options: str, status: int = 2) -> str:
    """The output of a run that fails. Its --limit excludes cp2, and cp0, which cannot run modules."""
    hosts = {name: {"ansible_python_interpreter": sys.executable} for name in STATES}
    hosts |= {"cp0": {"ansible_python_interpreter": "false"}, "w1": {}}
    plan = {"hosts": {name: {"state": state, "roles": ["control_plane"]} for name, state in STATES.items()}}
    plan["restore_only"] = False
    variables = {"ansible_connection": "local", "quorum_plan": plan, "kube_break_lock": OTHER.name}
    lock = {"import_role": {"name": "quorum.kubernetes.preflight", "rolespec_validate": False}}
    plays = [
        {
            "hosts": "all",
            "gather_facts": False,
            "tasks": [lock],
            "environment": {"RUN": f"{directory}/{{{{ __preflight_lock_host }}}}"},
        },
        {"hosts": "w1", "gather_facts": False, "tasks": tasks},
    ]
    files = write_plays(plays, {"all": {"hosts": hosts, "vars": variables}}, directory)
    environment = ENVIRONMENT | {"ANSIBLE_COLLECTIONS_PATH": str(collections), "HOME": str(directory)}
    environment["ANSIBLE_PIPELINING"] = "true"
    # Not the fork server, which runs no exit handlers.
    command = ["ansible-playbook", "--limit=cp3,cp1,w1", *options, *files]
    done = subprocess.run(
        command, cwd=directory, env=environment, input="", capture_output=True, text=True, timeout=300, check=False
    )
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout


def hosts_with(directory: Path, file: str) -> list[str]:
    return sorted(path.parent.name for path in directory.glob(f"*/{file}"))


def results(directory: Path) -> list[str]:
    return [run["result"] for run in json.loads((directory / "cp1/runs.json").read_text())]


def test_one_refusal_stops_all_hosts_and_leaves_no_lock(collections: Path, tmp_path: Path) -> None:
    LockFile(str(tmp_path / "cp2")).take(OTHER, None)
    output = fail(collections, tmp_path, [{"quorum.kubernetes.kube_drain": {}}])
    assert f"-e kube_break_lock={OTHER.name}" in output, "the inventory's value must have no effect"
    assert "kube_drain" not in output
    assert hosts_with(tmp_path, "lock.json.guard") == ["cp1", "cp2"]
    assert hosts_with(tmp_path, "lock.json") == ["cp2"]


def test_a_run_breaks_a_lock_and_stops_when_it_loses_its_own(collections: Path, tmp_path: Path) -> None:
    LockFile(str(tmp_path / "cp2")).take(OTHER, None)
    change = {"quorum.kubernetes.kube_drain": {}}
    lose = {"raw": f"cd {tmp_path}/.ansible/tmp/*/quorum-lock-* && echo test > lost", "changed_when": False}
    output = fail(collections, tmp_path, [change, lose, change], "-e", f"kube_break_lock={OTHER.name}")
    assert output.count("changed: [w1]") == 1, output
    assert "E2252" in output
    assert hosts_with(tmp_path, "lock.json.guard") == ["cp1", "cp2", "cp3"]
    assert hosts_with(tmp_path, "lock.json") == []
    assert results(tmp_path) == ["failed"]


@pytest.mark.parametrize(("signal", "status", "seconds"), [("INT", 99, 0), ("TERM", -15, 60)])
def test_a_signal_releases_the_lock(collections: Path, tmp_path: Path, signal: str, status: int, seconds: int) -> None:
    pid = f"{{{{ (lookup('file', '{tmp_path}/cp1/lock.json') | from_json).run_id.split(':')[3] }}}}"
    fail(collections, tmp_path, [{"raw": f"kill -{signal} {pid}; sleep 60"}], status=status)
    wait_until(lambda: " ".join(hosts_with(tmp_path, "lock.json")), timeout=seconds, what="the release", interval=0.1)
    assert results(tmp_path) == ["interrupted"]


def test_every_module_has_an_action_plugin_that_guards_it() -> None:
    modules, actions = ({path.stem for path in ROOT.glob(f"plugins/{kind}/*.py")} for kind in ("modules", "action"))
    routes = load(ROOT / "meta/runtime.yml")["plugin_routing"]["modules"]
    routed = {name for name, route in routes.items() if route.get("action_plugin") == "quorum.kubernetes.guarded"}
    assert routed == modules - actions - {"support_info"}  # only the action check_info calls it
