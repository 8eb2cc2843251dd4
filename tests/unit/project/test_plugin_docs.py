"""docs/modules.md and docs/filters.md show the plugins' own documentation."""

from __future__ import annotations

from pathlib import Path

import pytest

from tools import plugin_docs
from tools.plugin_docs import FILTERS, MODULES


@pytest.fixture(scope="module")
def pages() -> dict[Path, str]:
    return plugin_docs.pages()


def section(page: str, name: str) -> str:
    return page.split(f"\n## {name}\n")[1].split("\n## ")[0]


@pytest.mark.parametrize("path", [MODULES, FILTERS], ids=lambda path: path.name)
def test_the_page_is_current(pages: dict[Path, str], path: Path) -> None:
    assert path.read_text(encoding="utf-8") == pages[path], "run `make docs`"


@pytest.mark.parametrize(
    ("path", "plugin", "text"),
    [
        pytest.param(MODULES, "etcd_member", "| `ca_cert` | path |", id="option of a fragment"),
        pytest.param(MODULES, "etcd_member", "| `endpoints` | list of str |", id="section of a fragment"),
        pytest.param(MODULES, "etcd_member", "| `control_planes[].healthy` | bool | required |", id="nested option"),
        pytest.param(MODULES, "cluster_plan", "| `plan.etcd.members[].peer_url` | str |", id="nested return value"),
        pytest.param(FILTERS, "to_toml", "```yaml\n- name:", id="example of a filter"),
        pytest.param(FILTERS, "after_variables", "| `_terms` |", id="lookup"),
        pytest.param(FILTERS, "cost", "`QUORUM_COST_FILE`", id="environment of a callback"),
    ],
)
def test_a_section_shows(pages: dict[Path, str], path: Path, plugin: str, text: str) -> None:
    assert text in section(pages[path], plugin)


def test_a_plugin_overrides_and_extends_its_fragment() -> None:
    own = {"options": {"port": {"default": 2}}, "notes": ["own"]}
    shared = {"options": {"port": {"default": 1, "type": "int"}}, "notes": ["shared"]}
    expected = {"options": {"port": {"default": 2, "type": "int"}}, "notes": ["own", "shared"]}
    assert plugin_docs.merge(own, shared) == expected


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        ("C(a), V(f\\(x\\)), V(), O(state=absent), RV(plan)", '`a`, `f(x)`, `""`, `state=absent`, `plan`'),
        ("M(quorum.kubernetes.kube_apply)", "[kube_apply](modules.md#kube_apply)"),
        ("P(quorum.kubernetes.to_toml#filter)", "[to_toml](filters.md#to_toml)"),
        ("M(ansible.builtin.copy)", "`ansible.builtin.copy`"),
        ("<name> or *", "\\<name> or \\*"),
    ],
)
def test_markup_becomes_markdown(markup: str, expected: str) -> None:
    assert plugin_docs.markdown(markup) == expected


def test_a_pipe_does_not_split_a_table_cell() -> None:
    assert plugin_docs.table(("head",), [("a | b",)]).endswith("| a \\| b |")
