# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_info: health and quorum checks."""

from __future__ import annotations

import base64
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import RANGE
from ansible_collections.quorum.kubernetes.plugins.modules.etcd_info import run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd, FakeMember
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule


def options(etcd: FakeEtcd, **overrides: Any) -> dict[str, Any]:
    return {
        "endpoints": etcd.endpoints,
        "healthy": False,
        "members": [],
        "only_nodes": [],
        "list_nodes": False,
        "step": None,
        "timeout": 0,
        "control_planes": None,
        **overrides,
    }


def step(action: str, member: str) -> dict[str, Any]:
    return {"action": action, "member": member, "peer_urls": []}


@pytest.fixture
def etcd() -> FakeEtcd:
    return FakeEtcd("cp1", "cp2", "cp3")


def test_returns_the_status_without_changes(etcd: FakeEtcd) -> None:
    result = run(FakeModule(options(etcd)), etcd)
    assert (result["changed"], result["agreement"], result["leader"]) == (False, True, "cp1")
    assert etcd.changes() == []


def test_unhealthy_cluster_does_not_fail_by_default(etcd: FakeEtcd) -> None:
    etcd.member("cp2").up = False
    assert run(FakeModule(options(etcd)), etcd)["agreement"] is False


def test_error_names_unhealthy_members(etcd: FakeEtcd) -> None:
    etcd.member("cp2").up = False
    with pytest.raises(QuorumError, match="E2305 timed out after 0 s: etcd member cp2 is unhealthy"):
        run(FakeModule(options(etcd, healthy=True)), etcd)


def test_error_names_missing_members(etcd: FakeEtcd) -> None:
    with pytest.raises(QuorumError, match="cp4 is not an etcd member"):
        run(FakeModule(options(etcd, members=["cp1", "cp2", "cp4"])), etcd)


def test_safe_step_is_allowed_with_a_reason(etcd: FakeEtcd) -> None:
    result = run(FakeModule(options(etcd, healthy=True, step=step("restart", "cp2"))), etcd)
    assert result["decision"] == (
        "restarting cp2 is safe: 2 of 3 voting members would be healthy, and quorum requires 2."
    )


def test_step_that_endangers_quorum_is_refused(etcd: FakeEtcd) -> None:
    etcd.member("cp1").alarm = "NOSPACE"
    with pytest.raises(QuorumError, match="restarting cp2 would risk etcd's quorum"):
        run(FakeModule(options(etcd, step=step("restart", "cp2"))), etcd)


def test_step_considers_control_plane_health(etcd: FakeEtcd) -> None:
    hosts = [{"name": "cp1", "healthy": True}, {"name": "cp2", "healthy": False}]
    with pytest.raises(QuorumError, match="no control plane other than cp1 is fully healthy"):
        run(FakeModule(options(etcd, step=step("restart", "cp1"), control_planes=hosts)), etcd)


def test_learner_fails_the_health_check(etcd: FakeEtcd) -> None:
    etcd.members.append(FakeMember(4, "cp4", learner=True))
    with pytest.raises(QuorumError, match="cp4 is a learner"):
        run(FakeModule(options(etcd, healthy=True)), etcd)


def test_empty_member_list_fails_the_health_check(etcd: FakeEtcd) -> None:
    for member in etcd.members:
        member.up = False
    with pytest.raises(QuorumError, match="Connection refused"):
        run(FakeModule(options(etcd, healthy=True)), etcd)


@pytest.mark.parametrize(("only", "refused"), [([], False), (["cp1"], True), (["cp1", "w1"], False)])
def test_existing_kubernetes_cluster_is_detected(etcd: FakeEtcd, only: list[str], refused: bool) -> None:
    for member in etcd.members:
        keys = [{"key": base64.b64encode(f"/registry/minions/{name}".encode()).decode()} for name in ("cp1", "w1")]
        etcd.overrides[member.name, RANGE] = {"kvs": keys}
    if not refused:
        run(FakeModule(options(etcd, healthy=True, only_nodes=only)), etcd)
        return
    with pytest.raises(QuorumError, match=r"E2335 .* w1"):
        run(FakeModule(options(etcd, healthy=True, only_nodes=only)), etcd)
