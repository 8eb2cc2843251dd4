#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_lock
short_description: Lock a cluster against concurrent runs (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Acquires a lock on this host. If another run holds it, the module fails and reports who holds it and since when.
  - With O(keep_alive), the lock lasts as long as the run. The playbooks hold it this way on all control planes.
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
    description: Seconds after which the lock expires. A longer run must renew it. Ignored with O(keep_alive).
    type: int
    default: 7200
  keep_alive:
    description:
      - Renew the lock in the background, and release it when C(ansible-playbook) exits. If the run loses the lock, the
        collection's modules refuse further changes.
      - This also applies to the run's later tasks of this module. O(state=absent) then releases the lock on all hosts.
    type: bool
    default: false
  required:
    description: If V(false), succeed without the lock if the host is unreachable or cannot run modules.
    type: bool
    default: true
  wait:
    description: Wait for a certificate renewal that is in progress.
    type: bool
    default: true
  break_lock:
    description: The ID of a lock to take over. Set by the action plugin from the extra variable C(kube_break_lock).
    type: str
    default: ''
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
  record:
    description: What the history of runs records about this one. Set by the action plugin.
    type: dict
  result:
    description: The result for that history, when the lock is released. Set by the action plugin.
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
# Not part of the stable interface.
"""

# Returns `holder` (when the lock was held): the run that held the lock before, with `run_id`, `who`, `since` and
# `expires`.

import contextlib
import time
from collections.abc import Callable
from dataclasses import asdict
from typing import cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import cluster_lock
from ..module_utils._core import paths, run_lock
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._core.waiter import wait_until
from ..module_utils._host import run_history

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
        if params.get("result") and not module.check_mode:  # also if a reboot has removed the lock
            run_history.end(lock_file.history, run_lock.Lock(params["run_id"], "", 0, 0).name, params["result"])
        if held_by_this_run and not module.check_mode:
            lock_file.release(params["run_id"])
        return result
    since = lock.since if lock and held_by_this_run else now
    seconds, renewed = (run_lock.KEEP_ALIVE_SECONDS, now) if params["keep_alive"] else (params["lease"], 0)
    desired = run_lock.Lock(params["run_id"], params["who"], since, now + seconds, shared, renewed)
    if lock_file.is_revoked(desired):
        raise run_lock.lost("another run took it over")
    is_stale = lock and (lock.run_id == params["dead_run"] or lock.name == params["break_lock"])
    if lock and lock.blocks(desired.run_id, now) and not is_stale:
        error = run_lock.refusal(lock)
        return dict(result, failed=True, msg=str(error), code=error.code)
    if not module.check_mode:
        lock_file.take(desired, lock)
        if params.get("record"):
            entry = {"id": desired.name, "started": since, "who": desired.who, **params["record"], "result": ""}
            run_history.begin(lock_file.history, cast("run_history.Run", entry))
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
        if module.params["wait"] and lock and lock.is_timer and lock.blocks(run_id, clock()):
            return [f"{lock.who} holds the cluster lock"]
        return []

    def wait_for_timer(holder: Callable[[], run_lock.Lock | None]) -> None:
        fix = f"check journalctl -u {paths.RENEWAL_UNIT} on that host, and run again"
        wait_until(holder, renewing, run_lock.TIMER_SECONDS + 60, TIMER_IS_BUSY, fix, 1.0, clock, sleep)

    wait_for_timer(lock_file.held)
    result = acquire_or_release(module, lock_file, clock(), module.params["shared"] or has_timer or was_shared)
    if result.get("failed"):
        return result
    acquired = lock_file.held()
    if previous and previous.name == module.params["break_lock"]:
        # If that run is still alive, it starts no change after this time.
        sleep(min(max(0, previous.renewed + run_lock.VALID_SECONDS - clock()), run_lock.VALID_SECONDS))
    if acquired and acquired.shared:
        # The next control plane may yet refuse this run. So another playbook keeps the Lease until the first renewal.
        take_over = previous is not None or not module.params["keep_alive"]
        try:
            wait_for_timer(lambda: lease.take(acquired, take_over))
        except QuorumError as error:
            if error.code == TIMER_IS_BUSY:
                lock_file.release(run_id)
                raise
            result["warnings"] = [f"Renewal timers on other hosts cannot see the cluster lock: {error.problem}"]
    return result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "lease": {"type": "int", "default": 7200},
            "keep_alive": {"type": "bool", "default": False},
            "required": {"type": "bool", "default": True},
            "wait": {"type": "bool", "default": True},
            "break_lock": {"type": "str", "default": ""},
            "shared": {"type": "bool", "default": False},
            "run_id": {"type": "str"},
            "who": {"type": "str", "default": "somebody"},
            "dead_run": {"type": "str", "default": ""},
            "record": {"type": "dict"},
            "result": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    lease = cluster_lock.LockLease(cluster_lock.client(SubprocessRunner()))
    finish(module, lambda: run(module, run_lock.LockFile(), lease, Disk().exists(paths.RENEWAL_TIMER)))


if __name__ == "__main__":
    main()
