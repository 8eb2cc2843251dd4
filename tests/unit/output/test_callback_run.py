"""The text and JSON output of the callbacks in real local runs of ansible-playbook."""

from __future__ import annotations

import contextlib
import json
import os
import pty
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from tools.collection_link import COLLECTIONS

Run = Callable[..., "subprocess.CompletedProcess[str]"]

PLAYBOOK = """
- name: Look at the hosts
  hosts: all
  gather_facts: false
  tasks:
    - name: Change something
      ansible.builtin.command: echo {{ 'visible' }}
      changed_when: true
    - name: Carry a secret
      ansible.builtin.command: echo s3cret-value
      no_log: true
      changed_when: true
    - name: Leave something out
      ansible.builtin.command: echo never
      changed_when: true
      when: refuse is undefined
    - name: Show a list
      ansible.builtin.debug: {msg: [first line, second line]}
- name: Nobody
  hosts: nobody
  tasks: []
- name: Judge
  hosts: h1
  gather_facts: false
  tasks:
    - name: Tell
      ansible.builtin.set_stats:
        data: {quorum_summary: {cluster: demo, next: [look at it]}, quorum_allowed: [0407 is allowed]}
        aggregate: false
    - name: Refuse
      ansible.builtin.fail:
        msg: E0101 two hosts have one address
      when: refuse | bool
"""


@pytest.fixture
def run(tmp_path: Path) -> Run:
    """Return a function that runs the playbook and gives the finished process."""
    tmp_path.joinpath("play.yml").write_text(PLAYBOOK, encoding="utf-8")
    hosts = "\n".join(f"h{n} ansible_connection=local ansible_python_interpreter={sys.executable}" for n in (1, 2))
    tmp_path.joinpath("hosts").write_text(hosts + "\n", encoding="utf-8")
    environment = {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS),
        "ANSIBLE_STDOUT_CALLBACK": "quorum.kubernetes.timeline",
        "ANSIBLE_CALLBACKS_ENABLED": "quorum.kubernetes.cost",
        "ANSIBLE_LOCAL_TEMP": str(tmp_path / "local"),
        "ANSIBLE_REMOTE_TEMP": str(tmp_path / "remote"),
        "ANSIBLE_NOCOLOR": "1",
        "COLUMNS": "60",
        "TERM": "dumb",
        "QUORUM_COST_FILE": str(tmp_path / "cost.json"),
    }

    def start(
        *arguments: str, plays: list | None = None, output: int = subprocess.PIPE, playbook: str = "play.yml"
    ) -> subprocess.CompletedProcess:
        if plays:
            defaults = {"name": "Phase", "hosts": "all", "gather_facts": False}
            tmp_path.joinpath("play.yml").write_text(json.dumps([defaults | play for play in plays]), encoding="utf-8")
        argv = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "hosts", playbook, *arguments]
        argv = ["sh", "-c", 'echo $$ >pid; exec "$@"', "sh", *argv]
        return subprocess.run(argv, cwd=tmp_path, env=environment, stdout=output, stderr=output, text=True, check=False)

    return start


def refusing_ssh(directory, error="Permission denied (publickey)."):
    ssh = directory / "ssh"
    ssh.write_text(f"#!/bin/sh\necho '{error}' >&2\nexit 255\n")
    ssh.chmod(0o700)
    return str(ssh)


def on_terminal(run, *arguments, plays=None):
    screen, terminal = pty.openpty()
    run(*arguments, plays=plays, output=terminal)
    os.close(terminal)
    lines = []
    with open(screen, encoding="utf-8") as stream, contextlib.suppress(OSError):  # Linux ends with EIO
        lines.extend(line.rstrip() for line in stream)
    return lines


