# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restart static pods and the kubelet, so that they read their changed files. This needs no API server."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from .._core import paths
from .._core.change import Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._kubeadm.drift import ETCD
from . import crashes, kubelet, static_pods

KUBELET_FIX = "check the kubelet's log: journalctl -u kubelet"
STOP_SECONDS = 5
ETCD_STOP_SECONDS = 30  # etcd can take this long to transfer leadership when it stops


def restart_kubelet(runner: Runner) -> None:
    """Restart the kubelet. Its pods keep running."""
    run_checked(runner, ["systemctl", "restart", "kubelet.service"], "E2573", KUBELET_FIX, timeout=120)


@contextmanager
def reported_as(advice: Failure) -> Iterator[None]:
    """Give a failed restart in the block the caller's code and fix. The defaults are those for a changed setting."""
    try:
        yield
    except QuorumError as error:
        if error.code not in ("E2572", "E2573", "E2574"):
            raise
        raise advice.error(error.problem) from error


class Restart:
    """A restart of static pods: `stop` their containers, then `wait` for those that the kubelet starts instead."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        timeout: float,
        sleep: Callable[[float], None] = time.sleep,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._runner, self._disk, self._timeout, self._sleep, self._clock = runner, disk, timeout, sleep, clock
        self._containers = static_pods.Containers(runner, sleep)
        self._stopped: set[str] = set()
        self._excused_restarts: dict[str, int] = {}

    def stop(self, names: Sequence[str]) -> None:
        """Stop these components in order. The caller has checked that the cluster can do without them."""
        # Components that restart together depend on each other, so each may exit once for any reason.
        allowance = 1 if len(names) > 1 else 0
        newest = crashes.newest_containers(self._runner, self._disk, names)
        self._excused_restarts = {name: crashes.restart_count(one) + allowance for name, one in newest.items()}
        running = self._running_ids(names)
        grace = {ETCD: ETCD_STOP_SECONDS, paths.API_SERVER: static_pods.api_server_grace(self._disk)}
        for name, ids in running.items():
            self._containers.stop_by_id(sorted(ids), grace.get(name, STOP_SECONDS))
            self._stopped |= ids
        if not all(running.values()):
            kubelet.restart(self._runner)  # resets a CrashLoopBackOff, which could outlast the timeout

    def wait(self, names: Sequence[str], problems: Callable[[], list[str]] = list) -> None:
        """Wait until these components run again, and the caller's readiness test finds no `problems`.

        Raises E2574 as soon as one is in a crash loop, and E2572 after the timeout.
        """

        def pending() -> list[str]:
            running = self._running_ids(names)
            down = [name for name in names if running[name] <= self._stopped]
            if not down:
                return problems()
            for name, container in crashes.newest_containers(self._runner, self._disk, down).items():
                if name in self._excused_restarts:
                    crashes.require_no_crash_loop(self._runner, self._disk, container, self._excused_restarts[name])
            return [f"{name} has not restarted" for name in down]

        try:
            wait_until(pending, list, self._timeout, "E2572", crashes.FIX, 0.5, self._clock, self._sleep)
        except QuorumError as error:
            if len(names) != 1:
                raise
            container = crashes.newest_containers(self._runner, self._disk, names).get(names[0])
            is_new = container and container["id"] not in self._stopped
            raise crashes.with_last_log(self._runner, self._disk, error, container if is_new else None) from None

    def _running_ids(self, names: Sequence[str]) -> dict[str, set[str]]:
        running = self._containers.running()
        return {name: {one["id"] for one in static_pods.component_containers(running, name)} for name in names}
