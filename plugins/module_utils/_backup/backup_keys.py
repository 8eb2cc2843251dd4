# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Return a control plane or etcd host to the keys of a backup from before a rotation.

The restored data depends on them: cluster-info and kube-root-ca.crt contain the CA, and token Secrets are signed.
Each step is derived from the files, so an interrupted restore can continue with the same or another backup.
"""

from __future__ import annotations

import hashlib
import os
import re
import time
from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._encryption import secret_encryption
from .._host import files
from .._pki import authorities, key_ids, reissue, x509
from .._pki.authority import Authority
from . import backups, sealed, snapshot_content

ENCRYPTION_KEY = "encryption-key"
KUBELET_SERVING = f"{paths.KUBELET}/pki/kubelet-server-current.pem"

_PUBLIC_BLOCK = re.compile(r"-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\s]+)-----END \1-----")
_GENERATED_KEY = r"(key-[0-9a-f]{12})\b"
_SIGNING_FLAG = re.compile(rf"(--cluster-signing-(?:[\w-]+-)?(cert|key)-file=){paths.ROTATION}/[^\s\"']+")
_ROOT_CA = b"/registry/configmaps/kube-system/kube-root-ca.crt"


class Pair(NamedTuple):
    """A key, by its name in kube_rotate: the paths of both halves, and of the certificates that it signs."""

    name: str
    public: str
    private: str
    signed: Sequence[str] = ()


def _ca(name: str, base: str, directory: str, leaves: Sequence[str], *others: str) -> Pair:
    return Pair(name, f"{base}.crt", f"{base}.key", [*(f"{directory}/{leaf}.crt" for leaf in leaves), *others])


_CA_LEAVES, _EXTERNAL_LEAVES = ("apiserver", "apiserver-kubelet-client"), ("server", "peer", "client", "apiserver")
CA = _ca("ca", authorities.BASES["ca"], paths.PKI, _CA_LEAVES, *paths.KUBECONFIGS, KUBELET_SERVING)
EXTERNAL_ETCD = _ca("etcd-ca", authorities.EXTERNAL_ETCD_BASE, paths.EXTERNAL_ETCD_PKI, _EXTERNAL_LEAVES)
SERVICE_ACCOUNT = Pair("service-account-key", f"{paths.PKI}/sa.pub", f"{paths.PKI}/sa.key")
PAIRS = (
    CA,
    _ca("etcd-ca", authorities.BASES["etcd-ca"], paths.PKI, paths.LOCAL_ETCD_LEAF_CERTIFICATES),
    EXTERNAL_ETCD,
    _ca("front-proxy-ca", authorities.BASES["front-proxy-ca"], paths.PKI, ["front-proxy-client"]),
    SERVICE_ACCOUNT,
)


class BackupKeys:
    """The keys in the encrypted part of a backup."""

    def __init__(self, runner: Runner, encrypted: str, passphrase: str) -> None:
        self._runner = runner
        self.secrets = sealed.unseal(runner, encrypted, passphrase)
        self._files = sealed.files(self.secrets)
        self._was_rotating = backups.was_rotating(self.secrets)
        for name in [name for name in self._files if name.startswith(backups.OTHER_HOSTS)]:
            etcd_files = sealed.files(sealed.unseal(runner, self._read(name), passphrase))
            if EXTERNAL_ETCD.private.lstrip("/") in etcd_files:
                self._files.update(etcd_files)
                break

    def public(self, pair: Pair) -> str:
        """The certificate or public key. Of a rotation's bundle, only the entry that matches the private key."""
        text = self._read(pair.public)
        first = _PUBLIC_BLOCK.search(text)
        return f"{first[0]}\n" if first and self._was_rotating else text

    def token_key_ids(self) -> list[str]:
        """The `kid` values of the service account tokens that the restored API servers accept."""
        return key_ids.of_public_keys(self.public(SERVICE_ACCOUNT))

    def rotated(self, disk: Disk, ca_cert_hash: str) -> list[str]:
        """The names of the keys that a restore replaces. `ca_cert_hash` is the CA that the other nodes trust."""
        names = {pair.name for pair in self._restorable(disk) if self._differs(disk, pair)}
        if ca_cert_hash not in ("", _identity(self.public(CA))):
            if not self._read(CA.private):
                problem = "the backup has an earlier CA of this cluster, but not its key"
                raise QuorumError("E2901", problem, "use a backup from after the rotation")
            names.add(CA.name)
        current, restored = (_key_names(read(secret_encryption.PATH)) for read in (disk.read, self._read))
        return sorted(names | ({ENCRYPTION_KEY} if current and restored and current != restored else set()))

    def record_revived(self, disk: Disk, rotated: Collection[str]) -> None:
        """Record the backup's keys with these names on a control plane. A record has no effect after a rotation.

        The keys that they displace are recorded too, because the restore of a newer backup may return to those.
        """
        known = set(disk.read(paths.REVIVED_KEYS).splitlines())
        lines = {line for name, line in _key_lines(self._read) if name in rotated and f"displaced {line}" not in known}
        if lines and disk.exists(CA.public):
            current = {line for name, line in _key_lines(disk.read) if name in rotated}
            lines |= known | {f"displaced {line}" for line in current - known - lines}
            text = "".join(f"{line}\n" for line in sorted(lines))
            files.replace(disk.path(paths.REVIVED_KEYS), text.encode(), lambda new: os.chmod(new, 0o600))

    def restore(self, disk: Disk) -> list[str]:
        """Replace the keys that differ, reissue their certificates, and end a rotation. Return the changes."""
        pairs, steps = self._restorable(disk), []
        related = backups.related_cas(self.secrets)
        is_rotating = self._was_rotating or disk.exists(paths.ROTATION)
        replaced = [pair for pair in pairs if is_rotating or self._differs(disk, pair)]
        # Record both sides first, so that the hosts remain recognizable as one cluster if the run is interrupted.
        if replaced or (pairs and related[1:]):
            outgoing = x509.certificates("".join(disk.read(pair.public) for pair in replaced))
            authorities.retire(disk, [*related, *outgoing])
        for pair in pairs if disk.exists(paths.RETIRED_AUTHORITIES) else ():
            steps += self._replace(disk, pair, self.public(pair) if pair in replaced else disk.read(pair.public))
            steps += self._reissue(disk, pair)
        return steps + end_rotation(disk)

    def _read(self, path: str) -> str:
        return self._files.get(path.lstrip("/"), b"").decode()

    def _restorable(self, disk: Disk) -> list[Pair]:
        return [pair for pair in PAIRS if disk.exists(pair.public) and self.public(pair) and self._read(pair.private)]

    def _differs(self, disk: Disk, pair: Pair) -> bool:
        return _identity(disk.read(pair.public)) != _identity(self.public(pair))

    def _replace(self, disk: Disk, pair: Pair, public: str) -> list[str]:
        current, restored = disk.read(pair.private), self._read(pair.private)
        texts = {pair.public: public}
        if current not in ("", restored):  # control planes must not get the key of external etcd's CA
            copy = f"{pair.private}.before-restore-{hashlib.sha256(current.encode()).hexdigest()[:8]}"
            texts = {copy: current, pair.private: restored, **texts}
        return [f"write {path}" for path, text in texts.items() if reissue.write(disk, path, text)]

    def _reissue(self, disk: Disk, pair: Pair) -> list[str]:
        ca, steps = Authority(disk.read(pair.public), self._read(pair.private)), []
        for path in pair.signed:
            certificate = reissue.certificate_in(disk, path)
            if certificate and not reissue.is_signed_by(self._runner, certificate, disk.path(pair.public)):
                reissue.replace_certificate(disk, path, reissue.sign(self._runner, ca, certificate))
                steps.append(f"reissue {path}")
            if reissue.replace_ca(disk, path, ca.certificate):
                steps.append(f"replace the CA in {path}")
        return steps


