# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kube_lock: mutual exclusion, and taking over stale locks."""

from __future__ import annotations

import json
import os
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.cluster_lock import LockLease
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import run_lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kube_lock
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import run_identity
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of

PARAMS: dict[str, Any] = {"state": "present", "lease": 100, "run_id": "r1", "who": "ann@a", "dead_run": ""}
PARAMS |= {"shared": False, "keep_alive": False, "wait": True, "break_lock": ""}
R1 = run_lock.Lock("r1", "", 0, 0).name


def lock(root: Path, now: float, check: bool = False, **more: Any) -> dict[str, Any]:
    return kube_lock.acquire_or_release(
        SimpleNamespace(params={**PARAMS, **more}, check_mode=check), run_lock.LockFile(str(root)), now
    )


def test_second_run_fails_with_holder_and_start_time(tmp_path: Path) -> None:
    assert not lock(tmp_path, 0).get("failed")
    refused = lock(tmp_path, 50, run_id="r2")
    assert refused["failed"]
    assert refused["msg"] == (
        "E2251 ann@a has held the cluster lock since 1970-01-01 00:00:00 UTC. "
        f"Fix: wait for that run to finish; if it was killed, run again with -e kube_break_lock={R1} "
        "or after the lock expires at 1970-01-01 00:01:40 UTC"
    )


def test_renewal_keeps_the_start_time(tmp_path: Path) -> None:
    lock(tmp_path, 0)
    lock(tmp_path, 50)
    holder = lock(tmp_path, 120)["holder"]
    assert (holder["since"], holder["expires"]) == (0, 150)


@pytest.mark.parametrize(("now", "dead"), [(100, ""), (1, "r1")])
def test_expired_and_orphaned_locks_are_taken_over(tmp_path: Path, now: float, dead: str) -> None:
    lock(tmp_path, 0)
    assert not lock(tmp_path, now, run_id="r2", dead_run=dead).get("failed")
    assert lock(tmp_path, now, run_id="r3").get("failed")


def test_only_the_holder_releases_the_lock(tmp_path: Path) -> None:
    lock(tmp_path, 0)
    lock(tmp_path, 0, state="absent", run_id="r2")
    assert lock(tmp_path, 0, run_id="r2").get("failed")
    lock(tmp_path, 0, state="absent")
    assert not lock(tmp_path, 0, run_id="r2").get("failed")


def test_check_mode_does_not_acquire_the_lock(tmp_path: Path) -> None:
    lock(tmp_path, 0, check=True)
    assert list(tmp_path.iterdir()) == []


def test_local_run_is_alive_while_its_process_exists() -> None:
    run_id = run_identity.run_id(os.getpid())
    assert not run_identity.is_gone(run_id)
    host, boot, namespace, pid, started = run_id.split(":")
    assert f"pid:{namespace}" == os.readlink("/proc/self/ns/pid")
    later = str(int(started) + 1)
    assert run_identity.is_gone(":".join([host, boot, namespace, pid, later]))
    # Another machine can have the same name.
    assert not run_identity.is_gone(":".join([host, "another boot", namespace, pid, started]))
    assert not run_identity.is_gone(":".join(["another host", boot, namespace, pid, "1"]))
    # A container on the same kernel has its own PID namespace.
    assert not run_identity.is_gone(":".join([host, boot, "[1]", pid, later]))
    assert not run_identity.is_gone(":".join([host, "another boot", "[1]", pid, later]))
    assert not run_identity.is_gone(":".join([host, boot, "-", pid, later]))
    assert not run_identity.is_gone("damaged")


@pytest.mark.parametrize("has_timer", [False, True])
def test_lock_waits_for_a_local_timer_and_needs_no_api(tmp_path: Path, has_timer: bool) -> None:
    runner, clock, file = FakeRunner(), FakeClock(), run_lock.LockFile(str(tmp_path))
    file.take(run_lock.Lock("timer/cp1", "timer", clock(), clock() + 30), None)
    module = SimpleNamespace(params={**PARAMS, "shared": False}, check_mode=False)
    result = kube_lock.run(module, file, LockLease(kubectl_of(runner)), has_timer, clock, clock.sleep)
    assert (file.held().run_id, sum(clock.slept)) == ("r1", 30)
    assert bool(runner.calls) == ("warnings" in result) == has_timer


def run(root: Path, clock: FakeClock, runner: FakeRunner | None = None, **more: Any) -> dict[str, Any]:
    module = SimpleNamespace(params={**PARAMS, "keep_alive": True, **more}, check_mode=False)
    lease = LockLease(kubectl_of(runner or FakeRunner()), clock)
    return kube_lock.run(module, run_lock.LockFile(str(root)), lease, bool(runner), clock, clock.sleep)


def test_renewals_hold_the_lock_for_six_hours(tmp_path: Path) -> None:
    for now in range(0, 6 * 3600, 290):
        lock(tmp_path, now, keep_alive=True)
        assert lock(tmp_path, now + 290, run_id="r2", break_lock="run-00000000")["code"] == "E2251"


@pytest.mark.parametrize(("now", "break_lock"), [(301, ""), (2, R1)])
def test_a_run_learns_of_a_takeover_after_the_other_has_finished(tmp_path: Path, now: int, break_lock: str) -> None:
    lock(tmp_path, 1, keep_alive=True)
    assert not lock(tmp_path, now, run_id="r2", break_lock=break_lock).get("failed")
    lock(tmp_path, now, run_id="r2", state="absent")
    with pytest.raises(QuorumError, match="E2252"):
        lock(tmp_path, now, keep_alive=True)


@pytest.mark.parametrize(("age", "waited"), [(10, 50), (100, 0)])
def test_breaking_waits_until_the_holder_starts_no_change(tmp_path: Path, age: int, waited: int) -> None:
    clock = FakeClock()
    lock(tmp_path, clock() - age, keep_alive=True)
    assert not run(tmp_path, clock, run_id="r2", break_lock=R1).get("failed")
    assert sum(clock.slept) == waited


def test_a_renewal_does_not_wait_for_a_timer(tmp_path: Path) -> None:
    clock = FakeClock()
    lock(tmp_path, clock(), run_id="timer/cp1")
    assert run(tmp_path, clock, wait=False)["code"] == "E2251"


def test_the_lease_of_another_playbook_is_taken_only_on_renewal(tmp_path: Path) -> None:
    spec = {"holderIdentity": "r0", "renewTime": "2027-01-01T00:00:00.000000Z", "leaseDurationSeconds": 7200}
    runner = FakeRunner().on("get --raw", Result(0, json.dumps({"metadata": {}, "spec": spec}))).on("replace --raw")
    for writes in (0, 1):
        assert "warnings" not in run(tmp_path, FakeClock(), runner)
        assert str(runner.calls).count("replace") == writes


def test_the_lock_file_of_earlier_releases_is_respected(tmp_path: Path) -> None:
    (tmp_path / "lock.json").write_text('{"run_id": "r1", "who": "ann@a", "since": 0, "expires": 7200}')
    assert lock(tmp_path, 7000, run_id="r2", keep_alive=True)["code"] == "E2251"
