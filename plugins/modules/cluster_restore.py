#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Open and verify a backup of a cluster, and restore its private keys."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore
short_description: Open and verify a backup of a cluster, and restore its private keys
version_added: 0.1.0
description:
  - Opens a backup that M(quorum.kubernetes.cluster_backup) made. Refuses it if it is truncated, changed, of another
    cluster, sealed with another passphrase, or of a version of etcd that the installed one cannot restore. Then nothing
    on the host has changed yet.
  - Then writes the files in O(paths). M(quorum.kubernetes.etcd_restore) restores the snapshot.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  backup:
    description: The backup on this host.
    type: path
    required: true
  snapshot:
    description:
      - A file on this host that M(quorum.kubernetes.etcd_snapshot) or M(quorum.kubernetes.etcd_snapshot_timer) saved.
        It replaces the snapshot in O(backup) and must be of the same etcd. It is not sealed, so nothing proves that its
        manifest is genuine.
    type: path
    default: ""
  cluster:
    description: Name of the cluster. The backup must have the same.
    type: str
    required: true
  ca_cert_hash:
    description:
      - Hash of the CA of the cluster that runs on these hosts, as C(sha256:HEX). A backup with another CA is refused.
      - Empty if no cluster runs.
    type: str
    default: ""
  etcd_ca:
    description:
      - CA certificate, on this host, of an etcd that keeps its data. A backup with another CA is refused.
      - If there is no such file, nothing is compared.
    type: path
    default: ""
  passphrase:
    description: Passphrase of the backup.
    type: str
    required: true
  directory:
    description: Directory for the opened backup. Only root can read it.
    type: path
    required: true
  paths:
    description: Sealed directories and files to restore. Existing files are replaced.
    type: list
    elements: path
    default: []
  of_other_host:
    description:
      - Whether O(paths) come from another host than the control plane, where M(quorum.kubernetes.sealed_files) sealed
        them.
      - They are taken from any host that had all of them.
    type: bool
    default: false
  encryption_config:
    description:
      - Restores the API server's EncryptionConfiguration to the path that it had, if the backup has one.
      - With V(replace) it replaces a different file. With V(if_missing) that file stays, which suits data that is newer
        than the backup. In both cases the unused version is saved beside it.
      - If this is empty, the file is restored only as a part of O(paths).
    type: str
    choices: ["", replace, if_missing]
    default: ""
  data_directory:
    description: Where the snapshot will be restored. The backup is refused if there is not enough free space.
    type: path
    default: ""
  etcdutl:
    description: The program etcdutl.
    type: path
    default: /usr/local/bin/etcdutl
attributes:
  check_mode:
    support: full
    description: Verifies the backup and says what would be written.
  diff_mode:
    support: none
    description: Secrets are not shown.
requirements:
  - openssl on the host
"""

EXAMPLES = r"""
- name: Verify a backup and restore the PKI
  quorum.kubernetes.cluster_restore:
    backup: /var/backups/kubernetes/kubernetes-20261129T013000Z.tar
    cluster: kubernetes
    passphrase: "{{ kube_backup_passphrase }}"
    directory: /var/backups/kubernetes/restore
    paths: [/etc/kubernetes/pki]
  no_log: true
"""

RETURN = r"""
manifest:
  description: What is in the backup.
  returned: success
  type: dict
snapshot:
  description: Path of the snapshot.
  returned: success
  type: str
bump_revision:
  description:
    - By how much M(quorum.kubernetes.etcd_restore) must increase revisions, so that they are higher than ever before.
    - It depends on the time, so all members must use the value of the same host.
  returned: success
  type: int
encryption_config:
  description: Paths of the API server's EncryptionConfiguration in the backup. Empty if it has none.
  returned: success
  type: list
  elements: str
written:
  description: Paths of the files that were written.
  returned: success
  type: list
  elements: str