def end_rotation(disk: Disk) -> list[str]:
    """Remove the directory of an unfinished rotation, after pointing the controller manager back at the CA."""
    if not disk.exists(paths.ROTATION):
        return []
    manifest, targets = paths.manifest("kube-controller-manager"), {"cert": CA.public, "key": CA.private}
    reissue.write(disk, manifest, _SIGNING_FLAG.sub(lambda flag: flag[1] + targets[flag[2]], disk.read(manifest)))
    disk.clear(paths.ROTATION)
    return [f"remove {paths.ROTATION}"]


def missing_keys(snapshot: str, secrets: bytes, related: Collection[str], is_complete: bool) -> list[str]:
    """Which of the CA and the encryption key a snapshot needs and `secrets` lack.

    Unless they are complete, secrets without any encryption key may be from before the hosts got theirs.
    """
    own = backups.related_hashes(secrets)
    published = snapshot_content.values(snapshot, _ROOT_CA).get(_ROOT_CA, b"").decode(errors="replace")
    trusted = set(x509.ca_cert_hashes(published)) & {*own, *related}
    missing = ["CA"] if trusted and trusted.isdisjoint(own[:1]) else []
    available = _key_names(sealed.read_text(secrets, secret_encryption.PATH.lstrip("/")))
    if available or is_complete:
        headers = snapshot_content.values(snapshot, b"/registry/secrets/", 64).values()
        used = (re.match(f"k8s:enc:secretbox:v1:{_GENERATED_KEY}".encode(), header) for header in headers)
        missing += ["encryption key"] if {key[1].decode() for key in used if key} - available else []
    return missing


