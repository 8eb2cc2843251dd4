# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restores across a key rotation, on directories that stand for hosts. openssl is real."""

from __future__ import annotations

import base64
import contextlib
import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import (
    backup_file,
    backup_keys,
    backup_secrets,
    backups,
    remote_backups,
    sealed,
    snapshot_content,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.backup_keys import CA, EXTERNAL_ETCD, PAIRS
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import secret_encryption
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import authorities, kubeconfigs, reissue, x509
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_reset, restore_keys, restore_kubelet
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_sealed import PASSPHRASE, make_keys_quickly
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key
from cryptography.x509 import load_pem_x509_certificate

from tests.support.servers.company_pki import intermediate
from tests.support.servers.registry_pki import Identity, issue

RUNNER = SubprocessRunner()
ALL = ["ca", "encryption-key", "etcd-ca", "front-proxy-ca", "service-account-key"]


@pytest.fixture(autouse=True)
def _quick(monkeypatch):
    make_keys_quickly(monkeypatch)


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def load(pem):
    return load_pem_x509_certificate(pem.encode())


class Host(Disk):
    """A host with new keys. Each CA has signed one file, and the cluster CA also two kubeconfigs."""

    def __init__(self, root, pairs=PAIRS):
        super().__init__(str(root))
        self.root = root
        for pair in pairs:
            entry = intermediate(pair.name)
            ca = Identity(load(entry["certificate"]), load_pem_private_key(entry["key"].encode(), None))
            public = ca.key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
            self.put(pair.public, ca.certificate_pem if pair.signed else public)
            self.put(pair.private, ca.key_pem)
            leaf = issue("leaf", ca, "192.0.2.1")
            for path in pair.signed[:1]:
                self.put(path, leaf.certificate_pem)
            if pair == CA:
                trust = f"certificate-authority-data: {encoded(ca.certificate_pem)}\n"
                self.put(paths.ADMIN_CONF, f"{trust}client-certificate-data: {encoded(leaf.certificate_pem)}\n")
                self.put(paths.KUBELET_CONF, f"{trust}client-certificate: {paths.KUBELET_CERTIFICATE}\n")
                self.put(f"{paths.KUBELET}/pki/dated.pem", leaf.certificate_pem + leaf.key_pem)
                Path(self.path(paths.KUBELET_CERTIFICATE)).symlink_to("dated.pem")
        self.encryption = secret_encryption.Config(secret_encryption.new_key(), True)
        self.put(secret_encryption.PATH, self.encryption.text)

    def put(self, path, text):
        Path(self.path(path)).parent.mkdir(parents=True, exist_ok=True)
        Path(self.path(path)).write_text(text)

    def texts(self):
        return {
            str(path.relative_to(self.root)): self.read(str(path.relative_to(self.root)))
            for path in self.root.rglob("*")
        }

    def secrets(self):
        texts = self.texts()
        names = [path[1:] for path in (EXTERNAL_ETCD.public, EXTERNAL_ETCD.private) if path[1:] in texts]
        etcd = sealed.seal(RUNNER, sealed.pack([], {name: texts.pop(name) for name in names}), PASSPHRASE)
        return sealed.pack([], {**texts, "more/etcd1": etcd})

    def backup(self):
        return sealed.seal(RUNNER, self.secrets(), PASSPHRASE)

    def restore(self, backup, check_mode=False, **options):
        state = authorities.state(self)
        params = {"state": "restored", "content": backup, "passphrase": PASSPHRASE, "keep_etcd": False}
        params |= {"ca_cert_hash": state.hashes.get("ca", ""), "related_ca_hashes": state.related}
        return restore_keys.run(params | options, check_mode, RUNNER, self)

    def assert_keys_of(self, other, pairs=PAIRS):
        for pair in pairs:
            assert [self.read(path) for path in pair[1:3]] == [other.read(path) for path in pair[1:3]]
            for path in filter(self.exists, pair.signed):
                load(reissue.certificate_in(self, path)).verify_directly_issued_by(load(other.read(pair.public)))
        assert kubeconfigs.ca_data(self.read(paths.KUBELET_CONF)) == encoded(other.read(CA.public))


@pytest.fixture
def old(tmp_path):
    return Host(tmp_path / "old")


@pytest.fixture
def new(tmp_path, old):
    host = Host(tmp_path / "new")
    authorities.retire(host, [old.read(CA.public)])
    return host


def test_comparing_warns_and_changes_nothing(old, new):
    before = new.texts()
    result = new.restore(old.backup(), state="compared")
    assert (result["rotated"], result["warnings"][0][:5]) == (ALL, "W2900")
    assert new.restore(old.backup(), check_mode=True)["changed"]
    assert new.texts() == before


def test_host_without_a_rotation_is_not_changed(old):
    backup = old.backup()
    old.put(CA.public, old.read(CA.public) + intermediate()["certificate"])
    before = old.texts()
    assert old.restore(backup, state="compared")["warnings"] == []
    assert not old.restore(backup)["changed"]
    assert old.texts() == before


def test_old_keys_return_and_certificates_keep_their_identity(old, new):
    before, key, newer = load(new.read(CA.signed[0])), new.read(CA.private), new.backup()
    new.restore(old.backup())
    new.assert_keys_of(old)
    after = load(new.read(CA.signed[0]))
    assert (after.subject, after.public_key()) == (before.subject, before.public_key())
    assert (after.not_valid_after_utc - before.not_valid_after_utc).days == 0
    assert x509.alternative_names(new.read(CA.signed[0])) == ["192.0.2.1"]
    assert Path(new.path(paths.KUBELET_CERTIFICATE)).is_symlink()
    assert "PRIVATE KEY" in new.read(paths.KUBELET_CERTIFICATE)
    (copy,) = Path(new.path(paths.PKI)).glob("ca.key.before-restore-*")
    assert (copy.read_text(), copy.stat().st_mode & 0o777) == (key, 0o600)
    assert not new.restore(old.backup())["changed"]
    new.restore(newer)
    assert new.read(CA.private) == key


def test_key_of_external_etcd_stays_on_one_host(old, new):
    new.remove(EXTERNAL_ETCD.private)
    new.restore(old.backup())
    assert not new.exists(EXTERNAL_ETCD.private)
    load(new.read(EXTERNAL_ETCD.signed[0])).verify_directly_issued_by(load(old.read(EXTERNAL_ETCD.public)))


def test_other_cluster_is_refused_even_if_its_ca_is_trusted(tmp_path, new):
    other = Host(tmp_path / "other")
    new.put(CA.public, new.read(CA.public) + other.read(CA.public))
    with pytest.raises(QuorumError, match="E2354"):
        new.restore(other.backup())


def test_backup_that_lacks_needed_keys_is_refused(old, new):
    with pytest.raises(QuorumError, match="E2901"):
        new.restore(old.backup(), keep_etcd=True)
    old.remove(CA.private)
    with pytest.raises(QuorumError, match="E2901"):
        new.restore(old.backup())


@pytest.mark.parametrize("during", [False, True])
def test_unfinished_rotation_ends(tmp_path, old, new, during):
    expected = Disk(str(shutil.copytree(new.root, tmp_path / "copy"))) if during else old
    new.remove(paths.RETIRED_AUTHORITIES)
    for pair in PAIRS:
        new.put(pair.public, new.read(pair.public) + old.read(pair.public))
    manifest = paths.manifest("kube-controller-manager")
    flags = "- --cluster-signing-cert-file={0}/ca.crt\n- --cluster-signing-key-file={0}/ca.key\n"
    new.put(manifest, flags.format(paths.ROTATION))
    new.put(f"{paths.ROTATION}/ca.key", "key")
    new.restore((new if during else old).backup())
    new.assert_keys_of(expected)
    assert (new.read(manifest), new.exists(paths.ROTATION)) == (flags.format(paths.PKI), False)


@contextlib.contextmanager
def killed_after(writes):
    remaining, replace = iter(range(writes)), files.replace

    def write(*arguments):
        if next(remaining, None) is None:
            raise InterruptedError
        replace(*arguments)

    with pytest.MonkeyPatch.context() as patch, pytest.raises(InterruptedError):
        patch.setattr(files, "replace", write)
        yield


@pytest.mark.parametrize("writes", [3, 4, 6])
@pytest.mark.parametrize("same_backup", [True, False])
def test_interrupted_restore_finishes(tmp_path, writes, same_backup):
    old, new = Host(tmp_path / "old", [CA]), Host(tmp_path / "new", [CA])
    authorities.retire(new, [old.read(CA.public)])
    newer, original = new.backup(), Disk(str(shutil.copytree(new.root, tmp_path / "copy")))
    with killed_after(writes):
        new.restore(old.backup())
    new.restore(old.backup() if same_backup else newer)
    new.assert_keys_of(old if same_backup else original, [CA])


def reconnect(worker, signer, related, key_ids=(), rc=0):
    """Run the role's three tasks. Return whether the kubelet was restarted."""
    runner = FakeRunner(RUNNER).on("systemctl try-restart", Result(rc))
    params = {"state": "restored", "ca": signer.read(CA.public), "related_ca_hashes": related}
    params |= {"token_key_ids": key_ids, "certificate": "", "node_name": "w1"}
    if unsigned := restore_kubelet.run(params, runner, worker).get("unsigned"):
        assert "PRIVATE" not in unsigned
        signed = restore_kubelet.run(params | {"state": "signed", "certificate": unsigned}, RUNNER, signer)
        restore_kubelet.run(params | signed, runner, worker)
    return any("systemctl" in line for line in runner.lines())


def test_worker_gets_a_node_certificate_also_after_a_failed_restart(old, new):
    related = authorities.state(new).related
    new.put(backup_keys.KUBELET_SERVING, "certificate")
    with pytest.raises(QuorumError, match="E2360"):
        reconnect(new, old, related, rc=1)
    assert reconnect(new, old, related)
    pem = reissue.certificate_in(new, paths.KUBELET_CONF)
    load(pem).verify_directly_issued_by(load(old.read(CA.public)))
    assert load(pem).subject.rfc4514_string() == "CN=system:node:w1,O=system:nodes"
    assert (x509.usages(pem), x509.alternative_names(pem)) == (["client"], [])
    assert (new.read(CA.public), new.exists(backup_keys.KUBELET_SERVING)) == (old.read(CA.public), False)
    assert not reconnect(new, old, related)


def test_certificate_from_a_signer_that_was_not_restored_yet_is_reissued(old, new):
    related = authorities.state(new).related
    restore_kubelet.replace_ca(new, old.read(CA.public), reissue.certificate_in(new, paths.KUBELET_CONF))
    new.remove(restore_kubelet.UNFINISHED)
    assert reconnect(new, old, related)
    load(reissue.certificate_in(new, paths.KUBELET_CONF)).verify_directly_issued_by(load(old.read(CA.public)))
    assert not reconnect(new, old, related)


def test_certificate_from_a_separate_kubelet_signer_stays(old, new):
    new.put(CA.public, old.read(CA.public))
    assert not reconnect(new, old, [])


def test_interrupted_unpacking_leaves_no_partial_key(tmp_path, monkeypatch):
    def fail(*_arguments):
        raise InterruptedError

    archive = sealed.pack([], {"ca.key": "key"})
    monkeypatch.setattr(sealed.tarfile.ExFileObject, "read", fail)
    with pytest.raises(InterruptedError):
        sealed.unpack(archive, "ca.key", str(tmp_path))
    assert list(tmp_path.iterdir()) == []


def test_worker_of_another_cluster_is_left_alone(old, new):
    before = new.texts()
    assert not reconnect(new, old, authorities.state(old).related)
    assert new.texts() == before


def test_kubelet_restarts_only_for_tokens_of_another_key(old, new):
    ids = [host.restore(host.backup(), state="compared")["token_key_ids"] for host in (old, new)]
    old.put(restore_kubelet.TOKENS.replace("*", "a"), encoded(json.dumps({"kid": ids[0][0]})).rstrip("=") + ".b.c")
    old.put(restore_kubelet.TOKENS.replace("*", "b"), "not a JWT")
    assert [reconnect(old, old, [], one) for one in ids] == [False, True]


@pytest.mark.parametrize("part", ["CA", "encryption key"])
def test_snapshot_needs_a_backup_with_its_keys(old, new, monkeypatch, part):
    related = authorities.state(new).related
    for source, other in ((old, new), (new, old)):
        key, value = b"/registry/secrets/a/b", f"k8s:enc:secretbox:v1:{source.encryption.key_name}:data"
        if part == "CA":
            key, value = b"/registry/configmaps/kube-system/kube-root-ca.crt", source.read(CA.public)
        monkeypatch.setattr(snapshot_content, "values", lambda *_arguments, key=key, value=value: {key: value.encode()})
        backup_keys.require_keys_of_snapshot("", source.secrets(), related, False)
        with pytest.raises(QuorumError, match=f"E2901 .* {part} "):
            backup_keys.require_keys_of_snapshot("", other.secrets(), related, False)


def test_a_backup_from_before_the_encryption_needs_the_key_of_the_host(new, monkeypatch):
    value = f"k8s:enc:secretbox:v1:{new.encryption.key_name}:data".encode()
    monkeypatch.setattr(snapshot_content, "values", lambda *_arguments: {b"/registry/secrets/a/b": value})
    backup_keys.require_keys_of_snapshot("", sealed.pack([]), [], is_complete=False)
    with pytest.raises(QuorumError, match=r"E2901 .* encryption key "):
        backup_keys.require_keys_of_snapshot("", sealed.pack([]), [], is_complete=True)


def test_uploads_stay_in_their_retention_group(old, new, monkeypatch):
    def tag(host, *existing):
        monkeypatch.setattr(remote_backups, "_snapshots", lambda *_arguments: [{"tags": [one]} for one in existing])
        return remote_backups._ca_tag(None, backup_file.Backup({"cluster": "kubernetes"}, "", host.secrets()))

    assert tag(new, "ca=other", tag(old)) == tag(old)
    assert tag(new, "ca=other") not in (tag(old), "ca=other")


def test_reset_of_an_etcd_host_removes_the_files_of_rotations(new):
    new.put(f"{paths.ROTATION}/ca.key", "key")
    removed = etcd_reset.managed_paths(new, new.path("/none"), "/data", "")
    assert removed == [new.path(paths.ROTATION), new.path(paths.RETIRED_AUTHORITIES)]


def test_backup_records_a_rotation_without_its_keys(new, monkeypatch):
    new.put(f"{paths.ROTATION}/old.json", "a retired key")
    monkeypatch.setattr(backups, "PKI_DIRECTORIES", [new.path(paths.PKI)])
    monkeypatch.setattr(paths, "ROTATION", new.path(paths.ROTATION))
    secrets = backup_secrets.pack("", {})[0]
    assert backups.was_rotating(secrets)
    assert b"a retired key" not in secrets


def test_revived_keys_are_reported_until_they_are_replaced(old, new):
    newer = new.backup()
    assert backup_keys.revived(new) == []
    new.restore(old.backup())
    new.put(secret_encryption.PATH, old.encryption.text)
    assert backup_keys.revived(new) == ALL
    new.put(secret_encryption.PATH, secret_encryption.Config(secret_encryption.new_key(), True).text)
    assert backup_keys.revived(new) == [name for name in ALL if name != "encryption-key"]
    new.restore(newer)
    assert backup_keys.revived(new) == []


@pytest.mark.parametrize(
    "case", ["same", "CA", "encryption key", "no encryption key", "sa.pub", "rotation", "restore", "cluster"]
)
def test_snapshot_without_a_backup_needs_its_keys_on_the_host(old, new, monkeypatch, case):
    key_name = (old if case == "encryption key" else new).encryption.key_name
    content = {
        b"/registry/secrets/a/b": f"k8s:enc:secretbox:v1:{key_name}:data".encode(),
        b"/registry/configmaps/kube-system/kube-root-ca.crt": (old if case == "CA" else new).read(CA.public).encode(),
    }
    monkeypatch.setattr(snapshot_content, "values", lambda *_arguments: content)
    manifest = {
        "created": "20270102T000000Z",
        "etcd_ca": "other" if case == "cluster" else authorities.state(new).etcd[0],
    }
    if case == "no encryption key":
        new.remove(secret_encryption.PATH)
    elif case == "rotation":
        new.put(paths.ROTATION_JOURNAL, "{}")
    elif case == "restore":
        new.put(paths.RESTORE_UNFINISHED, "")
        new.restore(old.backup())
        content.clear()
    since = "20270103T000000Z" if case == "sa.pub" else "20270101T000000Z"
    refusal = pytest.raises(QuorumError, match="E2354" if case == "cluster" else f"E2901 .*{case.removeprefix('no ')}")
    with contextlib.nullcontext() if case == "same" else refusal:
        backup_keys.require_keys_on_host(new, "", manifest, [], since)
