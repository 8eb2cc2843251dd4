# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hosts with a problem of login, sudo or Python are told from lost ones, and get one message for each cause.

access_errors.json has task results of ansible-core 2.19 with OpenSSH 9.2 and sudo 1.9.13. `ssh` is a script here.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, Route
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import connections
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import BUILD, MAINTAIN, RESTORE, UPGRADE
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import access
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import timeline_text
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.reachability import unreachable
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.conditions.test_quorum_advice import without_api

from tests.support.runs.forkserver import ENVIRONMENT

ERRORS = json.loads(Path(__file__).with_name("access_errors.json").read_text())
NO_PASSWORD = access.Failure("no_sudo_password", "Missing sudo password")
DESTRUCTIVE = re.compile(r"reinstall|replace|restore\.yml|remove_node|kube_confirm_lost")
SUDO = "echo 'sudo: a password is required' >&2; exit 1"
DENIED = "echo 'ubuntu@10.0.0.11: Permission denied (publickey).' >&2; exit 255"
DOWN = "echo 'ssh: connect to host 10.0.0.11 port 22: No route to host' >&2; exit 255"


@pytest.mark.parametrize("mistake", ERRORS)
def test_the_cause_of_a_real_error(mistake):
    result = ERRORS[mistake]["result"]
    failure = connections.cause_of_result(result) if "module_stdout" in result else access.of_result(result)
    assert (failure.cause if failure else "") == ERRORS[mistake]["cause"]


def test_python_3_8_crashes_without_a_message():
    crash = SimpleNamespace(event=SimpleNamespace(msg="'type' object is not subscriptable"))
    assert connections.cause_of_result({"failed": True, "exception": crash}).cause == "python"


def test_a_module_that_is_killed_in_a_shutdown_has_no_cause():
    assert connections.cause_of_result({"failed": True, "module_stdout": "", "rc": 143}) is None


def test_no_fix_gives_up_a_host():
    assert not [name for name, cause in access.CAUSES.items() if DESTRUCTIVE.search(cause.fix)]


def test_a_vault_error_before_the_first_task_gets_a_fix():
    assert "--ask-vault-pass" in timeline_text.failure_lines(ERRORS["no vault password"]["result"])[-1]
    assert len(timeline_text.failure_lines({"msg": "git@example.com: Permission denied (publickey)."})) == 1


def findings(site, purpose, unusable, down=(), operation=""):
    made = changed(site, *map(unreachable, (*unusable, *down)))
    made.purpose, made.raw.deferred = purpose, {"operation": operation or purpose}
    return report.check_hosts(replace(made.context, unusable=dict.fromkeys(unusable, NO_PASSWORD))).findings


@pytest.mark.parametrize(
    ("site", "purpose", "hosts", "code"),
    [
        (world, BUILD, ["cp2", "w1"], "E1012"),
        (deployed, BUILD, ["cp2", "cp3", "w1"], "E1015"),
        (deployed, UPGRADE, ["cp2", "w1"], "E1015"),
        (deployed, RESTORE, ["cp2", "w1"], "E2364"),
        (deployed, BUILD, ["w1", "w2"], "W1011"),
        (deployed, MAINTAIN, ["cp2", "w1"], "W1011"),
    ],
)
def test_hosts_with_one_cause_get_one_finding(site, purpose, hosts, code):
    (found,) = [one for one in findings(site, purpose, hosts) if "-K" in one.fix or DESTRUCTIVE.search(one.fix)]
    assert (found.code, found.host, DESTRUCTIVE.search(found.fix)) == (code, ", ".join(hosts), None)


def test_a_host_that_is_down_keeps_its_own_advice():
    unusable, down = findings(deployed, BUILD, ["cp2"], ["cp3"])
    assert ("-K" in unusable.fix, bool(DESTRUCTIVE.search(down.fix))) == (True, True)


def test_a_backup_does_not_advise_a_restore_without_hosts_that_respond():
    def without_ready_api():
        made = deployed()
        made.facts["cp1"]["cluster"].update(api_ready=False, etcd_members=[])
        return made.set("kube_backup_from_member", "cp1")

    found = findings(without_ready_api, MAINTAIN, ["cp2", "cp3"], operation="backup")
    assert "E1346" in {one.code for one in found}
    assert not [str(one) for one in found if DESTRUCTIVE.search(one.fix)]


