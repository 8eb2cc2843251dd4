"""The page of all codes is in step with the catalogue and with what checks, modules and roles print."""

from __future__ import annotations

import re
from collections import defaultdict

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.inventory.codes import CATALOGUE, GROUPS, OVERRIDES
from ansible_collections.quorum.kubernetes.plugins.module_utils.inventory.variables import CONFIRMATIONS, VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import PLAYBOOKS, ROLES, load, tasks_in, texts

from tools import errors, raised
from tools.error_notes import FIXES, MEANINGS

PAGE = errors.TARGET.read_text(encoding="utf-8")
RAISED = raised.errors()


def test_the_page_is_up_to_date() -> None:
    assert errors.render() == PAGE, "run: make docs"


def test_the_page_has_every_code_of_the_source() -> None:
    """Also one that is raised in a way that tools/raised.py does not know."""
    named = {
        code
        for path, content in texts(".py", ".yml", ".j2")
        if path.startswith(("plugins/", "roles/", "playbooks/"))
        for code in re.findall(r"\b[EW]\d{4}\b", content)
    }
    assert len(named) > 130
    assert named - set(re.findall(r"^### (\w+)$", PAGE, re.MULTILINE)) == set()


def test_a_code_means_one_thing() -> None:
    """Who gives a code a second text says in MEANINGS what both have in common, or takes a number that is free."""
    said = defaultdict(set)
    for error in RAISED:
        said[error.code].add(error.seen)
    assert {code: seen for code, seen in said.items() if len(seen) > 1 and code not in MEANINGS} == {}
    assert {code for code in said if code[1:] in CATALOGUE} == set(), "a check has this number"


def test_what_a_code_says_has_to_do_with_what_it_means() -> None:
    strangers = [
        error
        for error in RAISED
        if error.code in MEANINGS
        and len(re.findall(r"\b[a-z]{2,}\b", error.seen)) > 2
        and not stems(error.seen) & stems(MEANINGS[error.code])
    ]
    assert strangers == []


def stems(text: str) -> set[str]:
    """Return how the telling words of a text begin."""
    return {word[:5] for word in re.findall(r"[a-z]{4,}", text.lower())} - {"canno", "other", "this", "that", "which"}


def test_every_error_says_what_to_do() -> None:
    helped = {error.code for error in RAISED if error.fix}
    assert {error.code for error in RAISED} - helped == set(FIXES)


def test_notes_are_about_codes_that_exist() -> None:
    assert set(MEANINGS) - {error.code for error in RAISED} == set()


def test_every_refusal_of_a_role_has_a_code() -> None:
    """Or it passes on what a module said, which has one."""
    files = [*PLAYBOOKS, *(path for role in ROLES for path in role.glob("tasks/*.yml"))]
    refusals = [
        refusal.get("msg") or refusal["fail_msg"]
        for path in files
        for task in tasks_in(load(path))
        for refusal in [task.get("ansible.builtin.fail") or task.get("ansible.builtin.assert")]
        if refusal
    ]
    assert len(refusals) > 15
    known = re.compile(r"E\d{4} |{{ (?:ansible_failed_result|__preflight_refusals)\b")
    assert [text for text in refusals if not known.match(text)] == []


def test_every_code_belongs_to_a_group() -> None:
    assert {code[:2] for code in CATALOGUE} == set(GROUPS)
    assert all(len(code) == 4 and code.isdigit() for code in CATALOGUE)


def test_every_override_is_a_public_variable_that_is_off() -> None:
    for name in OVERRIDES:
        assert name.startswith("kube_allow_") or name in CONFIRMATIONS
        assert VARIABLES[name].kind == "bool"
        assert VARIABLES[name].default is False


@pytest.mark.parametrize(
    ("statement", "seen", "fix"),
    [
        ('QuorumError("E2001", "it is gone")', "it is gone", ""),
        ('QuorumError("E2001", f"{path!r} is gone: {error}", "Look at it.")', "'PATH' is gone: REASON", "look at it"),
        ('QuorumError("E2001", f"{member.name} has {len(path)} files", FIX)', "MEMBER has … files", "find it"),
        ('run_checked(runner, ["umount", path], "E2001", "end it")', "umount failed: REASON", "end it"),
        ('wait_until(look, list, 5, code="E2001", fix=why)', "after TIMEOUT s: …", "by default"),
    ],
)
def test_an_error_is_read_from_the_call_that_raises_it(statement: str, seen: str, fix: str) -> None:
    source = f'def check(path, why="by default"):\n    {statement}\n'
    assert list(raised.in_python(source, {"FIX": "find it"})) == [("E2001", seen, fix)]


def test_an_error_is_read_with_the_last_value_of_its_variables() -> None:
    source = 'def check():\n    fix = "a"\n    fix = "b"\n    QuorumError("E2001", "x", fix)\n    fix = "c"\n'
    assert [error.fix for error in raised.in_python(source, {})] == ["b"]


def test_an_error_is_read_from_a_task() -> None:
    message = "E2001 {{ __role_node | join(', ') }} is\n  gone. Fix: find {{ it }}"
    tasks = [{"name": "E2 is no code", "block": [{"ansible.builtin.fail": {"msg": message}}]}]
    assert list(raised.in_yaml(tasks)) == [("E2001", "NODE is gone", "find …")]
