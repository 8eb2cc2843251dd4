# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The API server's EncryptionConfiguration in backups. Without its keys, the Secrets in a snapshot cannot be read."""

from __future__ import annotations

import hashlib
import os
import posixpath
import re

from .._core.errors import QuorumError
from .._core.module import Json
from .._etcd.data_directory import is_inside, normalize
from .._host import files as host_files
from . import backups, sealed

FLAG = "encryption-provider-config"

_KIND = re.compile(rb"""kind["']?\s*:\s*["']?EncryptionConfig""")


def host_path(pod: Json) -> str:
    """The EncryptionConfiguration's host path, or "". Raises QuorumError if it is not in a hostPath volume."""
    for container in pod["spec"]["containers"]:
        args = [*(container.get("command") or ()), *(container.get("args") or ())]
        # The value may be the next argument. The last flag wins.
        flags = [f"{arg}={value}" if arg == f"--{FLAG}" else arg for arg, value in zip(args, [*args[1:], ""])]
        values = [flag.partition("=")[2] for flag in flags if flag.startswith(f"--{FLAG}=")]
        if values and values[-1]:
            return _resolve_mount(normalize(values[-1]), container, pod["spec"].get("volumes") or [])
    return ""


def _resolve_mount(path: str, container: Json, volumes: list[Json]) -> str:
    mounts = [mount for mount in container.get("volumeMounts") or () if is_inside(path, mount["mountPath"])]
    mount: Json = max(mounts, key=lambda item: len(normalize(item["mountPath"])), default={})
    source = next((volume.get("hostPath") for volume in volumes if volume["name"] == mount.get("name")), None)
    if not source:
        raise _missing_keys_error(f"{path}, set by --{FLAG}, is not in a hostPath volume of the API server pod")
    relative = posixpath.relpath(path, normalize(mount["mountPath"]))
    return normalize(posixpath.join(source["path"], mount.get("subPath") or "", relative))


def require_file(path: str) -> None:
    """Raise QuorumError unless this file exists and is not empty."""
    if not (os.path.isfile(path) and os.path.getsize(path)):
        raise _missing_keys_error(f"{path}, set by --{FLAG}, is missing or empty on this host")


def _missing_keys_error(cause: str) -> QuorumError:
    problem = f"the backup would lack the keys to decrypt Secrets: {cause}"
    return QuorumError("E2366", problem, "copy the file from another control plane, or correct the flag or its volume")


def in_backup(manifest: backups.Manifest, content: bytes) -> list[str]:
    """The host paths of the EncryptionConfiguration in the encrypted part of a backup.

    A manifest of format 1 may lack `encryption_config`. Then return the files outside the PKI directories, or else
    the files of kind EncryptionConfiguration.
    """
    if "encryption_config" in manifest:
        return [manifest["encryption_config"]] if manifest["encryption_config"] else []
    files = {
        normalize(name): data
        for name, data in sealed.files(content).items()
        if name not in (backups.MANIFEST, backups.CONFIGURATION) and not name.startswith(backups.OTHER_HOSTS)
    }
    outside_pki = [path for path in files if not backups.is_in_pki(path)]
    return outside_pki or [path for path, data in files.items() if _KIND.search(data)]


def restore(content: bytes, path: str, replace: bool) -> tuple[list[str], list[str]]:
    """Restore the EncryptionConfiguration from a backup. Return the paths that were written, and warnings.

    If the host's file differs, it is overwritten only with `replace`. The unused version is saved next to the file.
    """
    backed_up = {normalize(name): data for name, data in sealed.files(content).items()}[path]
    if not (os.path.isfile(path) and os.path.getsize(path)):
        return sealed.unpack(content, path), []
    with open(path, "rb") as file:
        current = file.read()
    if current == backed_up:
        return [], []
    unused_version = current if replace else backed_up
    copy = f"{path}.{'before-restore' if replace else 'from-backup'}-{hashlib.sha256(unused_version).hexdigest()[:8]}"
    host_files.replace(copy, unused_version, lambda new: os.chmod(new, 0o600))
    if replace:
        warning = f"{path} was restored from the backup. The previous version is saved as {copy}"
        return [copy, *sealed.unpack(content, path)], [warning]
    advice = "All control planes need the same keys, including every key that the data was encrypted with"
    return [copy], [
        f"{path} was not restored: the etcd data is newer than the backup. The backup's copy is {copy}. {advice}"
    ]
