"""The public variables: few, documented, the same everywhere."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import ROLES, load, texts

from tools import variables as page
from tools.collection_link import ROOT

SAMPLE = ROOT / "inventory" / "sample"
PAGES = page.pages()


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.name)
def test_the_page_is_up_to_date(path: Path) -> None:
    assert path.read_text(encoding="utf-8") == PAGES[path], "run: make docs"


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.name)
def test_every_row_is_complete(path: Path) -> None:
    """A line break or an unescaped pipe in a cell would break the table."""
    tables = re.findall(r"(?:^\|.*\n)+", PAGES[path], re.MULTILINE)
    assert tables
    for table in tables:
        cells = [len(re.findall(r"(?<!\\)\|", row)) for row in table.splitlines()]
        assert len(set(cells)) == 1, table
    assert re.findall(r"^(?:[^|\n].*)?\|$", PAGES[path], re.MULTILINE) == []


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.name)
def test_no_markup_of_ansible_is_left(path: Path) -> None:
    assert re.findall(r"\b[A-Z]\([^)]*\)", PAGES[path]) == []


def test_a_missing_table_of_ports_is_an_error(tmp_path, monkeypatch):
    hosts = tmp_path / "hosts.md"
    hosts.write_text(PAGES[page.HOSTS].replace("| port |", "| Port |"), encoding="utf-8")
    monkeypatch.setattr(page, "HOSTS", hosts)
    with pytest.raises(SystemExit, match="has no table"):
        page.hosts_page()


def test_every_variable_has_one_row() -> None:
    public = PAGES[page.PUBLIC].partition(page.NAMED)[0]  # the variables of the role kube_packages begin alike
    assert sorted(re.findall(r"^\| `(kube_\w+)`", public, re.MULTILINE)) == sorted(VARIABLES)
    rows = re.findall(r"^\| `(\w+)`", PAGES[page.ROLES], re.MULTILINE)
    defaults = {name for role in ROLES for name in load(role / "defaults" / "main.yml")}
    assert sorted(rows) == sorted(defaults - set(VARIABLES))


@pytest.mark.parametrize(
    ("default", "shown"),
    [
        (True, "`true`"),
        ([], "`[]`"),
        (0, "`0`"),
        ("", ""),
        ("{{ kube_timeouts | default({}) }}", "`kube_timeouts`"),
        ("{{ inventory_hostname }}", "`inventory_hostname`"),
        ("{{ inventory_dir }}/a\n  b", "`{{ inventory_dir }}/a b`"),
        ("{{ quorum_host.name | default(inventory_hostname) }}", "`inventory_hostname`"),
        ("{{ not quorum_plan.etcd.external | default(false) }}", "`true`"),
        ("{{ [quorum_plan.address | default('')] | select }}", "`[]`"),
    ],
)
def test_a_default_is_what_a_role_has_without_the_playbooks(default: object, shown: str) -> None:
    assert page.code(default) == shown


def test_variables_of_roles_that_the_manual_names_are_easy_to_find() -> None:
    named = page.public_page({"etcd_renew_days"}).split("## Variables of single roles")[1]
    assert "| `etcd_renew_days` | [etcd](roles.md#etcd) | `90` |" in named
    assert "etcd_timeout" not in named


@pytest.mark.parametrize("name", VARIABLES)
def test_every_variable_has_an_effect(name: str) -> None:
    """It is read by a role's defaults, a playbook or the plan, and not only listed in the table."""
    table = ("plugins/plugin_utils/_inventory/variables.py", "plugins/plugin_utils/_inventory/codes.py")
    readers = [
        path
        for path, content in texts(".yml", ".py")
        if path.startswith(("roles/", "playbooks/", "plugins/")) and path not in table
        if name in content and re.search(rf"\b{name}\b", content)
    ]
    if not name.startswith("kube_allow_"):  # those are read through the table of overrides
        assert readers


def test_the_sample_inventory_names_only_known_variables() -> None:
    named = set()
    for path in SAMPLE.rglob("*"):
        if path.is_file():
            named |= set(re.findall(r"^\s*#?\s*(kube_\w+)\s*[:=]", path.read_text(encoding="utf-8"), re.MULTILINE))
    assert "kube_version" in named
    assert named - set(VARIABLES) == set()
