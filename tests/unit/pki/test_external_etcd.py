# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The signing plan never allows a second CA, and a certificate is renewed if its SANs or usages differ."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import external_etcd as etcd_certificates


def test_two_cas_are_a_problem() -> None:
    def report(ca: str, has_key: bool) -> dict[str, Any]:
        return {"ca": ca, "has_ca_key": has_key, "requests": []}

    two_keys = {"a": report("x", True), "b": report("x", True)}
    assert etcd_certificates.signing_plan(two_keys, ["a", "b"])["problem"].startswith("a and b ")
    two_cas = {"a": report("x", True), "b": report("y", False)}
    assert (
        etcd_certificates.signing_plan(two_cas, ["a", "b"])["problem"]
        == "the hosts have different etcd CA certificates (ca.crt); copy the one that etcd uses to all hosts"
    )
    assert etcd_certificates.signing_plan({"a": report("", False), "b": report("x", True)}, ["a", "b"])["host"] == "b"


@pytest.mark.parametrize(
    ("sans", "usages", "is_current"),
    [
        ("DNS:ETCD1, IP:FD00:0::1, IP:192.0.2.1", "clientAuth, serverAuth", True),
        ("DNS:etcd1", "serverAuth, clientAuth", False),
        ("DNS:etcd1, IP:fd00::1", "serverAuth", False),
        ("DNS:etcd1, IP:fd00::1", "anyExtendedKeyUsage", False),
        ("DNS:etcd1, IP:fd00::1", "", False),
    ],
)
def test_a_certificate_must_list_its_sans_and_usages(tmp_path, sans, usages, is_current):
    pki = etcd_certificates.Pki(SubprocessRunner(), str(tmp_path))
    (tmp_path / "peer.key").write_text(pki.new_key())
    options = ["-addext", f"subjectAltName={sans}", *(["-addext", f"extendedKeyUsage={usages}"] if usages else [])]
    self_signed = pki.openssl("req", "-x509", "-key", pki.path("peer.key"), "-subj", "/CN=etcd1", *options)
    for name in ("peer.crt", "ca.crt"):
        (tmp_path / name).write_text(self_signed)
    spec = etcd_certificates.CertificateSpec("peer", "etcd1", ("Etcd1", "fd00::1"), ("server", "client"))
    assert pki.renewal_reason(spec, 1) == ("" if is_current else "its SANs or usages differ")
