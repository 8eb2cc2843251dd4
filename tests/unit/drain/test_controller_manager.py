"""When the controller manager counts as active."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.controller_manager import wait_for_leader
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import leader_lease
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner


def wait(response_at):
    """The result and the duration of a wait, given kubectl's response for each second."""
    clock = FakeClock()
    start = clock()
    kubectl = Kubectl(FakeRunner().on("kubectl get lease", lambda *_: response_at(clock() - start)))
    return wait_for_leader(kubectl, 300, clock, clock.sleep), clock() - start


@pytest.mark.parametrize(("election", "expected"), [(-99, (True, 1)), (-3, (True, 7)), (999, (False, 60))])
def test_a_leader_must_renew_its_lease_and_gets_time_to_start(election, expected):
    assert wait(lambda now: Result(0, json.dumps(leader_lease(election, now)))) == expected


def test_a_crash_looping_leader_is_not_active():
    assert wait(lambda now: Result(0, json.dumps(leader_lease(now - now % 5, now)))) == (False, 60)


@pytest.mark.parametrize("reason", ["NotFound", "Forbidden"])
def test_the_lease_is_optional(reason):
    assert wait(lambda _now: Result(1, "", f"Error from server ({reason})")) == (True, 0)
