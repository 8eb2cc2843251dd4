# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Configuration files of the control plane components: their state on a host, and how a change takes effect.

Each host has an index file with the fingerprint of every file that this collection wrote. It reveals manual edits, and
tells backups which files to include. A file removed from the inventory stays on the host, as it may hold a key.
"""

from __future__ import annotations

import difflib
import hashlib
import json
import os
import re
import stat
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import TypedDict

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._etcd.data_directory import is_inside
from .._etcd.data_guard import to_host_path
from .._host import files as host_files
from . import drift

MAX_BYTES = 1 << 20
ENCRYPTION_FLAG, AUTHENTICATION_FLAG = "encryption-provider-config", "authentication-config"
#: Matches the names of flags whose value is a file.
FILE_FLAG = re.compile(r".+(file|config|filepath-.+|-manifest|-authority|-cert|-key|-bundle)")

# Changes are applied in groups called parts. A changed file's part depends on how the new content takes effect.
WRITE = "files"  # no running component reads the new content
RELOAD = "reloaded files"  # the API server reloads them
RESTART = {name: f"{name} files" for name in paths.COMPONENTS}  # the component must restart
PARTS = (WRITE, RELOAD, *RESTART.values())

_SCRYPT_BYTES = 16
_ANONYMOUS = re.compile(r"^anonymous:.*?(?=^\w|\Z)", re.MULTILINE | re.DOTALL)


class File(TypedDict):
    """A file that every control plane must have."""

    path: str
    content: str
    mode: str
    secret: bool


@dataclass(frozen=True)
class FileState:
    """A file on a host. All fields but `recorded` are empty if it does not exist."""

    fingerprint: str = ""
    mode: int = 0
    recorded: str = ""  # the fingerprint in the index
    anonymous: str = ""  # see `_anonymous_section`
    issuers: Sequence[str] = ()  # the URLs in the generated AuthenticationConfiguration


@cache
def fingerprint(path: str, content: str) -> str:
    """Hash a file's content for the facts. User-defined files may contain passwords, so they use PBKDF2."""
    data = content.encode(errors="surrogateescape")
    if is_inside(path, paths.MANAGED_FILES):
        return hashlib.sha256(data).hexdigest()[:32]
    # FIPS providers reject short passwords and salts.
    password, salt = hashlib.sha256(data).digest(), hashlib.sha256(path.encode()).digest()
    return hashlib.pbkdf2_hmac("sha256", password, salt, 200_000).hex()


def _matches_scrypt(file: File, recorded: str) -> bool:
    """Whether `recorded` is this file's fingerprint in the scrypt format, which an index may still have."""
    if len(recorded) != 2 * _SCRYPT_BYTES or is_inside(file["path"], paths.MANAGED_FILES):
        return False
    data, salt = file["content"].encode(errors="surrogateescape"), file["path"].encode()
    try:
        return recorded == hashlib.scrypt(data, salt=salt, n=1 << 14, r=8, p=1, dklen=_SCRYPT_BYTES).hex()
    except (ValueError, AttributeError):  # FIPS mode has no scrypt, so the file counts as unverified
        return False


def _anonymous_section(content: str) -> str:
    """A hash of the `anonymous` section of an AuthenticationConfiguration, which the API server cannot reload."""
    try:
        section = json.dumps(json.loads(content)["anonymous"], sort_keys=True)
    except (ValueError, KeyError, TypeError):
        section = "".join(_ANONYMOUS.findall(content)).strip()
    return section and hashlib.sha256(section.encode(errors="replace")).hexdigest()[:8]


def index(disk: Disk) -> dict[str, str]:
    """The recorded fingerprints by path."""
    return parse_index(disk.read(paths.FILE_INDEX)) or {}


def parse_index(text: str) -> dict[str, str] | None:
    """Parse the index file into fingerprints by path. Return None if it is corrupt."""
    try:
        entries = json.loads(text or "{}")
    except ValueError:
        return None
    return entries if isinstance(entries, dict) else None


def read(disk: Disk, path: str) -> File | None:
    """A file with its exact content; None if it is not a regular file."""
    if not os.path.isfile(disk.path(path)):
        return None
    with open(disk.path(path), encoding="utf-8", errors="surrogateescape", newline="") as stream:
        mode = stat.S_IMODE(os.fstat(stream.fileno()).st_mode)
        return File(path=path, content=stream.read(), mode=f"{mode:04o}", secret=True)


def states(disk: Disk, requested: Iterable[str]) -> dict[str, FileState]:
    """The state of the requested files and of those in the index."""
    recorded = index(disk)
    return {path: _state(read(disk, path), recorded.get(path, "")) for path in dict.fromkeys([*recorded, *requested])}


def _state(file: File | None, recorded: str) -> FileState:
    if file is None:
        return FileState(recorded=recorded)
    content = file["content"]
    if _matches_scrypt(file, recorded):
        recorded = fingerprint(file["path"], content)
    issuers = tuple(re.findall(r'"url": "(.*)"', content)) if file["path"] == paths.AUTHENTICATION_CONFIG else ()
    mode = int(file["mode"], 8)
    return FileState(fingerprint(file["path"], content), mode, recorded, _anonymous_section(content), issuers)


def has_manual_change(file: File, state: FileState) -> bool:
    """Whether writing `file` would discard content that this collection did not write."""
    return state.fingerprint not in ("", state.recorded, fingerprint(file["path"], file["content"]))