def test_a_good_run(run: Run, tmp_path: Path) -> None:
    finished = run("-e", "refuse=false")
    assert finished.returncode == 0, finished.stdout + finished.stderr
    lines = finished.stdout.splitlines()
    assert "[ 0:00] Look at the hosts" in lines
    assert any(line.endswith("Change something: changed h1 h2") for line in lines)
    assert any(line.endswith("= changed h1 (2) h2 (2)") for line in lines)
    assert lines[lines.index("  h1: first line") + 1] == "    second line"
    assert "  cluster     demo" in lines
    assert lines[lines.index("Next steps") + 1] == "  look at it"
    assert lines[lines.index("Allowed by the inventory") + 1] == "  0407 is allowed"
    assert any(line.startswith("h1 : ok=4    changed=2") for line in lines)
    assert "Nobody" not in finished.stdout
    assert "Callback dispatch" not in finished.stderr
    counts = json.loads(tmp_path.joinpath("cost.json").read_text(encoding="utf-8"))
    assert counts["round_trips"] == {"h1": 2, "h2": 2}  # not the statistic, not what was skipped
    assert counts["changed"] == {"h1": 2, "h2": 2}
    assert counts["controller_cpu_seconds"] > 0


def test_a_failure_is_printed_once(run: Run) -> None:
    rescue = [{"fail": {"msg": "{{ ansible_failed_result.msg }}"}}]
    block = {"block": [{"name": "Refuse", "fail": {"msg": "E2000 no. Fix: wait"}}], "rescue": rescue}
    finished = run("--forks=1", plays=[{"tasks": [block]}])
    assert finished.returncode == 2
    assert "  FAILED h1: Refuse: E2000 no. Fix: wait\n  FAILED h2: " in finished.stdout
    assert (finished.stdout.count("E2000"), finished.stdout.count("FAILED")) == (1, 2)


def test_a_host_is_named_once_and_only_if_it_is_meant(run: Run) -> None:
    tasks = [
        {"debug": {"msg": ["{{ inventory_hostname }}: ready"]}},
        {"debug": {"msg": "the plan"}, "run_once": True},
        {"assert": {"that": False, "fail_msg": "E2000 no"}, "run_once": True},
    ]
    output = run(plays=[{"tasks": tasks}]).stdout
    assert {"  h1: ready", "  h2: ready", "  the plan", "  FAILED: E2000 no"} <= set(output.splitlines())
    assert "failed h1" not in output


def test_an_unreachable_delegate_in_a_loop_is_printed_once(run, tmp_path):
    ssh = refusing_ssh(tmp_path)
    task = {"ping": {}, "delegate_to": "{{ item }}", "loop": ["lost"], "ignore_unreachable": True, "run_once": True}
    output = run(plays=[{"tasks": [task], "vars": {"ansible_connection": "ssh", "ansible_ssh_executable": ssh}}])
    assert [line.split(":")[0] for line in output.stdout.splitlines() if re.match("  +[A-Z0-9]{5}", line)] == [
        "  UNREACHABLE h1 -> lost"
    ], output.stdout


def test_the_cost_of_a_loop_goes_to_each_delegate(run, tmp_path):
    tasks = [{"ping": {}, "delegate_to": "{{ item }}", "loop": ["h2", "h2", "h1"], "run_once": True}]
    finished = run(plays=[{"tasks": tasks}])
    assert "DEPRECATION" not in finished.stderr
    assert json.loads(tmp_path.joinpath("cost.json").read_text())["round_trips"] == {"h1": 1, "h2": 2}


def test_a_slow_phase_is_in_the_log_while_its_task_runs(run: Run, tmp_path: Path) -> None:
    wait = {"raw": f"timeout 30 sh -c 'until grep -q Slow {tmp_path}/log; do sleep 0.2; done'", "changed_when": False}
    plays = [{"name": "Idle", "tasks": [{"debug": {"msg": []}}]}, {"name": "Slow", "tasks": [wait]}]
    with tmp_path.joinpath("log").open("w") as log:
        assert run(plays=plays, output=log.fileno()).returncode == 0
    assert "Idle" not in tmp_path.joinpath("log").read_text()


def test_warnings_and_findings_fit_the_terminal(run: Run, tmp_path: Path) -> None:
    result = json.dumps({"warnings": [f"W2000 {'word ' * 20}end. Fix: run check.yml"]})
    tmp_path.joinpath("library").mkdir()
    tmp_path.joinpath("library/warn").write_text(f"#!/bin/sh\necho '{result}'\n")
    tasks = [{"warn": {}}, {"quorum.kubernetes.validate_inventory": {}, "run_once": True}]
    lines = on_terminal(run, plays=[{"tasks": tasks}])
    assert max(map(len, lines)) <= 60, lines
    assert lines.count("         ansible-playbook -i hosts quorum.kubernetes.check") == 1, lines
    assert any(line.startswith("E0") for line in lines)
    assert not any("h1 :" in line for line in lines)