"""

import os
import tempfile
import time
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.module import finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import backups, encryption, snapshots
from ..module_utils.etcd import release as etcd_release
from ..module_utils.host import files as host_files
from ..module_utils.host import sealed, x509

# The backup's own snapshot is in the same directory.
LATER = "later.db"


def open_backup(params: Mapping[str, Any], folder: str, runner: Runner) -> tuple[dict[str, Any], bytes]:
    """Unpack and verify a backup. Return the manifest and what was sealed."""
    backups.unbundle(params["backup"], folder)
    texts = {
        name: host_files.read(os.path.join(folder, name)).content or ""
        for name in (backups.MANIFEST, backups.CONFIGURATION, backups.SEALED)
    }
    # Check the cluster before the passphrase. The sealed manifest is checked again below.
    backups.parse_manifest(texts[backups.MANIFEST], params["cluster"])
    content = sealed.unseal(runner, texts[backups.SEALED], params["passphrase"])
    inner = sealed.read_text(content, backups.MANIFEST)
    if inner != texts[backups.MANIFEST]:
        raise QuorumError(
            "E2353", "the manifest of the backup was changed: the sealed one says something else", backups.ANOTHER
        )
    manifest = backups.parse_manifest(inner, params["cluster"])
    if backups.text_digest(texts[backups.CONFIGURATION]) != manifest["files"][backups.CONFIGURATION]:
        raise QuorumError("E2353", "kubeadm's configuration in the backup was changed", backups.ANOTHER)
    backups.refuse_other_ca(sealed.read_text(content, backups.CA_CERTIFICATE), params["ca_cert_hash"])
    kept = host_files.read(params["etcd_ca"]).content if params["etcd_ca"] else None
    if kept:
        backups.refuse_other_etcd("the running one", x509.ca_cert_hash(kept), etcd_cas(content))
    verify_snapshot(params, os.path.join(folder, backups.SNAPSHOT), manifest["snapshot"], runner)
    return manifest, content


def open_snapshot(params: Mapping[str, Any], folder: str, content: bytes, runner: Runner) -> dict[str, Any]:
    """Unpack and verify a snapshot file. Return its manifest."""
    with tempfile.TemporaryDirectory(dir=folder) as inner:
        backups.unbundle(params["snapshot"], inner, backups.SNAPSHOT_PARTS)
        text = host_files.read(os.path.join(inner, backups.MANIFEST)).content or ""
        manifest = backups.parse_manifest(text, params["cluster"], backups.SNAPSHOT_FORMAT)
        backups.refuse_other_etcd("the snapshot", manifest.get("etcd_ca"), etcd_cas(content))
        verify_snapshot(params, os.path.join(inner, backups.SNAPSHOT), manifest["snapshot"], runner)
        os.replace(os.path.join(inner, backups.SNAPSHOT), os.path.join(folder, LATER))
    return manifest


def etcd_cas(content: bytes) -> list[str]:
    """The certificates of etcd's CA that are sealed in a backup."""
    return [pem for pem in (sealed.read_text(content, name) for name in backups.ETCD_CA_CERTIFICATES) if pem]


def verify_snapshot(params: Mapping[str, Any], path: str, described: Mapping[str, Any], runner: Runner) -> None:
    """Raise QuorumError if the snapshot does not fit its description, or cannot be restored here."""
    utl = snapshots.EtcdUtl(runner, params["etcdutl"])
    program = etcd_release.installed_version(runner, params["etcdutl"])
    snapshots.verify(utl, path, snapshots.expected_of(described), program)
    if params["data_directory"]:
        refuse_disks_below(Disk(), params["data_directory"])
        size = os.path.getsize(path)
        what = f"the data of {size // snapshots.MIB} MiB"
        snapshots.refuse_full_disk(what, params["data_directory"], snapshots.room_needed(size, copies=1))


def refuse_disks_below(disk: Disk, directory: str) -> None:
    """Refuse a disk inside etcd's data. After a boot it would be mounted over the restored data."""
    mounted = disk.mounted_below(directory)
    if mounted:
        raise QuorumError(
            "E2358",
            f"{mounted[0]} is a disk inside etcd's data. After a boot it would be mounted over the restored data",
            f"unmount it, remove it from /etc/fstab, and run again; {directory} itself may be a disk",
        )


