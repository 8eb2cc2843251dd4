# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""etcd's data directory: whether etcd may use a directory, which files in it are etcd's, and whether it is in use.

A directory that contains unrelated files is refused, because it will be made accessible only to the etcd user. A reset
removes only the files of etcd and of this collection, because other files may have been added later.
"""

from __future__ import annotations

import fcntl
import fnmatch
import os
import posixpath
import pwd
import re
import shlex
import shutil
import stat
import tempfile
import time
from collections.abc import Iterable
from typing import TypedDict

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import ETCD_DATA, EXTERNAL_ETCD, KUBEADM_COPY_PREFIX
from .._host import files as host_files
from .._host.runtime import CONTAINERD

MEMBER = "member"
OLD_DATA_PREFIX = "member.before-"
"""Prefix of the directories in which a restore or a rejoin keeps the old data."""
SCRATCH = ".restore-"
"""Prefix of the temporary directories of a restore."""
ENVIRONMENT = f"{EXTERNAL_ETCD}/etcd.env"
"""The environment file of an external etcd member."""

_DATA_DIRECTORY = re.compile(r'^ETCD_DATA_DIR="(.+)"$', re.MULTILINE)
_PEER_ADDRESS = re.compile(r'^ETCD_INITIAL_ADVERTISE_PEER_URLS="https://\[?([0-9a-fA-F.:]+?)\]?:\d+"$', re.MULTILINE)
_MANAGED_PATTERNS = (MEMBER, f"{OLD_DATA_PREFIX}*", f"{SCRATCH}*", f"{KUBEADM_COPY_PREFIX}*")
_LOST_AND_FOUND = "lost+found"

# System and Kubernetes directories, including everything below them. The etcd unit's sandbox hides some of them.
_SYSTEM_TREES = (
    *("/bin", "/boot", "/dev", "/etc", "/home", "/lib", "/lib32", "/lib64", "/libx32", "/proc", "/root", "/run"),
    *("/sbin", "/sys", "/tmp", "/usr", "/var/run", "/var/tmp"),  # noqa: S108 - listed only to be rejected
    *("/var/lib/cni", CONTAINERD.data_directory, "/var/lib/kube-proxy", "/var/lib/kubelet", "/var/log/containers"),
    "/var/log/pods",
)
# Shared directories. etcd may have its own directory below them.
_SHARED_DIRECTORIES = (
    *("/", "/var", "/var/backups", "/var/cache", "/var/lib", "/var/local", "/var/lock", "/var/log", "/var/mail"),
    *("/var/opt", "/var/spool"),
)
# etcd may use one of these directories only if a disk is mounted on it.
_MOUNT_POINTS = ("/media", "/mnt", "/opt", "/srv")


class DataFacts(TypedDict):
    """Whether this host's member has data, and the size in MiB of each copy of earlier data, by path."""

    has_data: bool
    copies: dict[str, int]


class ExternalMember(TypedDict):
    """The address at which a member's peers know it, and its data directory."""

    address: str
    directory: str


def normalize(path: str) -> str:
    """An absolute path without repeated or trailing slashes."""
    return posixpath.normpath("/" + path.lstrip("/"))


def is_inside(path: str, directory: str) -> bool:
    """Whether a path is the directory or is below it."""
    inner, outer = normalize(path), normalize(directory)
    return inner == outer or inner.startswith(outer.rstrip("/") + "/")


def is_system_directory(path: str) -> bool:
    """Whether this is a system directory, which cannot be a data directory on any host."""
    return normalize(path) in _SHARED_DIRECTORIES or any(is_inside(path, tree) for tree in _SYSTEM_TREES)


def managed_entries(names: Iterable[str]) -> list[str]:
    """The names in a data directory that belong to etcd or to this collection."""
    return [name for name in names if any(fnmatch.fnmatchcase(name, pattern) for pattern in _MANAGED_PATTERNS)]


def managed_entry_of(path: str, directory: str) -> str:
    """The entry of the data directory that contains this path, if `managed_entries` accepts it. Otherwise ""."""
    root = normalize(directory)
    name = posixpath.relpath(normalize(path), root).partition("/")[0]
    return posixpath.join(root, name) if managed_entries([name]) else ""


def is_owned_by(directory: str, uid: int | None) -> bool:
    """Whether the directory exists, is owned by this user and has mode 0700."""
    try:
        info = os.stat(directory)
    except FileNotFoundError:
        return False
    return (info.st_uid, stat.S_IMODE(info.st_mode)) == (uid, 0o700)


