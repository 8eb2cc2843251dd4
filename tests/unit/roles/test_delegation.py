# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An unavailable delegate does not end a run. Ansible runs the real tasks, with an ssh command that always fails."""

import sys

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

SERVER = "quorum.kubernetes.load_balancer_server"


@pytest.fixture
def run(tmp_path):
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o700)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    blank = local | {"ansible_python_interpreter": str(tmp_path / "python")}
    hosts = {"cp1": local, "w1": local, "stopped": local, "blank": blank, "dead": {}, "known": {}}
    inventory = {"all": {"hosts": hosts, "vars": {"ansible_ssh_executable": str(ssh)}}}

    def run_tasks(pattern, tasks, **variables):
        play = {"hosts": pattern, "gather_facts": False, "any_errors_fatal": True, "vars": variables}
        play["tasks"] = [*tasks, {"debug": {"msg": "finished"}}]
        done = run_plays([play], inventory, tmp_path, "--limit", pattern)
        assert (done.returncode, "finished" in done.stdout) == (0, True), done.stdout + done.stderr
        return " ".join((done.stdout + done.stderr).split())

    return run_tasks


def test_unavailable_load_balancers_are_skipped_only_on_request(run, tmp_path):
    options = {"name": "cp1", "state": "drained", "socket": str(tmp_path / "admin.sock")}
    balancers = ["known", "dead", "blank", "stopped"]
    tasks = [
        {SERVER: options | {"skip_unavailable": True}, "delegate_to": "{{ item }}", "loop": balancers},
        {SERVER: options, "register": "strict", "failed_when": "strict.code != 'E2530'"},
    ]
    output = run("cp1", tasks, quorum_plan={"unreachable": ["known"]})
    assert [host for host in balancers if f" on {host}," in output] == balancers[1:]


def test_every_role_skips_unavailable_load_balancers():
    tasks = [task for path in ROOT.glob("roles/*/tasks/*.yml") for task in tasks_in(load(path)) if SERVER in task]
    assert {(task[SERVER].get("skip_unavailable"), task.get("ignore_unreachable")) for task in tasks} == {(True, None)}


def test_facts_are_gathered_although_excluded_servers_are_unavailable(run):
    tasks = load(ROOT / "roles/preflight/tasks/main.yml")
    (task,) = [task for task in tasks if task.get("register") == "__preflight_delegated"]
    ping = {key: value for key, value in task.items() if "." not in key} | {"ping": {}}
    plan = {"assert": {"that": "__preflight_delegated.results[2].ping == 'pong'"}, "run_once": True}
    run("cp1,w1", [ping, plan], __preflight_delegates=["dead", "blank", "stopped"])


def test_a_reset_assumes_no_quorum_if_the_other_members_are_unavailable(run):
    query = {"import_role": {"name": "quorum.kubernetes.reset", "tasks_from": "members"}}
    tasks = [query, {"assert": {"that": "__reset_quorum_lost"}}]
    run("blank,w1", tasks, __reset_members=["blank", "dead"], __reset_is_external=False)


@pytest.mark.parametrize("error", ["", "context deadline exceeded"])
def test_a_reset_takes_quorum_and_hosts_from_etcd(error):
    members = [{"name": name, "is_learner": False, "leader": "1", "error": error} for name in ("first", "cp2")]
    variables = {
        "__reset_etcd": {"results": [{"unreachable": True}, {"members": members, "nodes": ["first", "w1", "w2"]}]},
        "__reset_members": ["cp1"],
        "__reset_node_names": ["first", "w1"],
    }
    assert render("reset", "[__reset_has_quorum, __reset_unlisted]", **variables) == [not error, ["cp2", "w2"]]
