"""The test stage runner and its summary."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from tools import gates, lint_cache, results, scenario_docs
from tools.collection_link import ROOT
from tools.gate_list import GATES, LEVELS, LONG, MACHINES, SCENARIOS, Gate

NO_MACHINES = "print('TASK [Start the nodes of the topology] ***'); "


@pytest.fixture(autouse=True)
def logs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Keep the logs of these tests out of build/."""
    monkeypatch.setattr(gates, "LOGS", tmp_path)
    monkeypatch.setattr(gates, "ROOT", tmp_path)
    monkeypatch.setattr(results, "FILE", tmp_path / "results.json")
    monkeypatch.setattr(gates, "KILL_AFTER", 1.0)
    return tmp_path


def gate(name: str, code: str, *, minutes: float = 1, expensive: bool = False) -> Gate:
    """Return a gate that runs some Python."""
    return Gate(name, "unit", "a test", (sys.executable, "-c", code), minutes, expensive)


def run_all(monkeypatch: pytest.MonkeyPatch, *listed: Gate) -> int:
    """Run these gates as if they were the list."""
    monkeypatch.setattr(gates, "GATES", listed)
    return gates.main([])


def test_the_last_line_counts(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_all(monkeypatch, gate("a", "pass"), gate("b", "print('figure: 3 of 3')")) == 0
    told = capsys.readouterr().out
    assert told.splitlines()[-1] == "Stages: 2 passed, 0 failed"
    assert "    3 of 3" in told


def test_all_cheap_gates_run_and_expensive_ones_do_not_after_a_failure(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    status = run_all(
        monkeypatch,
        gate("broken", "print('the reason'); raise SystemExit(3)"),
        gate("cheap", "pass"),
        gate("dear", "print('never')", expensive=True),
    )
    told = capsys.readouterr().out
    assert status == 1
    assert "the reason" in told
    assert "never" not in told
    assert [line.split()[-1] for line in told.splitlines() if line.startswith(("broken", "cheap"))] == [
        "failed",
        "passed",
    ]
    assert told.splitlines()[-1] == "Stages: 1 passed, 2 failed"


def test_an_expensive_failure_does_not_stop_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    marker = "import pathlib; pathlib.Path('ran').touch()"
    listed = gate("one", "raise SystemExit(1)", expensive=True), gate("two", marker, expensive=True)
    assert run_all(monkeypatch, *listed) == 1
    assert gates.ROOT.joinpath("ran").exists()


def test_a_second_attempt_is_reported_and_a_second_failure_fails(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    once = (
        NO_MACHINES
        + "import pathlib; p = pathlib.Path('seen'); known = p.exists(); p.touch(); raise SystemExit(not known)"
    )
    listed = replace(gate("shaky", once), attempts=2), replace(gate("broken", "raise SystemExit(1)"), attempts=2)
    assert run_all(monkeypatch, *listed) == 1
    told = capsys.readouterr().out
    assert "failed in" in told
    assert [line.split("  ")[-1] for line in told.splitlines() if line.startswith(("shaky  ", "broken  "))] == [
        gates.PASSED_AGAIN,
        "failed",
    ]
    assert told.splitlines()[-1] == "Stages: 1 passed, 1 failed"


def test_a_failure_is_reported_regardless_of_later_output(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], logs: Path
) -> None:
    noise = "print('taken down\\n' * 500)"
    reason = "FAILED tests/clusters/cluster/test_pods.py::test_pods_run - assert 'Evicted' == 'Running'"
    code = f"{NO_MACHINES}print({reason!r}); {noise}; raise SystemExit(1)"
    assert run_all(monkeypatch, replace(gate("shaky", code), attempts=2)) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines.count(reason) == 2
    assert lines[-3] == f"shaky: {reason}"
    assert sorted(path.name for path in logs.glob("*.log")) == ["shaky-2.log", "shaky.log"]
    assert all(reason in path.read_text(encoding="utf-8") for path in logs.glob("*.log"))


def test_a_hanging_gate_is_killed_with_its_children(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    code = (
        "import pathlib, subprocess, sys, time;"
        "child = subprocess.Popen([sys.executable, '-c', 'import time; time.sleep(60)']);"
        "pathlib.Path('child').write_text(str(child.pid));"
        "time.sleep(60)"
    )
    started = time.monotonic()
    assert run_all(monkeypatch, gate("hangs", code, minutes=0.03)) == 1
    child = int(tmp_path.joinpath("child").read_text(encoding="utf-8"))
    while is_running(child) and time.monotonic() - started < 20:
        time.sleep(0.05)
    assert not is_running(child)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
@pytest.mark.parametrize("background", [False, True])
def test_a_signal_to_the_runner_stops_its_gate(tmp_path, number, background):
    stage = f"echo $$; sleep 0.5; kill -{number:d} $PPID; exec sleep 100"
    runner = (
        "import pathlib, signal; from tools import gates;"
        f"signal.signal({number:d}, signal.SIG_DFL);"
        f"gates.LOGS = pathlib.Path({str(tmp_path)!r});"
        f"gates.GATES = [gates.Gate('stage', 'unit', 'a test', ('sh', '-c', {stage!r}), 1, background={background})];"
        "gates.exit_on_signals(); gates.main([])"
    )
    result = subprocess.run([sys.executable, "-c", runner], cwd=ROOT, capture_output=True, timeout=90, check=False)
    assert not is_running(int((tmp_path / "stage.log").read_text()))
    assert (result.returncode, result.stderr) == (128 + number, b"")


def test_an_unknown_gate_is_named() -> None:
    with pytest.raises(SystemExit, match="No such gate: tpyo"):
        gates.select(["tpyo"])


def test_every_scenario_is_a_gate_and_has_a_directory() -> None:
    assert {f"molecule-{name}" for name in SCENARIOS} == {one.name for one in GATES if one.group == "molecule"}
    folders = {path.parent.name for path in ROOT.glob("molecule/*/molecule.yml")}
    assert SCENARIOS.keys() | LONG.keys() | MACHINES.keys() | {"conformance"} == folders


def test_long_and_optional_gates_run_only_when_named() -> None:
    usual = {one.name for one in gates.select(list(LEVELS))}
    asked_for = {
        "bundle",
        "control-plane",
        "dead-ends-deep",
        "dnf",
        "faults",
        "lab-disk",
        "newest",
        "python39",
        "registries",
        "releases",
        "traits",
        "ubuntu",
    }
    asked_for |= {f"molecule-{name}" for name in (*LONG, *MACHINES, "conformance")}
    assert {one.name for one in GATES} - usual == asked_for
    assert {one.name for one in gates.select(["conformance", "long", "newest", "vm", "vm-ha"])} == asked_for
    assert [one.name for one in gates.select(["molecule-life"])] == ["molecule-life"]


def test_the_time_budget_stops_a_gate(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gates, "GATES", (gate("slow", "import time; time.sleep(0.5)"),))
    assert gates.main(["--budget=0.001"]) == 1
    assert gates.main([]) == 0


def test_the_tests_of_all_gates_are_counted(monkeypatch, capsys):
    unit = "print('SKIPPED [1] a.py:1: why\\n90 passed, 1 skipped, 2 warnings in 61.20s (0:01:01)')"
    scenario = "print('=== 5 passed in 1.00s ===\\nE   7 passed in 1s\\n== 1 failed, 4 passed, 2 errors in 3.10s ==')"
    run_all(monkeypatch, gate("a", unit), gate("b", scenario))
    lines = capsys.readouterr().out.splitlines()
    assert lines[-1] == "Tests: 99 passed, 3 failed, 1 skipped"
    assert "    SKIPPED [1] a.py:1: why" in lines


def test_a_background_gate_overlaps_the_next_and_its_failure_prevents_expensive_ones(monkeypatch, capsys):
    waits = gate("a", "import os, time\nwhile not os.path.exists('b'): time.sleep(0.05)\nraise SystemExit(1)")
    listed = replace(waits, background=True), gate("b", "open('b', 'w')"), gate("c", "pass", expensive=True)
    assert run_all(monkeypatch, *listed) == 1
    assert re.findall(r"^[abc] +[\d.]+ +(.*)", capsys.readouterr().out, re.MULTILINE) == ["failed", "passed", "not run"]


@pytest.fixture
def is_cached(tmp_path, monkeypatch, capsys):
    """A function that runs a linter of a.yml in a new repository, and returns whether its result was cached."""
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    (tmp_path / "a.yml").write_text("a")
    monkeypatch.setattr(lint_cache, "distributions", list)

    def lint(code="pass"):
        run_all(monkeypatch, replace(gate("linter", code), inputs=("*.yml",)))
        return gates.CACHED in capsys.readouterr().out

    return lint


@pytest.mark.parametrize("change", ["echo b >a.yml", "touch b.yml", "mv a.yml b.yml", "chmod +x a.yml", "rm -rf .git"])
def test_a_linter_is_cached_until_an_input_changes(is_cached, tmp_path, change):
    assert not is_cached()
    (tmp_path / "other.md").touch()
    assert is_cached()
    subprocess.run(["sh", "-c", change], cwd=tmp_path, check=True)
    assert not is_cached()


def test_a_linter_runs_again_with_other_tools_settings_or_arguments(is_cached, monkeypatch):
    is_cached()
    monkeypatch.setattr(lint_cache, "distributions", lambda: [SimpleNamespace(name="linter", version="2")])
    assert not is_cached()
    monkeypatch.setenv("ANSIBLE_LINT_NODEPS", "1")
    assert not is_cached()
    assert not is_cached("print()")


@pytest.mark.parametrize("code", ["raise SystemExit(1)", "open('a.yml', 'w')"], ids=["failed", "edited meanwhile"])
def test_only_a_success_on_stable_inputs_is_cached(is_cached, tmp_path, code):
    is_cached(code)
    (tmp_path / "a.yml").write_text("a")
    assert not is_cached(code)


def test_tests_are_never_cached():
    assert {one.group for one in GATES if one.inputs} == {"lint"}


def test_the_manual_lists_the_scenarios(monkeypatch):
    monkeypatch.undo()  # the table shows the real results
    assert scenario_docs.PAGE.read_text(encoding="utf-8") == scenario_docs.render(), "run: make docs"


def is_running(pid: int) -> bool:
    """Return whether a process is there and not a zombie."""
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return Path(f"/proc/{pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()[0] != "Z"


@pytest.mark.parametrize("scenario", [*SCENARIOS, *LONG, *MACHINES, "conformance"])
def test_every_verify_step_finds_tests(scenario: str) -> None:
    """Molecule reports success for a path without tests, and for a single file."""
    directory = ROOT / "molecule" / scenario
    config = (ROOT / ".config/molecule/config.yml").read_text() + (directory / "molecule.yml").read_text()
    steps = re.findall(r"^ +(?:- verify|directory:) (.+)$", config, re.MULTILINE)
    assert steps
    assert [path for step in steps for path in step.split() if not any((directory / path).rglob("test_*.py"))] == []


TIMING = "E   tests.support.timing.TimingError: 9 s"


@pytest.mark.parametrize(
    ("output", "attempts"),
    [
        ([gates.CREATES_MACHINES, "fatal: podman", "TASK [Remove the nodes]"], 2),
        ([gates.CREATES_MACHINES, "TASK [Join]", "fatal: E2111"], 1),
        ([gates.CREATES_MACHINES, TIMING, "1 failed, 3 passed in 1.0s"], 2),
        ([gates.CREATES_MACHINES, "E   assert lost == ()", "1 failed in 1.0s"], 1),
        ([TIMING, "E   assert lost == ()", "2 failed in 1.0s"], 1),
    ],
)
def test_only_the_lab_and_timing_get_a_second_attempt(monkeypatch, logs, output, attempts):
    assert run_all(monkeypatch, replace(gate("a", f"print(*{output}, sep='\\n'); exit(1)"), attempts=2)) == 1
    assert len(list(logs.glob("*.log"))) == attempts


def test_a_long_run_resumes_until_the_product_changes(monkeypatch, logs):
    def ran(source):
        monkeypatch.setattr(results, "source", lambda: source)
        (logs / "ran").write_text("")
        gates.main(["long", "--resume"])
        return (logs / "ran").read_text()

    listed = [gate(name, f"open('ran', 'a').write('{name}'); exit({name == 'b'})") for name in "ab"]
    monkeypatch.setattr(gates, "GATES", [replace(one, group="long") for one in listed])
    sources = [("c1", "p1"), ("c2", "p1"), None, ("c3", "p2")]
    assert [ran(one and results.Source(*one)) for one in sources] == ["ab", "b", "ab", "ab"]
    assert results.read() == {"a": ("c3", "p2", "passed", 1), "b": ("c3", "p2", "failed", 1)}


@pytest.fixture
def resume(monkeypatch):
    def run(code, product="p"):
        monkeypatch.setattr(results, "source", lambda: product and results.Source("c", product))
        monkeypatch.setattr(gates, "GATES", [replace(gate("a", code), group="long")])
        gates.main(["long", "--resume"])
        return results.read()["a"].verdict if product else ""

    return run


@pytest.mark.parametrize(("product", "verdict"), [("p", gates.PASSED_AGAIN), ("fixed", gates.PASSED)])
def test_resuming_does_not_hide_a_failure_of_the_same_product(resume, product, verdict):
    assert (resume("exit(1)"), resume("pass", product)) == ("failed", verdict)


def test_a_stage_that_skipped_all_its_tests_has_not_passed(resume):
    assert resume("print('== 2 skipped in 0.1s ==')") == gates.SKIPPED
    assert resume("print('== 1 passed, 1 skipped in 0.1s ==')") == gates.PASSED


def test_a_result_that_is_not_recorded_is_reported(resume, capsys):
    resume("pass", product=None)
    assert "a: not recorded" in capsys.readouterr().out


@pytest.mark.parametrize("later", [results.Source("d", "other"), None], ids=["committed", "uncommitted"])
def test_a_stage_fails_if_the_product_changes_meanwhile(monkeypatch, logs, later):
    monkeypatch.setattr(results, "source", lambda: later if (logs / "ran").exists() else results.Source("c", "p"))
    monkeypatch.setattr(gates, "GATES", [replace(gate("a", "open('ran', 'w')"), group="long")])
    assert (gates.main(["long"]), results.read()) == (1, {})


@pytest.mark.parametrize("text", ["<<<<<<< HEAD", "[]", '{"a": {}}'])
def test_damaged_results_are_refused_before_a_stage_runs(monkeypatch, logs, text):
    results.FILE.write_text(text)
    monkeypatch.setattr(gates, "GATES", [replace(gate("a", "open('ran', 'w')"), group="long")])
    with pytest.raises(SystemExit, match=r"results\.json is damaged"):
        gates.main(["long"])
    assert not (logs / "ran").exists()


def test_only_committed_changes_to_the_product_make_another_source(tmp_path):
    def commit(path):
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).touch()
        before = results.source(tmp_path)
        script = "git init; git add .; git -c user.name=test -c user.email=test@example.org commit -m test"
        subprocess.run(["/bin/sh", "-c", script], cwd=tmp_path, check=True, capture_output=True)
        return bool(before), results.source(tmp_path).product

    first, documented, changed = map(commit, ("roles/a", "docs/a", "roles/b"))
    assert (documented, changed[0], changed[1] == first[1]) == ((True, first[1]), False, False)
    assert commit("meta/runtime.yml")[1] != changed[1]
    (tmp_path / ".git/index").write_text("damaged")
    assert results.source(tmp_path) is None


def test_the_shards_have_each_release_gate_once():
    release = gates.select(["release"])
    shards = [gates.shard(release, number, 4) for number in (1, 2, 3, 4)]
    assert all(shards)
    assert sorted(one.name for part in shards for one in part) == sorted(gates.RELEASE)
