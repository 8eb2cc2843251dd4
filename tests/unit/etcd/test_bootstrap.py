# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A member without data never bootstraps a second cluster or reuses its old member ID."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import bootstrap as etcd_bootstrap
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.bootstrap import Start
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import query_cluster
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.members import ClusterView
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd, FakeMember

C = "https://10.0.0.3:2380"


def decide(etcd: FakeEtcd) -> Start:
    return etcd_bootstrap.decide("c", C, False, query_cluster(etcd, etcd.endpoints))


def test_new_cluster_only_if_no_member_has_data() -> None:
    assert etcd_bootstrap.decide("c", C, True, ClusterView(())) == Start("form")
    with pytest.raises(QuorumError, match="E2331"):
        etcd_bootstrap.decide("c", C, False, ClusterView(()))


def test_a_member_that_is_not_listed_joins() -> None:
    assert decide(FakeEtcd("a", "b")) == Start("join")


def test_member_that_lost_its_data_is_removed_before_it_rejoins() -> None:
    etcd = FakeEtcd("a", "b", "c")
    etcd.member("c").up = False
    assert decide(etcd) == Start("join", lost=True)


def test_learner_from_a_killed_run_resumes_joining() -> None:
    etcd = FakeEtcd("a", "b")
    etcd.members.append(FakeMember(3, "", learner=True))
    assert decide(etcd) == Start("join")


def test_bootstrap_resumes_while_there_is_no_leader() -> None:
    etcd = FakeEtcd("a", "", "")
    for member in etcd.members[1:]:
        member.up = False
    assert decide(etcd) == Start("resume")
    formed = FakeEtcd("a", "b", "")
    assert decide(formed) == Start("join")


def test_same_name_at_a_new_address_replaces_only_a_dead_member() -> None:
    etcd = FakeEtcd("a", "b", "d", "c")
    etcd.members.pop(2)
    etcd.member("c").up = False
    assert decide(etcd) == Start("join", lost=True)
    etcd.member("c").up = True
    with pytest.raises(QuorumError, match=r"E2332 .* c .https://10.0.0.4:2380"):
        decide(etcd)


def test_a_joining_member_lists_all_members_under_their_names() -> None:
    etcd = FakeEtcd("a", "b", "")
    view = query_cluster(etcd, etcd.endpoints)
    assert etcd_bootstrap.existing_cluster(view, "c", C) == f"c={C},a=https://10.0.0.1:2380,b=https://10.0.0.2:2380"


def test_the_environment_is_for_the_first_start() -> None:
    text = etcd_bootstrap.environment("a=https://h:2380", etcd_bootstrap.NEW, "token")
    assert text.splitlines()[1:] == [
        'ETCD_INITIAL_CLUSTER="a=https://h:2380"',
        'ETCD_INITIAL_CLUSTER_STATE="new"',
        'ETCD_INITIAL_CLUSTER_TOKEN="token"',
    ]
