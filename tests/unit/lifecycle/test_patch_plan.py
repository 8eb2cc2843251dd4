# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The order of patch.yml, and when it refuses to start."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.nodes import CONTROL_PLANE_LABELS
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import CORDONED
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import patch_plan

ROLES = {"c": "control_plane", "w": "worker", "l": "load_balancer", "e": "etcd"}


def host(name: str, **pending: object) -> patch_plan.Host:
    work = {"updates": ["a 1 -> 2"], "reboot": "", "no_reboot": "", "unfinished": False, **pending}
    return patch_plan.Host(name, name if name[0] in "cw" else "", [ROLES[name[0]]], work)


def node(name: str, ready: bool = True, cordon: str | None = None) -> dict[str, Any]:
    return {
        "metadata": {
            "name": name,
            "labels": CONTROL_PLANE_LABELS if name[0] == "c" else {},
            "annotations": {CORDONED: cordon or ""},
        },
        "spec": {"unschedulable": cordon is not None},
        "status": {"conditions": [{"type": "Ready", "status": str(ready)}]},
    }


def test_interrupted_hosts_go_first_and_only_workers_go_in_batches() -> None:
    hosts = [host("w1"), host("w2", updates=[]), host("cp1"), host("e1"), host("lb2"), host("lb1")]
    steps = patch_plan.steps(hosts, [node("cp1"), node("w1"), node("w2", ready=False, cordon="run 1")])
    assert [step.host.name for step in steps] == ["w2", "lb2", "lb1", "e1", "cp1", "w1"]
    assert [step.host.name for step in steps if step.in_batch] == ["w1"]


@pytest.mark.parametrize(
    ("pending", "count"),
    [({}, 0), ({"reboot": "x"}, 1), ({"reboot": "x", "no_reboot": "y"}, 0), ({"unfinished": True}, 1)],
)
def test_a_host_without_updates_is_skipped_unless_it_has_other_work(pending: dict[str, object], count: int) -> None:
    assert len(patch_plan.steps([host("lb1", updates=[], **pending)], [])) == count


@pytest.mark.parametrize(("others", "drain"), [([], False), ([node("w1", cordon="")], False), ([node("w1")], True)])
def test_a_node_is_drained_if_another_is_available(others: list[Any], drain: bool) -> None:
    assert patch_plan.steps([host("cp1")], [node("cp1"), *others])[0].drain == drain


def test_a_not_ready_node_stops_the_run_unless_it_is_excluded() -> None:
    nodes = [node("w1"), node("w2", ready=False)]
    assert patch_plan.steps([host("w1")], nodes)
    with pytest.raises(QuorumError, match="E2800"):
        patch_plan.steps([host("w1"), host("w2", updates=[])], nodes)


def test_only_the_control_plane_in_maintenance_may_be_patched() -> None:
    nodes = [node("cp1"), node("cp2", cordon="maintenance 1")]
    assert patch_plan.steps([host("cp2")], nodes)
    with pytest.raises(QuorumError, match=r"E2801 .* kube_maintenance_hosts=HOST --tags end"):
        patch_plan.steps([host("cp1")], nodes)
