# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test the keepers as real processes, with short intervals and hosts whose answers are files."""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import run_identity
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions.lock_keepers import Keepers, Timing

from tests.support.waiting import wait_until

TIMING = Timing(renew=0, retry=0, call=20, valid=60, confirm=0, release=20)


class Host:
    def __init__(self, keepers: Keepers, name: str, answer: str = "", age: float = 0) -> None:
        self._log, self._answer = (keepers.directory.parent / f"{name}.{kind}" for kind in ("log", "answer"))
        self._log.touch()
        self.answer(answer)
        keepers.start(name, self._call, time.time() - age)

    def answer(self, answer: str) -> None:
        self._answer.write_text(json.dumps(answer))

    def calls(self) -> list[str]:
        return self._log.read_text().split()

    def _call(self, state: str) -> dict[str, object]:
        with self._log.open("a") as log:
            print(state, file=log)
        answer = json.loads(self._answer.read_text())
        if answer == "down":
            raise ConnectionError
        if answer == "hangs":
            time.sleep(600)
        return {"failed": True, "code": answer} if answer and state == "present" else {}


def eventually(condition: Callable[[], bool]) -> None:
    wait_until(lambda: "" if condition() else "not yet", timeout=20, what="the keeper", interval=0.02)


@pytest.fixture
def keepers(tmp_path: Path) -> Iterator[Keepers]:
    keepers = Keepers(tmp_path / "run", os.getpid(), TIMING)
    yield keepers
    keepers.stop()


def test_one_keeper_renews_until_it_is_stopped(keepers: Keepers) -> None:
    host, _again = Host(keepers, "cp1.example.org"), Host(keepers, "cp1.example.org")
    eventually(lambda: len(host.calls()) > 2)
    assert keepers.hosts() == ["cp1.example.org"]
    assert keepers.stop() == keepers.hosts() == []
    assert host.calls().index("absent") == len(host.calls()) - 1


@pytest.mark.parametrize("has_proc", [True, False])
def test_a_killed_run_releases_the_lock(keepers: Keepers, has_proc: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    if not has_proc:
        monkeypatch.setattr(run_identity, "_stat_field", lambda *_: "")
    with subprocess.Popen(["sleep", "60"]) as run:
        host = Host(replace(keepers, pid=run.pid), "cp1")
        eventually(lambda: "present" in host.calls())
        run.kill()
    eventually(lambda: "absent" in host.calls())


@pytest.mark.parametrize("fault", ["down", "hangs"])
def test_one_reachable_host_confirms_the_lock(keepers: Keepers, fault: str) -> None:
    faulty = Host(replace(keepers, timing=replace(TIMING, call=0.2)), "cp1", fault, age=100)
    Host(keepers, "cp2")
    eventually(lambda: len(faulty.calls()) > 1)
    keepers.confirm()
    assert keepers.stop() == ["cp1"]


@pytest.mark.parametrize("fault", ["down", "E2251"])
def test_a_task_waits_for_the_next_renewal(keepers: Keepers, fault: str) -> None:
    host = Host(keepers, "cp1", fault, age=100)
    eventually(lambda: len(host.calls()) > 1)
    host.answer("")
    replace(keepers, timing=replace(TIMING, confirm=20)).confirm()
    keepers.confirm()


@pytest.mark.parametrize("answers", [("down", "down"), ("", "E2251"), ("", "E2252")])
def test_a_lost_lock_stays_lost(keepers: Keepers, answers: tuple[str, str]) -> None:
    hosts = [Host(keepers, f"cp{number}", answer, age=100) for number, answer in enumerate(answers)]
    eventually(lambda: all(len(host.calls()) > 1 for host in hosts) or (keepers.directory / "lost").exists())
    with pytest.raises(QuorumError, match="E2252"):
        keepers.confirm()
    keepers.stop()
    with pytest.raises(QuorumError, match="E2252"):
        keepers.confirm()
