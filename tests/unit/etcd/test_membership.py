# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Membership changes are made one at a time, obey the quorum rule, and are idempotent."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.quorum import ControlPlane
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd, FakeMember
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock

CP4 = ("cp4", "https://10.0.0.4:2380")


@pytest.fixture
def etcd() -> FakeEtcd:
    return FakeEtcd("cp1", "cp2", "cp3")


def membership(etcd: FakeEtcd, dry_run: bool = False, control_planes: list[ControlPlane] | None = None) -> Membership:
    clock = FakeClock()
    return Membership(etcd, etcd.endpoints, 10, dry_run, control_planes, clock=clock, sleep=clock.sleep)


def test_a_member_is_added_as_a_learner_once(etcd: FakeEtcd) -> None:
    assert membership(etcd).add_learner(*CP4).steps == ("add cp4 as a learner",)
    assert etcd.members[3].learner
    assert membership(etcd).add_learner(*CP4).steps == ()
    etcd.members[3].name = "cp4"
    assert membership(etcd).add_learner(*CP4).steps == ()
    assert [action for _, action in etcd.changes()] == ["add"]


def test_add_retries_while_the_cluster_is_unhealthy(etcd: FakeEtcd) -> None:
    etcd.refusals = ["etcdserver: unhealthy cluster"] * 3
    membership(etcd).add_learner(*CP4)
    assert len(etcd.members) == 4


def test_permanent_error_is_not_retried(etcd: FakeEtcd) -> None:
    etcd.refusals = ["etcdserver: permission denied"]
    with pytest.raises(QuorumError, match=r"E2302 .*permission denied"):
        membership(etcd).add_learner(*CP4)


def test_transient_error_is_retried_until_the_timeout(etcd: FakeEtcd) -> None:
    etcd.refusals = ["etcdserver: unhealthy cluster"] * 100
    with pytest.raises(QuorumError, match=r"E2305 timed out after 10 s: .*unhealthy cluster"):
        membership(etcd).add_learner(*CP4)


@pytest.mark.parametrize("keys", [CP4, CP4[1:], ("4",)])
def test_learner_is_promoted_once_it_has_caught_up(etcd: FakeEtcd, keys: tuple[str, ...]) -> None:
    etcd.members.append(FakeMember(4, "cp4", learner=True))
    etcd.refusals = ["etcdserver: can only promote a learner member which is in sync with leader"]
    assert membership(etcd).promote(*keys).steps == ("promote cp4",)
    assert not etcd.member("cp4").learner
    assert membership(etcd).promote(*keys).steps == ()


def test_lagging_learner_is_not_promoted(etcd: FakeEtcd) -> None:
    etcd.members.append(FakeMember(4, "cp4", learner=True, applied=10))
    with pytest.raises(QuorumError, match="E2305 timed out after 10 s: the etcd learner cp4 has not caught up"):
        membership(etcd).promote(*CP4)
    assert etcd.changes() == []


def test_promoting_an_unknown_member_is_an_error(etcd: FakeEtcd) -> None:
    with pytest.raises(QuorumError, match="E2308 etcd has no member cp4"):
        membership(etcd).promote(*CP4)


def test_a_follower_is_removed_through_another_member(etcd: FakeEtcd) -> None:
    assert membership(etcd).remove("cp3").steps == ("remove cp3",)
    assert etcd.names() == ["cp1", "cp2"]
    assert [host for host, _ in etcd.changes()] != ["https://10.0.0.3:2379"]
    assert membership(etcd).remove("cp3").steps == ()


def test_leadership_is_transferred_before_the_leader_is_removed(etcd: FakeEtcd) -> None:
    assert membership(etcd).remove("cp1").steps == ("move leadership from cp1 to cp3", "remove cp1")
    assert [action for _, action in etcd.changes()] == ["transfer-leadership", "remove"]
    assert etcd.changes()[0][0] == "https://10.0.0.1:2379"


def test_member_from_a_failed_join_is_removed(etcd: FakeEtcd) -> None:
    etcd.members += [FakeMember(4, "", learner=True)]
    assert membership(etcd).remove(*CP4).steps == ("remove (unstarted, https://10.0.0.4:2380)",)
    assert etcd.names() == ["cp1", "cp2", "cp3"]


