# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_certificates: requesting and signing certificates with the real openssl."""

from __future__ import annotations

import os
import pwd
import shutil
import ssl
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import external_etcd as etcd_certificates
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.external_etcd import CertificateSpec, Pki
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import stages
from ansible_collections.quorum.kubernetes.plugins.modules.etcd_certificates import run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner

from tests.support.servers.company_pki import intermediate

pytestmark = pytest.mark.usefixtures("root_owns_files")

HOSTS = ("etcd1", "etcd2", "cp1")
CURRENT_USER = pwd.getpwuid(os.getuid()).pw_name


class Site:
    """Hosts, each simulated by a directory."""

    def __init__(self, folder: Path) -> None:
        self.runner = FakeRunner(SubprocessRunner())
        self.pki = {host: Pki(self.runner, str(folder / host)) for host in HOSTS}

    def wanted(self, host: str) -> list[dict[str, Any]]:
        if host == "cp1":
            return [_certificate("apiserver", "kube-apiserver-etcd-client", [], ["client"])]
        return [
            _certificate("server", host, [host, "10.0.0.1", "127.0.0.1", "fd00::1"], ["server", "client"]),
            _certificate("client", "client", [], ["client"]),
        ]

    def ask(self, host: str, check_mode: bool = False, **overrides: Any) -> dict[str, Any]:
        params = {
            "state": "requested",
            "owner": CURRENT_USER,
            "renew_days": 90,
            "certificates": self.wanted(host),
            **overrides,
        }
        return run(FakeModule(params, check_mode), self.pki[host])

    def plan(self, **overrides: Any) -> dict[str, Any]:
        return etcd_certificates.signing_plan({host: self.ask(host, **overrides) for host in HOSTS}, ["etcd1", "etcd2"])

    def sign(self, plan: dict[str, Any], check_mode: bool = False, days: int = 365, **ca: str) -> dict[str, Any]:
        params = {"state": "signed", "plan": plan, "common_name": "etcd-ca", "days": days}
        params |= {"ca_certificate": ca.get("certificate", ""), "ca_key": ca.get("key", "")}
        return run(FakeModule(params, check_mode), self.pki[plan["host"]])

    def share(self, plan: dict[str, Any]) -> None:
        source = self.pki[plan["host"]]
        params = {"state": "shared", "ca_certificate": source.read("ca.crt"), "ca_key": source.read("ca.key")}
        for host in plan["recipients"]:
            assert "PRIVATE KEY" not in str(run(FakeModule(params, False), self.pki[host]))

    def install(self, signed: dict[str, Any]) -> None:
        for host, certificates in signed["certificates"].items():
            for name, text in {**certificates, "ca": signed["ca"]}.items():
                Path(self.pki[host].path(f"{name}.crt")).write_text(text)

    def settle(self, days: int = 365) -> dict[str, Any]:
        signed = self.sign(self.plan(), days=days)
        self.install(signed)
        return signed


def _certificate(name: str, common_name: str, names: list[str], usages: list[str]) -> dict[str, Any]:
    return {"name": name, "common_name": common_name, "names": names, "usages": usages, "owner": ""}


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path)


def test_signed_certificates_are_not_requested_again(site: Site) -> None:
    plan = site.plan()
    assert (plan["host"], plan["new_ca"], plan["problem"]) == ("etcd1", True, "")
    assert [(entry["host"], entry["name"]) for entry in plan["requests"]] == [
        ("etcd1", "server"),
        ("etcd1", "client"),
        ("etcd2", "server"),
        ("etcd2", "client"),
        ("cp1", "apiserver"),
    ]
    site.install(site.sign(plan))
    for host in HOSTS:
        assert site.ask(host)["changed"] is False
    assert site.plan()["requests"] == []


def test_provided_intermediate_ca_signs_and_is_never_replaced(site: Site) -> None:
    ca = intermediate()
    site.install(site.sign(site.plan(), **ca))
    plan = site.plan()
    assert (plan["ca"], plan["requests"]) == (ca["certificate"], [])
    assert site.sign(plan, **intermediate())["ca"] == ca["certificate"]