def sealed_elsewhere(params: Mapping[str, Any], content: bytes, runner: Runner) -> bytes:
    """What was sealed on any other host that had all these paths."""
    wanted = {path.lstrip("/") for path in params["paths"]}
    for name in sealed.names(content):
        if name.startswith(backups.MORE):
            found = sealed.unseal(runner, sealed.read_text(content, name), params["passphrase"])
            if wanted <= set(sealed.names(found)):
                return found
    raise QuorumError(
        "E2357",
        f"no host in the backup has {' and '.join(params['paths'])}",
        "Use a backup that was made while the first host of etcd was reachable and had the CA's key.",
    )


def lacks_keys(folder: str, keys: Sequence[str]) -> list[str]:
    """A warning for a backup of an earlier release, which left the keys out if the pod had them under another path."""
    configuration = host_files.read(os.path.join(folder, backups.CONFIGURATION)).content or ""
    if keys or encryption.FLAG not in configuration:
        return []
    return [
        f"the cluster had --{encryption.FLAG}, and the backup does not contain that file. "
        "Put it on every control plane, or Secrets cannot be decrypted"
    ]


def write(params: Mapping[str, Any], content: bytes, keys: Sequence[str]) -> tuple[list[str], list[str]]:
    """Write the files that are asked for. Return their paths, and warnings."""
    mode = params["encryption_config"]
    separate = keys if mode else ()
    written = [file for path in params["paths"] for file in sealed.unpack(content, path, without=separate)]
    warnings = []
    for path in separate:
        files, notes = encryption.restore(content, path, replace=mode == "replace")
        written += files
        warnings += notes
    return written, warnings


def run(params: Mapping[str, Any], runner: Runner, check_mode: bool) -> dict[str, Any]:
    """Open, verify, write, and return the module's result."""
    target = params["directory"]
    # On the file system of the target, so that the parts can be renamed. Check mode uses another place.
    beside = None if check_mode else os.path.dirname(target)
    if beside:
        os.makedirs(beside, mode=0o700, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".open-", dir=beside) as folder:
        manifest, content = open_backup(params, folder, runner)
        snapshot = backups.SNAPSHOT
        if params["snapshot"]:
            later, snapshot = open_snapshot(params, folder, content, runner), LATER
            manifest.update(created=later["created"], snapshot=later["snapshot"])
        keys = encryption.in_backup(manifest, content)
        warnings = lacks_keys(folder, keys)
        if params["of_other_host"]:
            content, keys = sealed_elsewhere(params, content, runner), []
        revision = snapshots.expected_of(manifest["snapshot"]).revision
        result = {
            "changed": True,
            "manifest": manifest,
            "snapshot": os.path.join(target, snapshot),
            "bump_revision": snapshots.bump(revision, time.time()),
            "encryption_config": keys,
            "written": [],
        }
        if not check_mode:
            result["written"], notes = write(params, content, keys)
            warnings += notes
            os.makedirs(target, mode=0o700, exist_ok=True)
            for name in os.listdir(folder):
                os.replace(os.path.join(folder, name), os.path.join(target, name))
    return {**result, "warnings": warnings} if warnings else result


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "backup": {"type": "path", "required": True},
            "snapshot": {"type": "path", "default": ""},
            "cluster": {"type": "str", "required": True},
            "ca_cert_hash": {"type": "str", "default": ""},
            "etcd_ca": {"type": "path", "default": ""},
            "passphrase": {"type": "str", "required": True, "no_log": True},
            "directory": {"type": "path", "required": True},
            "paths": {"type": "list", "elements": "path", "default": []},
            "of_other_host": {"type": "bool", "default": False},
            "encryption_config": {"type": "str", "choices": ["", "replace", "if_missing"], "default": ""},
            "data_directory": {"type": "path", "default": ""},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
