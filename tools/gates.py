"""Run the test stages (gates), and report their results and durations: `make test`.

All cheap gates run first, so that one run shows all their failures. If any failed, the expensive gates, which build
clusters, are skipped. Output goes to build/logs/<gate>.log. A failed gate's errors and last lines are also printed,
because CI keeps only standard output. On a timeout, the gate's process group is killed.

A gate that builds a cluster is retried once (<gate>-2.log), because seven nodes may share two cores. The first
failure is printed and the summary marks the retry, so that flaky tests stay visible.
"""

from __future__ import annotations

import argparse
import math
import os
import pkgutil
import signal
import subprocess
import sys
import time
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from lab.errors import LabError
from lab.supplied import NotSuppliedError
from tools.gate_list import ASKED_FOR, GATES, GROUPS, Gate
from tools.tool_versions import print_versions

ROOT = Path(__file__).resolve().parent.parent
LOGS = ROOT / "build" / "logs"
BUDGET = 87.0  # minutes; just below the limit of CI, so that the summary is still printed
TAIL_LINES = 80
ERROR_WIDTH = 400
# Prefixes of the error lines of pytest, Ansible and ansible-test.
FAILURES = ("FAILED ", "ERROR ", "ERROR: ", "FATAL: ", "E   ", "fatal: ")
PASSED, PASSED_AGAIN, TIMEOUT, SKIPPED = "passed", "passed at a second attempt", "timeout", "skipped"
KILL_AFTER = 30.0  # seconds between SIGTERM and SIGKILL


@dataclass(frozen=True)
class Outcome:
    """The result of a gate; `seconds` is its elapsed time, 0 if it was not run."""

    gate: Gate
    verdict: str  # PASSED, PASSED_AGAIN, TIMEOUT, SKIPPED, failed or not run
    seconds: float
    error: str = ""  # the first error line in the log

    @property
    def passed(self) -> bool:
        """Whether the gate passed, at the first attempt or at a later one."""
        return self.verdict in (PASSED, PASSED_AGAIN)


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the selected gates, and return 0 only if each passed or was skipped."""
    options = parse(arguments)
    gates = select(options.gates)
    deadline = time.monotonic() + options.budget * 60
    LOGS.mkdir(parents=True, exist_ok=True)
    print_versions()
    outcomes: list[Outcome] = []
    for gate in gates:
        if gate.expensive and any(not outcome.passed for outcome in outcomes if not outcome.gate.expensive):
            outcomes.append(Outcome(gate, "not run", 0.0))
        else:
            outcomes.append(unsupplied(gate) or attempt(gate, deadline))
    return report(outcomes)


def unsupplied(gate: Gate) -> Outcome | None:
    """Get the files that the lab cannot build; return an outcome only if the gate cannot run."""
    try:
        if gate.supplier:
            pkgutil.resolve_name(gate.supplier)()
    except LabError as error:
        verdict = SKIPPED if isinstance(error, NotSuppliedError) else "failed"
        print(f"\n=== {gate.name}: {gate.proves}\n    {verdict}: {error.seen}. {error.fix}.", flush=True)
        return Outcome(gate, verdict, 0.0)
    return None


def attempt(gate: Gate, deadline: float) -> Outcome:
    """Run a gate with its retries. The duration includes all attempts."""
    seconds = 0.0
    for number in range(1, gate.attempts + 1):
        outcome = run(gate, deadline, LOGS / f"{gate.name}{f'-{number}' if number > 1 else ''}.log")
        seconds += outcome.seconds
        if outcome.passed:
            return Outcome(gate, PASSED if number == 1 else PASSED_AGAIN, seconds)
        if number < gate.attempts:
            print(f"    {gate.name} gets another attempt", flush=True)
    return Outcome(gate, outcome.verdict, seconds, outcome.error)


def parse(arguments: Sequence[str] | None) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0] if __doc__ else None)
    parser.add_argument("gates", nargs="*", help=f"gates or groups ({', '.join(GROUPS)}); without: make test")
    parser.add_argument("--budget", type=float, help=f"minutes for the whole run ({BUDGET:g} when no gate is named)")
    options = parser.parse_args(arguments)
    if options.budget is None:
        options.budget = math.inf if options.gates else BUDGET
    return options


def select(names: Sequence[str]) -> list[Gate]:
    """Return the gates with these names or groups, in list order. Exit on an unknown name."""
    if not names:
        return [gate for gate in GATES if gate.group not in ASKED_FOR]
    known = {gate.name for gate in GATES} | set(GROUPS)
    unknown = sorted(set(names) - known)
    if unknown:
        raise SystemExit(f"No such gate: {', '.join(unknown)}. There are: {', '.join(sorted(known))}")
    return [gate for gate in GATES if gate.name in names or gate.group in names]


def run(gate: Gate, deadline: float, log: Path) -> Outcome:
    """Run one gate and log its output. It is killed at its timeout or at the run's deadline."""
    started = time.monotonic()
    limit = min(gate.minutes * 60.0, deadline - started)
    print(f"\n=== {gate.name}: {gate.proves}", flush=True)
    if limit <= 0:
        print("    no time left in the budget of the whole run")
        return Outcome(gate, TIMEOUT, 0.0)
    with log.open("wb") as stream:
        process = subprocess.Popen(
            gate.argv, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=stream, stderr=subprocess.STDOUT,
            env=environment(gate), start_new_session=True,
        )  # fmt: skip
        verdict = wait(process, limit)
    lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
    error = next((line for line in lines if line.startswith(FAILURES)), "")
    outcome = Outcome(gate, verdict, time.monotonic() - started, error)
    show(outcome, log, lines)
    return outcome


