# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a module reports on either side of a network partition."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import snapshots
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import query_cluster
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.members import disagreements
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.quorum import Step, decide
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd


def minority() -> FakeEtcd:
    etcd = FakeEtcd("a", "b", "c")
    etcd.member("b").up = etcd.member("c").up = False
    return etcd


class BothSides(FakeEtcd):
    """The first member is cut off from its peers, but not from this client."""

    def call(self, endpoint, path, body):
        self.leader = 2
        return (minority() if endpoint == minority().endpoints[0] else super()).call(endpoint, path, body)


def test_the_minority_blames_nobody_and_offers_no_restore() -> None:
    view = query_cluster(minority(), minority().endpoints)
    for action in ("restart", "remove"):
        decision = decide(view.for_quorum(), Step(action, "a"))
        assert not decision.allowed
        assert "restore" not in decision.fix
        assert "a may be cut off from b, c" in decision.reason
    reason, _no_leader = disagreements(view)
    assert "a may be cut off from b, c" in reason


def test_the_member_is_named_and_can_be_left_out() -> None:
    etcd = BothSides("a", "b", "c")
    view = query_cluster(etcd, etcd.endpoints)
    assert "a is cut off" in disagreements(view)[0]
    assert view.as_dict()["leader"] == "b"
    assert decide(view.for_quorum(), Step("remove", "a")).allowed
    assert snapshots.choose_member(view).name == "c"


def test_the_member_list_is_that_of_the_majority() -> None:
    etcd = BothSides("a", "b", "c")
    del etcd.members[0]
    assert [one.name for one in query_cluster(etcd, minority().endpoints).members] == ["b", "c"]
