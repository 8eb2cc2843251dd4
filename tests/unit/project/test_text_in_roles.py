"""INI files and -e give text. Roles and playbooks read it as the check does: 'false' is false, and 'a,b' is a list."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import jinja2
import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.values import may_be_null
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES, VERSIONS
from ansible_collections.quorum.kubernetes.tests.unit.project.project import ROLES, load
from jinja2 import nodes

from tools.collection_link import ROOT

CONDITIONS = ("when", "that", "until", "failed_when", "changed_when")
ENVIRONMENT = jinja2.Environment()


def kinds() -> dict[str, str]:
    """Return the type of each variable of the collection and of its roles.

    Only lists of text that a decision of the cluster gives are lists here: the playbooks hand over the others.
    """
    found = {name: variable.kind for name, variable in VARIABLES.items()}
    for role in ROLES:
        defaults = load(role / "defaults" / "main.yml") or {}
        for point in load(role / "meta" / "argument_specs.yml")["argument_specs"].values():
            for name, option in (point.get("options") or {}).items():
                decision = re.fullmatch(r"{{ (kube_\w+) }}", str(defaults.get(name)))
                found[name] = found[decision[1]] if decision and decision[1] in found else option["type"]
                if found[name] == "list" and not decision:
                    found[name] = "given"
    return found


KINDS = kinds()


def texts(content: Any, key: str = "") -> Iterator[str]:
    """Yield every template and condition in the content of a YAML file, as a template."""
    if isinstance(content, (dict, list)):
        for inner, value in content.items() if isinstance(content, dict) else ((key, item) for item in content):
            yield from texts(value, str(inner))
    elif isinstance(content, str):
        yield f"{{{{ not ({content}) }}}}" if key in CONDITIONS and "{{" not in content else content


def misused(template: str) -> Iterator[str]:
    """Yield the variables that a template uses without the filter that converts them from text."""
    if re.fullmatch(r"\s*{{ ?(\w+|[^{}]* \| default\(\w+\)) ?}}\s*", template):
        return  # passed unchanged to a module or a role that converts text

    def walk(node: nodes.Node, above: nodes.Node) -> Iterator[str]:
        if isinstance(node, nodes.Name):
            kind = KINDS.get(node.name, "")
            is_read = isinstance(above, nodes.Filter) and above.name in ("bool", "int")
            is_printed = kind == "int" and isinstance(above, nodes.Output)
            is_tested = f"{node.name} is string" in template
            if (kind in ("bool", "int") and not is_read and not is_printed) or (kind == "list" and not is_tested):
                yield node.name
        for child in node.iter_child_nodes():
            yield from walk(child, node)

    tree = ENVIRONMENT.parse(template)
    yield from walk(tree, tree)


FILES = sorted([*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("roles/*/vars/*.yml"), *ROOT.glob("playbooks/**/*.yml")])


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(ROOT)))
def test_strings_are_converted_before_they_are_tested(path: Path) -> None:
    assert [name for text in texts(load(path)) for name in misused(text)] == []


def test_defaults_and_templates_too() -> None:
    defaults = [text for role in ROLES for text in texts(load(role / "defaults" / "main.yml"))]
    templates = [path.read_text(encoding="utf-8") for path in ROOT.glob("roles/*/templates/*")]
    assert [name for text in (*defaults, *templates) for name in misused(text)] == []


@pytest.mark.parametrize(
    ("template", "wrong"),
    [
        ("{{ kube_upgrade_snapshot }}", []),
        ("{{ 1 if kube_upgrade_snapshot else 2 }}", ["kube_upgrade_snapshot"]),
        ("{{ 1 if kube_upgrade_snapshot | bool else 2 }}", []),
        ("{{ kube_network_mtu > 0 }}", ["kube_network_mtu"]),
        ("--port={{ load_balancer_port }}", []),
        ("{{ kube_network_manifests + ['a'] }}", ["kube_network_manifests"]),
    ],
)
def test_the_test_detects_violations(template: str, wrong: list[str]) -> None:
    assert list(misused(template)) == wrong


def test_roles_take_normalized_versions_from_the_plan() -> None:
    versions = "|".join(VERSIONS)
    files = [*ROOT.glob("roles/*/defaults/main.yml"), *FILES]
    read = [text for path in files for text in texts(load(path)) if re.search(rf"{{{{[^}}]*\b({versions})\b", text)]
    assert len(read) >= 6
    optional = r"( \| default\('', true\))?( \| trim)?"
    assert [
        text
        for text in read
        if not re.fullmatch(rf"{{{{ quorum_plan[\w.]+ \| default\(({versions})\){optional} }}}}", text)
    ] == []


def test_a_setting_that_may_be_null_is_tested_before_it_is_used():
    """An empty line in YAML, or a blank answer to a survey, is null."""
    names = "|".join(name for name, variable in VARIABLES.items() if may_be_null(variable) and not variable.required)
    tests = r"{0}( or | is | [=!]= | \| default\(([^)]*, )?true\))|if {0}\b"
    tests += r"|{0}\b[^]]*\] \| select|{0}\) \| default\([^)]*, true"
    files = [*ROOT.glob("roles/*/defaults/main.yml"), *FILES]
    untested = [
        (path.relative_to(ROOT), name)
        for path in files
        for text in texts(load(path))
        for expression in re.findall(r"{{.*?}}", text, re.DOTALL)
        for name in re.findall(rf"(?<![.\w])({names})\b", re.sub(r"'[^']*'", "", expression))
        if not re.search(tests.format(name), expression)
    ]
    assert untested == []