def require_keys_of_snapshot(snapshot: str, secrets: bytes, related: Collection[str], is_complete: bool) -> None:
    """Raise QuorumError if the CA or the encryption key changed between a backup and a separate snapshot."""
    if missing := missing_keys(snapshot, secrets, related, is_complete):
        problem = f"the snapshot needs another {' and '.join(missing)} than the backup has"
        raise QuorumError("E2901", problem, "use a backup and a snapshot with no new key between them")


def require_own_snapshot(disk: Disk, manifest: backups.Manifest, related: Collection[str]) -> None:
    own = authorities.state(disk)
    if manifest.get("etcd_ca") not in {*own.etcd, *own.related, *related}:
        problem = "the snapshot belongs to another cluster with the same name: this host does not know its etcd CA"
        raise QuorumError("E2354", problem, "use a snapshot that restore.yml --tags list shows")


def keys_since(disk: Disk) -> str:
    """When the service account key was last written, in the format of a manifest. "" without that key or the CA."""
    has_keys = disk.has_content(CA.public) and disk.has_content(SERVICE_ACCOUNT.private)
    written = time.gmtime(disk.modified(SERVICE_ACCOUNT.public))  # the last file that a rotation changes
    return time.strftime(backups.TIME_FORMAT, written) if has_keys else ""


def require_keys_on_host(
    disk: Disk, snapshot: str, manifest: backups.Manifest, related: Collection[str], since: str
) -> None:
    """Raise QuorumError unless this control plane has the snapshot's keys.

    Nothing readable in etcd identifies the service account key, so the time at which it was written has to do.
    """
    require_own_snapshot(disk, manifest, related)
    related = {*authorities.state(disk).related, *related}
    texts = {path.lstrip("/"): disk.read(path) for path in (CA.public, secret_encryption.PATH)}
    if disk.exists(paths.ROTATION):
        problem = "a key rotation is unfinished"
    elif disk.exists(paths.RESTORE_UNFINISHED) and revived(disk):
        problem = "the unfinished restore may have replaced the keys on only some hosts"
    elif missing := missing_keys(snapshot, sealed.pack([], texts), related, is_complete=True):
        problem = f"this host does not use its {' and '.join(missing)}"
    elif manifest["created"] < since:
        problem = f"it is older than sa.pub, which was written at {since}"
    else:
        return
    fix = "add a backup with the same keys as -e kube_restore_backup=FILE; rotate.yml takes one at its start"
    raise QuorumError("E2901", f"the snapshot cannot be restored with the keys on the hosts, because {problem}", fix)


def revived(disk: Disk) -> list[str]:
    """The keys in use that a restore has brought back after they were rotated."""
    recorded = disk.read(paths.REVIVED_KEYS).splitlines()
    return sorted({name for name, line in _key_lines(disk.read) if line in recorded})


def _key_lines(read: Callable[[str], str]) -> list[tuple[str, str]]:
    """The name of each key, and a line that identifies it without revealing it."""
    found = [(pair.name, _identity(read(pair.public))) for pair in PAIRS]
    found += [(ENCRYPTION_KEY, key) for key in _key_names(read(secret_encryption.PATH))]
    return [(name, f"{name} {hashlib.sha256(key.encode()).hexdigest()}") for name, key in found if key]


def _identity(public: str) -> str:
    """What identifies the first key in a file of certificates or public keys."""
    keys = ("".join(body.split()) for _label, body in _PUBLIC_BLOCK.findall(public))
    return next(iter(x509.ca_cert_hashes(public) or keys), "")


def _key_names(configuration: str) -> set[str]:
    return set(re.findall(f"name: {_GENERATED_KEY}", configuration))
