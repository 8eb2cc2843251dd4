# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tar archives that openssl encrypts with a passphrase.

openssl reads the passphrase from standard input, never from an argument. An HMAC-SHA256 of the ciphertext detects a
wrong passphrase or a modified archive before anything is decrypted (encrypt-then-MAC).
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import io
import json
import os
import secrets
import tarfile
from collections.abc import Iterator, Mapping, Sequence

from .._core import progress
from .._core.disk import private_opener
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.temporary import private_directory
from .._host import files as host_files

# OWASP's recommendation for PBKDF2 with HMAC-SHA256 (Password Storage Cheat Sheet, 2023).
ITERATIONS = 600_000
FORMAT = "quorum.kubernetes sealed 1"
CIPHER = ("enc", "-aes-256-cbc", "-pbkdf2", "-iter", str(ITERATIONS), "-md", "sha256", "-pass", "stdin")
MINIMUM_LENGTH = 12
FILE_SECONDS = 3600.0


def validate_passphrase(passphrase: str) -> None:
    """Raise QuorumError if the passphrase is too short or contains a line break."""
    if len(passphrase) < MINIMUM_LENGTH or "\n" in passphrase:
        raise QuorumError(
            "E2350",
            f"the backup passphrase must be one line of at least {MINIMUM_LENGTH} characters",
            "set kube_backup_passphrase with ansible-vault, or KUBE_BACKUP_PASSPHRASE in the environment",
        )


def pack(paths: Sequence[str], texts: Mapping[str, str] | None = None, emptied: Sequence[str] = ()) -> bytes:
    """A tar archive of the paths that exist, plus `texts` as files with these names.

    Symlinks are followed, because they would dangle on a new host. The directories in `emptied` lose their content.
    """
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", dereference=True) as archive:
        for path in filter(os.path.exists, _walk(paths, emptied)):
            archive.add(path, path.lstrip("/"), recursive=False)
    return with_texts(buffer.getvalue(), texts or {})


def dangling_symlinks(paths: Sequence[str]) -> list[str]:
    """The symlinks that `pack` skips."""
    return [path for path in _walk(paths, ()) if os.path.islink(path) and not os.path.exists(path)]


def _walk(paths: Sequence[str], emptied: Sequence[str]) -> Iterator[str]:
    for path in paths:
        yield path
        if os.path.isdir(path) and path not in emptied:
            yield from _walk([os.path.join(path, name) for name in sorted(os.listdir(path))], emptied)


def with_texts(content: bytes, texts: Mapping[str, str]) -> bytes:
    """A copy of an archive in which these files are added or replaced."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=io.BytesIO(content)) as original, tarfile.open(fileobj=buffer, mode="w") as archive:
        for member in original:
            if member.name not in texts:
                archive.addfile(member, original.extractfile(member))
        for name, text in texts.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(text.encode()), 0o600
            archive.addfile(entry, io.BytesIO(text.encode()))
    return buffer.getvalue()


def owned_by_root(content: bytes) -> bytes:
    """A copy of an archive in which root owns every entry."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=io.BytesIO(content)) as original, tarfile.open(fileobj=buffer, mode="w") as archive:
        for member in original:
            member.uid, member.gid, member.uname, member.gname, member.pax_headers = 0, 0, "root", "root", {}
            archive.addfile(member, original.extractfile(member))
    return buffer.getvalue()


def names(content: bytes) -> list[str]:
    """The names in an archive."""
    with tarfile.open(fileobj=io.BytesIO(content), mode="r") as archive:
        return archive.getnames()


def files(content: bytes) -> dict[str, bytes]:
    """The content of each regular file in an archive, by its name."""
    with tarfile.open(fileobj=io.BytesIO(content), mode="r") as archive:
        opened = ((member.name, archive.extractfile(member)) for member in archive.getmembers() if member.isfile())
        return {name: file.read() for name, file in opened if file}


def read_text(content: bytes, name: str) -> str:
    """The content of one file in an archive, or "" if it is missing."""
    return files(content).get(name, b"").decode()


