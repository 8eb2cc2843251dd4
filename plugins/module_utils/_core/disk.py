# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Access to a host's file system. Reading a missing or unreadable file returns an empty value instead of raising."""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
import shutil

from .errors import QuorumError

_REMOVAL_FIX = "check that the file system is writable and that the path is not immutable (lsattr), then run again"


def private_opener(path: str, flags: int) -> int:
    """An opener for ``open`` that creates files with mode 0600."""
    return os.open(path, flags, 0o600)


class Disk:
    """A file system. Methods take absolute host paths; tests set `root` to a temporary directory."""

    def __init__(self, root: str = "/") -> None:
        self._root = root

    def path(self, path: str) -> str:
        """The path with the root directory prepended."""
        return os.path.join(self._root, path.lstrip("/"))

    def resolve(self, path: str) -> str:
        """The path without symbolic links. It need not exist."""
        return os.path.join("/", os.path.realpath(self.path(path)).removeprefix(os.path.realpath(self._root)))

    def exists(self, path: str) -> bool:
        """Whether the path exists. A broken symbolic link counts."""
        return os.path.lexists(self.path(path))

    def has_content(self, path: str) -> bool:
        """Whether the file exists and is not empty. An interrupted write may leave an empty one."""
        try:
            return os.path.getsize(self.path(path)) > 0
        except OSError:
            return False

    def read(self, path: str) -> str:
        """A file's text, "" when it cannot be read."""
        try:
            with open(self.path(path), errors="replace") as stream:
                return stream.read()
        except OSError:
            return ""

    def memory_kib(self, field: str) -> int:
        """A field of /proc/meminfo, such as MemAvailable. 0 if it is missing."""
        found = re.search(rf"^{field}:\s+(\d+) kB", self.read("/proc/meminfo"), re.MULTILINE)
        return int(found[1]) if found else 0

    def tail(self, path: str, size: int = 1 << 16) -> str:
        """The last `size` bytes of a file as text, "" when it cannot be read."""
        try:
            with open(self.path(path), "rb") as stream:
                stream.seek(max(0, os.fstat(stream.fileno()).st_size - size))
                return stream.read().decode(errors="replace")
        except OSError:
            return ""

    def names(self, path: str) -> list[str]:
        """The sorted entries of a directory. Empty if it cannot be listed."""
        try:
            return sorted(os.listdir(self.path(path)))
        except OSError:
            return []

    def size(self, path: str) -> int:
        """The total size in bytes of the files below a directory. Files that disappear during the scan are skipped."""
        total = 0
        for directory, _subdirectories, names in os.walk(self.path(path)):
            for name in names:
                with contextlib.suppress(OSError):
                    total += os.lstat(os.path.join(directory, name)).st_size
        return total

    def modified(self, path: str) -> float:
        """A file's modification time in epoch seconds, 0.0 if it does not exist."""
        try:
            return os.path.getmtime(self.path(path))
        except OSError:
            return 0.0

    def mount_points(self) -> list[str]:
        """The mount points in /proc/self/mounts, which escapes a space as \\040."""
        lines = [line.split() for line in self.read("/proc/self/mounts").splitlines()]
        return [words[1].replace("\\040", " ") for words in lines if len(words) > 1]

    def mounted_below(self, path: str, prefix: str = "") -> list[str]:
        """Mount points below a directory (or its link target), limited to entries whose name starts with `prefix`."""
        parents = {path.rstrip("/"), os.path.realpath(self.path(path))}
        return [point for point in self.mount_points() if any(point.startswith(f"{base}/{prefix}") for base in parents)]

    def is_mount_or_link(self, path: str) -> bool:
        """Whether a directory is a mount point or a symbolic link. Such a directory can be emptied, but not removed."""
        real_path = self.path(path)
        return os.path.isdir(real_path) and (os.path.islink(real_path) or path in self.mount_points())

    def remove(self, path: str) -> None:
        """Remove a file or a symbolic link, if it exists."""
        with contextlib.suppress(FileNotFoundError):
            os.remove(self.path(path))

    def remove_if_empty(self, directory: str) -> None:
        with contextlib.suppress(OSError):
            os.rmdir(self.path(directory))

    def empty(self, directory: str, prefix: str = "") -> None:
        """Remove the entries of a directory, or only those that start with `prefix`. Raises QuorumError on failure.

        Nothing is removed while a file system is mounted in it: that disk may hold unrelated data.
        """
        mounted = self.mounted_below(directory, prefix)
        if mounted:
            fix = f"unmount {mounted[0]}, then run again"
            raise QuorumError("E2117", f"{directory} cannot be emptied because {mounted[0]} is a mount point", fix)
        path = self.path(directory)
        try:
            names = [name for name in os.listdir(path) if name.startswith(prefix)]
        except FileNotFoundError:
            return
        except OSError as error:
            raise QuorumError("E2117", f"{path} cannot be emptied: {error.strerror}", _REMOVAL_FIX) from error
        for name in names:
            path = os.path.join(self.path(directory), name)
            try:
                if os.path.isdir(path) and not os.path.islink(path):
                    shutil.rmtree(path)
                else:
                    os.remove(path)
            except FileNotFoundError:
                continue
            except OSError as error:
                raise QuorumError("E2117", f"{path} cannot be removed: {error.strerror}", _REMOVAL_FIX) from error

    def clear(self, path: str) -> None:
        """Remove a file, a link (not its target), or a directory with its content. A mount point itself stays."""
        if os.path.islink(self.path(path)) or not os.path.isdir(self.path(path)):
            self.remove(path)
            return
        self.empty(path)
        if self.is_mount_or_link(path):
            return
        try:
            os.rmdir(self.path(path))
        except OSError as error:
            raise QuorumError("E2117", f"{path} cannot be removed: {error.strerror}", _REMOVAL_FIX) from error


def sha256_of(path: str | os.PathLike[str]) -> str:
    """The SHA-256 of a file of any size, in hexadecimal."""
    digest = hashlib.sha256()
    with open(path, "rb") as stream:
        while chunk := stream.read(1 << 20):
            digest.update(chunk)
    return digest.hexdigest()
