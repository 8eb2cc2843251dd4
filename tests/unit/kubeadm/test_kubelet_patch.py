# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A node's patch only ever has settings that its kubelet has run with."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import kubelet_patch
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_config
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubeadm_config import (
    CLUSTER,
    KUBELET,
    Fake,
    KilledError,
)


@pytest.fixture
def node(tmp_path, monkeypatch):
    return Fake(tmp_path, monkeypatch)


def apply(node, patch, check=False):
    params = {"documents": [CLUSTER, KUBELET], "kubelet_extra_args": [], "part": "kubelet", "kubelet_patch": patch}
    return kubeadm_config.run(params, check, None, node.changer)


def state(node):
    return json.loads(node.host.disk.read(paths.KUBELET_CONFIG))["maxPods"], kubelet_patch.read(node.host.disk)


def test_a_patch_is_applied_kept_and_removed(node):
    assert apply(node, {"maxPods": 7}, check=True)["changes"] == {"kubelet": ["+ maxPods: 7"]}
    assert state(node) == (100, {})
    apply(node, {"maxPods": 7})
    assert [apply(node, patch)["changed"] for patch in ({"maxPods": 7}, None)] == [False, False]
    assert state(node) == (7, {"maxPods": 7})
    apply(node, {})
    assert "patches" not in node.given["InitConfiguration"]
    assert state(node) == (100, {})


def test_a_failed_setting_is_not_stored(node):
    node.broken = "unit"
    with pytest.raises(QuorumError, match="E2574"):
        apply(node, {"maxPods": 7})
    assert state(node) == (100, {})


def test_the_run_after_a_killed_one_stores_the_patch(node):
    node.killed_at = "unit"
    with pytest.raises(KilledError):
        apply(node, {"maxPods": 7})
    assert state(node) == (7, {})
    apply(node, {"maxPods": 7})
    assert state(node) == (7, {"maxPods": 7})