def create_for(directory: str, owner: str) -> None:
    """Create the directory if necessary, with this owner and mode 0700. Raises QuorumError if it has other files."""
    user = pwd.getpwnam(owner)
    if is_owned_by(directory, user.pw_uid):
        return
    require_dedicated(directory)
    host_files.make_directory(directory)  # the owner needs access to its parent directories
    os.chown(directory, user.pw_uid, user.pw_gid)
    os.chmod(directory, 0o700)


def require_dedicated(directory: str) -> None:
    """Raise QuorumError unless this directory can be dedicated to etcd. It need not exist yet."""
    real_path = os.path.realpath(directory)  # it may be a link
    label = directory if real_path == normalize(directory) else f"{directory} (resolves to {real_path})"
    if is_system_directory(real_path) or (real_path in _MOUNT_POINTS and not os.path.ismount(real_path)):
        _raise_not_dedicated(f"{label} is a system directory")
    names = sorted(os.listdir(real_path)) if os.path.isdir(real_path) else []
    unmanaged = [name for name in names if name not in (*managed_entries(names), _LOST_AND_FOUND)]
    if unmanaged:
        _raise_not_dedicated(
            f"{label} contains non-etcd files: {', '.join(unmanaged[:3])}{' ...' if unmanaged[3:] else ''}"
        )


def require_not_in_use(directory: str) -> None:
    """Raise QuorumError while an etcd process uses the data, on the host or in a container.

    A running etcd holds an exclusive lock on its database (flock(2), in bbolt).
    """
    path = os.path.join(directory, MEMBER, "snap", "db")
    try:
        descriptor = os.open(path, os.O_RDONLY)
    except (FileNotFoundError, NotADirectoryError):
        return
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError as error:
        fix = f"stop it (fuser -v {shlex.quote(path)} shows the process), then run again"
        raise QuorumError("E2318", f"an etcd process is still using the data in {directory}", fix) from error
    finally:
        os.close(descriptor)


def new_backup_directory(directory: str) -> str:
    """Create a uniquely named, empty directory to which the old data can be renamed."""
    return tempfile.mkdtemp(prefix=f"{OLD_DATA_PREFIX}{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-", dir=directory)


def set_aside(disk: Disk, directory: str) -> str:
    """Rename the data of a stopped member, so that a new one can start. Return its new path, "" if there was none."""
    member = posixpath.join(directory, MEMBER)
    mounted = disk.mounted_below(member)
    if mounted:
        raise QuorumError(
            "E2117", f"{mounted[0]} is a mount point inside the etcd data directory", "unmount it, then run again"
        )
    if not any(files for _path, _directories, files in os.walk(disk.path(member))):
        disk.clear(member)
        return ""
    try:
        copy = new_backup_directory(disk.path(directory))
        if disk.is_mount_or_link(member):
            # Move wal first, so that the member counts as having no data even if this is interrupted.
            for name in reversed(disk.names(member)):
                shutil.move(disk.path(f"{member}/{name}"), copy)
        else:
            os.rename(disk.path(member), copy)
    except OSError as error:
        fix = "free up space on that file system or move the data yourself, then run again"
        raise QuorumError("E2126", f"etcd's data in {member} cannot be renamed: {error}", fix) from error
    return posixpath.join(directory, os.path.basename(copy))


def of_host(disk: Disk) -> str:
    """The data directory of this host's member, stacked or external."""
    external = _DATA_DIRECTORY.search(disk.read(ENVIRONMENT))
    return normalize(external[1]) if external else ETCD_DATA


def external_member(disk: Disk, unmounted: Iterable[str]) -> ExternalMember | None:
    """This host's external member. None if it has no data, unless its disk is only not mounted."""
    found, directory = _PEER_ADDRESS.search(disk.read(ENVIRONMENT)), of_host(disk)
    if found and (disk.names(f"{directory}/{MEMBER}") or any(is_inside(directory, one) for one in unmounted)):
        return ExternalMember(address=found[1], directory=directory)
    return None


def facts(disk: Disk) -> DataFacts:
    """Inspect the data directory of this host's member, stacked or external."""
    directory = of_host(disk)
    copies = [f"{directory}/{name}" for name in disk.names(directory) if name.startswith(OLD_DATA_PREFIX)]
    return {
        "has_data": disk.size(f"{directory}/{MEMBER}") > 0,
        "copies": {path: disk.size(path) >> 20 for path in copies},
    }


def _raise_not_dedicated(problem: str) -> None:
    fix = "set kube_etcd_data_directory to a directory that only etcd uses, such as /data/etcd"
    raise QuorumError("E2317", f"the etcd data directory {problem}", fix)
