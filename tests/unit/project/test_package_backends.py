"""Only the two back ends and their data know which package manager or OS family a host has."""

from __future__ import annotations

import ast
import re

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.os_family import FAMILIES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, texts

from tools.collection_link import ROOT

BACKENDS = re.compile(
    r"plugins/module_utils/_distro/(apt\w*|dnf\w*|rpm|os_family|package_backends)\.py"
    r"|plugins/plugin_utils/_bundle/(debs|rpms|systems)\.py"
    r"|plugins/plugin_utils/_output/layout\.py"  # only recognizes commands in messages
)
NAME = re.compile(r"(apt|dnf)(_\w+)?|rpm|Apt|Dnf|DEBIAN|RED_HAT")
COMMAND = re.compile(r"^(apt|dpkg|dnf|rpm|yum)( |$)|\b(apt-(get|mark|cache)|dpkg-query)\b|/etc/(apt|dnf|yum)")
SYSTEM = "|".join([*FAMILIES, *(os_id for family in FAMILIES.values() for os_id in family.versions)])
IN_YAML = re.compile(
    r"pkg_mgr|ansible_(os_family|distribution)|builtin\.(apt|dnf|yum|package)|\b(apt|dnf|dpkg|rpm|yum)(\b|_)"
    rf"""|([=!]=|\bin) [\[(]?['"]({SYSTEM})['"]"""
)


def asks(node: ast.AST) -> bool:
    if isinstance(node, ast.Compare):
        return bool(re.search(f"'({SYSTEM})'", ast.unparse(node)))
    if isinstance(node, ast.Constant):
        return "\n" not in str(node.value) and bool(COMMAND.search(str(node.value)))  # except documentation
    names = (getattr(node, field, None) or "" for field in ("module", "name", "attr"))
    return any(NAME.fullmatch(name.rpartition(".")[2]) for name in names if isinstance(name, str))


def questions(path: str, text: str) -> list[str]:
    if path.endswith(".py"):
        return [ast.unparse(node) for node in ast.walk(ast.parse(text)) if asks(node)]
    return [line for line in text.splitlines() if IN_YAML.search(line.partition("#")[0])]


def test_nothing_else_asks_for_the_package_manager() -> None:
    found = [
        f"{path}: {question}"
        for path, text in texts(".py", ".yml", ".j2")
        if path.startswith(("plugins/", "roles/", "playbooks/")) and not BACKENDS.fullmatch(path)
        for question in questions(path, text)
    ]
    assert found == []


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("a.py", "from .._distro.apt_manager import X"),
        ("a.py", "from . import dnf"),
        ("a.py", "run(['rpm', '-q'])"),
        ("a.py", "family is os_family.RED_HAT"),
        ("a.py", "os['id'] in ('rocky', 'rhel')"),
        ("a.yml", "when: node_os_family == 'redhat'"),
        ("a.yml", "ansible.builtin.dnf:"),
    ],
)
def test_such_a_question_is_found(path: str, text: str) -> None:
    assert questions(path, text)


def test_the_tables_of_roles_match_the_families() -> None:
    for role in ("kube_packages", "node", "load_balancer"):
        table = load(ROOT / f"roles/{role}/vars/main.yml")[f"__{role}_families"]
        assert table.keys() == FAMILIES.keys()
        assert len({tuple(row) for row in table.values()}) == 1
    assert [row["socket"] for row in table.values()] == [family.haproxy_socket for family in FAMILIES.values()]
