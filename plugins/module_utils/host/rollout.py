# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One host's step of a rollout: save a checkpoint, apply the change, verify it, and roll back if that fails.

A change is verified by comparison: every probe that passed before it has to pass again, with newer evidence. So a
cluster without DNS, or a site without a registry, needs no exception, and a broken host can still be repaired.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from ..core.errors import QuorumError
from ..core.waiter import wait_until
from .probes import Probe

INTERVAL = 1.0
BASELINE_ATTEMPTS = 2
"""A probe may hit an endpoint that was just removed, or the kubelet may remove its sandbox."""


def failures(probes: Sequence[Probe]) -> dict[str, str]:
    """The probes that fail before any change, with their reasons."""
    found = {}
    for probe in probes:
        for _attempt in range(BASELINE_ATTEMPTS):
            reason = probe.run(0.0)
            if not reason:
                break
        else:
            found[probe.name] = reason
    return found


def is_broken(probes: Sequence[Probe]) -> bool:
    """Whether the host is out of service. Such hosts go first: they have the least to lose."""
    return bool(failures([probe for probe in probes if probe.vital]))


class Baseline(NamedTuple):
    """The probes that pass before a change, and those that have to pass after it."""

    passing: Sequence[Probe]
    required: Sequence[Probe]


@dataclass(frozen=True)
class Change:
    """What a step does to the host. `commit` discards the checkpoint that `apply` has saved."""

    apply: Callable[[], None]
    roll_back: Callable[[], None]
    commit: Callable[[], None]


@dataclass(frozen=True)
class Rollout:
    """`peers`: for the name of a probe, the same probe for the other hosts with that role. `timeout` is in seconds."""

    probes: Sequence[Probe]
    peers: Mapping[str, Sequence[Callable[[], str]]]
    timeout: float
    now: Callable[[], float] = time.time
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def baseline(self, passed_earlier: Collection[str] = ()) -> Baseline:
        """Run the probes before a change. `passed_earlier` are those that passed before an unfinished change."""
        failed = failures(self.probes)
        passing = [probe for probe in self.probes if probe.name not in failed]
        return Baseline(passing, [probe for probe in self.probes if probe in passing or probe.name in passed_earlier])

    def run(self, change: Change, baseline: Baseline | None = None) -> list[str]:
        """Make the change and return warnings. After a QuorumError the host is as before, unless it says otherwise."""
        passing, required = baseline or self.baseline()
        self._require_peers(passing)
        try:
            change.apply()
            self._verify(required, self.timeout)
        except QuorumError as error:
            raise self._roll_back(change, required, error) from error
        except OSError as error:  # a full disk, or a read-only or immutable file
            cause = QuorumError("E2440", str(error), "make the file writable or free some space, and run again")
            raise self._roll_back(change, required, cause) from error
        change.commit()
        return self.await_recovery([probe for probe in self.probes if probe.vital and probe not in required])

    def _require_peers(self, passing: Sequence[Probe]) -> None:
        for name in (probe.name for probe in passing if self.peers.get(probe.name)):
            try:
                self._wait(partial(self._without_peer, name), self.timeout)
            except QuorumError as error:
                raise QuorumError(
                    "E2441",
                    f"this host has the last healthy {name}, so it was not changed. Its peers: {error.problem}",
                    "repair another one, or remove it from the inventory, and run again",
                ) from error

    def _without_peer(self, name: str) -> str:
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
                self._wait(partial(probe.run, since), timeout + probe.patience)
            except QuorumError as error:
                fix = "correct the setting and run again; on a slow host, raise host_rollout_timeout"
                raise QuorumError("E2440", f"the probe '{probe.name}' {error.problem}", fix) from error

    def _wait(self, check: Callable[[], str], timeout: float) -> None:
        wait_until(
            check, lambda reason: [reason] if reason else [], timeout, "E2440", "", INTERVAL, self.clock, self.sleep
        )

    def _roll_back(self, change: Change, required: Sequence[Probe], cause: QuorumError) -> QuorumError:
        observed = cause.problem.rstrip(".")
        try:
            change.roll_back()
            # Nothing is gained by giving up early now.
            self._verify(required, self.timeout * 4)
        except QuorumError as error:
            return QuorumError(
                "E2442",
                f"the change failed ({cause.code} {observed}), and so did its rollback: {error.problem}",
                "repair this host; the next run begins with its rollback",
            )
        change.commit()
        fix = cause.fix or "correct the setting and run again"
        return QuorumError(cause.code, f"{observed}. The change was rolled back, and the host works as before", fix)

    def await_recovery(self, probes: Sequence[Probe]) -> list[str]:
        """Give a repaired host the time to come back, since the next host may need it. Returns warnings."""
        try:
            self._verify(probes, self.timeout)
        except QuorumError as error:
            return [f"This host was unhealthy before its change, and {error.problem}"]
        return []
