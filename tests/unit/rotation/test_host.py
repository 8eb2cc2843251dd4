# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A control plane's files through all stages, with real keys and openssl."""

import base64
import os
from dataclasses import replace
from datetime import datetime, timezone

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import layout, proof
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import inspect
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import new_keys
from ansible_collections.quorum.kubernetes.tests.unit.rotation.hosts import (
    MANIFEST,
    NAMES,
    ROLLOUT,
    advance,
    pems,
)
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from tests.support.servers.registry_pki import issue


def contents(host):
    files = [MANIFEST, *(path for location in layout.locations(host.disk).values() for path in location)]
    return {path: host.disk.read(path) for path in files}


def test_each_stage_changes_its_own_files(host):
    advance(host)
    written = [{step.rpartition("/")[2] for step in host.apply(stage) if "/" in step} for stage in ROLLOUT]
    trust = {"encryption.yaml", "ca.crt", "admin.conf"}
    assert written == [
        {*trust, "signer.crt", "kube-controller-manager.yaml"},
        {*trust, "signer.crt", "ca.key", "kubelet-client-current.pem"},
        {"apiserver.crt", "apiserver.key"},
        {*trust, "kube-controller-manager.yaml"},
    ]
    assert host.apply("distrust") == []


def test_certificates_get_new_keys_and_kubelets_their_real_name(host):
    old = layout.read(host.disk, NAMES)
    advance(host, *ROLLOUT)
    new = layout.read(host.disk, NAMES)
    subjects = {"admin.conf": "CN=admin", "apiserver": "CN=api", "kubelet-client": "CN=system:node:cp1,O=system:nodes"}
    for name, subject in subjects.items():
        certificate = x509.load_pem_x509_certificate(new[name].public.encode())
        certificate.verify_directly_issued_by(x509.load_pem_x509_certificate(new["ca"].public.encode()))
        key = serialization.load_pem_private_key(new[name].private.encode(), None)
        assert (certificate.subject.rfc4514_string(), certificate.public_key()) == (subject, key.public_key())
    assert [name for name in old if old[name].private == new[name].private] == ["apiserver-kubelet-client"]
    assert base64.b64decode(kubeconfigs.ca_data(host.disk.read(paths.ADMIN_CONF))).decode() == new["ca"].public
    assert host.disk.read(paths.RETIRED_AUTHORITIES) == old["ca"].public
    assert os.path.islink(host.disk.path(paths.KUBELET_CERTIFICATE))
    assert {os.stat(host.disk.path(path)).st_mode & 0o777 for path in contents(host)} == {0o640}


@pytest.mark.parametrize(("done", "resume_after"), [(1, "serve"), (2, "trust"), (3, "trust")])
def test_abandoning_restores_every_file(host, done, resume_after):
    before = contents(host)
    advance(host, *ROLLOUT[:done])
    host.abandon(resume_after)
    for stage in ROLLOUT:
        host.apply(stage)
    assert contents(host) == before


def test_an_unhealthy_host_is_rolled_back(host):
    advance(host, "trust")
    before, host.components.failures = contents(host), 1
    with pytest.raises(QuorumError, match="E2913"):
        host.apply("switch")
    assert (contents(host), inspect(host.disk).journal.finished) == (before, "trust")


def test_no_file_changes_if_one_cannot_be_written(host):
    advance(host, "trust")
    before = contents(host)
    os.mkdir(host.disk.path(f"{paths.KUBERNETES}/.admin.conf.rotation"))
    with pytest.raises(QuorumError, match="E2911"):
        host.apply("switch")
    assert contents(host) == before


def test_no_stage_is_skipped_and_no_key_in_use_is_discarded(host):
    advance(host, "trust")
    for step in (lambda: host.apply("distrust"), lambda: host.request(NAMES), host.verify, host.clean_up):
        with pytest.raises(QuorumError, match="E2915"):
            step()


def test_a_worker_gets_no_key_of_a_control_plane(host):
    server = advance(host)
    with pytest.raises(QuorumError, match="E2919"):
        new_keys.issue({"cp1": server, "w1": replace(server, is_control_plane=False)}, {}, datetime.now(timezone.utc))


@pytest.mark.parametrize("path", [MANIFEST, paths.CA_CERTIFICATE])
def test_a_custom_flag_or_bundle_is_an_obstacle(host, path):
    assert inspect(host.disk).obstacles == {}
    with open(host.disk.path(path), "a") as file:
        file.write("- --root-ca-file=/etc/site.crt\n" + pems(issue("site"))[0])
    assert list(inspect(host.disk).obstacles) == ["ca"]


def test_a_token_is_signed_with_an_ecdsa_key(host):
    signer = issue("signer")
    signed, _dot, encoded = host.openssl.signed_token("a.claims.b", pems(signer)[1]).rpartition(".")
    raw = base64.urlsafe_b64decode(encoded + "==")
    signature = utils.encode_dss_signature(int.from_bytes(raw[:32], "big"), int.from_bytes(raw[32:], "big"))
    signer.key.public_key().verify(signature, signed.encode(), ec.ECDSA(hashes.SHA256()))
    assert signed.endswith(".claims")


@pytest.mark.parametrize(("failures", "has_started"), [(1, False), (2, True)])
def test_a_stage_that_was_rolled_back_has_not_started(host, failures, has_started):
    advance(host, "trust", "switch", "serve")
    host.components.failures = failures
    with pytest.raises(QuorumError, match="E2913"):
        host.apply("distrust")
    assert inspect(host.disk).journal.has_started("distrust") == has_started


def test_abandoning_restores_the_serving_certificate_before_the_pause(host):
    before = layout.read(host.disk, NAMES)["apiserver"]
    advance(host, "trust", "switch", "serve")
    host.abandon("trust")
    host.apply("switch")
    assert layout.read(host.disk, NAMES)["apiserver"] == before


@pytest.mark.parametrize(("scans_secrets", "count"), [(True, 3), (False, 0)])
def test_only_the_scanning_host_reads_all_secrets(host, monkeypatch, scans_secrets, count):
    host, scans = replace(host, scans_secrets=scans_secrets), []
    monkeypatch.setattr(proof, "require_rewritten", lambda *arguments: scans.append(arguments))
    monkeypatch.setattr(proof, "prove", lambda *_arguments: [])
    advance(host, *ROLLOUT)
    host.verify()
    assert len(scans) == count


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        (["issuer=https://kubernetes.default.svc.cluster.local"], ""),
        (["issuer=https://api.example.com:6443", "jwks-uri=https://[fd00::1]:6443/openid/v1/jwks"], ""),
        (["issuer=https://s3.example.com/a", "issuer=https://kubernetes.default.svc"], "https://s3.example.com/a"),
        (["issuer=api", "jwks-uri=https://s3.example.com/keys"], "https://s3.example.com/keys"),
    ],
)
def test_an_issuer_is_external_unless_it_is_the_api_server(host, monkeypatch, flags, expected):
    monkeypatch.setattr(layout.x509, "alternative_names", lambda _pem: ["api.example.com", "fd00::1"])
    with open(host.disk.path(paths.API_SERVER_MANIFEST), "w", encoding="utf-8") as manifest:
        manifest.writelines(f"    - --service-account-{flag}\n" for flag in flags)
    assert inspect(host.disk).external_issuer == expected


def test_no_rotation_starts_while_etcd_is_too_full(host, monkeypatch):
    def refuse(_disk):
        raise QuorumError("E2595", "full")

    monkeypatch.setattr(proof, "require_space", refuse)
    with pytest.raises(QuorumError, match="E2595"):
        host.request(NAMES)
    assert not host.disk.exists(paths.ROTATION)