def test_private_keys_never_leave_the_host_or_appear_in_arguments(site: Site, tmp_path: Path) -> None:
    signed = site.settle()
    keys = list(tmp_path.glob("*/*.key"))
    assert sorted(key.relative_to(tmp_path).as_posix() for key in keys) == [
        "cp1/apiserver.key",
        "etcd1/ca.key",
        "etcd1/client.key",
        "etcd1/server.key",
        "etcd2/client.key",
        "etcd2/server.key",
    ]
    assert len({key.read_text() for key in keys}) == len(keys)
    output = str(signed) + str([site.ask(host) for host in HOSTS]) + "".join(site.runner.lines())
    for key in keys:
        assert key.stat().st_mode & 0o777 == 0o600
        assert "PRIVATE KEY" not in output
        assert key.read_text().splitlines()[1] not in output


def test_openssl_and_python_accept_the_certificates(site: Site, tmp_path: Path) -> None:
    site.settle()
    ca, cert = tmp_path / "etcd1/ca.crt", tmp_path / "etcd1/server.crt"
    for purpose in ("sslserver", "sslclient"):
        verify = ["openssl", "verify", "-x509_strict", "-purpose", purpose, "-CAfile", str(ca), str(cert)]
        assert subprocess.run(verify, check=False, capture_output=True).returncode == 0
    context = ssl.create_default_context(cafile=str(ca))
    context.load_cert_chain(cert, tmp_path / "etcd1/server.key")
    shown = subprocess.run(
        ["openssl", "x509", "-noout", "-text", "-in", cert], check=True, capture_output=True, text=True
    )
    names = "DNS:etcd1, IP Address:10.0.0.1, IP Address:127.0.0.1, IP Address:FD00:0:0:0:0:0:0:1"
    assert names in shown.stdout
    assert "CA:FALSE" in shown.stdout


def test_client_certificate_is_invalid_for_a_server(site: Site, tmp_path: Path) -> None:
    site.settle()
    ca, cert = tmp_path / "cp1/ca.crt", tmp_path / "cp1/apiserver.crt"
    argv = ["openssl", "verify", "-purpose", "sslserver", "-CAfile", str(ca), str(cert)]
    assert subprocess.run(argv, check=False, capture_output=True).returncode != 0


def test_check_mode_creates_nothing(site: Site, tmp_path: Path) -> None:
    plan = site.plan(check_mode=True)
    assert len(plan["requests"]) == 5
    assert site.sign(plan, check_mode=True)["changes"][0] == "create the CA etcd-ca"
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("overrides", "reason"),
    [
        (
            _certificate("server", "etcd1", ["etcd1", "10.0.0.9"], ["server", "client"]),
            "its SANs or usages differ",
        ),
        (_certificate("server", "etcd1", ["etcd1"], ["server"]), "its SANs or usages differ"),
        (_certificate("other", "etcd1", [], ["client"]), "the private key is missing"),
    ],
)
def test_mismatching_certificate_is_requested_again(site: Site, overrides: dict[str, Any], reason: str) -> None:
    site.settle()
    requested = site.ask("etcd1", certificates=[overrides])
    assert requested["changes"] == [f"request the certificate {overrides['name']}: {reason}"]
    assert requested["requests"][0]["csr"].startswith("-----BEGIN CERTIFICATE REQUEST-----")


def test_certificate_is_renewed_before_expiry(site: Site) -> None:
    site.settle(days=91)
    assert not site.ask("etcd1")["changed"]
    assert site.ask("etcd1", renew_days=92)["changes"][0].endswith("it expires within 92 days")


