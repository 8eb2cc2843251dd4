# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which of kubeadm's objects are missing, and which of those the cluster needs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_objects
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.cluster_objects import OBJECTS
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def test_a_config_map_without_its_configuration_is_missing() -> None:
    runner = FakeRunner().on("get -f -", items(*(one.reference for one in OBJECTS)))
    assert cluster_objects.missing_objects(kubectl_of(runner)) == [
        "ConfigMap kube-system/kubeadm-config",
        "ConfigMap kube-system/kubelet-config",
    ]


def test_a_failed_query_is_not_a_missing_object() -> None:
    with pytest.raises(QuorumError, match="E2012"):
        cluster_objects.missing_objects(kubectl_of(FakeRunner()))


def test_optional_objects_are_named_when_their_phase_has_to_run() -> None:
    optional = [str(one) for one in OBJECTS if one.optional]
    assert cluster_objects.to_restore(optional, (), False) == []
    absent = [str(cluster_objects.CLUSTER_INFO), *optional]
    assert [str(one) for one in cluster_objects.to_restore(absent, (), False)] == absent


@pytest.mark.parametrize(
    ("reason", "forbidden"),
    [
        ("Error from server (Forbidden): no", True),
        ('kubectl get…User "kubernetes-admin" cannot list resource "nodes"', True),
        ("You must be logged in to the server (Unauthorized)", False),
        ("timed out after 50 s", False),
    ],
)
def test_only_a_denied_request_points_to_the_binding(reason: str, forbidden: bool) -> None:
    assert cluster_objects.is_forbidden([reason]) is forbidden
