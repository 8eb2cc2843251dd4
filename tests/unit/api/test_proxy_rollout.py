# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The waves in which an upgrade replaces the kube-proxy pods."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import proxy_rollout


def due(new, old, strategy=None):
    metadata = {"annotations": {"deprecated.daemonset.template.generation": "2"}}
    spec = {"updateStrategy": strategy or {"rollingUpdate": {"maxUnavailable": 1}}}
    ready = {"conditions": [{"type": "Ready", "status": "True"}]}
    pods = [
        {"metadata": {"name": generation, "labels": {"pod-template-generation": generation}}, "status": ready}
        for generation in "2" * new + "1" * old
    ]
    return proxy_rollout.due({"metadata": metadata, "spec": spec, "status": {"desiredNumberScheduled": 100}}, pods)


@pytest.mark.parametrize(
    ("new", "old", "count"), [(0, 100, 0), (0, 99, 0), (1, 98, 0), (4, 95, 3), (50, 50, 33), (50, 10, 0), (90, 9, 9)]
)
def test_waves_grow_with_the_pods_that_work(new, old, count):
    assert due(new, old) == ["1"] * count


def test_another_update_strategy_is_respected():
    assert due(50, 50, {"type": "OnDelete"}) == []
