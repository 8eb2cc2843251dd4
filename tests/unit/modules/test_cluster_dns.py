# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""cluster_dns in check mode and after an interruption."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules.cluster_dns import converge
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED, owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

PARAMS = {"corefile": "", "replicas": 0, "resources": {}, "budget": False, "overwrite": False, "canary": True}


@pytest.mark.parametrize("check_mode", [True, False])
def test_an_interrupted_change_is_rolled_back(check_mode):
    template = {"metadata": {}, "spec": {"containers": [{"name": "coredns"}]}}
    runner = FakeRunner().on("get poddisruptionbudgets", items()).on("patch").on("apply")
    for words, item in {
        "deployments.apps": {"metadata": {}, "spec": {"replicas": 2, "template": template}},
        "configmap coredns": {"data": {"Corefile": "unverified"}},
        "configmap quorum-dns": {"data": {"previous": '{"Corefile": "working"}'}},
    }.items():
        runner.on(f"get {words}", Result(0, json.dumps(item)))
    assert converge({**PARAMS, "kubeconfig": __file__}, check_mode, kubectl_of(runner))["changed"]
    written = [json.loads(call.stdin.lstrip("-")).get("data") for call in runner.calls if call.stdin]
    assert written == ([] if check_mode else [{"Corefile": "working"}, None, {"applied": "{}", "previous": "{}"}])


def test_check_mode_predicts_the_budget_of_a_new_cluster(tmp_path):
    params = {**PARAMS, "budget": True, "kubeconfig": tmp_path / "absent"}
    assert converge(params, True, kubectl_of(FakeRunner()))["changed"]


def change_corefile(owned_resource="", ready="True"):
    template = {"metadata": {}, "spec": {"containers": [{"name": "coredns"}]}}
    runner = FakeRunner().on("get poddisruptionbudgets", items()).on("create", Result(1, "", DENIED))
    pod = {"metadata": {}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}}
    runner.on("get pods", items(pod)).on("patch").on("apply")
    for words, item in {
        "deployments.apps": {"metadata": {}, "spec": {"replicas": 2, "template": template}},
        "configmap coredns": {"data": {"Corefile": "old"}},
        "configmap quorum-dns": {},
    }.items():
        runner.on(f"get {words}", Result(0, json.dumps(owned(item) if words == owned_resource else item)))
    params = {**PARAMS, "corefile": "new", "overwrite": True, "canary": False, "timeout": 0}
    return converge(params, False, kubectl_of(runner))


@pytest.mark.parametrize("resource", ["deployments.apps", "configmap coredns"])
def test_what_another_tool_owns_is_not_overwritten(resource):
    assert not change_corefile(resource)["changed"]


def test_nothing_changes_if_new_pods_would_be_rejected():
    with pytest.raises(QuorumError, match="E2507"):
        change_corefile()


def test_admission_does_not_block_a_change_while_no_pod_is_ready():
    assert change_corefile(ready="False")["changed"]
