# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A value means the same in YAML, INI and -e. Values of another type are refused."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import values
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES, Variable


def test_a_message_does_not_show_the_password_of_a_url() -> None:
    assert values.show("http://me:p@ss@mirror:80/x") == "'http://(hidden)@mirror:80/x'"
    assert values.show("http://token@mirror") == "'http://(hidden)@mirror'"
    assert values.show({"a": ["http://:secret@mirror"]}) == "{'a': ['http://(hidden)@mirror']}"
    assert values.show("https://mirror:80/a:b@c") == "'https://mirror:80/a:b@c'"


@pytest.mark.parametrize(
    ("kind", "written", "value"),
    [
        ("int", 6443, 6443),
        ("int", "-1", -1),
        ("bool", "Yes", True),
        ("bool", "false", False),
        ("str", 1.37, "1.37"),
        ("list", ["a", 1], ["a", "1"]),
        ("list", "a.example.com,/srv/my file", ["a.example.com", "/srv/my file"]),
        ("args", [{"name": "v", "value": 4}], [{"name": "v", "value": "4"}]),
        ("taints", [{"key": "a", "effect": "NoExecute"}], [{"key": "a", "effect": "NoExecute"}]),
        ("dict", {1: {"a": None}}, {"1": {"a": None}}),
    ],
)
def test_a_value_is_read_in_the_type_of_its_variable(kind: str, written: object, value: object) -> None:
    assert values.typed(Variable("x", kind, None, ""), written) == value


@pytest.mark.parametrize(
    ("kind", "written"),
    [
        *(("int", written) for written in (True, 1.0, "1.0", "", " 1", "01", "1_000", "1" * 19, None)),
        *(("bool", written) for written in (1, 0, "", "1", None)),
        *(("str", written) for written in (True, None, [], {})),
        *(("list", written) for written in ("", "a, b", "['a','b']", "a,", [None], [True], [["a"]], {"a": 1})),
        *(("args", [written]) for written in ("v=4", {"name": "v"}, {"name": 1, "value": "4"}, {"v": "4"})),
        *(("args", [{"name": "v", "value": written}]) for written in (None, [], {})),
        *(("taints", [written]) for written in ("a", {"key": "a"}, {"effect": "NoSchedule"})),
        *(("dict", written) for written in ("a=1", ["a"], None)),
    ],
    ids=str,
)
def test_a_value_of_another_type_is_refused_with_a_suggestion(kind: str, written: object) -> None:
    with pytest.raises(values.WrongType) as refused:
        values.typed(Variable("x", kind, None, ""), written)
    assert refused.value.message and refused.value.fix


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        ("a\n  b", "'a b'"),
        (["a", 1], "['a', 1]"),
        (None, "None"),
        ("x" * 58, f"'{'x' * 58}'"),
        ("x" * 59, f"'{'x' * 56}..."),
    ],
)
def test_a_message_shows_a_value_on_one_truncated_line(value: object, shown: str) -> None:
    assert values.show(value) == shown


def test_a_version_may_have_a_v_prefix() -> None:
    assert values.typed(VARIABLES["kube_version"], "v1.37.1") == "1.37.1"
    assert values.typed(VARIABLES["kube_cluster_name"], "v1") == "v1"


@pytest.mark.parametrize(
    ("kind", "written", "instead"),
    [("int", " 06443", "6443"), ("int", "/24", "24"), ("list", "['a', 'b']", "'a,b'"), ("list", "a;, b,", "'a;,b'")],
)
def test_a_value_with_a_clear_meaning_is_proposed_as_it_is_read(kind: str, written: str, instead: str) -> None:
    with pytest.raises(values.WrongType) as refused:
        values.typed(Variable("x", kind, None, ""), written)
    assert refused.value.fix == f"write {instead}"


def test_coerced_values_are_found_at_any_depth() -> None:
    written = values.Misread("06443", 3363)
    assert list(values.misread({"a": [1, "06443", {"b": written}]})) == [("b", written)]


@pytest.mark.parametrize(
    ("name", "given", "is_number"),
    [
        ("kube_drain_timeout", values.Misread("1_200", 1200), True),
        ("kube_drain_timeout", values.Misread("+30", 30), True),
        ("kube_drain_timeout", values.Misread("0x1F", 31), True),
        ("kube_drain_timeout", values.Misread("0300", 192), False),
        ("kube_drain_timeout", values.Misread("1:30", 90), False),
        ("kube_kubelet_config", {"memoryThrottlingFactor": values.Misread("0.90", 0.9)}, True),
        ("kube_apiserver_extra_args", [{"name": "goaway-chance", "value": values.Misread("0.010", 0.01)}], True),
        ("kube_apiserver_extra_args", [{"name": "emulated-version", "value": values.Misread("1.40", 1.4)}], False),
        ("kube_cilium_values", {"image": {"tag": values.Misread("1.20", 1.2)}}, False),
        ("kube_cilium_values", {"since": values.Misread("2026-11-29")}, False),
        ("kube_node_labels", {"rack": values.Misread("007", 7)}, False),
        ("kube_cluster_name", values.Misread("1.30", 1.3), False),
    ],
)
def test_another_notation_of_a_number_is_that_number_unless_a_string_is_expected(
    name: str, given: object, is_number: bool
) -> None:
    assert (not list(values.misread(values.as_numbers(VARIABLES[name], given)))) == is_number
