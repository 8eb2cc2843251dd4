# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Files of a host: read them, compare them with what is wanted, and write them."""

from __future__ import annotations

import glob
import grp
import os
import pwd
import re
import shutil
import stat
import tempfile
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import Any

from ..core.errors import QuorumError

_LOGIN = re.compile(r"(?<=://)[^/\s]+(?=@)")
# Credentials in containerd's configuration, also where a log has the file's text with escapes.
_CREDENTIAL = re.compile(
    r"""((?:password|token|authorization|api.?key|\bauth)["']?[ \t]*=[ \t]*)"""
    r"""(?:\[[^\]]*\]|"{3}[\s\S]*?"{3}|(?:(?!\\n).)+)""",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class WantedFile:
    """A text file as it should be. `validate` is a command that checks it; ``%s`` stands for the file."""

    path: str
    content: str
    mode: int = 0o644
    owner: str = "root"
    group: str = "root"
    validate: Sequence[str] = ()


@dataclass(frozen=True)
class SeenFile:
    """A file as it is. `content` is None if there is none."""

    path: str
    content: str | None = None
    mode: int = 0
    owner: str = ""
    group: str = ""


def without_logins(text: str) -> str:
    """The text without the names, passwords and tokens in its URLs, and without credentials of registries."""
    return _CREDENTIAL.sub(r"\1********", _LOGIN.sub("********", text))


def content_differs(wanted: WantedFile, seen: SeenFile) -> bool:
    """Whether the text has to be written."""
    return wanted.content != seen.content


def attributes_differ(wanted: WantedFile, seen: SeenFile) -> bool:
    """Whether owner, group or permissions have to be set on a file that exists."""
    return (wanted.mode, wanted.owner, wanted.group) != (seen.mode, seen.owner, seen.group)


def differs(wanted: WantedFile, seen: SeenFile) -> bool:
    """Whether the file has to change."""
    return content_differs(wanted, seen) or attributes_differ(wanted, seen)


def diff_of(wanted: WantedFile, seen: SeenFile) -> dict[str, str]:
    """The entry of Ansible's diff for a file that changes, without the logins in URLs: no_log only knows new ones."""
    before, after = without_logins(seen.content or ""), without_logins(wanted.content)
    if not content_differs(wanted, seen):
        before = f"owner {seen.owner}:{seen.group}, mode {seen.mode:04o}\n"
        after = f"owner {wanted.owner}:{wanted.group}, mode {wanted.mode:04o}\n"
    return {"before_header": seen.path, "after_header": wanted.path, "before": before, "after": after}


def read(path: str) -> SeenFile:
    """The file at `path`. Raises QuorumError if it is not a regular file."""
    try:
        info = os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return SeenFile(path)
    if not stat.S_ISREG(info.st_mode):
        raise QuorumError("E2401", f"{path} is not a regular file", "move it away and run again")
    with open(path, encoding="utf-8", errors="replace") as stream:
        content = stream.read()
    mode = stat.S_IMODE(info.st_mode)
    return SeenFile(path, content, mode, _name(pwd.getpwuid, info.st_uid), _name(grp.getgrgid, info.st_gid))


def serves_others(content: str, pattern: str) -> bool:
    """Whether a line begins with `pattern`, a regular expression for lines that this collection never writes."""
    return bool(re.search(f"^(?:{pattern})", content, re.MULTILINE))


def left(pattern: str, first_line: str, wanted: Collection[str]) -> list[str]:
    """Leftovers: files that match the shell pattern and begin with this line, but are not wanted any more."""
    found = (path for path in sorted(glob.glob(pattern)) if path not in wanted and os.path.isfile(path))
    return [path for path in found if (read(path).content or "").splitlines()[:1] == [first_line]]


def put(wanted: WantedFile, seen: SeenFile) -> None:
    """Make the file as wanted."""
    if content_differs(wanted, seen):
        replace(wanted.path, wanted.content.encode(), lambda new: _set_attributes(new, wanted))
    else:
        _set_attributes(wanted.path, wanted)


def make_directory(path: str) -> None:
    """Make a directory and its parents, which everybody may enter.

    With the umask of a hardened host, the user etcd could not reach its certificates.
    """
    umask = os.umask(0o022)
    try:
        os.makedirs(path, exist_ok=True)
    finally:
        os.umask(umask)


def replace(path: str, content: bytes, settle: Callable[[str], None]) -> None:
    """Replace a file in one step, so that readers see either the old or the new content.

    `settle` gets the path of the new file and sets its owner and mode before the file appears.
    """
    directory = os.path.dirname(path)
    make_directory(directory)
    handle, temporary = tempfile.mkstemp(prefix=f".{os.path.basename(path)}.", dir=directory)
    try:
        with os.fdopen(handle, "wb") as stream:
            stream.write(content)
            stream.flush()
            os.fsync(stream.fileno())
        settle(temporary)
        os.replace(temporary, path)
    except BaseException:
        os.unlink(temporary)
        raise


def _set_attributes(path: str, wanted: WantedFile) -> None:
    try:
        shutil.chown(path, wanted.owner, wanted.group)
    except LookupError as error:
        raise QuorumError("E2402", f"the owner of {wanted.path} does not exist on this host: {error}") from error
    os.chmod(path, wanted.mode)


def _name(find: Callable[[int], tuple[Any, ...]], number: int) -> str:
    """The name of a user or group, or its number if it has none."""
    try:
        return str(find(number)[0])
    except KeyError:
        return str(number)