@pytest.mark.parametrize(
    ("option", "variables", "expected"),
    [
        ("--tags=inventory", "", "ansible-playbook -i hosts quorum.kubernetes.cluster --tags inventory"),
        ("--check", "kube_version=1.37.3\n\nkube_api_port: 6443\n", "E0118 group_vars/all.yml line 1"),
    ],
)
def test_errors_before_the_first_play_fit_the_terminal(run, tmp_path, option, variables, expected):
    tmp_path.joinpath("play.yml").write_text("- import_playbook: quorum.kubernetes.upgrade\n")
    tmp_path.joinpath("group_vars").mkdir()
    tmp_path.joinpath("group_vars/all.yml").write_text(variables)
    lines = on_terminal(run, option)
    assert any(expected in line for line in lines), lines
    assert any(line.startswith("  Fix: ") for line in lines), lines


def test_an_adoption_shows_once_why_ssh_has_failed(run, tmp_path):
    tmp_path.joinpath("play.yml").write_text("- import_playbook: quorum.kubernetes.adopt\n")
    tmp_path.joinpath("hosts").write_text(f"cp1 ansible_ssh_executable={refusing_ssh(tmp_path)}\n")
    finished = run("--check")
    output = finished.stdout + finished.stderr
    counts = [
        output.count(text) for text in ("Permission denied", "UNREACHABLE", "E1320", "no log", "no_log", "--limit")
    ]
    assert (finished.returncode, counts) == (2, [1, 0, 1, 0, 0, 0]), output


@pytest.mark.parametrize(("error", "is_login"), [("Permission denied (publickey).", True), ("No route to host", False)])
def test_a_wrong_ssh_user_is_not_taken_for_a_lost_cluster(run, tmp_path, error, is_login):
    tmp_path.joinpath("play.yml").write_text("- import_playbook: quorum.kubernetes.cluster\n")
    host = f"cp1 ansible_host=10.0.0.11 ansible_ssh_executable={refusing_ssh(tmp_path, error)}"
    tmp_path.joinpath("hosts").write_text(f"[kube_control_plane]\n{host}\n[kube_node]\ncp1\n")
    finished = run("-e", "kube_version=1.37.3")
    (line,) = [line for line in (finished.stdout + finished.stderr).splitlines() if line.startswith("E1012")]
    assert ("ansible_user" in line, "restore.yml" in line) == (is_login, not is_login), line


@pytest.mark.parametrize(
    ("arguments", "stops", "count"),
    [(["cluster"], True, 1), (["cluster"], False, 0), (["cluster", "--check"], True, 0), (["check"], True, 0)],
)
def test_an_interrupted_run_says_how_to_resume(run, tmp_path, arguments, stops, count):
    ssh = refusing_ssh(tmp_path)
    if stops:
        Path(ssh).write_text(f"#!/bin/sh\ncd {tmp_path}; mkdir sent && kill -INT $(cat pid); sleep 1; exit 255\n")
    host = f"cp1 ansible_host=10.0.0.11 ansible_ssh_executable={ssh}"
    tmp_path.joinpath("hosts").write_text(f"[kube_control_plane]\n{host}\n[kube_node]\ncp1\n")
    finished = run("-e", "kube_version=1.37.3", *arguments[1:], playbook=f"quorum.kubernetes.{arguments[0]}")
    output = finished.stdout + finished.stderr
    assert ("User interrupted" in output, output.count("repeat the command")) == (stops, count), output


@pytest.mark.parametrize("verbosity", ["-v", "-vv", "-vvvv"])
def test_no_verbosity_shows_a_secret_or_arguments(run: Run, verbosity: str) -> None:
    finished = run("-e", "refuse=false", verbosity)
    told = "\n".join(line for line in finished.stdout.splitlines() if not line.startswith("<"))
    assert "s3cret-value" not in told
    assert "module_args" not in told
    assert "changed: h1: Carry a secret" in told
