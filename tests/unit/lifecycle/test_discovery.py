# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A join that could not reach the endpoint says so. Other failures keep their advice."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.discovery import with_endpoint_advice

ERROR = QuorumError("E2111", "kubeadm join failed", "run again")
FAILED = "couldn't validate the identity of the API Server: failed to request the cluster-info ConfigMap: "
GET = 'Get "https://10.0.0.100:6443/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s": '


@pytest.mark.parametrize("reason", ["dial tcp 10.0.0.100:6443: connect: no route to host", "context deadline exceeded"])
def test_an_endpoint_that_does_not_respond_is_named(reason: str) -> None:
    error = with_endpoint_advice(ERROR, FAILED + GET + reason)
    assert (error.code, error.problem) == (ERROR.code, ERROR.problem)
    assert "10.0.0.100:6443" in error.fix
    assert "kube_api_endpoint" in error.fix


@pytest.mark.parametrize("reason", ['configmaps "cluster-info" not found', f"{GET}tls: failed to verify certificate"])
def test_an_endpoint_that_responds_is_not_blamed(reason: str) -> None:
    assert with_endpoint_advice(ERROR, FAILED + reason) is ERROR
