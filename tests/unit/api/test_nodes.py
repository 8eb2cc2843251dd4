# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The summary of a Node object."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.nodes import is_schedulable, summary
from ansible_collections.quorum.kubernetes.tests.unit.api.test_node_changes import TAINT, node


def test_a_summary() -> None:
    found = node({"node-role.kubernetes.io/control-plane": "", "x": "y"}, [TAINT])
    found["metadata"]["annotations"] = {"flannel.alpha.coreos.com/public-ip": "10.0.0.7"}
    assert summary(found) == {
        "name": "n1",
        "ready": True,
        "reason": "",
        "version": "1.37.1",
        "roles": ["control-plane"],
        "taints": [TAINT],
        "labels": {"node-role.kubernetes.io/control-plane": "", "x": "y"},
        "internal_ip": "10.0.0.1",
        "flannel_ip": "10.0.0.7",
        "unschedulable": False,
    }
    assert summary({})["ready"] is False


def test_schedulable_nodes() -> None:
    assert is_schedulable(node())
    assert is_schedulable(node(taints=[{"key": "k", "effect": "PreferNoSchedule"}]))
    assert not is_schedulable(node(taints=[TAINT]))
    assert not is_schedulable(node(unschedulable=True))
    assert not is_schedulable({"metadata": {"name": "n"}, "spec": {}, "status": {}})
