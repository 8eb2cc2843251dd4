"""Run the test stages (gates), and report their results and durations: `make test` and `make test-*`.

All cheap gates run first, so that one run shows all their failures. If any failed, the expensive gates, which build
clusters, are skipped. Output goes to build/logs/<gate>.log. A failed gate's errors and last lines are also printed,
because CI keeps only standard output. On a timeout, the gate's process group is killed.
Background gates run one at a time, next to the gates that follow them.

A scenario is retried once (<gate>-2.log), but only if the lab did not create its machines, or if nothing failed but an
expectation that depends on timing. The first failure is printed, and the summary marks the retry.

The results of the gates outside `make test` and `make test-clusters` are recorded (tools/results.py).
"""

import argparse
import math
import os
import pkgutil
import re
import signal
import subprocess
import sys
import threading
import time
from collections import Counter, deque
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from itertools import takewhile
from pathlib import Path

from lab.errors import LabError
from lab.supplied import NotSuppliedError
from tools import results
from tools.gate_list import GATES, GROUPS, LEVELS, RELEASE, Gate
from tools.lint_cache import fingerprint
from tools.tool_versions import print_versions

ROOT = Path(__file__).resolve().parent.parent
LOGS = ROOT / "build" / "logs"
TAIL_LINES = 80
ERROR_WIDTH = 400
# Prefixes of the error lines of pytest, Ansible and ansible-test.
FAILURES = ("FAILED ", "ERROR ", "ERROR: ", "FATAL: ", "E   ", "fatal: ")
PASSED, PASSED_AGAIN, TIMEOUT, SKIPPED = "passed", "passed at a second attempt", "timeout", "skipped"
CACHED = "cached: passed before with the same inputs"
RECORDED = "passed before with this product"
CREATES_MACHINES, TIMING_ERROR = "TASK [Start the nodes of the topology]", "tests.support.timing.TimingError"
PYTEST_SUMMARY = re.compile(r"[= ]*((?:\d+ [a-z ]+, )*\d+ [a-z ]+) in [\d.]+s\b")
KILL_AFTER = 30.0  # seconds between SIGTERM and SIGKILL
STOPPING = threading.Event()  # only the main thread receives signals
PRINTING = threading.Lock()