def test_only_advice_about_an_unusable_host_is_corrected():
    routes = [Route(HostAction.REPLACE.of("cp2"))]
    assert "-K" in access.corrected_fix(routes, {"cp2": NO_PASSWORD})
    assert not access.corrected_fix(routes, {"cp3": NO_PASSWORD})


def test_check_does_not_count_an_unusable_host_as_down():
    cluster = without_api().kill("cp2", "cp3").cluster
    assert any("restore.yml" in one.fix for one in diagnosis.diagnose(cluster))
    problems = diagnosis.diagnose(replace(cluster, causes=dict.fromkeys(("cp2", "cp3"), NO_PASSWORD.cause)))
    assert [one.fault.hosts for one in problems if "-K" in one.fix] == [("cp2", "cp3")]
    assert not [one.fix for one in problems if DESTRUCTIVE.search(one.fix)]


@pytest.fixture
def play(tmp_path):
    """Run a playbook on a control plane and two workers, whose `ssh` is this script. Return its output."""
    hosts = "[kube_control_plane]\ncp1 ansible_host=10.0.0.11\n[kube_node]\nw1 ansible_host=10.0.0.21\n"
    variables = f"ansible_ssh_executable={tmp_path}/ssh\nansible_python_interpreter={sys.executable}\n"
    (tmp_path / "hosts").write_text(f"{hosts}w2 ansible_host=10.0.0.22\n[all:vars]\nkube_version=1.37.3\n{variables}")
    environment = ENVIRONMENT | {"HOME": str(tmp_path), "ANSIBLE_PIPELINING": "true"}
    environment["ANSIBLE_STDOUT_CALLBACK"] = "quorum.kubernetes.timeline"

    def run(playbook, script, *options):
        (tmp_path / "ssh").write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / "ssh").chmod(0o700)
        argv = ["ansible-playbook", "-i", "hosts", f"quorum.kubernetes.{playbook}", "--check", *options]
        done = subprocess.run(
            argv, cwd=tmp_path, env=environment, text=True, input="", capture_output=True, check=False
        )
        assert done.returncode == 2, done.stdout + done.stderr
        return done.stdout + done.stderr

    return run


@pytest.mark.parametrize(
    ("playbook", "script", "code", "fix"),
    [
        ("cluster", SUDO, "E1012", "-K"),
        ("cluster", "echo 'Input/output error' >&2; exit 1", "E1012", "sudo python3 -V"),  # matches no pattern
        ("patch", DENIED, "E2650", "ssh-add"),
        ("reset", SUDO, "E1015", "-K"),
        ("kubeconfig", SUDO, "E2650", "-K"),
        ("adopt", SUDO, "E1320", "-K"),
        ("check", SUDO, "HostsAnswer", "-K"),
    ],
)
def test_a_playbook_prints_one_message(play, playbook, script, code, fix):
    output = play(playbook, script)
    assert [output.count(text) for text in (code, fix, "UNREACHABLE", "W1011")] == [1, 1, 0, 0], output
    assert not DESTRUCTIVE.search(output)


def test_a_control_plane_that_limit_excludes_has_its_cause_too(play):
    output = play("cluster", SUDO, "--limit=w1")
    assert [output.count(text) for text in ("E1012", "-K", "UNREACHABLE")] == [1, 1, 0], output
    assert not DESTRUCTIVE.search(output)


def test_a_control_plane_that_was_not_contacted_is_not_given_up(play):
    assert not DESTRUCTIVE.search(play("upgrade", SUDO, "--limit=w1"))


def test_the_controller_is_suspected_first_if_no_host_responds(play):
    output = play("cluster", DOWN)
    assert (f"Fix: {access.CHECK_CONTROLLER}" in output, "W1011" in output) == (True, False), output


@pytest.mark.parametrize(("hangs", "responds"), [("*BECOME*", True), ("*", False)])
def test_slow_sudo_is_told_from_a_connection_that_hangs(play, hangs, responds):
    output = play("check", f'case "$*" in {hangs}) exec sleep 60;; esac', "-T", "4")
    assert (access.CAUSES[access.SLOW_SUDO].problem in output) == responds, output


def test_a_host_that_rejects_the_login_is_not_powered_off():
    def confirmed():
        return deployed().set("kube_confirm_powered_off", "w1")

    assert [one.code for one in findings(confirmed, MAINTAIN, ["w1"], operation="maintenance")] == ["E2517"]
    assert [one.code for one in findings(confirmed, MAINTAIN, [], ["w1"], "maintenance")] == ["W1011"]
