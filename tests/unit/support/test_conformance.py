# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""No failure, skipped test or second attempt gets lost between ginkgo's report and the result."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.clients.conformance import EXPECTED, PASSED, PASSED_AGAIN, Report, read_report


def spec(name: str, state: str = "passed", message: str = "", **more: object) -> dict[str, object]:
    *containers, leaf = name.split(" ", 1)
    texts = {"ContainerHierarchyTexts": containers or None, "LeafNodeText": leaf}
    failure = {"Failure": {"Message": message}} if message else {}
    return {**texts, "LeafNodeType": "It", "State": state, "NumAttempts": 1, **failure, **more}


def read(directory: Path, *specs: dict[str, object], reasons: list[str] | None = None) -> Report:
    path = directory / "report.json"
    path.write_text(json.dumps([{"SpecReports": specs or None, "SpecialSuiteFailureReasons": reasons, "RunTime": 1}]))
    return read_report(path)


def test_a_second_attempt_is_reported_with_the_first_failure(tmp_path: Path) -> None:
    retried = spec("b", NumAttempts=2, AdditionalFailures=[{"Failure": {"Message": "slow"}}])
    report = read(tmp_path, spec("a"), retried)
    assert [one.state for one in report.results] == [PASSED, PASSED_AGAIN]
    assert report.summary()[1:] == [f"{PASSED_AGAIN}: b: slow"]
    assert report.problems() == []


@pytest.mark.parametrize("state", ["failed", "skipped", "panicked", "timedout", "interrupted"])
def test_a_test_that_started_must_pass(tmp_path: Path, state: str) -> None:
    assert read(tmp_path, spec("a", state, "why", NumAttempts=2)).problems() == [f"{state}: a: why"]


@pytest.mark.parametrize("name", EXPECTED)
def test_a_failure_is_excused_only_for_its_known_cause(tmp_path: Path, name: str) -> None:
    state, evidence = EXPECTED[name].state, EXPECTED[name].evidence
    excused = read(tmp_path, spec(name, state, evidence))
    assert excused.problems() == []
    assert EXPECTED[name].reason in excused.summary()[1]
    for other in (
        spec(name, state, "connection refused"),
        spec(name, "panicked", evidence),
        spec("a", state, evidence),
    ):
        assert len(read(tmp_path, other).problems()) == 1


def test_the_right_number_of_wrong_tests_is_not_enough(tmp_path: Path) -> None:
    report = read(tmp_path, spec("a"), spec("b", "skipped", NumAttempts=0), spec("c"))
    assert report.differences(["a", "c"]) == []
    assert report.differences(["a", "b"]) == ["not run: b", "not listed: c"]


def test_errors_outside_of_tests_count(tmp_path: Path) -> None:
    setup = spec("", "failed", "no nodes", LeafNodeType="SynchronizedBeforeSuite", NumAttempts=0)
    assert len(read(tmp_path, setup).problems()) == 1
    assert read(tmp_path, reasons=["Suite Timeout Elapsed"]).problems() == ["Suite Timeout Elapsed"]
