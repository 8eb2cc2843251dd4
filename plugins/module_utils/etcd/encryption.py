# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The API server's EncryptionConfiguration in backups. Without its keys, the Secrets in a snapshot cannot be read."""

from __future__ import annotations

import hashlib
import os
import posixpath
import re
from collections.abc import Mapping
from typing import Any

from ..core.errors import QuorumError
from ..core.module import Json
from ..host import files as host_files
from ..host import sealed
from . import backups
from .data_directory import is_inside, normal

FLAG = "encryption-provider-config"
MANIFEST_KEY = "encryption_config"
"""Where a backup's manifest has the path on the host."""

_KIND = re.compile(rb"""kind["']?\s*:\s*["']?EncryptionConfig""")


def host_path(pod: Json) -> str:
    """The host's file that the API server's pod reads; "" without encryption. QuorumError if it is not the host's."""
    for container in pod["spec"]["containers"]:
        words = [*(container.get("command") or ()), *(container.get("args") or ())]
        # The value may be the next word. The last flag wins.
        flags = [f"{word}={value}" if word == f"--{FLAG}" else word for word, value in zip(words, [*words[1:], ""])]
        values = [flag.partition("=")[2] for flag in flags if flag.startswith(f"--{FLAG}=")]
        if values and values[-1]:
            return _through_mounts(normal(values[-1]), container, pod["spec"].get("volumes") or [])
    return ""


def _through_mounts(path: str, container: Json, volumes: list[Json]) -> str:
    mounts = [mount for mount in container.get("volumeMounts") or () if is_inside(path, mount["mountPath"])]
    mount: Json = max(mounts, key=lambda one: len(normal(one["mountPath"])), default={})
    source = next((one.get("hostPath") for one in volumes if one["name"] == mount.get("name")), None)
    if not source:
        raise _missing(f"{path} is in no hostPath volume of its pod")
    below = posixpath.relpath(path, normal(mount["mountPath"]))
    return normal(posixpath.join(source["path"], mount.get("subPath") or "", below))


def refuse_missing(path: str) -> None:
    """Raise QuorumError unless this file exists and is not empty."""
    if not (os.path.isfile(path) and os.path.getsize(path)):
        raise _missing(f"{path} on this host is missing or empty")


def _missing(why: str) -> QuorumError:
    seen = f"a backup could not decrypt Secrets, because the API server has --{FLAG} and {why}"
    return QuorumError("E2366", seen, "copy the file from another control plane, or correct the flag or its volume")


def in_backup(manifest: Mapping[str, Any], content: bytes) -> list[str]:
    """The host paths of the EncryptionConfiguration in the sealed part of a backup.

    The manifests of earlier releases do not name it. There it is the only file beside the PKI, or else inside the PKI.
    """
    if MANIFEST_KEY in manifest:
        return [manifest[MANIFEST_KEY]] if manifest[MANIFEST_KEY] else []
    files = {
        normal(name): data
        for name, data in sealed.files(content).items()
        if name != backups.MANIFEST and not name.startswith(backups.MORE)
    }
    beside = [path for path in files if not backups.is_in_pki(path)]
    return beside or [path for path, data in files.items() if _KIND.search(data)]


def restore(content: bytes, path: str, replace: bool) -> tuple[list[str], list[str]]:
    """Write the file from a backup. Return the paths that were written, and warnings.

    If the host has another version, `replace` says whether the backup's is used. The other one is saved beside it.
    """
    wanted = {normal(name): data for name, data in sealed.files(content).items()}[path]
    if not (os.path.isfile(path) and os.path.getsize(path)):
        return sealed.unpack(content, path), []
    with open(path, "rb") as file:
        present = file.read()
    if present == wanted:
        return [], []
    unused = present if replace else wanted
    copy = f"{path}.{'before-restore' if replace else 'from-backup'}-{hashlib.sha256(unused).hexdigest()[:8]}"
    host_files.replace(copy, unused, lambda new: os.chmod(new, 0o600))
    if replace:
        return [copy, *sealed.unpack(content, path)], [
            f"{path} is restored from the backup. The previous one is {copy}"
        ]
    advice = "All control planes need the same keys, and every key with which the data was written"
    return [copy], [f"{path} is unchanged, because the data is newer than the backup's, which is {copy}. {advice}"]
