# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Concurrent, failed and killed runs on three control planes."""

from __future__ import annotations

import contextlib
import json
import os
import re
import secrets
import signal
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, tool
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.runs.playbook import PlaybookRun
from tests.support.waiting import wait_until
from tools.collection_link import COLLECTIONS

LOCK = "/run/quorum/lock.json"
KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf"
LEASE_HOLDER = f"{KUBECTL} -n kube-system get lease quorum-cluster-lock -o jsonpath={{.spec.holderIdentity}}"
#: Like a CI job, it kills all processes when the first one exits. Like macOS, it has no /proc.
CONTAINER = ["unshare", "--pid", "--kill-child", "--mount", "sh", "-c", 'mount -t tmpfs none /proc && "$@"; exit', "-"]
CHANGE = {"quorum.kubernetes.kubeadm_token": {"state": "absent"}}
#: With display_skipped_hosts off, as in Molecule, the task's name is printed only with its result.
WAITING = "modules/wait_for.py"
Start = Callable[..., PlaybookRun]


def write_playbook(path: Path, *tasks: object) -> str:
    """A playbook that locks the cluster as all others do, and runs these tasks on one host."""
    steps = ROOT / "playbooks/steps"
    plays = [
        {"import_playbook": f"{steps}/inventory.yml", "vars": {"__operation": "backup"}},
        {"import_playbook": f"{steps}/hosts.yml", "vars": {"__purpose": "maintain"}},
        {"hosts": "quorum_planned[0]", "gather_facts": False, "become": True, "tasks": tasks},
        {"import_playbook": f"{steps}/unlock.yml"},
    ]
    path.write_text(json.dumps(plays))
    return str(path)


def on_controller(module: str, arguments: object) -> object:
    return {module: arguments, "delegate_to": "localhost", "become": False}


def holders(inventory: Inventory) -> set[str]:
    """The run IDs in the lock files, with "" for a control plane that has none."""
    files = remote.on_all(inventory.control_planes, f"cat {LOCK} || true")
    return {text and json.loads(text)["run_id"] for text in files.values()}


def wait_for(condition: Callable[[], bool], what: str) -> None:
    wait_until(lambda: "" if condition() else "not yet", timeout=120, what=what, interval=1)


def refusal(run: PlaybookRun) -> str:
    """The argument of -e that E2251 advises."""
    assert run.wait(120).rc == 2, run.tail()
    advice = re.search(r"E2251 .*? -e (kube_break_lock=\S+)", run.text())
    assert advice, run.tail()
    return advice[1]


@pytest.fixture
def source(request: pytest.FixtureRequest) -> Path:
    return Path(request.config.getoption("ansible_inventory"))


@pytest.fixture
def start(source: Path, tmp_path: Path) -> Iterator[Start]:
    with contextlib.ExitStack() as runs:

        def start_run(name: str, tasks: list[object], *options: str) -> PlaybookRun:
            playbook = write_playbook(tmp_path / f"{name}.yml", *tasks)
            return runs.enter_context(PlaybookRun(source, playbook, tmp_path / f"{name}.log", *options))

        yield start_run


@pytest.fixture
def sudo_user(inventory: Inventory, tmp_path: Path) -> Iterator[Path]:
    """The connection variables of a user whose sudo needs a password."""
    hosts, password, variables = inventory.control_planes, secrets.token_hex(), tmp_path / "user.json"
    variables.write_text(json.dumps({"ansible_user": "locker", "ansible_become_password": password}))
    script = f"useradd -m -G sudo locker && echo locker:{password} | chpasswd && cp -r ~admin/.ssh /home/locker"
    remote.on_all(hosts, f"{script} && chown -R locker /home/locker")
    yield variables
    remote.on_all(hosts, "userdel --force --remove locker")


def test_a_failed_run_in_a_container_releases_the_lock(
    inventory: Inventory, source: Path, sudo_user: Path, tmp_path: Path
) -> None:
    share = {"quorum.kubernetes.kube_lock": {"shared": True}}
    playbook = write_playbook(tmp_path / "fail.yml", share, {"shell": f"echo held by $({LEASE_HOLDER}); false"})
    command = [*CONTAINER, tool("ansible-playbook"), f"-i{source}", f"-e@{sudo_user}", "--limit=cp2", playbook]
    defaults = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)}
    done = subprocess.run(
        command, cwd=tmp_path, env=defaults, input="", capture_output=True, text=True, timeout=180, check=False
    )
    assert done.returncode == 2
    assert re.search(r"held by \S+:-:-:\d+:", done.stdout), done.stdout + done.stderr
    assert holders(inventory) == {""}
    assert remote.output(inventory.control_planes[0], LEASE_HOLDER) == ""


def test_one_of_two_runs_holds_the_lock_through_a_reboot_until_it_is_broken(
    inventory: Inventory, lab: Lab, start: Start, tmp_path: Path
) -> None:
    tasks = [on_controller("wait_for", {"path": str(tmp_path / "continue"), "timeout": 600}), CHANGE]
    runs = [start(host, tasks, f"--limit={host}") for host in ("cp2", "cp3")]
    wait_for(lambda: not all(run.running for run in runs), "the refusal of one run")
    loser, winner = sorted(runs, key=lambda run: run.running)
    break_lock = refusal(loser)
    wait_for(lambda: WAITING in winner.text(), "the other run's first task")
    (holder,) = holders(inventory)
    assert f":{winner.pid}:" in holder

    first = inventory.control_planes[0]
    lab.node("kill", first.name)
    try:
        assert refusal(start("meanwhile", [], "--limit=cp3")) == break_lock
    finally:
        lab.node("start", first.name)
        remote.forget(first)
    wait_for(lambda: not remote.unreachable([first]) and holders(inventory) == {holder}, "the lock after the reboot")

    breaker = start("breaker", [CHANGE], "--limit=cp3", "-e", break_lock)
    assert breaker.wait(240).rc == 0, breaker.tail()
    (tmp_path / "continue").touch()
    assert winner.wait(60).rc == 2
    assert "E2252" in winner.tail()
    assert "modules/kubeadm_token.py" in breaker.text()
    assert "modules/kubeadm_token.py" not in winner.text()
    assert holders(inventory) == {""}


def test_the_lock_is_released_if_only_ansible_playbook_is_killed(inventory: Inventory, start: Start) -> None:
    run = start("killed", [on_controller("wait_for", {"timeout": 600})])
    wait_for(lambda: WAITING in run.text(), "the run's first task")
    assert "" not in holders(inventory)
    run.end(signal.SIGKILL)
    wait_for(lambda: holders(inventory) == {""}, "the release")
