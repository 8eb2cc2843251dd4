"""Roles, playbooks and the planner agree with `Plan` and `HostPlan`."""

from __future__ import annotations

import inspect
import re
from collections.abc import Iterator
from typing import get_args, get_origin, get_type_hints, is_typeddict

import jinja2
import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.model import HostPlan, Plan
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip
from jinja2 import nodes

from tools.collection_link import ROOT

CONDITIONS = ("when", "that", "until", "failed_when", "changed_when")
#: Filters whose result has the type of their input.
SAME_TYPE = ("default", "list", "select", "reject", "selectattr", "rejectattr", "unique", "sort")
JINJA = jinja2.Environment()


class Checker:
    """Follows the plan's types through Jinja expressions, and collects the keys that the model does not have."""

    def __init__(self, variables: dict[str, str]) -> None:
        """`variables` are templates by name, so that a private variable holding a part of the plan is followed."""
        self.variables = variables
        self.unknown: set[str] = set()
        self.known: set[str] = set()

    def check(self, template: str) -> set[str]:
        """Return the unknown keys so far."""
        for node in JINJA.parse(template).find_all((nodes.Getattr, nodes.Getitem, nodes.Filter)):
            self.type_of(node)
        return self.unknown

    def type_of(self, node: nodes.Node | None) -> object:
        """Return the type of an expression, None if it is not a part of the plan."""
        if isinstance(node, nodes.Name):
            if node.name.startswith("__") and node.name in self.variables:
                parts = list(JINJA.parse(self.variables[node.name].strip()).body[0].iter_child_nodes())
                return self.type_of(parts[0]) if len(parts) == 1 else None
            return {"quorum_plan": Plan, "quorum_host": HostPlan}.get(node.name)
        if isinstance(node, nodes.Getattr):
            if node.attr in ("quorum_plan", "quorum_host"):  # through hostvars
                return self.type_of(nodes.Name(node.attr, "load"))
            return self.field(self.type_of(node.node), node.attr)
        if isinstance(node, nodes.Getitem):
            return self.field(self.type_of(node.node), constant(node.arg))
        return self.filtered(node) if isinstance(node, nodes.Filter) else None

    def filtered(self, node: nodes.Filter) -> object:
        """Return the type of a filter's result. The item of `dict2items` is a dict of its key and its value."""
        source, first = self.type_of(node.node), constant(node.args[0]) if node.args else ""
        if node.name == "dict2items" and get_origin(source) is dict:
            return [{"key": str, "value": get_args(source)[1]}]
        if node.name == "map" and first == "extract":
            item = self.field(self.type_of(node.args[1]), "")
            return [self.field(item, constant(node.args[2])) if node.args[2:] else item]
        path = first if node.name in ("selectattr", "rejectattr") else ""
        path = next((constant(one.value) for one in node.kwargs if one.key == "attribute"), path)
        item = self.field(source, "")
        for key in path.split(".") if path else ():
            item = self.field(item, key)
        if node.name == "map" and path:
            return [item]
        return source if node.name in SAME_TYPE else None

    def field(self, parent: object, key: str) -> object:
        """Return the type of a field, or of an element. `key` is "" if it is not a constant."""
        if isinstance(parent, list):
            return parent[0]
        if get_origin(parent) in (list, dict):
            return get_args(parent)[-1]
        if not key or parent in (None, object):
            return None
        fields = get_type_hints(parent) if is_typeddict(parent) else parent if isinstance(parent, dict) else {}
        (self.known if key in fields else self.unknown).add(key)
        return fields.get(key)


def constant(node: nodes.Node) -> str:
    """Return the value of a string literal, "" for any other expression."""
    return node.value if isinstance(node, nodes.Const) and isinstance(node.value, str) else ""


def templates(content: object, key: str = "") -> Iterator[tuple[str, str]]:
    """Yield every template and condition in a YAML document, with its key."""
    if isinstance(content, dict):
        for inner, value in content.items():
            yield from templates(value, str(inner))
    elif isinstance(content, list):
        for item in content:
            yield from templates(item, key if key in CONDITIONS else "")
    elif isinstance(content, str) and content.strip():
        yield key, f"{{{{ {content} }}}}" if key in CONDITIONS and "{{" not in content else content


def test_roles_and_playbooks_read_only_fields_of_the_model() -> None:
    unknown, known = {}, set()
    for directory in (ROOT / "playbooks", *ROOT.glob("roles/*")):
        files = (path for path in directory.rglob("*.yml") if path.parent.name not in ("files", "meta", "templates"))
        found = [one for path in files for one in templates(yaml.safe_load(path.read_text(encoding="utf-8")))]
        found += [("", path.read_text(encoding="utf-8")) for path in directory.glob("templates/*")]
        checker = Checker(dict(found))
        for _key, template in found:
            if re.search(r"quorum_(plan|host)|__", template) and checker.check(template):
                unknown[directory.name] = checker.unknown
        known |= checker.known
    assert unknown == {}
    assert {"first_control_plane", "bind_port", "vip_prefix", "keeps_runtime"} <= known


@pytest.mark.parametrize(
    "expression",
    [
        "quorum_plan.typo | default('')",
        "quorum_plan['etcd'].typo",
        "quorum_plan.endpoint.typo",
        "quorum_host.rollout.probes.typo",
        "quorum_plan.hosts[inventory_hostname].typo",
        "hostvars[first].quorum_plan.load_balancer.typo",
        "quorum_plan.etcd.members | default([]) | map(attribute='typo')",
        "quorum_plan.hosts | dict2items | selectattr('value.typo') | map(attribute='key')",
        "hosts | map('extract', quorum_plan.hosts, 'typo')",
        "__vip.typo",
    ],
)
def test_a_misspelled_field_is_found(expression: str) -> None:
    checker = Checker({"__vip": "{{ quorum_plan.load_balancer.vip_hosts[inventory_hostname] | default({}) }}"})
    assert checker.check(f"{{{{ {expression} }}}}") == {"typo"}


def test_every_field_has_a_comment() -> None:
    assert re.findall(r"(?m)^    \w+: [^#\n]*$", inspect.getsource(inspect.getmodule(Plan))) == []


def test_the_model_has_every_key_of_a_plan() -> None:
    plan = behind_a_vip().plan()
    assert get_type_hints(Plan).keys() == plan.keys()
    assert get_type_hints(HostPlan).keys() == plan["hosts"]["cp1"].keys()
