"""Every invalid inventory gets its expected finding, and no other error."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.common import Rule
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import ALL
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import codes
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import BY_FILE, CASES
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world


def check(case: Case) -> list[str]:
    """The findings for a case."""
    made = case.right()
    case.wrong(made)
    return made.check().lines


answers = cache(check)  # for the tests that leave the rules as they are


def is_answered(case: Case, lines: list[str]) -> bool:
    """Whether a line has the code, the place and the text."""
    head = codes.severity(case.code) + codes.number(case.code)
    return any(line.startswith(head) and case.place in line and case.text in line for line in lines)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_an_invalid_inventory_gets_the_expected_finding(case: Case) -> None:
    assert is_answered(case, answers(case)), "\n".join(answers(case)) or "nothing was found"


@pytest.mark.parametrize("right", dict.fromkeys(case.right for case in CASES), ids=lambda right: right.__name__)
def test_the_inventory_was_valid_before_the_change(right: Callable[[], World]) -> None:
    assert right().check().lines == []


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_one_mistake_gives_one_kind_of_error(case: Case) -> None:
    stopping = {line.split()[0] for line in answers(case) if line.startswith("E")}
    assert stopping <= {"E" + codes.number(case.code)}, "\n".join(answers(case))


def test_every_code_has_a_case() -> None:
    covered = {codes.number(case.code) for case in CASES} | {codes.number("E0999")}
    covered.add(codes.number("E0535"))  # by test_route.py
    covered.add(codes.number("E0536"))  # by the tests of the roles
    raised_by_modules = {"E0922", "E0923", "E1001", "E1002", "E1003", "E1320", "E1321", "E1322", "E1323", "E1324"}
    assert {code for code in codes.check_titles() if codes.number(code) not in covered} <= raised_by_modules


def test_lines_are_single_lines_with_a_fix() -> None:
    for case in CASES:
        for line in answers(case):
            assert "\n" not in line
            assert "Fix: " in line
            assert line.endswith(".")


KINDS = ("SOURCE_RULES", "RAW_RULES", "INVENTORY_RULES", "HOST_RULES")


def file_of(rule: Rule[Any]) -> str:
    """The name of the module that defines a rule."""
    return rule.check.__module__.rpartition(".")[2]


def test_host_rules_run_for_playbooks_that_exist() -> None:
    assert all(rule.runs_for and set(rule.runs_for) <= {*ALL, *scope.SCOPES} for rule in report.HOST_RULES)


def test_every_file_with_rules_has_its_cases() -> None:
    assert {file_of(rule) for kind in KINDS for rule in getattr(report, kind)} == set(BY_FILE)


@pytest.mark.parametrize("name", BY_FILE)
def test_a_case_is_filed_under_the_rule_file_that_reports_it(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for kind in KINDS:
        monkeypatch.setattr(report, kind, [rule for rule in getattr(report, kind) if file_of(rule) != name])
    assert [case.name for case in BY_FILE[name].WRONG if is_answered(case, check(case))] == []


@pytest.mark.parametrize("name", [name for name, variable in VARIABLES.items() if variable.secret])
@pytest.mark.parametrize("value", [["hunter2"], {"hunter2": "hunter2"}, True, None, "hunter2"], ids=repr)
def test_the_value_of_a_secret_is_not_shown(name: str, value: object) -> None:
    made = world().set(name, value, "cp1", "cp2").set(name, "hunter3", "cp3")
    made.raw.broken["w1"][name] = "cannot open the vault of hunter2"
    lines = made.check().lines
    assert lines
    assert "hunter" not in "\n".join(lines)
