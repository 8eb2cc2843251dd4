# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd's release archives: version, URL and checksum."""

from __future__ import annotations

import os
import re
import shutil
import tarfile
from collections.abc import Sequence

from .._core import versions
from .._core.architectures import ARCHITECTURES
from .._core.errors import QuorumError
from .._core.runner import Runner

PROGRAMS: tuple[str, ...] = ("etcd", "etcdctl", "etcdutl")

# SHA-256 of the release archives of `versions.ETCD_DEFAULTS`, from etcd's release page and kubespray's list.
KNOWN_DIGESTS: dict[tuple[str, str], str] = {
    ("3.5.33", "amd64"): "5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95",
    ("3.5.33", "arm64"): "0764c5c0acef155f4bfa0487791cc5776adef66315bf16ec0653883bfd463a90",
    ("3.5.37", "amd64"): "0efac60d0d5546b1745a52856fd7d3317b1485a2b5f4abbed0f45a2d39cd8974",
    ("3.5.37", "arm64"): "36cb9db788a32623dcdd2695d2f69eed46ea308907e00d37fe057710bf841aa0",
    ("3.6.14", "amd64"): "ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5",
    ("3.6.14", "arm64"): "fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e",
    ("3.6.18", "amd64"): "3482439e0971c6f538b477356fc86825c3a792d2a8d5e67b15550b552e35f3cb",
    ("3.6.18", "arm64"): "99804bec39d07ab315e28e37c0428d6da995908d81b8a21a5cfd91b2f3a5c577",
    ("3.7.1", "amd64"): "e8cd3fa8064c98137c5dbd78b76f969417ace84efb83c481041d7a52ffdd8fb9",
    ("3.7.1", "arm64"): "d7e25e08f694b6ed7792fc7b7a891fe2c3f3d3dccfe2f3bfdb1547b0eb75b6da",
    ("3.7.3", "amd64"): "5dfa9cc3b3ce3b4b491fbcc2057d3daa166bcc6676f743fcd20f8e5760cb9775",
    ("3.7.3", "arm64"): "ce4c08f5f43d99f0d1993552ce2906829c0366077a97e5e52529337f151a29fb",
    ("3.7.5", "amd64"): "c94423a71b2fd7ce4f291968ae7d7bc76194ee16b99d2d8a83001f25f64712b4",
    ("3.7.5", "arm64"): "f213bf7cad661ff125d07dae8f9453425861a214e27946eab7d71babba20b9db",
}

DOWNLOAD_ERRORS = {"setting": "kube_etcd_archive_url", "unreachable": "E2314", "mismatch": "E2315"}

_VERSION = re.compile(r"^etcd(?:utl|ctl)? version: (\d+\.\d+\.\d+)", re.MULTILINE | re.IGNORECASE)
_DIGEST = re.compile(r"^sha256:([0-9a-f]{64})$")


def architecture(machine: str) -> str:
    """The architecture in etcd's release names for a machine type (``uname -m``)."""
    if machine not in ARCHITECTURES:
        raise QuorumError(
            "E2310",
            f"etcd has no release for the architecture {machine}",
            f"use a host with one of these architectures: {', '.join(ARCHITECTURES)}",
        )
    return ARCHITECTURES[machine]


def archive_url(pattern: str, version: str, arch: str) -> str:
    """The archive's URL: ``{version}`` and ``{arch}`` are filled in."""
    return pattern.replace("{version}", version).replace("{arch}", arch)


def expected_digest(checksum: str, version: str, arch: str) -> str:
    """The SHA-256 digest that the archive must have: the given ``sha256:HEX``, or the known one of this release."""
    match = _DIGEST.match(checksum.lower())
    if match:
        return match.group(1)
    if checksum:
        raise QuorumError(
            "E2311",
            f"the etcd archive checksum {checksum!r} is not in the form sha256:<64 hex digits>",
            "correct kube_etcd_archive_checksum",
        )
    if (version, arch) not in KNOWN_DIGESTS:
        fix = "set kube_etcd_archive_checksum to sha256:HEX, using the digest in the release's SHA256SUMS file"
        raise QuorumError("E2311", f"the checksum of etcd {version} for {arch} is unknown", fix)
    return KNOWN_DIGESTS[version, arch]


def installed_version(runner: Runner, path: str) -> str:
    """The version of etcd, etcdctl or etcdutl at this path, "" if it is missing or does not run."""
    argument = "--version" if os.path.basename(path) == "etcd" else "version"
    match = _VERSION.search(runner.run([path, argument], timeout=30).stdout)
    return match.group(1) if match else ""


def require_upgradable(installed: str, target: str) -> None:
    """Raise QuorumError if etcd cannot be upgraded from ``installed`` to ``target``."""
    old, new = versions.parse(installed), versions.parse(target)
    problem = versions.etcd_upgrade_problem(old, new) if old and new else None
    if problem:
        raise QuorumError(
            "E2312", f"etcd cannot be upgraded from {installed} to {target}: {problem}", "change kube_etcd_version"
        )


def unpack(archive: str, programs: Sequence[str], directory: str) -> None:
    """Extract the binaries ``programs`` from a release archive into ``directory``. Each is replaced atomically."""
    with tarfile.open(archive, "r:gz") as tar:
        files = {
            os.path.basename(m.name): file for m in tar.getmembers() if m.isfile() and (file := tar.extractfile(m))
        }
        missing = [name for name in programs if name not in files]
        if missing:
            raise QuorumError(
                "E2313",
                f"the etcd release archive does not contain {', '.join(missing)}",
                "set kube_etcd_archive_url to an official etcd release archive, or to a mirror of it",
            )
        for name in programs:
            path, new = os.path.join(directory, name), os.path.join(directory, f".{name}.new")
            with open(new, "wb") as target:
                shutil.copyfileobj(files[name], target)
                os.fchmod(target.fileno(), 0o755)
                target.flush()
                os.fsync(target.fileno())
            os.replace(new, path)
