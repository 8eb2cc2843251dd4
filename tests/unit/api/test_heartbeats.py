# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A kubelet counts as down if it does not renew its Lease within the lease duration, whatever the node's status."""

from __future__ import annotations

import json
import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import heartbeats
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items, node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

RENEWED_EVERY = 10.0


class Kubelets:
    """Node leases with their durations. Those of `dead` are never renewed."""

    def __init__(self, *dead: str, **lasting: int) -> None:
        self.clock = FakeClock()
        self._begin = self.clock()
        self._dead, self._lasting = dead, lasting
        self.runner = FakeRunner().on("get leases -n kube-node-lease", self._answer)

    def silent(self, *nodes: str) -> set[str]:
        """The nodes whose kubelets are down."""
        return heartbeats.expired(Kubectl(self.runner), nodes, self.clock, self.clock.sleep)

    @property
    def waited(self) -> float:
        """Seconds."""
        return self.clock() - self._begin

    def _answer(self, _argv: list[str], _stdin: str | None) -> Result:
        renewals = int(self.waited // RENEWED_EVERY)
        items = [
            {
                "metadata": {"name": name},
                "spec": {"leaseDurationSeconds": seconds, "renewTime": f"{0 if name in self._dead else renewals}"},
            }
            for name, seconds in self._lasting.items()
        ]
        return Result(0, json.dumps({"items": items}))


def test_a_node_is_down_when_its_lease_expires_and_up_when_it_is_renewed() -> None:
    kubelets = Kubelets("w1", w1=40, w2=40)
    assert kubelets.silent("w1", "w2") == {"w1"}
    assert kubelets.waited == pytest.approx(40, abs=heartbeats.POLL_SECONDS)
    kubelets = Kubelets("w1", w1=40, w2=40)
    assert kubelets.silent("w2") == set()
    assert kubelets.waited == pytest.approx(RENEWED_EVERY, abs=heartbeats.POLL_SECONDS)


def test_a_lease_is_valid_for_its_own_duration() -> None:
    kubelets = Kubelets("w1", "w2", w1=20, w2=100)
    assert kubelets.silent("w1", "w2") == {"w1", "w2"}
    assert kubelets.waited == pytest.approx(100, abs=heartbeats.POLL_SECONDS)


def test_a_node_without_a_lease_is_skipped_and_no_nodes_need_no_query() -> None:
    kubelets = Kubelets(w1=40)
    assert kubelets.silent("w9") == set()
    asked = len(kubelets.runner.calls)
    assert kubelets.silent() == set()
    assert (len(kubelets.runner.calls), kubelets.waited) == (asked, 0)


def stamp(epoch: float) -> str:
    """A time as the API writes it."""
    return time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime(epoch))


def lease(name: str, renewed: float, seconds: int = 40) -> dict[str, object]:
    """The Lease of a node."""
    return {"metadata": {"name": name}, "spec": {"leaseDurationSeconds": seconds, "renewTime": stamp(renewed)}}


def test_a_heartbeat_is_recent_until_the_next_one_is_overdue() -> None:
    new = node("new")
    new["status"]["conditions"][-1]["lastHeartbeatTime"] = stamp(998)
    runner = FakeRunner().on("get leases", items(lease("up", 989), lease("dead", 980), lease("slow", 980, 120)))
    nodes = [new, *map(node, ("up", "dead", "slow", "none"))]
    assert heartbeats.Monitor(Kubectl(runner), FakeClock()).observe(nodes) == ({"dead", "none"}, set())


def test_a_node_whose_clock_is_behind_counts_once_it_is_seen_to_renew() -> None:
    clock = FakeClock()
    runner = FakeRunner().on("get leases", items(lease("w1", 500)), items(lease("w1", 510)))
    monitor = heartbeats.Monitor(Kubectl(runner), clock)
    assert monitor.observe([node("w1")]) == ({"w1"}, set())
    assert monitor.observe([node("w1")]) == (set(), {"w1"})
    clock.sleep(20)
    assert monitor.observe([node("w1")])[0] == {"w1"}, "and only for a while"