@dataclass(frozen=True)
class Outcome:
    """The result of a gate; `seconds` is its elapsed time, 0 if it was not run."""

    gate: Gate
    verdict: str  # PASSED, PASSED_AGAIN, CACHED, TIMEOUT, SKIPPED, failed or not run
    seconds: float
    error: str = ""  # the first error line in the log
    tests: Counter[str] = field(default_factory=Counter)  # by result
    may_retry: bool = False

    @property
    def passed(self) -> bool:
        """Whether the gate passed, at any attempt or in an earlier run."""
        return self.verdict in (PASSED, PASSED_AGAIN, CACHED, RECORDED)


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the selected gates, and return 0 only if each passed or was skipped."""
    options = parse(arguments)
    gates = shard(select(options.gates), *options.shard)
    # Read the results in any case: a damaged file must stop the run before a stage has taken an hour.
    passed = passed_before(gates) if any(map(is_recorded, gates)) else []
    resumed = passed if options.resume else []
    gates = [gate for gate in gates if gate not in resumed]
    started = time.monotonic()
    deadline = started + options.budget * 60
    LOGS.mkdir(parents=True, exist_ok=True)
    print_versions()
    outcomes = [Outcome(gate, RECORDED, 0.0) for gate in resumed]
    outcomes += run_all([gate for gate in gates if not gate.expensive], deadline)
    expensive = [gate for gate in gates if gate.expensive]
    if all(outcome.passed for outcome in outcomes):
        outcomes += run_all(expensive, deadline)
    else:
        outcomes += [Outcome(gate, "not run", 0.0) for gate in expensive]
    return report(outcomes, time.monotonic() - started)


def run_all(gates: Sequence[Gate], deadline: float) -> list[Outcome]:
    """Start the gates in order, and wait for all of them."""
    STOPPING.clear()
    background = ThreadPoolExecutor(max_workers=1)
    try:
        started: list[Future[Outcome] | Outcome] = [
            background.submit(outcome_of, gate, deadline) if gate.background else outcome_of(gate, deadline)
            for gate in gates
        ]
        return [one.result() if isinstance(one, Future) else one for one in started]
    finally:
        STOPPING.set()
        background.shutdown(cancel_futures=True)


def outcome_of(gate: Gate, deadline: float) -> Outcome:
    """Run a gate, unless it is a linter that has passed with the same inputs."""
    inputs, stamp = fingerprint(gate, ROOT), LOGS / f"{gate.name}.passed"
    if inputs and stamp.exists() and stamp.read_text(encoding="utf-8") == inputs:
        return Outcome(gate, CACHED, 0.0)
    source = results.source() if is_recorded(gate) else None
    outcome = unsupplied(gate) or attempt(gate, deadline)
    if outcome.seconds and is_recorded(gate):
        outcome = record(outcome, source)
    if inputs and outcome.passed and fingerprint(gate, ROOT) == inputs:  # nothing was edited meanwhile
        stamp.write_text(inputs, encoding="utf-8")
    return outcome


def record(outcome: Outcome, source: results.Source | None) -> Outcome:
    """Store the result. A pass counts as a second attempt if the same product has failed this gate before."""
    name, now = outcome.gate.name, results.source()
    if not source:
        print(f"    {name}: not recorded, because the product is uncommitted")
        return outcome
    if not now or now.product != source.product:
        return replace(outcome, verdict="failed", error="the product changed during the stage, so it is not recorded")
    last = results.read().get(name)
    if outcome.passed and last and last.product == source.product and last.verdict not in (PASSED, SKIPPED):
        outcome = replace(outcome, verdict=PASSED_AGAIN)
    results.record(name, results.Result(*source, outcome.verdict, math.ceil(outcome.seconds / 60)))
    return outcome


def is_recorded(gate: Gate) -> bool:
    return not any(gate.group in groups for groups in LEVELS.values())


def passed_before(gates: Sequence[Gate]) -> list[Gate]:
    source = results.source()
    current = {name: one for name, one in results.read().items() if source and one.product == source.product}
    return [gate for gate in gates if gate.name in current and current[gate.name].verdict in (PASSED, PASSED_AGAIN)]


def shard(gates: Sequence[Gate], number: int, count: int) -> list[Gate]:
    """One of `count` parts of similar length. It depends only on the timeouts, so all machines agree."""
    parts: list[list[Gate]] = [[] for _part in range(count)]
    for gate in sorted(gates, key=lambda one: -one.minutes):
        min(parts, key=lambda part: sum(one.minutes for one in part)).append(gate)
    return [gate for gate in gates if gate in parts[number - 1]]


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
            return replace(outcome, verdict=PASSED if number == 1 else PASSED_AGAIN, seconds=seconds)
        if not outcome.may_retry:
            break
        if number < gate.attempts:
            print(f"    {gate.name} gets another attempt", flush=True)
    return replace(outcome, seconds=seconds)


def parse(arguments: Sequence[str] | None) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0] if __doc__ else None)
    groups = ", ".join((*LEVELS, *GROUPS, "release"))
    parser.add_argument("gates", nargs="*", default=["quick"], help=f"gates or groups ({groups}); default: quick")
    parser.add_argument("--budget", type=float, default=math.inf, help="minutes for the whole run")
    parser.add_argument("--resume", action="store_true", help="skip the gates that have passed with this product")
    parser.add_argument("--shard", type=parse_shard, default=(1, 1), metavar="I/N", help="run one of N parts")
    return parser.parse_args(arguments)


def parse_shard(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d\d?)/(\d\d?)", text)
    if not (found and 1 <= int(found[1]) <= int(found[2])):
        raise argparse.ArgumentTypeError(f"{text} is not a part such as 1/4")
    return int(found[1]), int(found[2])


def select(names: Sequence[str]) -> list[Gate]:
    """Return the gates with these names, groups or levels, in list order. Exit on an unknown name."""
    names = [part for name in names for part in {**LEVELS, "release": RELEASE}.get(name, (name,))]
    known = {gate.name for gate in GATES} | {*GROUPS, *LEVELS}
    unknown = sorted(set(names) - known)
    if unknown:
        raise SystemExit(f"No such gate: {', '.join(unknown)}. There are: {', '.join(sorted(known))}")
    return [gate for gate in GATES if gate.name in names or gate.group in names]


def run(gate: Gate, deadline: float, log: Path) -> Outcome:
    """Run one gate and log its output. It is killed at its timeout or at the run's deadline."""
    started = time.monotonic()
    limit = min(gate.minutes * 60.0, deadline - started)
    with PRINTING:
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
    tests = count_tests(lines)
    if verdict == PASSED and tests["skipped"] and not tests["passed"]:
        verdict = SKIPPED
    outcome = Outcome(gate, verdict, time.monotonic() - started, error, tests)
    outcome = replace(outcome, may_retry=verdict != TIMEOUT and is_blameless(lines, outcome.tests["failed"]))
    with PRINTING:
        show(outcome, log, lines)
    return outcome


