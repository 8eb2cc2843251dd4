# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What apt and dpkg report, and what follows from it. Pure, except for `installed`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from ..core.errors import QuorumError
from ..core.runner import Result, Runner

_FORMAT = "${Package}\\t${db:Status-Abbrev}\\t${Version}\\n"

ALLOW_HELD = "--allow-change-held-packages"

HEADER = "# Ansible managed (quorum.kubernetes)"
"""The first line of a repository's file."""

EARLIER = "# There before: "
"""Start of its second line: packages that the host had before the file was first written. They are not ours."""


def sources_path(name: str) -> str:
    """Where apt looks for the repository of this name."""
    return f"/etc/apt/sources.list.d/{name}.sources"


def key_path(name: str) -> str:
    """Path of its signing key. apt trusts the key only for this repository."""
    return f"/etc/apt/keyrings/{name}.asc"


@dataclass(frozen=True)
class Repository:
    """A signed apt repository. `name` is the base of its file names. A flat one has suite ``/`` and no components."""

    name: str
    uris: Sequence[str]
    suites: Sequence[str]
    components: Sequence[str]
    key_url: str
    key_fingerprint: str

    def sources(self, earlier: Iterable[str] = ()) -> str:
        """The text of its file (deb822, see sources.list(5)). `earlier` are the packages that the host had before."""
        names = " ".join(earlier)
        lines = [
            HEADER,
            *([EARLIER + names] if names else []),
            "Types: deb",
            f"URIs: {' '.join(self.uris)}",
            f"Suites: {' '.join(self.suites)}",
        ]
        if self.components:
            lines.append(f"Components: {' '.join(self.components)}")
        return "\n".join([*lines, f"Signed-By: {key_path(self.name)}", ""])


def earlier(sources: str) -> list[str]:
    """The packages that the host had before the repository. `sources` is the text of its file."""
    return [name for line in sources.splitlines() if line.startswith(EARLIER) for name in line[len(EARLIER) :].split()]


@dataclass(frozen=True)
class Package:
    """A wanted package. `version` may end with ``*``; empty means any. `allow_downgrade`: may replace a newer one."""

    name: str
    version: str = ""
    allow_downgrade: bool = False

    @property
    def argument(self) -> str:
        """The package as apt-get wants it."""
        return f"{self.name}={self.version}" if self.version else self.name


@dataclass(frozen=True)
class Installed:
    """A package as dpkg knows it. `status` is dpkg's abbreviation, for example ``ii`` or ``hi``."""

    status: str
    version: str

    @property
    def whole(self) -> bool:
        """Whether it is completely installed."""
        return self.status[1:].strip() == "i"

    @property
    def unpacked(self) -> bool:
        """Whether any of its files may be on the host, apart from its configuration."""
        return self.status[1:2] not in ("n", "c")

    @property
    def remembered(self) -> bool:
        """Whether dpkg has at least its configuration."""
        return self.status[1:2] != "n"

    @property
    def held(self) -> bool:
        """Whether apt keeps its version."""
        return self.status.startswith("h")


def installed(runner: Runner, names: Sequence[str]) -> dict[str, Installed]:
    """What dpkg knows of these packages, by name. Packages that it has never heard of are left out."""
    argv = ["dpkg-query", "--show", f"--showformat={_FORMAT}", *names]
    # Without names it would list all packages. With an unknown name its status is 1, but it prints the others.
    text = runner.run(argv, timeout=60).stdout if names else ""
    rows = [line.split("\t") for line in text.splitlines()]
    return {row[0]: Installed(row[1], row[2].strip()) for row in rows if len(row) == 3}


def missing(wanted: Iterable[Package], installed: dict[str, Installed]) -> list[Package]:
    """The packages that are not completely installed in the wanted version."""
    return [package for package in wanted if not _satisfies(package, installed.get(package.name))]


def _satisfies(package: Package, seen: Installed | None) -> bool:
    if seen is None or not seen.whole:
        return False
    return not package.version or fnmatchcase(seen.version, package.version)


def unheld(names: Iterable[str], installed: dict[str, Installed]) -> list[str]:
    """The packages that are not held yet, including those that are not installed."""
    return [name for name in names if name not in installed or not installed[name].held]


def locks_held(result: Result) -> list[str]:
    """The lines in which a failed program says that another one holds a lock."""
    return [] if result.ok else _LOCKED.findall(result.stdout + result.stderr)


# Messages of apt 2, apt 3 and dpkg. The lines that apt prints while it waits for a lock begin differently.
_LOCKED = re.compile(
    r"^(?:E: Could not get lock|E: Unable to acquire the dpkg|dpkg: error: dpkg \w+ lock was locked).*", re.MULTILINE
)


def unfetched(result: Result) -> list[str]:
    """What ``apt-get update`` could not fetch or verify. It only warns and ends with 0, since older lists may do."""
    return [line for line in (result.stdout + result.stderr).splitlines() if line.startswith("W: Failed to fetch")]


def apt_error(what: str, result: Result, earlier_warnings: Iterable[str] = ()) -> QuorumError:
    """The error of a failed apt-get or dpkg, with a fix for its cause. An earlier warning may name the cause."""
    output = "\n".join([*earlier_warnings, result.stdout + result.stderr])
    errors = [line.strip() for line in output.splitlines() if line.startswith(_TELLING)]
    seen = f"{what} failed: {' | '.join(errors[:4]) or result.reason()}"
    for mark, fix in _FIXES:
        if mark in output:
            return QuorumError("E2416", seen, fix)
    return QuorumError("E2416", seen, "run the same command on the host to see all of its output")


_TELLING = ("E:", "dpkg: error", "W: GPG", "W: OpenPGP", "W: Failed to fetch")

_EXPIRED = (
    "the repository's signing key has expired; a run fetches a renewed key with the same fingerprint if the key URL "
    "has one: set kube_package_key_url to the Release.key of the newest Kubernetes minor (for containerd.io, "
    "kube_containerd_key_url)"
)
UNTRUSTED_CERTIFICATE = "install ca-certificates on this host, add the CA of your mirror or proxy, and check its clock"
_FOREIGN = "the repository is signed with another key: correct its address, or the URL and fingerprint of its key"

# gpgv checks signatures, or sqv since apt 3 (Debian 13). Their messages differ.
_FIXES = (
    ("EXPKEYSIG", _EXPIRED),
    ("because: Expired on", _EXPIRED),
    ("NO_PUBKEY", _FOREIGN),
    ("error message is: Missing key", _FOREIGN),
    (
        "is not considered secure",
        "the repository is signed in a way that this host no longer trusts (/usr/share/apt/default-sequoia.config): "
        "use a release that is still maintained, or a mirror with a stronger signature",
    ),
    ("remove is disabled", "remove what conflicts yourself (apt-get install --simulate shows it), if nothing needs it"),
    ("without --allow-downgrades", "a newer version is installed (dpkg-query --show PACKAGE): ask for that version"),
    ("Certificate verification failed", UNTRUSTED_CERTIFICATE),
    ("Conflicting values set for option Signed-By", "remove the other entry of this repository from /etc/apt"),
    ("No space left on device", "free disk space"),
    ("Failed to fetch", "let this host reach that address (network, DNS, proxy), or correct the address"),
    ("was not found", "choose a version that the repository has (apt-cache madison PACKAGE)"),
    ("Unable to locate package", "check the address of the package repository"),
)
