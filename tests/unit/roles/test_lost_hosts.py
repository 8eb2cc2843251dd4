# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rule for lost hosts, with real workers, modules and clocks. tests/faults applies it to all playbooks."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.runs.forkserver import ENVIRONMENT
from tools.collection_link import ROOT

SILENCE = 8
MODULE = f"""#!/usr/bin/python
import time
from ansible.module_utils.basic import AnsibleModule
from ..module_utils._core import progress
from ..module_utils._core.runner import SubprocessRunner

module = AnsibleModule({{"node": {{}}}})
if module.params["node"] == "commanding":
    SubprocessRunner().run(["sleep", "{SILENCE + 2}"], timeout=100)
for second in range({SILENCE + 2} * (module.params["node"] == "reporting")):
    progress.report("Waiting")
    time.sleep(1)
for second in range(25 * (module.params["node"] == "slow")):
    progress.report("Waiting")
    time.sleep(1)
if module.params["node"] == "stalling":
    progress.report("Waiting")
    time.sleep(600)
module.exit_json()
"""
SSH = """#!/bin/sh
for command; do :; done
case "$*" in
  *" lost "*) echo Connection refused >&2; exit 255;;
  *" flaky "*python*) mkdir dropped 2>/dev/null && exit 255;;
  *" sick "*) cat >/dev/null; echo Input/output error >&2; exit 1;;
  *" slow "*"cat "*) sleep 11;;
  *" late "*python*) sleep 10;;
  *" locked "*) echo 'good@locked: Permission denied (publickey).' >&2; exit 255;;
  *" hanging "*python*) echo $$ >ssh.pid; exec sleep 600;;
esac
exec sh -c "$command"
"""
HOSTS = ("a", "b", "lost", "flaky", "sick", "hanging", "stalling", "reporting", "commanding", "slow", "late", "locked")
CALL = {"quorum.kubernetes.kube_drain": {"node": "{{ inventory_hostname }}"}}


@pytest.fixture(scope="module")
def collection(tmp_path_factory):
    root = tmp_path_factory.mktemp("collections") / "ansible_collections/quorum/kubernetes"
    for name in ("plugins", "meta", "roles"):
        shutil.copytree(ROOT / name, root / name)
    (root / "playbooks").mkdir()
    (root / "plugins/modules/kube_drain.py").write_text(MODULE)
    with (root / "plugins/plugin_utils/_actions/remote_action.py").open("a") as source:
        source.write(f"slow_tasks.INTERVAL_SECONDS, slow_tasks.progress.DIRECTORY = 0.5, '{root}/run'\n")
        source.write(f"_QUICK_MODULES, QUICK_SECONDS = ['kube_drain'], {SILENCE}\n")
    (root / "ssh").write_text(SSH)
    (root / "ssh").chmod(0o700)
    return root


@pytest.fixture
def run(collection, tmp_path):
    """Run plays as one of the collection's playbooks. Return the exit status, the output, and the marks."""
    variables = {"ansible_python_interpreter": sys.executable, "ansible_ssh_executable": f"{collection}/ssh"}
    inventory = {"all": {"hosts": dict.fromkeys(HOSTS), "vars": {**variables, "marks": f"{tmp_path}/marks"}}}
    (tmp_path / "hosts.json").write_text(json.dumps(inventory))
    environment = ENVIRONMENT | {"ANSIBLE_COLLECTIONS_PATH": str(collection.parents[2]), "HOME": str(tmp_path)}
    environment |= {"ANSIBLE_PIPELINING": "true", "ANSIBLE_STDOUT_CALLBACK": "default"}

    def run_them(*plays, directory=collection / "playbooks"):
        (directory / "test.yml").write_text("---\n" + json.dumps([{"gather_facts": False, **one} for one in plays]))
        argv = ["ansible-playbook", "-i", "hosts.json", directory / "test.yml"]
        done = subprocess.run(
            argv, cwd=tmp_path, env=environment, text=True, input="", capture_output=True, check=False
        )
        return done.returncode, done.stdout + done.stderr, {path.name for path in tmp_path.glob("marks/*")}

    return run_them


