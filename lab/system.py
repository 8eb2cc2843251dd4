# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's prerequisites. They are installed where possible, and reported otherwise."""

import os
import platform
import shutil
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path

from lab.errors import LabError
from lab.process import run
from lab.progress import step


def has_cgroup_v2() -> bool:
    """Return whether this machine has only the unified cgroup hierarchy."""
    return Path("/sys/fs/cgroup/cgroup.controllers").exists()


def has_swap() -> bool:
    """Return whether this machine has active swap. The first line of the file is a header."""
    swaps = Path("/proc/swaps")
    return swaps.exists() and len(swaps.read_bytes().splitlines()) > 1


def sysctl(name: str) -> str:
    """Return a kernel parameter of this machine, "" if it has none of that name."""
    path = Path("/proc/sys", *name.split("."))
    return path.read_text(encoding="utf-8").strip() if os.access(path, os.R_OK) else ""


# Command or file -> its Debian and Ubuntu package.
NODE_NEEDS = {
    "podman": "podman",
    "/usr/lib/podman/netavark": "netavark",
    "conmon": "conmon",
    "runc": "runc",
    "iptables": "iptables",
    "mmdebstrap": "mmdebstrap",
    "/usr/share/keyrings/debian-archive-keyring.gpg": "debian-archive-keyring",
    "dpkg-deb": "dpkg",
    "gpg": "gnupg",
    "ssh": "openssh-client",
    "setpriv": "util-linux",
    "ip": "iproute2",
    **({"nft": "nftables"} if has_cgroup_v2() else {}),  # netavark's firewall driver on current distributions
}
NEEDS = {**NODE_NEEDS, "docker-registry": "docker-registry", "zstd": "zstd"}  # with the mirror
CGO_NEEDS = {"gcc": "gcc", "/usr/include/stdio.h": "libc6-dev"}


def missing_packages(is_available: Callable[[str], bool], needs: Mapping[str, str] = NEEDS) -> list[str]:
    """Return the packages whose command or file is missing."""
    return [package for need, package in needs.items() if not is_available(need)]


def is_available(need: str) -> bool:
    """Return whether a command is on PATH (including sbin), or a file exists."""
    if need.startswith("/"):
        return Path(need).exists()
    return shutil.which(need, path=f"{os.environ.get('PATH', '')}:/usr/sbin:/sbin") is not None


def distribution(lines: Iterable[str]) -> set[str]:
    """Return ID and ID_LIKE of an os-release file."""
    pairs = (line.strip().partition("=") for line in lines)
    return {word for key, _, value in pairs if key in ("ID", "ID_LIKE") for word in value.strip('"').split()}


def ensure(needs: Mapping[str, str] = NEEDS) -> None:
    """Install missing packages on Debian and Ubuntu. On other systems, fail with a list of them."""
    if platform.system() != "Linux" or os.geteuid() != 0:
        raise LabError("the lab runs its nodes as root on Linux", "Run the command as root, on a Linux machine")
    missing = missing_packages(is_available, needs)
    if not missing:
        return
    names = " ".join(sorted(missing))
    if not distribution(_os_release()) & {"debian", "ubuntu"}:
        raise LabError(f"these packages (Debian's names) are missing: {names}", "Install them, then run this again")
    with step(f"Install {names}", slow=True):
        environment = {"DEBIAN_FRONTEND": "noninteractive"}
        fix = f"Run `apt-get install {names}` manually and read its output"
        run(["apt-get", "-q", "update"], env=environment, fix=fix)
        options = ["--yes", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=300", "-o", "Acquire::Retries=5"]
        run(["apt-get", "-q", "install", *options, *sorted(missing)], env=environment, fix=fix)


def _os_release() -> list[str]:
    try:
        return Path("/etc/os-release").read_text(encoding="utf-8").splitlines()
    except OSError:
        return []
