"""Test kubeadm_certs: renewal and static pod restarts, also after an interruption."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import x509
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_certs import Certs, run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import RSA, SHORT, SHORT_ENDS

Json = dict[str, Any]
APISERVER = "/etc/kubernetes/pki/apiserver.crt"
ETCD = "/etc/kubernetes/pki/etcd/server.crt"
DAY = 86400.0
TEN_YEARS = {"kind": "ClusterConfiguration", "certificateValidityPeriod": "87600h0m0s"}


class FakeHost:
    """A control plane 30 days before its certificates expire; the kubelet starts a stopped container 2 s later."""

    def __init__(self, root: Path, control_plane: bool = True) -> None:
        self.root = root
        self.clock = FakeClock()
        self.clock.now = SHORT_ENDS - 30 * DAY
        for path in (APISERVER, ETCD):
            self._write(path, SHORT, self.clock() - 335 * DAY)
        if control_plane:
            Host(root).write("/etc/kubernetes/manifests/kube-apiserver.yaml", "kind: Pod")
        self.created = {"kube-apiserver": self.clock() - 300 * DAY, "etcd": self.clock() - 300 * DAY}
        self.stopped: list[str] = []
        self.runner = (
            FakeRunner()
            .on("crictl ps", self._ps)
            .on("crictl stop", self._stop)
            .on("kubeadm certs renew all", self._renew)
            .on("systemctl restart kubelet.service", self._kubelet)
            .on("kubeadm version", Result(0, "v1.37.1"))
        )

    def run(self, state: str = "renewed", check_mode: bool = False, days: int = 90, **more: object) -> Json:
        """Run the module."""
        certs = Certs(self.runner, Disk(str(self.root)), self.clock, self.clock.sleep, trusts_clock=True)
        params = {
            "state": state,
            "days": days,
            "timeout": 60,
            "documents": [{"kind": "KubeletConfiguration"}, TEN_YEARS],
            "only_signable": False,
            **more,
        }
        return run(params, check_mode, certs)

    def renew(self) -> None:
        """Simulate kubeadm."""
        for path in (APISERVER, ETCD):
            self._write(path, RSA, self.clock())

    def _write(self, path: str, text: str, when: float) -> None:
        Host(self.root).write(path, text)
        os.utime(self.root / path.lstrip("/"), (when, when))

    def _renew(self, _argv: list[str], _stdin: str | None) -> Result:
        self.renew()
        return Result(0)

    def _stop(self, argv: list[str], _stdin: str | None) -> Result:
        name = argv[-1].partition("@")[0]
        self.stopped.append(name)
        self.created[name] = self.clock() + 2
        return Result(0)

    def _kubelet(self, _argv: list[str], _stdin: str | None) -> Result:
        for name in ("kube-apiserver", "etcd"):
            self.created.setdefault(name, self.clock() + 5)
        return Result(0)

    def _ps(self, _argv: list[str], _stdin: str | None) -> Result:
        containers = [
            {
                "id": f"{name}@{created}",
                "metadata": {"name": name},
                "labels": {"io.kubernetes.pod.namespace": "kube-system", "io.kubernetes.pod.uid": "hash"},
                "createdAt": str(int(created * 1e9)),
            }
            for name, created in self.created.items()
            if created <= self.clock()
        ]
        return Result(0, json.dumps({"containers": containers}))


def test_check_mode_and_idempotence(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    predicted = host.run(check_mode=True)
    assert host.stopped == []
    done = host.run()
    assert predicted["renew"] == done["renew"] == ["apiserver", "etcd-server"]
    assert predicted["restart"] == done["restart"] == ["kube-apiserver", "etcd"]
    assert host.stopped == ["kube-apiserver", "etcd"]
    assert predicted["diff"] == done["diff"]
    assert all(one["days_left"] > 365 for one in done["certificates"])
    for check_mode in (True, False):
        again = host.run(check_mode=check_mode)
        assert (again["changed"], again["renew"], again["restart"]) == (False, [], [])


def test_pods_are_restarted_after_an_interrupted_renewal(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.renew()
    assert host.run()["renew"] == []
    assert host.stopped == ["kube-apiserver", "etcd"]


def test_pods_that_crashed_on_expired_certificates_start_immediately(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.clock.now += 60 * DAY
    host.created = {}
    result = host.run()
    assert result["expired"] == ["apiserver", "etcd-server"]
    assert any("restart kubelet" in line for line in host.runner.lines())
    assert set(host.created) == {"kube-apiserver", "etcd"}


def test_a_report_changes_nothing(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    result = host.run("reported")
    assert (result["changed"], result["renew"]) == (False, ["apiserver", "etcd-server"])
    assert result["report"][0].startswith("apiserver       30 days left")


def test_worker_has_nothing_to_renew(tmp_path: Path) -> None:
    result = FakeHost(tmp_path, control_plane=False).run()
    assert (result["changed"], result["renew"], result["restart"]) == (False, [], [])


def test_pod_that_does_not_restart_is_reported(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.runner.on("crictl stop --timeout 30", Result(0))
    with pytest.raises(QuorumError, match=r"E2543 .*60 s: etcd "):
        host.run()


@pytest.mark.parametrize("etcd", ["127.0.0.1", "192.0.2.41"])
def test_kubeadm_gets_the_configured_lifetime_and_no_other_setting(tmp_path: Path, etcd: str) -> None:
    host = FakeHost(tmp_path)
    Host(tmp_path).write("/etc/kubernetes/manifests/kube-apiserver.yaml", f"- --etcd-servers=https://{etcd}:2379")
    host.run(documents=[{**TEN_YEARS, "kubernetesVersion": "v1.99.0", "dns": "invalid"}])
    (call,) = [call for call in host.runner.calls if "renew" in call.argv]
    cluster = json.loads((call.stdin or "").split("---")[1])
    assert (cluster["certificateValidityPeriod"], cluster["kubernetesVersion"]) == ("87600h0m0s", "v1.37.1")
    assert ("dns" in cluster, "etcd" in cluster) == (False, etcd != "127.0.0.1")


@pytest.mark.parametrize(
    ("hours_left", "validity", "days", "is_due"),
    [(47, "48h", 90, False), (23, "48h", 90, True), (47, "8760h", 90, True), (47, "48h", 400, True)],
)
def test_due_depends_on_the_configured_lifetime(tmp_path, hours_left, validity, days, is_due):
    host = FakeHost(tmp_path)
    host.clock.now = SHORT_ENDS - hours_left * 3600
    documents = [{"kind": "ClusterConfiguration", "certificateValidityPeriod": validity}]
    assert bool(host.run("reported", days=days, documents=documents)["renew"]) == is_due


def test_certificate_with_an_external_ca_is_not_reported_as_renewed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """kubeadm reports that it cannot renew the certificate, but exits with 0."""
    host = FakeHost(tmp_path)
    monkeypatch.setattr(host, "renew", lambda: None)
    with pytest.raises(QuorumError, match="E2542 kubeadm did not renew apiserver, etcd-server"):
        host.run()


def test_nothing_is_renewed_or_restarted_without_the_ca_keys(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    for name in ("pki/ca.crt", "pki/etcd/ca.crt", "manifests/etcd.yaml"):
        Host(tmp_path).write(f"/etc/kubernetes/{name}", RSA)
    with pytest.raises(QuorumError, match=r"E2542 .*pki/ca.key, .*etcd/ca.key"):
        host.run()
    assert host.runner.lines() == []
    assert not host.run(days=1)["changed"]
    assert not host.run(only_signable=True)["changed"]
    assert host.run(state="reported")["renew"]


def test_kubeadm_error_is_reported(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.runner._rules = [rule for rule in host.runner._rules if "certs" not in rule[0]]
    host.runner.on("kubeadm certs renew", Result(1, "", "open ca.key: no such file"))
    with pytest.raises(QuorumError, match=r"E2542 kubeadm certs renew all .*failed: open ca.key"):
        host.run()


def test_a_runtime_failure_during_the_restart_keeps_its_code(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.runner.on("crictl ps --output", lambda *arguments: Result(1) if host.stopped else host._ps(*arguments))
    with pytest.raises(QuorumError, match="E2541"):
        host.run()


def test_only_a_playbook_renews_what_was_issued_while_the_clock_was_ahead(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = FakeHost(tmp_path)
    ahead = host.clock() + DAY
    monkeypatch.setattr(x509, "not_before", lambda pem: ahead if pem.strip() == SHORT.strip() else 0.0)
    assert Certs(host.runner, Disk(str(tmp_path)), host.clock).status(1).renew == []
    Host(tmp_path).write("/var/lib/kubelet/pki/kubelet-client-current.pem", SHORT)
    done = host.run(days=1)
    assert done["renew"] == ["apiserver", "etcd-server"]
    assert done["expired"] == [*done["renew"], "kubelet-client"]
    assert host.stopped == ["kube-apiserver", "etcd"]
    assert done["expired_kubelet_certificate"].strip() == SHORT.strip()
