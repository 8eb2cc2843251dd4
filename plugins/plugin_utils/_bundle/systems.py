# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The systems that a bundle can be built for, and their distributions' repositories."""

import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from ...module_utils._core.errors import QuorumError
from ...module_utils._distro import openpgp, os_family, signing_keys
from ...module_utils._distro.package_manager import Package, Repository
from .._plan.downloads import ARCHITECTURES
from .manifest import System
from .workspace import Workspace, public_url, unavailable

KEYRINGS = Path("/usr/share/keyrings")
_CODENAMES = {"12": "bookworm", "13": "trixie", "22.04": "jammy", "24.04": "noble", "26.04": "resolute"}
# The automatic signing keys of the archive and of the security archive.
_DEBIAN_KEYS = {
    "12": ("B8B80B5B623EAB6AD8775C45B7C5D7D6350947F8", "05AB90340C0C5E797F44A8C8254CF3B5AEC0A8F0"),
    "13": ("04B54C3CDCA79751B16BC6B5225629DF75B188BD", "5E04A1E3223A19A20706E20F9904613D4CCE68C6"),
}
_UBUNTU_KEY = "F6ECB3762474EDA9D21B7022871920D1991BC93C"
_UBUNTU_KEY_URL = "https://archive.ubuntu.com/ubuntu/project/ubuntu-archive-keyring.gpg"
_UBUNTU_ARCHIVES = {"amd64": "http://archive.ubuntu.com/ubuntu", "arm64": "http://ports.ubuntu.com/ubuntu-ports"}
_REBUILDS = {"rocky": "rhel", "almalinux": "rhel"}  # they use the same Kubernetes and runtime packages


class Target(NamedTuple):
    """What the hosts of one system install. `node_packages` names those of Kubernetes and containerd."""

    system: System
    packages: Sequence[Package]
    repositories: Sequence[Repository]
    node_packages: Sequence[str] = ()


def parse(names: Sequence[str], default_family: str) -> list[System]:
    """The systems in kube_bundle_systems."""
    supported, found = _releases(os_family.FAMILIES.values()), []
    for name in names or _releases([os_family.FAMILIES[default_family]]):
        os, _dash, rest = name.partition("-")
        release, _dash, architecture = rest.partition("-")
        if f"{os}-{release}" not in supported or architecture not in ("", *ARCHITECTURES):
            fix = f"choose from {', '.join(supported)}; append -arm64 for that architecture"
            raise QuorumError("E2448", f"kube_bundle_systems has the unknown system {name!r}", fix)
        found.append(System(_REBUILDS.get(os, os), release, architecture or "amd64"))
    return list(dict.fromkeys(found))


def _releases(families: Iterable[os_family.Family]) -> list[str]:
    return [f"{os}-{release}" for family in families for os, all_ in family.versions.items() for release in all_]


def codename(system: System) -> str:
    return os_family.of(system.os).codename(_CODENAMES.get(system.release, ""), system.release)


def distribution_repositories(system: System, configured: Sequence[Repository] = ()) -> list[Repository]:
    """The `configured` repositories that have the distribution's name, or else its public ones."""
    suite = codename(system)
    if own := [repository for repository in configured if repository.name == system.os]:
        return [one._replace(suites=[name.replace("{codename}", suite) for name in one.suites]) for one in own]
    suites = [suite, f"{suite}-updates", f"{suite}-security"]
    if system.os == "ubuntu":
        uris = [_UBUNTU_ARCHIVES[system.architecture]]
        return [Repository("ubuntu", uris, suites, ["main", "universe"], _UBUNTU_KEY_URL, _UBUNTU_KEY)]
    if system.os == "debian":
        url, key_url = (
            "http://deb.debian.org/debian",
            f"https://ftp-master.debian.org/keys/archive-key-{system.release}",
        )
        key, security_key = _DEBIAN_KEYS[system.release]
        return [
            Repository("debian", [url], suites[:2], ["main"], f"{key_url}.asc", key),
            Repository("debian", [f"{url}-security"], suites[2:], ["main"], f"{key_url}-security.asc", security_key),
        ]
    return []


def signing_key(workspace: Workspace, repository: Repository) -> tuple[Path, list[str]]:
    """A file with only the pinned keys. They are downloaded unless this machine has the distribution's keyring.

    The warnings are about their expiry. That matters only if this machine's verifier rejects them.
    """
    keyring = KEYRINGS / f"{repository.name}-archive-keyring.gpg"
    installed = openpgp.armor(keyring.read_bytes()) if keyring.is_file() else ""
    try:
        text, warnings = signing_keys.renew(repository, installed, for_install=False, now=time.time())
    except QuorumError as error:
        raise unavailable(f"the packages of {public_url(repository.uris[0])}", error.problem, error.fix) from error
    path = workspace.directory() / "key.asc"
    path.write_text(text, encoding="ascii")
    return path, warnings
