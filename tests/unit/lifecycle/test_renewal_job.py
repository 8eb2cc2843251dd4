# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer under failures. tests/control_plane runs it against real components."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import cluster_lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.run_lock import Lock, LockFile
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal, renewal_etcd, renewal_job
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import certificates, x509
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubeadm_certs import APISERVER, DAY, FakeHost
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubelet_certificate import AUTHORITY, EXPIRED
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import RSA, SHORT, SHORT_ENDS

READ_LEASE = f"kubectl get --raw {cluster_lock.LEASES}/{cluster_lock.NAME}"


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeHost:
    fake = FakeHost(tmp_path)
    fake.created["kube-scheduler"] = fake.created["etcd"]
    monkeypatch.setattr(certificates, "_FILES", (*certificates._FILES, ("scheduler", APISERVER, "kube-scheduler")))
    monkeypatch.setattr(renewal, "served_certificate", lambda *_arguments: x509.certificate_der(RSA))
    for path, text in (
        (paths.RENEWAL_TIMER, "[Timer]"),
        (f"{paths.PKI}/ca.key", AUTHORITY.key_pem),
        (f"{paths.STACKED_ETCD_PKI}/ca.key", AUTHORITY.key_pem),
        (paths.KUBELET_CONF, "name: system:node:cp1@kubernetes"),
        (paths.API_SERVER_MANIFEST, "    - --advertise-address=127.0.0.1\n"),
        (paths.manifest("etcd"), "    - --listen-client-urls=https://127.0.0.1:2379\n"),
    ):
        Host(tmp_path).write(path, text)
    fake.runner.on("kubectl", Result(0, "{}")).on("systemctl").on("crictl pods", Result(0, "sandbox")).on("crictl rmp")
    return fake


def run(host: FakeHost, validity: str = "", days: int = 90) -> None:
    renewal_job.Job(host.runner, Disk(str(host.root)), host.clock, host.clock.sleep).run(
        days, {renewal.VALIDITY: validity}
    )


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
    lock = Lock("run", "ann", 0, host.clock() + DAY)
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


def test_an_urgent_renewal_waits_for_a_playbook(host: FakeHost) -> None:
    host.runner.on("kubectl get pods", replicas(cp1=True))
    for days_left, stopped in ((30, []), (6, ["kube-scheduler"])):
        host.clock.now = SHORT_ENDS - days_left * DAY
        lock_file(host).take(Lock("run", "ann", 0, host.clock() + 600), None)
        run(host)
        assert host.stopped == stopped


@pytest.mark.parametrize(("hours_left", "days", "stopped"), [(47, 90, []), (47, 400, []), (23, 90, ["kube-scheduler"])])
def test_a_short_lifetime_is_renewed_at_its_half(host: FakeHost, hours_left, days, stopped) -> None:
    host.runner.on("kubectl get pods", replicas(cp1=True))
    host.clock.now = SHORT_ENDS - hours_left * 3600
    run(host, "48h", days)
    assert host.stopped == stopped


@pytest.mark.parametrize(("uptime", "is_reset"), [(120, True), (DAY, False)])
def test_frequent_restarts_do_not_build_up_a_backoff(host: FakeHost, uptime: float, is_reset: bool) -> None:
    host.runner.on("kubectl get pods", replicas(cp1=True))
    host.created["kube-scheduler"] = host.clock() - uptime
    run(host)
    assert any("rmp" in line for line in host.runner.lines()) == is_reset


def test_cas_without_a_key_are_skipped(host: FakeHost) -> None:
    for key in host.root.rglob("ca.key"):
        key.unlink()
    run(host)
    assert not any("kubeadm" in line for line in host.runner.lines())


@pytest.mark.parametrize("state", ["activating", "inactive"])
def test_an_expired_kubelet_certificate_is_renewed_unless_the_kubelet_was_stopped(host: FakeHost, state: str) -> None:
    disk = Disk(str(host.root))
    Host(host.root).write(paths.CA_CERTIFICATE, AUTHORITY.certificate_pem)
    Host(host.root).write(paths.KUBELET_CERTIFICATE, EXPIRED.certificate_pem + EXPIRED.key_pem)
    host.clock.now = time.time()
    host.created = dict.fromkeys(host.created, host.clock() - DAY)
    host.runner.on("systemctl is-active", Result(3, f"{state}\n")).on(READ_LEASE, Result(1))
    host.runner.on("openssl", SubprocessRunner().run)
    if state == "inactive":
        with pytest.raises(QuorumError, match="E2546"):
            run(host)
    else:
        run(host)
    renewed = disk.read(paths.KUBELET_CERTIFICATE)
    assert (x509.not_after(renewed) > time.time()) == (state == "activating")
    assert (x509.node_name(renewed), renewed.endswith(EXPIRED.key_pem)) == ("w1", True)


def test_a_failure_with_external_etcd_does_not_stop_the_other_renewals(host: FakeHost, monkeypatch, capsys) -> None:
    Host(host.root).write(renewal_etcd.API_SERVER, "truncated")
    flags = f"servers=https://127.0.0.1:1 cafile=ca keyfile=key certfile={renewal_etcd.API_SERVER}"
    Host(host.root).write(paths.API_SERVER_MANIFEST, "".join(f"- --etcd-{flag}\n" for flag in flags.split()))
    monkeypatch.setattr("sys.argv", ["job", "--days=90", "--validity=48h"])
    monkeypatch.setattr("signal.signal", lambda *_arguments: None)
    monkeypatch.setattr(renewal_job, "Disk", lambda: Disk(str(host.root)))
    monkeypatch.setattr(renewal_job.Job, "run", lambda _job, days, fields: f"{days} {fields[renewal.VALIDITY]}")
    with pytest.raises(SystemExit, match="E2150"):
        renewal_job.main()
    assert capsys.readouterr().out == "90 48h\n"