def environment(gate: Gate) -> dict[str, str]:
    """Return a gate's environment: this virtual environment first on PATH, and no colors."""
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ.get('PATH', os.defpath)}"
    return {**os.environ, "PATH": path, "NO_COLOR": "1", **dict(gate.environment)}


def wait(process: subprocess.Popen[bytes], limit: float) -> str:
    """Wait up to `limit` seconds for the process, then kill its process group. Return the verdict."""
    try:
        status = process.wait(timeout=limit)
    except subprocess.TimeoutExpired:
        status = None
    finally:
        end_group(process)
    if status is None:
        return TIMEOUT
    return PASSED if status == 0 else "failed"


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Stop the gate's remaining processes with SIGTERM, then SIGKILL."""
    for number, seconds in ((signal.SIGTERM, KILL_AFTER), (signal.SIGKILL, 5.0)):
        try:
            os.killpg(process.pid, number)
        except ProcessLookupError:
            return
        try:
            process.wait(timeout=seconds)
        except subprocess.TimeoutExpired:
            continue


def show(outcome: Outcome, log: Path, lines: Sequence[str]) -> None:
    """Print a gate's result, with the tail of its log after a failure, or its figures after a success."""
    if not outcome.passed:
        # A scenario destroys its cluster after the tests, so the failure is far from the end of the log.
        print(*(line for line in lines if line.startswith(FAILURES)), sep="\n")
        print(*deque(lines, TAIL_LINES), sep="\n")
        print(f"--- the whole output: {log.relative_to(ROOT)}")
    for line in lines:
        if line.startswith("figure: "):
            print(f"    {line.removeprefix('figure: ')}")
    print(f"    {outcome.verdict} in {outcome.seconds:.1f} s", flush=True)


def report(outcomes: Sequence[Outcome]) -> int:
    """Print the summary table, the first error of each failed gate, and the counts; return the exit status."""
    width = max(len(outcome.gate.name) for outcome in outcomes)
    print("\nGate".ljust(width + 1), "  seconds  result")
    for outcome in outcomes:
        print(f"{outcome.gate.name:<{width}}  {outcome.seconds:>8.1f}  {outcome.verdict}")
    print(f"{'total':<{width}}  {sum(outcome.seconds for outcome in outcomes):>8.1f}")
    for outcome in outcomes:
        if outcome.error:
            print(f"\n{outcome.gate.name}: {outcome.error[:ERROR_WIDTH]}")
    passed = sum(outcome.passed for outcome in outcomes)
    skipped = sum(outcome.verdict == SKIPPED for outcome in outcomes)
    failed = len(outcomes) - passed - skipped
    print(f"\n{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
    return 1 if failed else 0


def exit_on_signals() -> None:
    """Turn signals into SystemExit, so that the running gate is stopped: its own session does not receive them."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, lambda received, _frame: sys.exit(128 + received))


if __name__ == "__main__":
    exit_on_signals()
    sys.exit(main())
