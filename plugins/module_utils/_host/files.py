# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads files on a host, compares them with their desired state, and writes them atomically."""

from __future__ import annotations

import contextlib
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

from .._core.errors import QuorumError

HIDDEN = "(hidden)"
CREDENTIAL_KEYS = "password|passwd|passphrase|secret|token|authorization|api.?key|access.?key"
"""A key that ends with one of these words holds a credential, and so does the key `auth`."""

_URL_USERINFO = re.compile(r"(?<=://)[^/\s]+(?=@)")
# Credentials in containerd's configuration, also when a log line quotes the file with escaped newlines.
_CREDENTIAL = re.compile(
    rf"""((?:{CREDENTIAL_KEYS}|\bauth)["']?[ \t]*=[ \t]*)"""
    r"""(?:\[[^\]]*\]|"{3}[\s\S]*?"{3}|(?:(?!\\n).)+)""",
    re.IGNORECASE,
)
_JSON_CREDENTIAL = re.compile(rf'((?:{CREDENTIAL_KEYS}|"auth)"\s*:\s*")(?:[^"\\]|\\.)+', re.IGNORECASE)
_PRIVATE_KEY = re.compile(r"(-----BEGIN [A-Z ]*PRIVATE KEY-----).*?(?=-----END |\Z)", re.DOTALL)


@dataclass(frozen=True)
class DesiredFile:
    """The desired state of a text file. `validate` is a command that checks it, with ``%s`` for its path."""

    path: str
    content: str
    mode: int = 0o644
    owner: str = "root"
    group: str = "root"
    validate: Sequence[str] = ()


@dataclass(frozen=True)
class CurrentFile:
    """The current state of a file. `content` is None if it does not exist."""

    path: str
    content: str | None = None
    mode: int = 0
    owner: str = ""
    group: str = ""

    def edited(self, content: str) -> DesiredFile:
        """This file with new content, keeping its owner and mode."""
        return DesiredFile(self.path, content, self.mode, self.owner, self.group)


def redact(text: str) -> str:
    """Mask the user information in URLs, registry credentials and private keys."""
    text = _JSON_CREDENTIAL.sub(r"\1********", _PRIVATE_KEY.sub(r"\1********", text))
    return _CREDENTIAL.sub(r"\1********", _URL_USERINFO.sub("********", text))


def differs(desired: DesiredFile, current: CurrentFile) -> bool:
    """Whether the content, owner, group or mode has to change."""
    return current != CurrentFile(current.path, desired.content, desired.mode, desired.owner, desired.group)


def diff_of(desired: DesiredFile, current: CurrentFile) -> dict[str, str]:
    """Ansible's diff for a file that changes. Redacted here, because no_log cannot mask the old credentials."""
    before, after = redact(current.content or ""), redact(desired.content)
    if desired.content == current.content:
        before = f"owner {current.owner}:{current.group}, mode {current.mode:04o}\n"
        after = f"owner {desired.owner}:{desired.group}, mode {desired.mode:04o}\n"
    return {"before_header": current.path, "after_header": desired.path, "before": before, "after": after}


def read(path: str) -> CurrentFile:
    """The file at `path`. Raises QuorumError if it is not a regular file."""
    try:
        info = os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return CurrentFile(path)
    if not stat.S_ISREG(info.st_mode):
        raise QuorumError("E2401", f"{path} is not a regular file", "move or remove it, then run again")
    with open(path, encoding="utf-8", errors="replace") as stream:
        content = stream.read()
    mode = stat.S_IMODE(info.st_mode)
    return CurrentFile(
        path, content, mode, _name_or_id(pwd.getpwuid, info.st_uid), _name_or_id(grp.getgrgid, info.st_gid)
    )


def has_unmanaged_config(content: str, pattern: str) -> bool:
    """Whether a line begins with `pattern`, a regular expression for lines that this collection never writes."""
    return bool(re.search(f"^(?:{pattern})", content, re.MULTILINE))


def leftovers(pattern: str, first_line: str, desired: Collection[str]) -> list[str]:
    """The files that match the glob and start with this line, except the `desired` ones."""
    found = (path for path in sorted(glob.glob(pattern)) if path not in desired and os.path.isfile(path))
    return [path for path in found if (read(path).content or "").splitlines()[:1] == [first_line]]


def put(desired: DesiredFile, current: CurrentFile) -> None:
    """Bring the file to its desired state."""
    if desired.content != current.content:
        replace(desired.path, desired.content.encode(), lambda new: _set_attributes(new, desired))
    else:
        _set_attributes(desired.path, desired)


def remove(path: str) -> None:
    """Remove a file, and its registry directory if now empty: an empty one would disable the default mirrors."""
    os.unlink(path)
    directory = os.path.dirname(path)
    if os.path.dirname(directory).endswith("/certs.d"):
        with contextlib.suppress(OSError):
            os.rmdir(directory)


def make_directory(path: str) -> None:
    """Create a directory and its parents with mode 0755.

    The umask is overridden: on a hardened host it would prevent the etcd user from reading its certificates.
    """
    umask = os.umask(0o022)
    try:
        os.makedirs(path, exist_ok=True)
    finally:
        os.umask(umask)


def replace(path: str, content: bytes, set_attributes: Callable[[str], None]) -> None:
    """Replace a file atomically. `set_attributes` is called with the temporary file before it is renamed."""
    directory = os.path.dirname(path)
    make_directory(directory)
    handle, temporary = tempfile.mkstemp(prefix=f".{os.path.basename(path)}.", dir=directory)
    try:
        with os.fdopen(handle, "wb") as stream:
            stream.write(content)
            stream.flush()
            os.fsync(stream.fileno())
        set_attributes(temporary)
        os.replace(temporary, path)
    except BaseException:
        os.unlink(temporary)
        raise


def _set_attributes(path: str, desired: DesiredFile) -> None:
    try:
        shutil.chown(path, desired.owner, desired.group)
    except LookupError as error:
        raise QuorumError(
            "E2402",
            f"the owner of {desired.path} does not exist on this host: {error}",
            "create the user or group, or choose an existing one",
        ) from error
    os.chmod(path, desired.mode)


def _name_or_id(find: Callable[[int], tuple[object, ...]], number: int) -> str:
    """The name of a user or group, or its number if it has none."""
    try:
        return str(find(number)[0])
    except KeyError:
        return str(number)