def is_blameless(lines: Sequence[str], failed_tests: int) -> bool:
    """Whether a failure says nothing about the product's correctness."""
    if failed_tests:
        return failed_tests == sum(line.startswith("E ") and f" {TIMING_ERROR}: " in line for line in lines)
    before = takewhile(lambda line: not line.startswith("fatal: "), lines)
    tasks = [line for line in before if line.startswith("TASK [")]
    return bool(tasks) and tasks[-1].startswith(CREATES_MACHINES)


def count_tests(lines: Sequence[str]) -> Counter[str]:
    """Add up pytest's summary lines; a scenario has one for each verify step. Errors count as failures."""
    counts: Counter[str] = Counter()
    for summary in filter(None, map(PYTEST_SUMMARY.match, lines)):
        for number, result in re.findall(r"(\d+) (passed|failed|error|skipped)", summary[1]):
            counts["failed" if result == "error" else result] += int(number)
    return counts


def environment(gate: Gate) -> dict[str, str]:
    """Return a gate's environment: this virtual environment first on PATH, and no colors."""
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ.get('PATH', os.defpath)}"
    # Some machines disable bytecode files. Every worker and subprocess would then compile the same sources.
    return {**os.environ, "PATH": path, "NO_COLOR": "1", "PYTHONDONTWRITEBYTECODE": "", **dict(gate.environment)}


def wait(process: subprocess.Popen[bytes], limit: float) -> str:
    """Wait up to `limit` seconds for the process, then kill its process group. Return the verdict."""
    deadline = time.monotonic() + limit
    try:
        while (status := process.poll()) is None and time.monotonic() < deadline:
            if STOPPING.wait(0.05):
                raise SystemExit(1)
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
    """Print a gate's result, with the tail of its log after a failure, its figures and its skipped tests."""
    if not outcome.passed:
        # A scenario destroys its cluster after the tests, so the failure is far from the end of the log.
        print(*(line for line in lines if line.startswith(FAILURES)), sep="\n")
        print(*deque(lines, TAIL_LINES), sep="\n")
        print(f"--- the whole output: {log.relative_to(ROOT)}")
    for line in lines:
        if line.startswith(("figure: ", "SKIPPED [")):
            print(f"    {line.removeprefix('figure: ')}")
    print(f"    {outcome.gate.name}: {outcome.verdict} in {outcome.seconds:.1f} s", flush=True)


def report(outcomes: Sequence[Outcome], seconds: float) -> int:
    """Print the summary table, the first error of each failed gate, and the counts; return the exit status."""
    width = max((len(outcome.gate.name) for outcome in outcomes), default=0)
    print("\nGate".ljust(width + 1), "  seconds  result")
    for outcome in outcomes:
        print(f"{outcome.gate.name:<{width}}  {outcome.seconds:>8.1f}  {outcome.verdict}")
    print(f"{'elapsed':<{width}}  {seconds:>8.1f}")
    for outcome in outcomes:
        if outcome.error:
            print(f"\n{outcome.gate.name}: {outcome.error[:ERROR_WIDTH]}")
    passed = sum(outcome.passed for outcome in outcomes)
    skipped = sum(outcome.verdict == SKIPPED for outcome in outcomes)
    failed = len(outcomes) - passed - skipped
    print(f"\nStages: {tally(passed, failed, skipped)}")
    if tests := sum((outcome.tests for outcome in outcomes), Counter[str]()):
        print(f"Tests: {tally(**tests)}")
    return 1 if failed else 0


def tally(passed: int = 0, failed: int = 0, skipped: int = 0) -> str:
    return f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else "")


def exit_on_signals() -> None:
    """Turn signals into SystemExit, so that the running gate is stopped: its own session does not receive them."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, lambda received, _frame: sys.exit(128 + received))


if __name__ == "__main__":
    exit_on_signals()
    sys.exit(main())
