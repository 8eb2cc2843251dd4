# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Node patches set the managed values and preserve all others."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.node_changes import describe, patch
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes import objects
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import Json

TAINT = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
FOREIGN = {"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}
ROLE_LABELS = {
    "node-role.kubernetes.io/control-plane": "",
    "node.kubernetes.io/exclude-from-external-load-balancers": "",
}


def node(labels: Json | None = None, taints: list[Json] | None = None, unschedulable: bool = False) -> Json:
    """Return the Node n1."""
    parts = {"taints": taints} if taints else {}
    return objects.node("n1", labels=labels or {}, unschedulable=unschedulable, **parts)


def test_an_empty_request_changes_nothing() -> None:
    assert patch(node({"a": "b"}, [FOREIGN], unschedulable=True), {"name": "n1"}) == {}


def test_labels_are_set_and_unmanaged_ones_stay() -> None:
    change = patch(node({"a": "1", "b": "2"}), {"name": "n1", "labels": {"a": 1, "c": True, "b": None, "d": None}})
    assert change == {"metadata": {"resourceVersion": "7", "labels": {"c": "true", "b": None}}}


def test_only_the_control_plane_taint_is_removed() -> None:
    change = patch(node(ROLE_LABELS, [TAINT, FOREIGN]), {"name": "n1", "control_plane_taint": False})
    assert change == {"metadata": {"resourceVersion": "7"}, "spec": {"taints": [FOREIGN]}}
    assert patch(node(ROLE_LABELS, [FOREIGN]), {"name": "n1", "control_plane_taint": False}) == {}


def test_the_last_taint_is_removed() -> None:
    change = patch(node(ROLE_LABELS, [TAINT]), {"name": "n1", "control_plane_taint": False})
    assert change["spec"] == {"taints": None}


def test_an_interrupted_join_gets_its_labels_and_taint() -> None:
    change = patch(node(), {"name": "n1", "control_plane_taint": True})
    assert change["metadata"]["labels"] == ROLE_LABELS
    assert change["spec"] == {"taints": [TAINT]}


def test_a_worker_gets_neither() -> None:
    assert patch(node(), {"name": "n1", "control_plane_taint": None, "labels": {}, "taints": []}) == {}


def test_a_taint_value_changes_in_place_and_effects_are_distinguished() -> None:
    old = {"key": "dedicated", "value": "web", "effect": "NoSchedule"}
    other = {"key": "dedicated", "value": "web", "effect": "NoExecute"}
    wanted = {"name": "n1", "taints": [{"key": "dedicated", "value": "db", "effect": "NoSchedule"}]}
    assert patch(node(taints=[old, other]), wanted)["spec"]["taints"] == [dict(old, value="db"), other]


@pytest.mark.parametrize("value", [None, ""])
def test_an_empty_value_is_none(value: str | None) -> None:
    wanted = {"name": "n1", "taints": [{"key": "k", "value": value, "effect": "NoSchedule"}]}
    assert patch(node(taints=[{"key": "k", "effect": "NoSchedule"}]), wanted) == {}


def test_a_taint_without_effect_is_refused() -> None:
    with pytest.raises(QuorumError, match="E2221"):
        patch(node(), {"name": "n1", "taints": [{"key": "k"}]})


@pytest.mark.parametrize(
    ("cordoned", "schedulable", "spec"),
    [
        (False, False, {"unschedulable": True}),
        (True, True, {"unschedulable": None}),
        (True, False, None),
        (False, True, None),
        (True, None, None),
    ],
)
def test_cordon(cordoned: bool, schedulable: bool | None, spec: Json | None) -> None:
    found = node(unschedulable=True) if cordoned else node()
    change = patch(found, {"name": "n1", "schedulable": schedulable})
    assert change.get("spec") == spec


def test_the_diff_is_readable() -> None:
    found = node({"a": "1", **ROLE_LABELS}, [TAINT])
    change = patch(found, {"name": "n1", "labels": {"a": "2"}, "control_plane_taint": False, "schedulable": False})
    assert describe(found, change) == (
        ["n1 label a=1", "n1 taint node-role.kubernetes.io/control-plane=:NoSchedule", "n1 is schedulable"],
        ["n1 label a=2", "n1 is cordoned"],
    )