def unpack(content: bytes, below: str, root: str = "/", without: Sequence[str] = ()) -> list[str]:
    """Extract the files under ``below`` with their modes and owners, except those in ``without``.

    Returns their sorted paths. Extracts nothing if an entry is neither a file nor a directory, or has .. in its path.
    """
    prefix = below.strip("/")
    with tarfile.open(fileobj=io.BytesIO(content), mode="r") as archive:
        members = [m for m in archive.getmembers() if m.name == prefix or m.name.startswith(prefix + "/")]
        members = [member for member in members if f"/{member.name}" not in without]
        for member in members:
            if ".." in member.name.split("/") or not (member.isfile() or member.isdir()):
                raise QuorumError(
                    "E2352",
                    f"the encrypted archive contains an unsafe entry: {member.name}",
                    "do not restore this backup; use one from a trusted source",
                )
        for member in members:
            _write(archive, member, os.path.join(root, member.name))
    return sorted(os.path.join(root, member.name) for member in members if member.isfile())


def _write(archive: tarfile.TarFile, member: tarfile.TarInfo, path: str) -> None:
    def set_attributes(target: str) -> None:
        os.chown(target, member.uid, member.gid)
        os.chmod(target, member.mode & 0o7777)

    if member.isdir():
        host_files.make_directory(path)
        set_attributes(path)
    else:  # atomically, because the next restore keeps a CA key that exists
        content = archive.extractfile(member)
        host_files.replace(os.path.realpath(path), content.read() if content else b"", set_attributes)


def seal(runner: Runner, content: bytes, passphrase: str) -> str:
    """Encrypt and authenticate; returns JSON text."""
    validate_passphrase(passphrase)
    data = _openssl(runner, content, passphrase, "-salt")
    salt = secrets.token_bytes(16)
    sealed = {"format": FORMAT, "salt": _b64(salt), "mac": _b64(_mac(passphrase, salt, data)), "data": _b64(data)}
    return json.dumps(sealed, indent=1) + "\n"


def unseal(runner: Runner, text: str, passphrase: str) -> bytes:
    """Verify and decrypt. Raises QuorumError if the passphrase is wrong or the text was modified."""
    validate_passphrase(passphrase)
    try:
        sealed = json.loads(text)
        salt, mac, data = (base64.b64decode(sealed[name], validate=True) for name in ("salt", "mac", "data"))
        is_known_format = sealed["format"] == FORMAT
    except (ValueError, KeyError, TypeError) as error:
        raise QuorumError("E2351", "the encrypted part of the backup is corrupt", "use another backup") from error
    if not is_known_format or not hmac.compare_digest(mac, _mac(passphrase, salt, data)):
        raise QuorumError(
            "E2351",
            "the passphrase is wrong, or the encrypted part of the backup was modified",
            "check kube_backup_passphrase, or kube_backup_repository_password for a backup from the repository",
        )
    return _openssl(runner, data, passphrase, "-d")


def encrypt_file(runner: Runner, source: str, target: str, passphrase: str) -> None:
    """Encrypt a file of any size in constant memory. To authenticate it, put its digest into a sealed archive."""
    progress.report("Encrypting the snapshot")
    _convert(runner, source, target, passphrase, "-salt", FILE_SECONDS)


def decrypt_file(runner: Runner, source: str, target: str, passphrase: str) -> None:
    """Decrypt a file from `encrypt_file`. The caller must have verified its digest."""
    progress.report("Decrypting the snapshot")
    _convert(runner, source, target, passphrase, "-d", FILE_SECONDS)


def _convert(runner: Runner, source: str, target: str, passphrase: str, direction: str, timeout: float) -> None:
    os.close(private_opener(target, os.O_CREAT | os.O_WRONLY))
    argv = ["openssl", *CIPHER, direction, "-in", source, "-out", target]
    result = runner.run(argv, passphrase + "\n", None, timeout)
    if not result.ok:
        raise QuorumError(
            "E2351",
            f"openssl could not encrypt or decrypt the backup: {result.reason()}",
            "resolve the error that openssl reports, then run again",
        )


def _mac(passphrase: str, salt: bytes, data: bytes) -> bytes:
    key = hashlib.pbkdf2_hmac("sha256", passphrase.encode(), salt, ITERATIONS)
    return hmac.new(key, data, hashlib.sha256).digest()


def _openssl(runner: Runner, content: bytes, passphrase: str, direction: str) -> bytes:
    """Run openssl on temporary files in memory that only this user can read."""
    with private_directory() as directory:
        source, target = os.path.join(directory, "in"), os.path.join(directory, "out")
        with open(source, "wb", opener=private_opener) as file:
            file.write(content)
        _convert(runner, source, target, passphrase, direction, 120)
        with open(target, "rb") as file:
            return file.read()


def _b64(data: bytes) -> str:
    return base64.b64encode(data).decode()
