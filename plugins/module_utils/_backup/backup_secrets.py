# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of a control plane that belong in a backup: PKI, EncryptionConfiguration and other configuration."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence

from .._api.kubectl import Kubectl
from .._core import paths
from .._core.disk import Disk
from .._core.runner import Runner
from .._distro import kubespray
from .._etcd.data_directory import is_inside
from .._host import files as host_files
from .._kubeadm.control_plane_files import parse_index
from .._unmanaged import transfer
from . import backups, encryption, sealed


def encryption_config_path(runner: Runner, manifest_path: str) -> str:
    """The host path of the API server's EncryptionConfiguration, or "" if none is set. Raises if it is missing."""
    manifest = host_files.read(manifest_path).content or ""
    path = encryption.host_path(Kubectl(runner).yaml_to_json([manifest])[0]) if encryption.FLAG in manifest else ""
    if path:
        encryption.require_file(path)
    return kubespray.in_pki(Disk(), path)


def pack(
    encryption_config: str, other_hosts: Mapping[str, str], exports: Sequence[transfer.Export] = ()
) -> tuple[bytes, list[str]]:
    """Archive this host's files, the encrypted archives of other hosts, and the user's files. Also return warnings.

    A missing managed file does not prevent a backup, because cluster.yml can write it again.
    """
    listed = parse_index(Disk().read(paths.FILE_INDEX))
    problems = [f"{path} is missing" for path in listed or () if not os.path.exists(path)]
    if listed is None:
        problems.append(f"{paths.FILE_INDEX} is corrupt")
    directories = [*backups.PKI_DIRECTORIES, paths.MANAGED_FILES]
    files = sorted({encryption_config, *(listed or ())} - {""})
    elsewhere = [path for path in files if not any(is_inside(path, directory) for directory in directories)]
    archives = {backups.OTHER_HOSTS + host: archive for host, archive in other_hosts.items()}
    warnings = [f"the backup lacks managed files: {one}. Run cluster.yml, then back up again" for one in problems]
    warnings += [
        f"the backup lacks {path}, which is a dangling symlink" for path in sealed.dangling_symlinks(directories)
    ]
    if any(one.files for one in exports):
        archives.update({backups.UNMANAGED + one.identity.node: one.to_json() for one in exports})
    warnings += [
        f"the backup lacks {path} of {one.identity.node}, because {reason}"
        for one in exports
        for path, reason in one.omitted.items()
    ]
    # A rotation's directory has keys that are not in use. Its name alone tells a restore that the CAs are bundles.
    secrets = sealed.pack([*directories, *elsewhere], archives, emptied=[paths.ROTATION])
    if kubespray.state(Disk()):
        secrets = _in_kubeadm_layout(secrets)
        if not other_hosts and not sealed.read_text(secrets, f"{paths.STACKED_ETCD_PKI}/ca.key".lstrip("/")):
            warnings.append(
                "the backup lacks the key of etcd's CA. List etcd's own hosts in the group etcd, and run again"
            )
    return secrets, warnings


def _in_kubeadm_layout(secrets: bytes) -> bytes:
    """Add kubespray's etcd CA as that of stacked etcd. Its user kube is dropped: a new host may reuse that UID."""
    etcd_ca = kubespray.etcd_ca(Disk(), paths.STACKED_ETCD_PKI)
    return sealed.owned_by_root(sealed.with_texts(secrets, {path.lstrip("/"): text for path, text in etcd_ca.items()}))


def managed_files(secrets: bytes) -> list[str]:
    """The host paths of the managed files in a backup."""
    listed = parse_index(sealed.read_text(secrets, paths.FILE_INDEX.lstrip("/"))) or {}
    found = (f"/{name}" for name in sealed.files(secrets))
    return sorted(path for path in found if path in listed or is_inside(path, paths.MANAGED_FILES))


def unmanaged_files(secrets: bytes) -> list[transfer.Export]:
    """The user's static pods and files in a backup."""
    files = sealed.files(secrets)
    return [transfer.Export.from_json(files[name]) for name in files if name.startswith(backups.UNMANAGED)]


def restore_missing(secrets: bytes, files: Sequence[str]) -> list[str]:
    """Restore missing files. Empty files count as missing, because an interrupted restore can leave them behind."""
    if not os.path.isdir(paths.MANAGED_FILES):  # create it with its original mode
        sealed.unpack(secrets, paths.MANAGED_FILES, without=managed_files(secrets))
    return [written for path in files if not Disk().has_content(path) for written in sealed.unpack(secrets, path)]
