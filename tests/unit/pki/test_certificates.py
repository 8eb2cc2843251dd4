"""Certificate expiry, renewal, and the components that must restart afterwards."""

from __future__ import annotations

import base64
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import health
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import certificates as kubeadm_certificates
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.certificates import DAY, Certificate
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import RSA, SHORT, SHORT_ENDS


def test_files_and_kubeconfigs_are_read(tmp_path: Path) -> None:
    Host(tmp_path).write("/etc/kubernetes/pki/apiserver.crt", SHORT)
    Host(tmp_path).write("/etc/kubernetes/pki/ca.crt", RSA)
    coded = base64.b64encode(SHORT.encode()).decode()
    Host(tmp_path).write("/etc/kubernetes/scheduler.conf", f"users:\n- user:\n    client-certificate-data: {coded}\n")
    found = {one.name: one for one in kubeadm_certificates.read(Disk(str(tmp_path)))}
    assert list(found) == ["apiserver", "scheduler.conf", "ca"]
    assert found["scheduler.conf"].not_after == SHORT_ENDS
    assert [one.renewable for one in found.values()] == [True, True, False]


def test_a_damaged_certificate_is_named(tmp_path: Path) -> None:
    Host(tmp_path).write("/etc/kubernetes/admin.conf", "users:\n- user:\n    client-certificate-data: AAAA\n")
    with pytest.raises(QuorumError, match=r"E2540 /etc/kubernetes/admin\.conf: "):
        kubeadm_certificates.read(Disk(str(tmp_path)))


def test_corrupt_etcd_certificate_is_reported_but_does_not_block_renewal(tmp_path):
    Host(tmp_path).write("/etc/kubernetes/pki/apiserver.crt", SHORT)
    Host(tmp_path).write("/etc/etcd/pki/apiserver.crt", "truncated")
    assert [one.name for one in kubeadm_certificates.read(Disk(str(tmp_path)))] == ["apiserver"]
    (reported,) = health.certificate_expiry(Disk(str(tmp_path)))
    assert reported["error"].startswith("/etc/etcd/pki/apiserver.crt: ")


def test_unmanaged_etcd_certificate_is_checked_but_not_renewed(tmp_path):
    for name in ("server.crt", "prometheus.crt", "server.key"):
        Host(tmp_path).write(f"/etc/etcd/pki/{name}", SHORT)
    assert [one.name for one in kubeadm_certificates.read(Disk(str(tmp_path)))] == ["etcd's server.crt"]
    checked = sorted(one["name"] for one in health.certificate_expiry(Disk(str(tmp_path))))
    assert checked == ["etcd's prometheus.crt", "etcd's server.crt"]


def certificate(name: str, holder: str, days: float, written: float = 0.0) -> Certificate:
    """Return a certificate with the given days left at time 0."""
    return Certificate(name, f"/etc/{name}", holder, days * DAY, written)


def test_expiring_certificates_are_renewed_except_those_of_cas_and_the_kubelet() -> None:
    found = [
        certificate("apiserver", "kube-apiserver", 89.9),
        certificate("etcd-server", "etcd", 90),
        certificate("ca", kubeadm_certificates.AUTHORITY, 1),
        certificate("kubelet-client", kubeadm_certificates.KUBELET, 1),
    ]
    assert kubeadm_certificates.to_renew(found, 90, 0.0) == ["apiserver"]


def test_expired_certificates_are_reported() -> None:
    found = [certificate("apiserver", "kube-apiserver", -0.5), certificate("ca", kubeadm_certificates.AUTHORITY, 1)]
    assert kubeadm_certificates.expired(found, 0.0) == ["apiserver"]
    assert [one.days_left(0.0) for one in found] == [-1, 1]


def test_components_with_old_certificates_restart_dependents_first() -> None:
    found = [
        certificate("etcd-server", "etcd", 300, written=100.0),
        certificate("apiserver", "kube-apiserver", 300, written=100.0),
        certificate("scheduler.conf", "kube-scheduler", 300, written=10.0),
        certificate("admin.conf", "", 300, written=100.0),
    ]
    started = {"etcd": 50.0, "kube-apiserver": 50.0, "kube-scheduler": 50.0}
    assert kubeadm_certificates.to_restart(found, started) == ["kube-apiserver", "etcd"]
    assert kubeadm_certificates.to_restart(found, {"etcd": 150.0}) == []
    assert kubeadm_certificates.missing_components(found, {"etcd": 150.0}) == ["kube-scheduler", "kube-apiserver"]


def test_the_report_is_sorted_by_expiry() -> None:
    found = [certificate("ca", kubeadm_certificates.AUTHORITY, 3650), certificate("apiserver", "kube-apiserver", -3)]
    assert kubeadm_certificates.lines(found, 0.0) == [
        "apiserver  expired          1969-12-29 00:00 UTC  /etc/apiserver",
        "ca          3650 days left  1979-12-30 00:00 UTC  /etc/ca",
    ]