def files_by_flag(settings: Sequence[str]) -> dict[str, str]:
    """Map a component's file flags to host paths. Only files in its volume mounts or the PKI directory are included."""
    mounts = {paths.PKI: paths.PKI, **{mount.path: mount.host_path for mount in _mounts(settings)}}
    values = {drift.flag_name(setting): setting.partition("=")[2] for setting in settings}
    return {
        flag: to_host_path(value, mounts)
        for flag, value in values.items()
        if flag == "config" or (FILE_FLAG.fullmatch(flag) and flag != "tls-sni-cert-key")  # that one is a list
        if value.startswith("/") and any(is_inside(value, directory) for directory in mounts)
    }


def missing(disk: Disk, components: Mapping[str, Sequence[str]]) -> list[str]:
    """The missing files that static pod flags refer to, excluding the files that kubeadm creates."""
    named = {path for name in paths.COMPONENTS for path in files_by_flag(components.get(name, ())).values()}
    return sorted(path for path in named.difference(paths.ALL_FILES) if not disk.exists(path))


def _mounts(settings: Sequence[str]) -> list[drift.Mount]:
    return [mount for mount in map(drift.parse_mount, settings) if mount and mount.host_path]


def reload_flag(path: str, settings: Sequence[str]) -> str:
    """The API server flag that refers to this file, if the file is reloaded automatically.

    Otherwise an empty string.
    """
    if any(mount.host_path == path for mount in _mounts(settings)):
        return ""  # a single-file bind mount still points to the old inode
    reloads_keys = drift.flag_value(settings, f"{ENCRYPTION_FLAG}-automatic-reload").lower() == "true"
    flags = (AUTHENTICATION_FLAG, "authorization-config", *([ENCRYPTION_FLAG] if reloads_keys else []))
    return next((flag for flag in flags if files_by_flag(settings).get(flag) == path), "")


def changes(
    desired: Sequence[File], current: Mapping[str, FileState], components: Mapping[str, Sequence[str]]
) -> dict[str, list[File]]:
    """Group the files to write by how they take effect (see PARTS). `components` has the running pods' settings."""
    by_part: dict[str, list[File]] = {part: [] for part in PARTS}
    for file in desired:
        state = current.get(file["path"], FileState())
        target = _state(file, fingerprint(file["path"], file["content"]))
        if state != target:
            by_part[_part(file["path"], state, target, components)].append(file)
    if by_part[RESTART[paths.API_SERVER]]:
        by_part[RESTART[paths.API_SERVER]] += by_part.pop(RELOAD)
    return {part: files for part, files in by_part.items() if files}


def _part(path: str, state: FileState, target: FileState, components: Mapping[str, Sequence[str]]) -> str:
    # The index is updated after a change is verified, so a file that differs from it may not be in effect yet.
    if state.fingerprint == target.fingerprint and state.recorded in ("", target.fingerprint):
        return WRITE
    if reload_flag(path, components.get(paths.API_SERVER, ())) and state.anonymous == target.anonymous:
        return RELOAD
    # A file that several components read is assigned to the first. Applying that change restarts the others too.
    return next((RESTART[name] for name in readers(path, components, is_new=not state.fingerprint)), WRITE)


def readers(path: str, components: Mapping[str, Sequence[str]], is_new: bool = False) -> list[str]:
    """The components that read a file, which are those with a flag that refers to it.

    If there are none and the file already exists, return those that mount it, because another file may refer to it.
    """
    settings = {name: components.get(name, ()) for name in paths.COMPONENTS}
    naming = [name for name in settings if path in files_by_flag(settings[name]).values()]
    mounting = [name for name in settings if any(is_inside(path, mount.host_path) for mount in _mounts(settings[name]))]
    return naming if naming or is_new else mounting


def describe(disk: Disk, file: File) -> list[str]:
    """The diff of a file, without the content of a secret one."""
    title = f"+ {file['path']} (mode {file['mode']})"
    if file["secret"]:
        return [f"{title}; the content is secret"]
    current = read(disk, file["path"])
    before = current["content"].encode(errors="replace").decode() if current else ""
    lines = difflib.unified_diff(before.splitlines(), file["content"].splitlines(), lineterm="", n=2)
    return [title, *(f"  {line}" for line in list(lines)[2:])]


def write(disk: Disk, file: File) -> None:
    """Replace a file atomically."""
    content = file["content"].encode(errors="surrogateescape")
    try:
        host_files.replace(disk.path(file["path"]), content, lambda new: os.chmod(new, int(file["mode"], 8)))
    except OSError as error:
        fix = "make the file system writable or free some space, and run again"
        raise QuorumError("E2578", f"{file['path']} cannot be written: {error.strerror}", fix) from error


def record(disk: Disk, files: Iterable[File]) -> None:
    """Add files to the index."""
    entries = {**index(disk), **{file["path"]: fingerprint(file["path"], file["content"]) for file in files}}
    write(disk, File(path=paths.FILE_INDEX, content=json.dumps(entries, indent=1) + "\n", mode="0600", secret=True))


def remove_all(disk: Disk, check_mode: bool) -> list[str]:
    """Remove the generated files and those in the index, for a reset. Returns their paths."""
    found = [path for path in (*index(disk), paths.MANAGED_FILES) if disk.exists(path)]
    for path in () if check_mode else found:
        if path == paths.MANAGED_FILES:
            disk.clear(path)
        else:
            disk.remove(path)
            disk.remove_if_empty(os.path.dirname(path))
    return found