def test_an_old_entry_and_a_new_learner_of_one_host_are_both_removed_the_learner_first(etcd: FakeEtcd) -> None:
    etcd.members += [FakeMember(4, "", learner=True)]
    etcd.member("cp3").up = False
    change = membership(etcd).remove("cp3", CP4[1])
    assert change.steps == ("remove (unstarted, https://10.0.0.4:2380)", "remove cp3")
    assert etcd.names() == ["cp1", "cp2"]


def test_removal_that_risks_quorum_is_refused_without_changes(etcd: FakeEtcd) -> None:
    etcd.member("cp2").up = False
    with pytest.raises(QuorumError, match="E2307 removing cp3 would risk etcd's quorum"):
        membership(etcd).remove("cp3")
    assert etcd.changes() == []


def test_a_removal_that_leaves_no_healthy_control_plane_is_refused(etcd: FakeEtcd) -> None:
    hosts = [ControlPlane("cp1", False), ControlPlane("cp2", False), ControlPlane("cp3", True)]
    with pytest.raises(QuorumError, match="E2307 no control plane other than cp3 is fully healthy"):
        membership(etcd, control_planes=hosts).remove("cp3")
    assert etcd.changes() == []


def test_dry_run_reports_the_steps_without_applying_them(etcd: FakeEtcd) -> None:
    etcd.members.append(FakeMember(5, "cp5", learner=True))
    assert membership(etcd, dry_run=True).promote("cp5").steps == ("promote cp5",)
    etcd.members.pop()
    assert membership(etcd, dry_run=True).add_learner(*CP4).steps == ("add cp4 as a learner",)
    assert membership(etcd, dry_run=True).remove("cp1").steps == (
        "move leadership from cp1 to cp3",
        "remove cp1",
    )
    assert membership(etcd, dry_run=True).follow("cp1").steps == ("move leadership from cp1 to cp3",)
    assert etcd.changes() == []


def test_leadership_transfer_is_idempotent(etcd: FakeEtcd) -> None:
    assert membership(etcd).follow("cp1").steps == ("move leadership from cp1 to cp3",)
    assert membership(etcd).follow("cp1").steps == ()


def test_only_voting_member_stays_leader() -> None:
    etcd = FakeEtcd("cp1")
    etcd.members.append(FakeMember(4, "cp4", learner=True))
    assert membership(etcd).follow("cp1").steps == ()
    assert etcd.changes() == []


def test_leadership_cannot_move_without_a_successor() -> None:
    etcd = FakeEtcd("cp1", "cp2")
    etcd.member("cp2").alarm = "NOSPACE"
    with pytest.raises(QuorumError, match=r"E2306 .* cp1 "):
        membership(etcd).follow("cp1")


@pytest.mark.parametrize("done", [True, False], ids=["done all the same", "given up"])
def test_timed_out_change_is_retried_until_applied(etcd: FakeEtcd, done: bool) -> None:
    etcd.unanswered = [done]
    leader = 3 if done else 2  # a member that does not campaign is not asked twice in a row
    assert membership(etcd).follow("cp1").steps == (f"move leadership from cp1 to cp{leader}",)
    assert etcd.leader == leader
    etcd.unanswered = [done]
    assert membership(etcd).add_learner(*CP4).steps == ("add cp4 as a learner",)
    etcd.members[3].name = "cp4"
    etcd.unanswered = [done]
    assert membership(etcd).promote(*CP4).steps == ("promote cp4",)
    etcd.unanswered = [done]
    assert membership(etcd).remove(*CP4).steps == ("remove cp4",)
    assert (etcd.names(), etcd.unanswered) == (["cp1", "cp2", "cp3"], [])
    assert len(etcd.changes()) == (4 if done else 8)


def test_another_transferee_is_chosen_if_the_first_fails(etcd: FakeEtcd, monkeypatch: pytest.MonkeyPatch) -> None:
    answer = etcd.call

    def call(endpoint: str, path: str, body: dict[str, str]) -> dict[str, object]:
        if body == {"targetID": "3"}:
            etcd.member("cp3").up = False
            etcd.unanswered = [False]
        return answer(endpoint, path, body)

    monkeypatch.setattr(etcd, "call", call)
    assert membership(etcd).follow("cp1").steps == ("move leadership from cp1 to cp2",)


def test_unreachable_cluster_is_an_error(etcd: FakeEtcd) -> None:
    for member in etcd.members:
        member.up = False
    with pytest.raises(QuorumError, match=r"E2301 .*Connection refused"):
        membership(etcd).remove("cp1")