def mark(name, **keywords):
    path = "{{ marks }}/{{ inventory_hostname }} " + name
    return {"quorum.kubernetes.builtin_file": {"path": path, "state": "directory"}, **keywords}


@pytest.mark.parametrize(("host", "reason"), [("lost", "Connection refused"), ("sick", "Input/output error")])
def test_only_cleanup_follows_a_loss(run, host, reason):
    steps = [mark("first", failed_when=False), mark("second")]
    block = {"block": steps, "always": [mark("cleanup", vars={"__quorum_cleanup": True})]}
    status, output, marks = run({"hosts": f"a,{host}", "tasks": [block]}, {"hosts": "b", "tasks": [mark("later")]})
    assert (status, marks - {"a first"}) == (2, {"a cleanup"}), output
    assert all(text in output for text in (f"E2981 {host} ", reason, f"E2124 {host} "))


def test_cleanup_is_tried_on_the_lost_host_too(run):
    block = {"block": [mark("first")], "always": [mark("cleanup", vars={"__quorum_cleanup": True}), mark("later")]}
    status, output, marks = run({"hosts": "flaky", "tasks": [block]})
    assert (status, marks) == (2, {"flaky cleanup"}), output


def test_a_hung_host_does_not_prevent_the_cleanup_of_another(run):
    block = {"block": [mark("first")], "always": [mark("cleanup", vars={"__quorum_cleanup": True})]}
    hang = {"hosts": "hanging", "tasks": [{**CALL, "ignore_unreachable": True}]}
    status, output, marks = run(hang, {"hosts": "flaky", "tasks": [block]})
    assert (status, marks) == (2, {"flaky cleanup"}), output


def test_a_login_that_fails_during_a_run_gets_its_own_fix(run):
    status, output, _marks = run({"hosts": "locked", "tasks": [mark("first")]})
    assert (status, "E2981 locked " in output, "ansible_user" in output, "replace" in output) == (2, True, True, False)


def test_deadlines_follow_the_timeout_of_the_connection(run):
    """Each read of the progress takes 11 s on `slow`, and the module starts after 10 s on `late`."""
    warm_up = {"hosts": "a", "tasks": [{**CALL, "timeout": 300}]}
    play = {"hosts": "slow,late", "vars": {"ansible_timeout": 12}, "tasks": [CALL, mark("done")]}
    status, output, marks = run(warm_up, play)
    assert (status, marks) == (0, {"slow done", "late done"}), output


def test_a_lost_delegate_is_named(run):
    status, output, _marks = run({"hosts": "a", "tasks": [mark("first", delegate_to="lost")]})
    assert (status, "E2981 lost " in output) == (2, True), output


def test_a_users_play_keeps_the_error_handling_of_ansible(run, tmp_path):
    status, output, marks = run({"hosts": "a,lost", "tasks": [mark("first"), mark("second")]}, directory=tmp_path)
    assert (status, marks) == (4, {"a first", "a second"}), output


def test_the_deadline_counts_progress(run, tmp_path):
    warm_up = {"hosts": "a", "tasks": [{**CALL, "timeout": 300}]}  # builds the module's payload
    tasks = [{**CALL, "ignore_unreachable": True, "register": "call"}, mark("done", when="call is reachable")]
    status, output, marks = run(warm_up, {"hosts": "hanging,stalling,reporting,commanding", "tasks": tasks})
    assert (status, marks) == (0, {"reporting done", "commanding done"}), output
    assert f"kube_drain made no progress for {SILENCE} s" in output
    command = Path("/proc", (tmp_path / "ssh.pid").read_text().strip(), "cmdline")
    assert not (command.exists() and command.read_text())
