# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""etcd's data directory: whether etcd may use a directory, which files in it are etcd's, and whether it is in use.

The directory belongs only to the user etcd, and a reset empties it. So a directory with other files is refused. A reset
removes only files of etcd and of this collection, because others may have been added later.
"""

from __future__ import annotations

import fcntl
import fnmatch
import os
import posixpath
import pwd
import re
import shutil
import stat
import tempfile
import time
from collections.abc import Iterable

from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.paths import ETCD_DATA
from ..host import files as host_files
from . import kubeadm_copies

MEMBER = "member"
KEPT = "member.before-"
"""Prefix of the directories in which a restore or a rejoin keeps the old data."""
SCRATCH = ".restore-"
"""Prefix of the directories in which a restore works."""
ENVIRONMENT = "/etc/etcd/etcd.env"
"""The settings of an external etcd member."""

_DATA_DIRECTORY = re.compile(r'^ETCD_DATA_DIR="(.+)"$', re.MULTILINE)
_OWN = (MEMBER, f"{KEPT}*", f"{SCRATCH}*", f"{kubeadm_copies.PREFIX}*")
_OF_THE_FILE_SYSTEM = "lost+found"

# Directories of the system and of Kubernetes, with everything below them. etcd's service cannot see some of them.
_CLOSED = (
    *("/bin", "/boot", "/dev", "/etc", "/home", "/lib", "/lib32", "/lib64", "/libx32", "/proc", "/root", "/run"),
    *("/sbin", "/sys", "/tmp", "/usr", "/var/run", "/var/tmp"),  # noqa: S108 - they are refused
    *("/var/lib/cni", "/var/lib/containerd", "/var/lib/kube-proxy", "/var/lib/kubelet", "/var/log/containers"),
    "/var/log/pods",
)
# Shared directories. etcd may have its own directory below them.
_SHARED = (
    *("/", "/var", "/var/backups", "/var/cache", "/var/lib", "/var/local", "/var/lock", "/var/log", "/var/mail"),
    *("/var/opt", "/var/spool"),
)
# These are shared too, unless a disk is mounted there. Only the host knows that.
_MOUNT_POINTS = ("/media", "/mnt", "/opt", "/srv")


def normal(path: str) -> str:
    """An absolute path without double slashes and without a slash at the end."""
    return posixpath.normpath("/" + path.lstrip("/"))


def is_inside(path: str, directory: str) -> bool:
    """Whether a path is the directory or lies below it."""
    inner, outer = normal(path), normal(directory)
    return inner == outer or inner.startswith(outer.rstrip("/") + "/")


def is_others(path: str) -> bool:
    """Whether etcd can never have this directory, on any host."""
    return normal(path) in _SHARED or any(is_inside(path, closed) for closed in _CLOSED)


def own(names: Iterable[str]) -> list[str]:
    """The names in a data directory that belong to etcd or to this collection."""
    return [name for name in names if any(fnmatch.fnmatchcase(name, pattern) for pattern in _OWN)]


def own_part(path: str, directory: str) -> str:
    """The entry of the data directory, made by etcd or this collection, that contains this path. "" for other paths."""
    place = normal(directory)
    name = posixpath.relpath(normal(path), place).split("/")[0]
    return posixpath.join(place, name) if own([name]) else ""


def is_given(directory: str, uid: int | None) -> bool:
    """Whether the directory exists and belongs only to this user."""
    try:
        seen = os.stat(directory)
    except FileNotFoundError:
        return False
    return (seen.st_uid, stat.S_IMODE(seen.st_mode)) == (uid, 0o700)


def give(directory: str, owner: str) -> None:
    """Give the directory to this user alone. Raises QuorumError if it has other files."""
    user = pwd.getpwnam(owner)
    if is_given(directory, user.pw_uid):
        return
    refuse_others(directory)
    host_files.make_directory(directory)  # the user must be able to reach it
    os.chown(directory, user.pw_uid, user.pw_gid)
    os.chmod(directory, 0o700)


def refuse_others(directory: str) -> None:
    """Raise QuorumError unless etcd may have this directory for itself. It need not exist yet."""
    real = os.path.realpath(directory)  # it may be a link
    where = directory if real == normal(directory) else f"{directory}, which is {real},"
    if is_others(real) or (real in _MOUNT_POINTS and not os.path.ismount(real)):
        _refuse(f"{where} is a directory of the system")
    names = sorted(os.listdir(real)) if os.path.isdir(real) else []
    foreign = [name for name in names if name not in (*own(names), _OF_THE_FILE_SYSTEM)]
    if foreign:
        _refuse(f"{where} has files that are not etcd's: {', '.join(foreign[:3])}{' ...' if foreign[3:] else ''}")


def refuse_in_use(directory: str) -> None:
    """Raise QuorumError while an etcd uses the data, on the host or in a container.

    A running etcd has an exclusive lock on its database (flock(2), in bbolt).
    """
    path = os.path.join(directory, MEMBER, "snap", "db")
    try:
        descriptor = os.open(path, os.O_RDONLY)
    except (FileNotFoundError, NotADirectoryError):
        return
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError as error:
        fix = f"stop it (fuser -v {path} names it), then run again"
        raise QuorumError("E2318", f"an etcd still runs on the data in {directory}", fix) from error
    finally:
        os.close(descriptor)


def new_copy(directory: str) -> str:
    """Create the empty directory that a rename of the data replaces. Its name is unique also within one second."""
    return tempfile.mkdtemp(prefix=f"{KEPT}{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-", dir=directory)


def set_aside(disk: Disk, directory: str) -> str:
    """Rename the data of a stopped member, so that a new one can start. Return its new path, "" if there was none."""
    member = posixpath.join(directory, MEMBER)
    mounted = disk.mounted_below(member)
    if mounted:
        raise QuorumError("E2117", f"{mounted[0]} is mounted inside etcd's data", "unmount it, then run again")
    if not any(files for _path, _directories, files in os.walk(disk.path(member))):
        disk.clear(member)
        return ""
    try:
        copy = new_copy(disk.path(directory))
        if disk.is_place(member):
            # wal first: a member without it counts as having no data, also if this is interrupted.
            for name in reversed(disk.names(member)):
                shutil.move(disk.path(f"{member}/{name}"), copy)
        else:
            os.rename(disk.path(member), copy)
    except OSError as error:
        fix = "free space on that file system or move the data yourself, then run again"
        raise QuorumError("E2126", f"etcd's data in {member} cannot be renamed: {error}", fix) from error
    return posixpath.join(directory, os.path.basename(copy))


def facts(disk: Disk) -> Json:
    """`has_data`: whether this host's member has data. `copies`: MiB of each copy of earlier data, by its path."""
    external = _DATA_DIRECTORY.search(disk.read(ENVIRONMENT))
    directory = normal(external[1]) if external else ETCD_DATA
    copies = [f"{directory}/{name}" for name in disk.names(directory) if name.startswith(KEPT)]
    return {
        "has_data": disk.size(f"{directory}/{MEMBER}") > 0,
        "copies": {path: disk.size(path) >> 20 for path in copies},
    }


def _refuse(why: str) -> None:
    fix = "move other files away, or set kube_etcd_data_directory to a directory for etcd alone, such as /data/etcd"
    raise QuorumError("E2317", why, fix)
