# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Following a message's advice resolves the finding, and causes no other error."""

from __future__ import annotations

import copy
import re
from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import SetVariable, routes_of
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.findings import Finding
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.report import Report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import HOST, VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import CASES
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World

VALUE = r"(?P<value>\{\{[^}]*\}\}[^\s,;]*|'[^']*'|\{[^}]*\}|[^\s,;]+)"
WRITE = [
    re.compile(text)
    for text in (
        rf"(?<!controller )\b(?:such as|e\.g\.|like) (?!kube_\w+: ){VALUE}(?: for (?P<name>kube_\w+))?",
        # A suggested value is quoted, or contains a digit or punctuation.
        rf"\b(?:write|(?:set|change) it (?:back )?to) (?=true$|false$|\S*['0-9/*{{]){VALUE}",
        r"\b(?:set|write|or|and|such as) (?:(?P<key>\w+) in )?(?P<name>kube_\w+)(?: to|:) "
        rf"(?!its |an? |the |another |both ){VALUE}",
    )
]
RENAME = re.compile(r"\b(?:rename it to|did you mean) (kube_\w+)")
REMOVE = re.compile(r"\b(?:remove it(?! there| from the file)|remove the line|unset it|omit (?P<key>\w+))\b")
ADD = re.compile(r"(?:^|or )add (?P<item>\w+) to (?P<name>kube_\w+)")


def answer(case: Case, report: Report) -> Finding:
    """Return the finding that the case is about."""
    for finding in report.findings:
        if finding.code == case.code and case.place in str(finding) and case.text in str(finding):
            return finding
    raise AssertionError(report.lines)


def write(made: World, finding: Finding, name: str, key: str, value: Any) -> None:
    """Set a variable, or a key in a dict variable. Without a value, the key is removed."""
    variable = VARIABLES.get(name, VARIABLES["kube_node_ip"])  # ansible_host is of the same kind
    of_hosts = [host for host in finding.host.split(", ") if host in made.raw.values and variable.scope == HOST]
    if variable.kind == "args":
        value = [{"name": value, "value": "4"}]
    for host in of_hosts or list(made.raw.values):
        new = value
        if variable.kind == "dict" and key:
            whole = made.inventory.mapping(name, host)
            new = {one: whole[one] for one in whole if one != key} | ({} if value is None else {key: value})
        made.set(name, new, host)


def set_variable(step: SetVariable) -> Change:
    hosts = [step.host] if step.host else []
    return lambda made: made.set(step.name, "unused" if step.value == "NAME" else step.value, *hosts)


def ways(finding: Finding, made: World) -> Iterator[Change]:
    """Yield what the message itself says to write, rename, remove or add, each as a change."""
    if routes := routes_of(finding.fix):  # tests/dead_ends follows those that run playbooks
        for route in (one for one in routes if all(isinstance(step, SetVariable) for step in one.steps)):
            yield both(*map(set_variable, route.steps))
        return
    subject = finding.subject if finding.subject in (*VARIABLES, "ansible_host") else ""
    whole = made.inventory.value(subject) if subject in VARIABLES else None
    observed = finding.observed.split(" ")[0]  # of a dict it is the key
    written: list[list[Change]] = []  # what "and" joins is one change
    for match in (match for pattern in WRITE for match in pattern.finditer(finding.fix)):
        groups = match.groupdict()
        name, text = groups.get("name") or subject, match["value"].replace("{{ inventory_dir }}", "/site")
        key = groups.get("key") or (observed if isinstance(whole, dict) and name == subject else "")
        if name in VARIABLES and VARIABLES[name].kind == "args" and text[0].isdigit():
            continue  # a part of a flag's value, which the case corrects
        if name and "{{" not in text and (not key or key in made.inventory.mapping(name) or groups.get("key")):
            value = yaml.safe_load(text)  # it is read as it would be in a file
            change = partial(write, finding=finding, name=name, key=key, value=value)
            written += [] if match[0].startswith("and ") else [[]]
            written[-1].append(change)
    yield from (both(*changes) for changes in written)
    for match in RENAME.finditer(finding.fix):
        yield lambda made, right=match[1]: rename(made, finding.subject, right)
    for match in REMOVE.finditer(finding.fix) if subject else ():
        yield (
            lambda made, key=match["key"]: (
                write(made, finding, subject, key, None) if key not in (None, "it") else made.unset(subject)
            )
        )
    for match in ADD.finditer(finding.fix):
        yield lambda made, name=match["name"], item=match["item"]: made.set(name, [item])
    if "kube_own_variables" in finding.fix:
        yield lambda made: made.set("kube_own_variables", finding.subject.split(", "))
    if finding.override:
        yield lambda made: made.set(finding.override, True)


def rename(made: World, wrong: str, right: str) -> None:
    """Give a variable another name on all hosts that have it."""
    for host in made.raw.values:
        for values in (made.raw.values[host], made.raw.plain[host]):
            if wrong in values:
                made.set(right, values.pop(wrong), host)
                made.raw.origins[host].pop(wrong, None)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_following_the_advice_fixes_the_error(case: Case) -> None:
    made = case.right()
    made.sound = copy.deepcopy(made.facts)
    case.wrong(made)
    report = made.check()
    finding = answer(case, report)
    errors = {(one.code, one.subject) for one in report.errors}
    told = case.fix if isinstance(case.fix, (tuple, str)) else (case.fix,)
    changes = [*ways(finding, made), *(told if isinstance(told, tuple) else ())]
    assert changes or told, f"say in the case what this leads to: {finding}"
    for change in changes:
        corrected = copy.deepcopy(made)
        change(corrected)
        after = corrected.check()
        assert finding.code not in {one.code for one in after.findings}, after.lines
        assert {(one.code, one.subject) for one in after.errors} <= errors, after.lines
