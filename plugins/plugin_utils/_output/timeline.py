# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of a run for the timeline callback: phases, tasks, hosts. Nothing is printed here."""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from .timeline_text import change_counts, clock, duration, host_list, task_title

SLOW_TASK_SECONDS = 5.0
"""A task or phase that takes longer gets a line even if it changed nothing."""

OK, CHANGED, FAILED, UNREACHABLE, SKIPPED = "ok", "changed", "failed", "unreachable", "skipped"
STOPPED = "stopped"
"""A task failed, but not because of the host that Ansible ran it for."""
# What rescue sections report for the hosts that did not fail themselves.
_FOLLOW_UPS = ("another host has failed", "see the failed task above")


@dataclass
class Task:
    """One task of a phase, with the hosts that are still running it and the results of the others."""

    task_id: str
    title: str
    started: float
    running: set[str] = field(default_factory=set)
    done: dict[str, str] = field(default_factory=dict)

    def hosts(self, state: str) -> list[str]:
        """Return the hosts with this result."""
        return [host for host, outcome in self.done.items() if outcome == state]


@dataclass
class Phase:
    """One play, or the batches of one play with `serial`."""

    name: str
    started: float
    has_tasks: bool = False
    announced: bool = False
    ended: float | None = None
    hosts: set[str] = field(default_factory=set)
    changes: Counter[str] = field(default_factory=Counter)
    failed: dict[str, str] = field(default_factory=dict)

    def seconds(self, now: float) -> float:
        """Return how long the phase took, or has taken so far."""
        return (now if self.ended is None else self.ended) - self.started


class Timeline:
    """The run so far. The methods that start or end a phase or task return the lines to print."""

    def __init__(self, now: Callable[[], float]) -> None:
        self._now = now
        self.started = now()
        self.phases: list[Phase] = []
        self.task: Task | None = None
        self.failures: dict[str, dict[str, str]] = {}  # the first host, by message and task

    @property
    def phase(self) -> Phase | None:
        return self.phases[-1] if self.phases else None

    def elapsed(self) -> float:
        """Return the seconds since the run started."""
        return self._now() - self.started

    def start_phase(self, name: str) -> list[str]:
        """Start a phase. A play with the same name is another batch of the current phase."""
        lines = self.end_task()
        if self.phase is not None and self.phase.name == name:
            return lines
        lines += self.end_phase()
        self.phases.append(Phase(name, self._now()))
        return lines

    def end_phase(self) -> list[str]:
        """End the current phase and return its summary line, if it has a heading."""
        lines = self.end_task()
        phase = self.phase
        if phase is None or phase.ended is not None:
            return lines
        lines += self.announce() if phase.changes else self.announce_if_slow()
        phase.ended = self._now()
        if phase.announced and phase.hosts:
            lines.append(f"{duration(phase.seconds(self._now())):>13}  = {phase_outcome(phase)}")
        return lines

    def announce(self) -> list[str]:
        """Return the heading of the current phase, the first time that there is something to show in it."""
        phase = self.phase
        if phase is None or phase.announced or not phase.has_tasks or phase.ended is not None:
            return []
        phase.announced = True
        return ["", f"[{clock(phase.started - self.started):>5}] {phase.name}"]

    def announce_if_slow(self) -> list[str]:
        return self.announce() if self.phase and self.phase.seconds(self._now()) >= SLOW_TASK_SECONDS else []

    def start_task(self, task_id: str, name: str) -> list[str]:
        """Start a task, and end the previous one."""
        if self.phase is not None:
            self.phase.has_tasks = True
        lines = self.end_task() + self.announce_if_slow()
        self.task = Task(task_id, task_title(name), self._now())
        return lines

    def end_task(self) -> list[str]:
        """End the current task; return its line if it changed something or was slow."""
        task, self.task = self.task, None
        if task is None or (task.hosts(STOPPED) and not task.hosts(CHANGED)):
            return []
        seconds = self._now() - task.started
        if not task.hosts(CHANGED) and (seconds < SLOW_TASK_SECONDS or not task.done):
            return []
        states = [state for state in (FAILED, UNREACHABLE, CHANGED) if task.hosts(state)]
        # A slow task is listed as ok if it changed nothing, for example because it only waited.
        outcome = ", ".join(f"{state} {host_list(task.hosts(state))}" for state in states) or OK
        return [*self.announce(), f"{duration(seconds):>13}  {task.title}: {outcome}"]

    def begin(self, host: str, task_id: str) -> None:
        """Record that a host has started the current task."""
        if self.task is not None and self.task.task_id == task_id:
            self.task.running.add(host)

    def finish(self, host: str, task_id: str, state: str) -> None:
        """Record the result of a task on a host."""
        if self.task is not None and self.task.task_id == task_id:
            self.task.running.discard(host)
            self.task.done[host] = state
        phase = self.phase
        if phase is None:
            return
        if state != SKIPPED:
            phase.hosts.add(host)
        if state == CHANGED:
            phase.changes[host] += 1
        if state in (FAILED, UNREACHABLE):
            phase.failed[host] = state
        if state == STOPPED:
            phase.failed.setdefault(host, state)

    def fail(self, host: str, title: str, lines: list[str], may_repeat: bool = False) -> list[str]:
        """Record a failure, and return what is new about it. A rescue section `may_repeat` it, with a host appended."""
        message = "\n".join(lines)
        known = {*self.failures, *_FOLLOW_UPS} if self.failures and may_repeat else set()
        tasks = self.failures.get(message, {})
        if known & {message, re.sub(r" \(\S+\)$", "", message)} and not (host and title in tasks):
            return []
        first = self.failures.setdefault(message, tasks).setdefault(title, host)
        return lines if first == host else [f"the same error as on {first}"]

    def status(self) -> str:
        """Return the status line, empty if no task is running."""
        if self.phase is None or self.task is None:
            return ""
        waiting = f" - waiting for {host_list(self.task.running)}" if self.task.running else ""
        return f"[{clock(self.elapsed()):>5}] {self.phase.name}: {self.task.title}{waiting}"

    def phase_rows(self) -> list[tuple[str, str]]:
        """Return the phases that were shown, and how long each took."""
        now = self._now()
        return [(duration(phase.seconds(now)), phase.name) for phase in self.phases if phase.announced]


def phase_outcome(phase: Phase) -> str:
    """Return the result of a phase: hosts that failed, that changed, and that did not change."""
    by_state = {
        state: [host for host in phase.failed if phase.failed[host] == state] for state in (FAILED, UNREACHABLE)
    }
    parts = [f"{state} {host_list(hosts)}" for state, hosts in by_state.items() if hosts]
    if phase.changes:
        parts.append(f"changed {change_counts(phase.changes)}")
    unchanged = phase.hosts - set(phase.changes) - set(phase.failed)
    if STOPPED in phase.failed.values():
        parts.insert(0, STOPPED)
    elif unchanged:
        parts.append(f"ok {host_list(unchanged)}")
    return ", ".join(parts)
