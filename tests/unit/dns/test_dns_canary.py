# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The queries and the failure of the canary pod."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._dns import coredns, corefile, dns_canary
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


@pytest.mark.parametrize(("answer", "problems"), [("no such name", 0), ("refused", 1), ("server failure", 1)])
def test_the_canary_queries_only_zones_whose_servers_change(monkeypatch, answer, problems):
    answers = {"kubernetes.default.svc.k8s.test": "", "new": answer}
    monkeypatch.setattr(dns_canary.dns, "lookup_error", lambda _server, name: answers[name])
    before = corefile.render("k8s.test", ["10.0.0.1"], {"old": ["10.0.0.2"]})
    after = corefile.render("k8s.test", [], {"old": ["10.0.0.2"], "new": ["10.0.0.3"]})
    assert len(dns_canary.query_problems("pod", "k8s.test", before, after)) == problems


def test_a_crashed_canary_is_reported_with_its_log_and_deleted():
    status = {"phase": "Failed", "containerStatuses": [{"state": {"terminated": {"reason": "Error"}}}]}
    runner = FakeRunner().on("apply").on("get pods", Result(0, json.dumps({"status": status})))
    runner.on("logs", Result(0, "Corefile:2 - Error during parsing: Unknown directive 'misspelt'"))
    template = {"metadata": {}, "spec": {"containers": [], "volumes": []}}
    current = coredns.Snapshot(coredns.State(), coredns.defaults("k8s.test"), {}, template)
    with pytest.raises(QuorumError, match=r"E2860.*misspelt"):
        dns_canary.verify(kubectl_of(runner), current, {}, "k8s.test", 0)
    assert "delete" in runner.calls[-1].argv


def test_the_canary_must_pass_the_liveness_probe():
    probe = {"httpGet": {"path": "/health", "port": 8080}, "initialDelaySeconds": 60}
    template = {"metadata": {}, "spec": {"containers": [{"name": "coredns", "livenessProbe": probe}], "volumes": []}}
    startup = dns_canary.manifest(template, "{}", 90)["spec"]["containers"][0]["startupProbe"]
    assert (startup["httpGet"], startup["initialDelaySeconds"]) == (probe["httpGet"], 0)

    status = {"containerStatuses": [{"state": {"running": {}}, "started": False}]}
    runner = FakeRunner().on("apply").on("get pods", Result(0, json.dumps({"status": status})))
    current = coredns.Snapshot(coredns.State(), coredns.defaults("k8s.test"), {}, template)
    with pytest.raises(QuorumError, match=r"E2860.*health plugin"):
        dns_canary.verify(kubectl_of(runner), current, {}, "k8s.test", 0)
