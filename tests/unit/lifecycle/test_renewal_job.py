# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer under failures. tests/control_plane runs it against real components."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import cluster_lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.run_lock import Lock, LockFile
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal, renewal_job
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import certificates, x509
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubeadm_certs import APISERVER, DAY, FakeHost
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import RSA, SHORT

READ_LEASE = f"kubectl get --raw {cluster_lock.LEASES}/{cluster_lock.NAME}"


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeHost:
    fake = FakeHost(tmp_path)
    fake.created["kube-scheduler"] = fake.created["etcd"]
    monkeypatch.setattr(certificates, "_FILES", (*certificates._FILES, ("scheduler", APISERVER, "kube-scheduler")))
    monkeypatch.setattr(renewal, "served_certificate", lambda *_arguments: x509.certificate_der(RSA))
    for path, text in (
        (paths.RENEWAL_TIMER, "[Timer]"),
        (paths.KUBELET_CONF, "name: system:node:cp1@kubernetes"),
        (paths.API_SERVER_MANIFEST, "    - --advertise-address=127.0.0.1\n"),
        (paths.manifest("etcd"), "    - --listen-client-urls=https://127.0.0.1:2379\n"),
    ):
        Host(tmp_path).write(path, text)
    fake.runner.on("kubectl", Result(0, "{}")).on("systemctl").on("kubeadm version", Result(0, "v1.37.1"))
    return fake


def run(host: FakeHost) -> None:
    renewal_job.Job(host.runner, Disk(str(host.root)), host.clock, host.clock.sleep).run(90, {})


def lock_file(host: FakeHost) -> LockFile:
    return LockFile(str(host.root / "run/quorum"))


def replicas(**ready: bool) -> Result:
    items = [
        {"spec": {"nodeName": node}, "status": {"conditions": [{"type": "Ready", "status": str(status)}]}}
        for node, status in ready.items()
    ]
    return Result(0, json.dumps({"items": items}))


@pytest.mark.parametrize("pods", [replicas(cp1=True), replicas(cp1=True, cp2=False, cp3=True)])
def test_renewal_leaves_nothing_for_the_next_run_or_the_playbook(host: FakeHost, pods: Result) -> None:
    host.runner.on("kubectl get pods", pods)
    run(host)
    run(host)
    assert not host.run()["changed"]
    assert (host.stopped, lock_file(host).held()) == (["kube-scheduler"], None)


def test_killed_renewal_is_finished_without_the_lease(host: FakeHost) -> None:
    host.renew()
    lock_file(host).take(Lock("timer/cp1", "", 0, host.clock() + 900), None)
    host.runner.on(READ_LEASE, Result(1))
    run(host)
    assert (host.stopped, lock_file(host).held()) == (["kube-scheduler"], None)


@pytest.mark.parametrize(
    ("command", "answer", "code"),
    [(READ_LEASE, Result(1), "E2012"), ("kubectl get pods", replicas(cp1=True, cp2=False), "E2546")],
)
def test_unhealthy_cluster_is_renewed_only_near_expiry(host: FakeHost, command: str, answer: Result, code: str) -> None:
    host.runner.on(command, answer)
    with pytest.raises(QuorumError, match=code):
        run(host)
    assert host.run("reported")["renew"]
    host.clock.now += 24 * DAY
    run(host)
    assert host.stopped == ["kube-scheduler"]


def test_stopped_kubelet_prevents_restarts(host: FakeHost) -> None:
    host.runner.on("systemctl is-active", Result(3))
    with pytest.raises(QuorumError, match="E2546"):
        run(host)
    assert host.stopped == []


def test_local_lock_applies_after_expiry(host: FakeHost) -> None:
    host.clock.now += 60 * DAY
    lock = Lock("run", "ann", 0, host.clock() + 60)
    lock_file(host).take(lock, None)
    run(host)
    assert (host.stopped, lock_file(host).held()) == ([], lock)


def test_old_served_certificate_fails_every_run(host: FakeHost, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(renewal, "served_certificate", lambda *_arguments: x509.certificate_der(SHORT))
    for _run in range(2):
        with pytest.raises(QuorumError, match="E2545"):
            run(host)
    assert host.run()["restart"] == ["kube-apiserver", "etcd"]
    run(host)
