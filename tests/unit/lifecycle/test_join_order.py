# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A control plane waits, with a timeout, until the earlier etcd members are voting members."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import join_order
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock


class Etcd:
    """The first member responds after five seconds. Each other member is a learner for three seconds."""

    def __init__(self, promoted):
        self.clock, self._promoted = FakeClock(), {"10.0.0.1": 0, **promoted}

    def call(self, endpoint, _path, _body):
        now = sum(self.clock.slept)
        if endpoint != "https://10.0.0.1:2379" or now < 5:
            raise QuorumError("E2340", "no answer")
        members = [
            {"ID": str(number), "peerURLs": [f"https://{host}:2380"], "isLearner": now < promoted}
            for number, (host, promoted) in enumerate(self._promoted.items(), 1)
            if now >= promoted - 3
        ]
        return {"members": members}

    def wait_for(self, *addresses):
        join_order.wait_for(["10.0.0.1", *addresses], self, self.clock, self.clock.sleep)


@pytest.mark.parametrize(("second", "third", "waited"), [(0, 0, 5), (10, 25, 25), (250, 500, 500)])
def test_each_earlier_member_has_its_own_timeout_and_need_not_serve_clients_yet(second, third, waited):
    etcd = Etcd({"10.0.0.12": second, "[fd00::13]": third})
    etcd.wait_for("10.0.0.12", "fd00::13")
    assert sum(etcd.clock.slept) == waited


def test_no_second_learner_is_added_after_a_timeout():
    etcd = Etcd({"10.0.0.120": 0, "10.0.0.12": 1000})
    with pytest.raises(QuorumError, match=r"E2125 .* 10\.0\.0\.12,"):
        etcd.wait_for("10.0.0.12", "10.0.0.13")
    assert sum(etcd.clock.slept) == 305