def test_corrupt_files_are_detected(site: Site, tmp_path: Path) -> None:
    site.settle()
    server = CertificateSpec("server", "etcd1", ("etcd1",), ("server", "client"))
    key = tmp_path / "etcd1/server.key"
    key.write_text((tmp_path / "etcd1/client.key").read_text())
    assert site.pki["etcd1"].renewal_reason(server, 90) == "it does not match the private key"
    (tmp_path / "etcd1/server.crt").write_text("-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n")
    assert site.pki["etcd1"].renewal_reason(server, 90) == "it does not verify against the CA"
    (tmp_path / "etcd1/server.crt").unlink()
    assert site.pki["etcd1"].renewal_reason(server, 90) == "the certificate is missing"


def test_key_permissions_are_corrected(site: Site, tmp_path: Path) -> None:
    site.settle()
    key = tmp_path / "etcd1/server.key"
    key.chmod(0o644)
    assert site.ask("etcd1", check_mode=True)["changes"] == [f"make {key} readable only by {CURRENT_USER}"]
    assert key.stat().st_mode & 0o777 == 0o644
    assert site.ask("etcd1")["changed"]
    assert key.stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("is_custom", [False, True])
def test_the_member_that_created_the_ca_is_replaced(site: Site, tmp_path: Path, is_custom: bool) -> None:
    keys = set()
    for signer, recipient in (("etcd1", "etcd2"), ("etcd2", "etcd1")):
        shutil.rmtree(tmp_path / "etcd1", ignore_errors=True)  # absent in the first round
        plan = site.plan()
        assert (plan["host"], plan["recipients"]) == (signer, [recipient])
        signed = site.sign(plan, **(intermediate() if is_custom else {}))
        site.share(plan)
        site.install(signed)
        keys |= {(key.read_text(), key.stat().st_mode) for key in tmp_path.glob("*/ca.key")}
    plan = site.plan()
    assert (len(keys), plan["problem"], plan["requests"], plan["recipients"]) == (1, "", [], [])


@pytest.mark.parametrize("is_corrupt", [False, True])
def test_a_wrong_ca_key_is_refused_and_never_copied(site: Site, tmp_path: Path, is_corrupt: bool) -> None:
    site.settle()
    (tmp_path / "etcd2/ca.key").write_text("corrupt" if is_corrupt else site.pki["etcd2"].new_key())
    with pytest.raises(QuorumError, match=r"E2321 .* on etcd2,"):
        site.sign(site.plan())
    (tmp_path / "etcd1/ca.key").unlink()
    assert site.plan()["recipients"] == []


def test_a_member_without_the_ca_certificate_does_not_sign(site: Site, tmp_path: Path) -> None:
    ca = site.settle()["ca"]
    site.share(site.plan())
    (tmp_path / "etcd1/ca.crt").unlink()
    assert site.settle()["ca"] == ca


def test_members_may_be_one_stage_of_a_rotation_apart(site: Site, tmp_path: Path) -> None:
    old, new = site.settle()["ca"], intermediate()
    for host in HOSTS:
        bundle = new["certificate"] + old if host == "etcd2" else old + new["certificate"]
        (tmp_path / host / "ca.crt").write_text(bundle)
    assert site.plan()["recipients"] == []
    (tmp_path / "etcd2/ca.key").write_text(new["key"])
    assert site.plan()["problem"] == ""


def test_the_ca_key_is_not_copied_during_its_own_rotation(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.settle()
    monkeypatch.setattr(stages, "read_journal", lambda _disk: stages.Journal("1", ["ca"]))
    assert site.plan()["recipients"] == ["etcd2"]
    monkeypatch.setattr(stages, "read_journal", lambda _disk: stages.Journal("1", ["etcd-ca"]))
    assert site.plan()["recipients"] == []


def test_second_ca_is_never_created(site: Site, tmp_path: Path) -> None:
    site.settle()
    (tmp_path / "etcd1/ca.key").unlink()
    (tmp_path / "etcd2/server.key").unlink()
    plan = site.plan()
    assert (
        plan["problem"]
        == "no etcd host has the CA key (ca.key), which is needed to sign certificates; restore it from a backup"
    )
    with pytest.raises(QuorumError, match="E2321"):
        site.sign(plan)
