#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_lock
short_description: Lock a cluster against concurrent runs
version_added: 1.0.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Acquires a lock on this host. If another run holds it, the module fails and reports who holds it and since when.
  - The lock of a killed run expires with its lease. If that run was started on the same controller, the next run sees
    that its process has ended and acquires the lock immediately.
  - If the host has the certificate renewal timer, the lock is also recorded in the Lease C(quorum-cluster-lock), where
    the timers of all control planes see it. The module waits for a renewal that is in progress.
options:
  state:
    description: V(present) acquires the lock, or renews it if this run holds it. V(absent) releases it.
    type: str
    choices: [present, absent]
    default: present
  lease:
    description: Seconds after which the lock expires. A longer run must renew it.
    type: int
    default: 7200
  shared:
    description: Also store the lock in the Lease that certificate renewal timers check, even if this host has no timer.
    type: bool
    default: false
  run_id:
    description: The ID of the run. Set by the action plugin from the controller's process.
    type: str
  who:
    description: The user who started the run, for messages. Set by the action plugin.
    type: str
    default: somebody
  dead_run:
    description: The ID of a run that has ended. Set by the action plugin.
    type: str
    default: ''
attributes:
  check_mode:
    support: full
    description: Checks that the lock is free without acquiring it.
  action:
    support: full
    description: The action plugin sets the ID of the run, and checks whether the run that holds the lock still exists.
"""

EXAMPLES = r"""
- name: Acquire the cluster lock
  quorum.kubernetes.kube_lock:

- name: Release the cluster lock
  quorum.kubernetes.kube_lock:
    state: absent
"""

RETURN = r"""
holder:
  description: The run that held the lock before, with C(run_id), C(who), C(since) and C(expires).
  returned: when the lock was held
  type: dict
"""

import contextlib
import time
from collections.abc import Callable
from dataclasses import asdict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import cluster_lock
from ..module_utils._core import paths, run_lock
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._core.waiter import wait_until

TIMER_IS_BUSY = "E2544"


def acquire_or_release(module: AnsibleModule, lock_file: run_lock.LockFile, now: float, shared: bool = False) -> Result:
    """Acquire or release the lock. Return ``failed`` and ``msg`` if another run holds it."""
    params, lock = module.params, lock_file.held()
    held_by_this_run = lock is not None and lock.run_id == params["run_id"]
    # A lock does not count as a change, so that a run without other changes reports none.
    result: Result = {"changed": False}
    if lock:
        result["holder"] = asdict(lock)
    if params["state"] == "absent":
        if held_by_this_run and not module.check_mode:
            lock_file.release()
        return result
    error = run_lock.refusal(lock, params["run_id"], params["dead_run"], now)
    if error:
        return dict(result, failed=True, msg=str(error), code=error.code)
    if not module.check_mode:
        since = lock.since if lock and held_by_this_run else now
        lock_file.take(run_lock.Lock(params["run_id"], params["who"], since, now + params["lease"], shared), lock)
    return result


def run(
    module: AnsibleModule,
    lock_file: run_lock.LockFile,
    lease: cluster_lock.LockLease,
    has_timer: bool,
    clock: Callable[[], float] = time.time,
    sleep: Callable[[float], None] = time.sleep,
) -> Result:
    """Like `acquire_or_release`, but also lock out the renewal timers. An API outage never fails the task."""
    run_id, previous = module.params["run_id"], lock_file.held()
    was_shared = bool(previous and previous.shared)
    if module.check_mode:
        return {"changed": False} if previous and previous.is_timer else acquire_or_release(module, lock_file, clock())
    if module.params["state"] == "absent":
        if was_shared or has_timer:
            with contextlib.suppress(QuorumError):  # an unreleased Lease expires by itself
                lease.release(run_id)
        return acquire_or_release(module, lock_file, clock())

    def renewing(lock: run_lock.Lock | None) -> list[str]:
        return [f"{lock.who} holds the cluster lock"] if lock and lock.is_timer and lock.blocks(run_id, clock()) else []

    def wait_for_timer(holder: Callable[[], run_lock.Lock | None]) -> None:
        fix = f"check journalctl -u {paths.RENEWAL_UNIT} on that host, and run again"
        wait_until(holder, renewing, run_lock.TIMER_SECONDS + 60, TIMER_IS_BUSY, fix, 1.0, clock, sleep)

    wait_for_timer(lock_file.held)
    result = acquire_or_release(module, lock_file, clock(), module.params["shared"] or has_timer or was_shared)
    acquired = lock_file.held()
    if acquired and acquired.shared and not result.get("failed"):
        try:
            wait_for_timer(lambda: lease.take(acquired))
        except QuorumError as error:
            if error.code == TIMER_IS_BUSY:
                lock_file.release()
                raise
            result["warnings"] = [f"Renewal timers on other hosts cannot see the cluster lock: {error.problem}"]
    return result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "lease": {"type": "int", "default": 7200},
            "shared": {"type": "bool", "default": False},
            "run_id": {"type": "str"},
            "who": {"type": "str", "default": "somebody"},
            "dead_run": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    lease = cluster_lock.LockLease(cluster_lock.client(SubprocessRunner()))
    finish(module, lambda: run(module, run_lock.LockFile(), lease, Disk().exists(paths.RENEWAL_TIMER)))


if __name__ == "__main__":
    main()
