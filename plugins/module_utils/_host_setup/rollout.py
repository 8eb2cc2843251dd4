# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One host's step of a rollout: save a checkpoint, apply the change, verify it, and roll back if that fails.

Health probes run before and after the change. Every probe that passed before must pass again afterwards. Probes that
already failed are not required, so a broken host can be repaired, and a cluster without DNS can still be changed.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from .._core.change import Change, Failure
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .probes import Probe

ROLLBACK_FAILED = Failure("E2442", "repair this host, then run again to retry the rollback")
INTERVAL = 1.0
BASELINE_ATTEMPTS = 2
"""A probe is retried, because it may hit an endpoint that was just removed, or the kubelet may delete its sandbox."""


def failures(probes: Sequence[Probe]) -> dict[str, str]:
    """The probes that fail before any change, with their reasons."""
    reasons = {}
    for probe in probes:
        for _attempt in range(BASELINE_ATTEMPTS):
            reason = probe.run(0.0)
            if not reason:
                break
        else:
            reasons[probe.name] = reason
    return reasons


def is_broken(probes: Sequence[Probe]) -> bool:
    """Whether a vital probe fails. Broken hosts are changed first, because that cannot reduce availability."""
    return bool(failures([probe for probe in probes if probe.vital]))


class Baseline(NamedTuple):
    """The probes that pass before a change, and those that have to pass after it."""

    passing: Sequence[Probe]
    required: Sequence[Probe]


@dataclass(frozen=True)
class Rollout:
    """Applies a change to one host and verifies it with `probes`. `timeout` is in seconds.

    `peers` maps a probe's name to health checks of the other hosts that provide the same service.
    """

    probes: Sequence[Probe]
    peers: Mapping[str, Sequence[Callable[[], str]]]
    timeout: float
    now: Callable[[], float] = time.time
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def baseline(self, passed_earlier: Collection[str] = ()) -> Baseline:
        """Run the probes before a change. `passed_earlier` names probes that passed before an interrupted run."""
        failed = failures(self.probes)
        passing = [probe for probe in self.probes if probe.name not in failed]
        return Baseline(passing, [probe for probe in self.probes if probe in passing or probe.name in passed_earlier])

    def run(
        self,
        apply: Callable[[], None],
        restore: Callable[[], None],
        discard: Callable[[], None],
        baseline: Baseline | None = None,
    ) -> list[str]:
        """Apply and verify a change, and return warnings. `restore` and `discard` use the checkpoint of `apply`."""
        passing, required = baseline or self.baseline()
        self.require_peers(passing)

        def verify_restored(_cause: QuorumError) -> None:
            # Wait longer than usual, because a failed rollback needs manual repair.
            self._verify(required, self.timeout * 4)

        with Change(restore, ROLLBACK_FAILED, verify_restored, discard=discard):
            apply()
            self._verify(required, self.timeout)
        return self.await_recovery([probe for probe in self.probes if probe.vital and probe not in required])

    def require_peers(self, passing: Sequence[Probe]) -> None:
        for name in (probe.name for probe in passing if self.peers.get(probe.name)):
            try:
                self._wait(partial(self._peer_problems, name), self.timeout, "No other instance became healthy")
            except QuorumError as error:
                raise QuorumError(
                    "E2441",
                    f"this host was not changed because it runs the only healthy {name}. {error.problem}",
                    f"repair the {name} on another host, or remove the failed hosts from the inventory, then run again",
                ) from error

    def _peer_problems(self, name: str) -> str:
        reasons = []
        for peer in self.peers[name]:
            reasons.append(peer())
            if not reasons[-1]:
                return ""
        return "; ".join(reasons)

    def _verify(self, probes: Sequence[Probe], timeout: float) -> None:
        since = self.now()
        for probe in probes:
            try:
                self._wait(partial(probe.run, since), timeout + probe.extra_seconds, "did not pass")
            except QuorumError as error:
                fix = "correct the changed variable and run again; on a slow host, raise host_rollout_timeout"
                raise QuorumError("E2440", f"the health check '{probe.name}' {error.problem}", fix) from error

    def _wait(self, check: Callable[[], str], timeout: float, summary: str) -> None:
        wait_until(
            check,
            lambda reason: [reason] if reason else [],
            timeout,
            "E2440",
            "",
            INTERVAL,
            self.clock,
            self.sleep,
            summary,
        )

    def await_recovery(self, probes: Sequence[Probe]) -> list[str]:
        """Wait for an unhealthy host to recover, because the next host may depend on it. Returns warnings."""
        try:
            self._verify(probes, self.timeout)
        except QuorumError as error:
            return [f"This host was already unhealthy before the change and has not recovered: {error.problem}"]
        return []
