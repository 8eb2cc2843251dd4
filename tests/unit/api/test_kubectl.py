# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubectl is retried only on connection errors, and secrets never appear in its arguments."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import kubectl as api_kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

REFUSED = Result(
    1, "", "The connection to the server 10.0.0.11:6443 was refused - did you specify the right host or port?"
)


def kubectl(runner: FakeRunner) -> Kubectl:
    clock = FakeClock()
    return Kubectl(runner, server="https://10.0.0.11:6443", clock=clock, sleep=clock.sleep)


def test_calls_use_the_given_server_and_a_timeout() -> None:
    runner = FakeRunner().on("get node cp1", Result(0, '{"kind": "Node"}'))
    assert kubectl(runner).get("node", "cp1") == {"kind": "Node"}
    assert runner.lines() == [
        "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s --server https://10.0.0.11:6443 "
        "get node cp1 -o json"
    ]


def test_a_missing_object_is_none() -> None:
    missing = Result(1, "", 'Error from server (NotFound): nodes "cp9" not found')
    assert kubectl(FakeRunner().on("get", missing)).get("node", "cp9") is None


@pytest.mark.parametrize(
    "stderr",
    [
        "The connection to the server 10.0.0.11:6443 was refused - did you specify the right host or port?",
        "Unable to connect to the server: EOF",
        "Error from server (InternalError): etcdserver: leader changed",
        "error: http2: client connection lost",
        'Error from server (Forbidden): nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes"',
    ],
)
def test_a_lost_connection_is_retried(stderr: str) -> None:
    runner = FakeRunner().on("get", Result(1, "", stderr), Result(1, "", stderr), Result(0, '{"items": [{"a": 1}]}'))
    assert kubectl(runner).list("nodes") == [{"a": 1}]
    assert len(runner.calls) == 3


def test_other_failures_are_not_retried() -> None:
    runner = FakeRunner().on("get", Result(1, "", "Error from server (Forbidden): nodes is forbidden"))
    with pytest.raises(QuorumError, match=r"E2012 kubectl get nodes failed: .*forbidden"):
        kubectl(runner).list("nodes")
    assert len(runner.calls) == 1


def test_retries_are_limited() -> None:
    runner = FakeRunner().on("get", REFUSED)
    with pytest.raises(QuorumError, match=r"E2011"):
        kubectl(runner).list("nodes")
    assert 10 < len(runner.calls) < 30


def test_output_that_is_not_json_is_a_collection_error() -> None:
    with pytest.raises(QuorumError, match=r"E2013"):
        kubectl(FakeRunner().on("get", Result(0, "<html>"))).get("node", "x")


def test_a_patch_is_passed_on_stdin() -> None:
    runner = FakeRunner().on("patch")
    kubectl(runner).patch("node", "w1", {"metadata": {"labels": {"a": "b"}}})
    assert json.loads(runner.calls[0].stdin or "") == {"metadata": {"labels": {"a": "b"}}}
    assert "labels" not in runner.lines()[0]


def test_deleting_nothing_makes_no_call() -> None:
    runner = FakeRunner()
    kubectl(runner).delete("secrets", [], "kube-system")
    assert runner.calls == []


def test_yaml_is_read_without_a_server() -> None:
    runner = FakeRunner().on("patch --local -f -", Result(0, '{"a": {"b": 1}}\n{"c": 2}\n'))
    assert kubectl(runner).yaml_to_json(["a:\n  b: 1\n", "c: 2\n"]) == [{"a": {"b": 1}}, {"c": 2}]
    assert runner.calls[0].stdin == "a:\n  b: 1\n\n---\nc: 2\n"


def test_a_missing_document_is_not_confused_with_another() -> None:
    runner = FakeRunner().on("patch --local -f -", Result(0, '{"c": 2}'))
    with pytest.raises(QuorumError, match="E2013 kubectl found 1 YAML documents instead of 2"):
        kubectl(runner).yaml_to_json(["# nothing\n", "c: 2\n"])


def test_objects_that_do_not_exist_are_left_out() -> None:
    items = [{"metadata": {"name": "a"}, "data": {}}]
    runner = FakeRunner().on("get configmap a b", Result(0, json.dumps({"items": items})), Result(0, ""))
    assert kubectl(runner).get_each("configmap", ["a", "b"]) == {"a": items[0]}
    assert kubectl(runner).get_each("configmap", ["a", "b"]) == {}


def test_a_kubectl_that_hangs_counts_as_a_connection_error():
    assert api_kubectl.is_connection_error(SubprocessRunner().run(["sleep", "5"], timeout=0.05))


def test_an_error_abbreviates_a_list_of_resource_types():
    with pytest.raises(QuorumError, match=r"kubectl get nodes,\.\.\. failed: denied"):
        kubectl(FakeRunner().on("get", Result(1, "", "denied"))).list("nodes,deployments.apps,pods")
