"""A change is verified by the probes that passed before it, and rolled back if one of them fails."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.probes import Probe
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.rollout import Rollout, is_broken
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock


class Host:
    """Its probe fails in the states that are named."""

    def __init__(self, *failing, peers=()):
        self.state, self.steps, self.clock = "old", [], FakeClock()
        self.probe = Probe("haproxy", lambda _since: f"down when {self.state}" * (self.state in failing), vital=True)
        self.peers = {"haproxy": [lambda reason=reason: reason for reason in peers]}

    def step(self, name, state):
        def run():
            self.steps.append(name)
            self.state = state or self.state

        return run

    def roll_out(self, *probes, apply=None):
        steps = (apply or self.step("apply", "new"), self.step("undo", "restored"), self.step("commit", ""))
        return Rollout([self.probe, *probes], self.peers, 15, self.clock, self.clock, self.clock.sleep).run(*steps)

    def error(self, *probes, **more):
        with pytest.raises(QuorumError) as raised:
            self.roll_out(*probes, **more)
        return raised.value


def test_a_good_change_is_committed_without_waiting():
    host = Host()
    assert (host.roll_out(), host.steps, host.clock.slept) == ([], ["apply", "commit"], [])


def test_a_change_that_breaks_a_probe_is_rolled_back_and_the_cause_is_named():
    host = Host("new")
    error = host.error()
    assert (error.code, host.steps) == ("E2440", ["apply", "undo", "commit"])
    assert "down when new" in error.problem


def test_a_change_that_cannot_be_applied_is_rolled_back_and_keeps_its_code():
    def apply():
        raise QuorumError("E2405", "the kernel refuses it")

    host = Host()
    assert (host.error(apply=apply).code, host.steps) == ("E2405", ["undo", "commit"])


def test_the_checkpoint_stays_if_the_rollback_does_not_help():
    host = Host("new", "restored")
    assert (host.error().code, host.steps) == ("E2442", ["apply", "undo"])


def test_a_broken_host_can_be_repaired_even_if_no_peer_works():
    host = Host("old", peers=["down"])
    assert is_broken([host.probe])
    assert (host.roll_out(), host.steps) == ([], ["apply", "commit"])


def test_a_host_that_stays_broken_is_reported():
    (warning,) = Host("old", "new").roll_out()
    assert "down when new" in warning


def test_what_never_worked_is_not_required():
    no_dns = Probe("Service", lambda _since: "refused")
    assert not is_broken([no_dns])
    assert Host().roll_out(no_dns) == []


def test_one_failure_before_the_change_does_not_excuse_a_probe():
    answers = iter(["lost packet", ""])
    host = Host()
    assert host.error(Probe("Service", lambda _since: next(answers, "cut off" * (host.state == "new")))).code == "E2440"


def test_evidence_has_to_be_newer_than_the_change():
    host = Host()
    renewed = host.clock() - 1
    lease = Probe(
        "node Lease", lambda since: "" if renewed >= since or host.state != "new" else "stale", extra_seconds=40
    )
    assert host.error(lease).code == "E2440"
    assert sum(host.clock.slept) == 55


@pytest.mark.parametrize(("peers", "changed"), [([], True), (["down", ""], True), (["down", "down"], False)])
def test_the_last_healthy_one_of_several_is_not_changed(peers, changed):
    host = Host(peers=peers)
    if changed:
        host.roll_out()
    else:
        assert host.error().code == "E2441"
    assert ("apply" in host.steps) is changed


def test_a_file_that_cannot_be_written_is_rolled_back_too():
    def apply():
        raise OSError(28, "No space left on device")

    host = Host()
    assert ("No space left" in host.error(apply=apply).problem, host.steps) == (True, ["undo", "commit"])
