# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A control plane waits until the members before it vote, but not for ever."""

from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.kubeadm import turns
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock


@pytest.mark.parametrize(("first", "second", "waited"), [(0, 0, 0), (10, 25, 25), (250, 500, 500)])
def test_each_member_before_has_its_own_time(monkeypatch, first, second, waited):
    clock = FakeClock()
    promoted = {"https://10.0.0.12:2379": first, "https://[fd00::13]:2379": second}

    def local_member(_gateway, endpoint):
        left = promoted[endpoint] - sum(clock.slept)
        if left > 1:
            raise QuorumError("E2340", "a learner")
        return SimpleNamespace(healthy=left <= 0)

    monkeypatch.setattr(turns.etcd_client, "local_member", local_member)
    turns.wait_for(["10.0.0.12", "fd00::13"], None, clock, clock.sleep)
    assert sum(clock.slept) == waited


def test_nobody_asks_for_a_second_learner_when_the_time_is_over(monkeypatch):
    clock = FakeClock()
    monkeypatch.setattr(turns.etcd_client, "local_member", lambda *_: SimpleNamespace(healthy=False))
    with pytest.raises(QuorumError, match=r"E2125 .* 10\.0\.0\.12 "):
        turns.wait_for(["10.0.0.12", "10.0.0.13"], None, clock, clock.sleep)
    assert sum(clock.slept) == 300
