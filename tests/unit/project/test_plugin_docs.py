"""docs/modules.md and docs/filters.md show the public plugins' own documentation."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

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
        pytest.param(MODULES, "kubeadm_token", "| `token_id` | str | when state is present", id="return value"),
        pytest.param(FILTERS, "ca_cert_hash", "```yaml\n- name:", id="example of a filter"),
        pytest.param(FILTERS, "cost", "`QUORUM_COST_FILE`", id="environment of a callback"),
    ],
)
def test_a_section_shows(pages: dict[Path, str], path: Path, plugin: str, text: str) -> None:
    assert text in section(pages[path], plugin)


def test_what_is_internal_has_no_reference(pages: dict[Path, str]) -> None:
    assert "## cluster_plan" not in pages[MODULES]
    assert "## to_toml" not in pages[FILTERS]
    drain = section(pages[MODULES], "kube_drain")
    assert "Choices: `cordoned`, `drained`, `schedulable`, `recovered`, `absent`." in drain
    assert [word for word in ("`pending`", "`steered`", "nternal") if word in drain] == []


@pytest.mark.parametrize("directory", ["modules", "filter", "lookup"])
def test_only_public_plugins_have_examples_and_return_values(directory: str) -> None:
    for plugin in map(plugin_docs.read, plugin_docs.PLUGINS.glob(f"{directory}/*.py")):
        is_public = not plugin_docs.is_internal(plugin.doc)
        assert bool(yaml.safe_load(plugin.examples)) == bool(plugin.returns) == is_public, plugin.name


def test_nested_return_values_get_their_path() -> None:
    returns = {"plan": {"type": "dict", "contains": {"hosts": {"type": "list", "contains": {"name": {}}}}}}
    paths = [path for path, _spec in plugin_docs.flatten(returns, "contains")]
    assert paths == ["plan", "plan.hosts", "plan.hosts[].name"]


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
        ("P(quorum.kubernetes.ca_cert_hash#filter)", "[ca_cert_hash](filters.md#ca_cert_hash)"),
        ("M(quorum.kubernetes.cluster_plan), P(quorum.kubernetes.to_toml#filter)", "`cluster_plan`, `to_toml`"),
        ("M(ansible.builtin.copy)", "`ansible.builtin.copy`"),
        ("<name> or *", "\\<name> or \\*"),
    ],
)
def test_markup_becomes_markdown(markup: str, expected: str) -> None:
    assert plugin_docs.markdown(markup) == expected


def test_a_pipe_does_not_split_a_table_cell() -> None:
    assert plugin_docs.table(("head",), [("a | b",)]).endswith("| a \\| b |")
