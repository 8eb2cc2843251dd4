# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Objects are diffed and applied as one stream, even if it also defines their namespace or kind."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import apply
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of


def test_the_stream_keeps_the_order_and_ends_with_the_objects() -> None:
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}
    text = apply.stream([namespace, namespace], ["a: 1\n\n", "  \n", "b: 2"])
    assert text.split("---\n")[1:3] == ["a: 1\n", "b: 2\n"]
    assert [json.loads(one) for one in text.split("---\n")[3:]] == [namespace, namespace]


def difference(answer: Result) -> str:
    return apply.difference(kubectl_of(FakeRunner().on("diff", answer)), "x")


def test_objects_in_a_namespace_that_comes_with_them_are_new() -> None:
    assert difference(Result(1, "", 'Error from server (NotFound): namespaces "a" not found'))


def test_other_failures_of_the_comparison_stop() -> None:
    with pytest.raises(QuorumError, match=r"E2201 .*forbidden"):
        difference(Result(2, "", "error: forbidden"))


def test_a_kind_that_is_served_a_moment_later_is_tried_again() -> None:
    clock = FakeClock()
    early = Result(1, "", 'error: resource mapping not found: no matches for kind "IPPool" in version "x/v1"')
    runner = FakeRunner().on("apply", early, early, Result(0, "ippool/a applied\n"))
    assert apply.apply(kubectl_of(runner), "x", clock, clock.sleep) == ["ippool/a applied"]
    with pytest.raises(QuorumError, match=r"E2202"):
        apply.apply(kubectl_of(FakeRunner().on("apply", early)), "x", clock, clock.sleep)


@pytest.mark.parametrize("request_to", [apply.apply, apply.difference])
def test_a_rejection_is_reported_at_once(request_to) -> None:
    runner = FakeRunner().on("kubectl", Result(2, "", DENIED))
    with pytest.raises(QuorumError, match=r"E2015 .*policy\.example\.com"):
        request_to(kubectl_of(runner), "")
    assert len(runner.calls) == 1


@pytest.mark.parametrize(("manifest", "seconds"), [("name: a.example.com", 600), ("", 30)])
def test_only_the_manifests_own_webhook_gets_time_to_start(manifest: str, seconds: int) -> None:
    runner, clock = FakeRunner().on("apply", Result(1, "", 'failed calling webhook "a.example.com": EOF')), FakeClock()
    with pytest.raises(QuorumError, match="E2015"):
        apply.apply(kubectl_of(runner), manifest, clock, clock.sleep, 600)
    assert sum(clock.slept) == seconds
