# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Builds apt's sources files and parses the output of apt and dpkg. Only `installed` runs a command."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._host.tls import UNTRUSTED_CERTIFICATE
from .package_manager import HEADER, KEY_ADVICE, PREINSTALLED, Installed, Package, Repository

_QUERY_FORMAT = "${Package}\\t${db:Status-Abbrev}\\t${Version}\\n"

ALLOW_HELD = "--allow-change-held-packages"


def sources_path(name: str) -> str:
    return f"/etc/apt/sources.list.d/{name}.sources"


def key_path(name: str) -> str:
    """The signing key of a repository. apt trusts it for that repository only."""
    return f"/etc/apt/keyrings/{name}.asc"


def sources(repository: Repository, preinstalled: Sequence[str] = ()) -> str:
    """The content of a repository's sources file, in deb822 format (sources.list(5))."""
    lines = [
        HEADER,
        *([PREINSTALLED + " ".join(preinstalled)] if preinstalled else []),
        "Types: deb",
        f"URIs: {' '.join(repository.uris)}",
        f"Suites: {' '.join(repository.suites)}",
        *([f"Components: {' '.join(repository.components)}"] if repository.components else []),
        f"Signed-By: {key_path(repository.name)}",
    ]
    return "\n".join(lines) + "\n"


def argument(package: Package) -> str:
    """The package as an argument of apt-get."""
    return str(package)


def installed(runner: Runner, names: Sequence[str]) -> dict[str, Installed]:
    """Look up these packages in dpkg's database. Unknown ones are omitted."""
    argv = ["dpkg-query", "--show", f"--showformat={_QUERY_FORMAT}", *names]
    # Without names, dpkg-query would list all packages. Its exit status is ignored: an unknown name makes it 1.
    text = runner.run(argv, timeout=60).stdout if names else ""
    rows = [line.split("\t") for line in text.splitlines()]
    return {row[0]: Installed(row[1], row[2].strip()) for row in rows if len(row) == 3}


def not_held(names: Iterable[str], installed: dict[str, Installed]) -> list[str]:
    """The packages that are not held yet, including those that are not installed."""
    return [name for name in names if name not in installed or not installed[name].held]


def lock_errors(result: Result) -> list[str]:
    """The error lines of a failed command that report a lock held by another process."""
    return [] if result.ok else _LOCK_ERROR.findall(result.stdout + result.stderr)


# Messages of apt 2, apt 3 and dpkg. They do not match the lines that apt prints while it waits for a lock.
_LOCK_ERROR = re.compile(
    r"^(?:E: Could not get lock|E: Unable to acquire the dpkg|dpkg: error: dpkg \w+ lock was locked).*", re.MULTILINE
)


def fetch_warnings(result: Result) -> list[str]:
    """The warnings of ``apt-get update`` about indexes that it could not fetch or verify, despite exit status 0."""
    return [line for line in (result.stdout + result.stderr).splitlines() if line.startswith("W: Failed to fetch")]


def apt_error(command: str, result: Result, earlier_warnings: Iterable[str] = ()) -> QuorumError:
    """The error for a failed apt-get or dpkg, with a matching fix. `earlier_warnings` may show the cause."""
    output = "\n".join([*earlier_warnings, result.stdout + result.stderr])
    errors = [line.strip() for line in output.splitlines() if line.startswith(_ERROR_PREFIXES)]
    message = f"{command} failed: {' | '.join(errors[:4]) or result.reason()}"
    for symptom, fix in _FIXES:
        if symptom in output:
            return QuorumError("E2416", message, fix)
    return QuorumError("E2416", message, "run the same command on the host to see its full output")


_ERROR_PREFIXES = ("E:", "dpkg: error", "W: GPG", "W: OpenPGP", "W: Failed to fetch")

EXPIRED_KEY_FIX = (
    "add the Release.key of the newest Kubernetes minor version to your mirror, or set kube_package_key_url (for "
    "containerd.io, kube_containerd_key_url) to an extended copy of the expired key. If only the newest minor version "
    "has a new key, set kube_version to that version and kube_package_key_fingerprint to that key's. "
    "Otherwise build a bundle on Debian 13, or use a mirror that you sign yourself (docs/offline.md#signing-keys)"
)
_WRONG_KEY_FIX = f"the repository is not signed with the expected key: correct its URL, or {KEY_ADVICE}"

# gpgv checks signatures, or sqv since apt 3 (Debian 13). Their messages differ.
_FIXES = (
    ("EXPKEYSIG", EXPIRED_KEY_FIX),
    ("because: Expired on", EXPIRED_KEY_FIX),
    ("NO_PUBKEY", _WRONG_KEY_FIX),
    ("error message is: Missing key", _WRONG_KEY_FIX),
    (
        "is not considered secure",
        "the repository uses a signature algorithm that this host rejects (/usr/share/apt/default-sequoia.config): "
        "use a release that is still maintained, or a mirror with a stronger signature",
    ),
    (
        "No binding signature at time",
        "the key was extended after the index was signed: set kube_package_key_url to the repository's own Release.key",
    ),
    ("remove is disabled", "remove the conflicting package if it is unused (apt-get install --simulate shows it)"),
    ("without --allow-downgrades", "a newer version is installed (dpkg-query --show PACKAGE): use that version"),
    ("Certificate verification failed", UNTRUSTED_CERTIFICATE),
    ("Conflicting values set for option Signed-By", "remove the other entry of this repository from /etc/apt"),
    ("No space left on device", "free up disk space"),
    ("Failed to fetch", "correct the URL, or make it reachable from this host (network, DNS, proxy)"),
    ("does not have a Release file", "correct the repository's URL, or add it to your mirror"),
    ("was not found", "choose a version that the repository has (apt-cache madison PACKAGE)"),
    ("Unable to locate package", "check the URL of the package repository"),
)
