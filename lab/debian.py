# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which Debian the nodes run and where its packages come from."""

import os
import re
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from lab.process import attempt


@dataclass(frozen=True)
class Debian:
    """A Debian release. Its systemd needs the `legacy_cgroups` settings to start on cgroup v1."""

    number: int
    codename: str
    legacy_cgroups: tuple[str, ...] = ()
    redhat: int = 0  # the major version of the Red Hat family that it stands in for (redhat.py)


DEBIAN_12 = Debian(12, "bookworm")
# systemd 256 and later need both settings for cgroup v1 (NEWS of systemd 256).
DEBIAN_13 = Debian(13, "trixie", ("systemd.unified_cgroup_hierarchy=0", "SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1"))
DEBIANS = (DEBIAN_12, DEBIAN_13)

#: The choices of `--os`: the releases that a topology's nodes get in turn.
SYSTEMS = {"debian12": (DEBIAN_12,), "debian13": (DEBIAN_13,), "mixed": (DEBIAN_13, DEBIAN_12)}
SYSTEMS["redhat"] = (replace(DEBIAN_12, redhat=9),)
DEFAULT_SYSTEM = "debian12"

_CGROUP_V2 = Path("/sys/fs/cgroup/cgroup.controllers")
_KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"
# Nodes inherit this host's apt proxy and its validity checks of indexes.
_COPIED_SETTINGS = re.compile(r"^Acquire::(https?::(Proxy|CaInfo)|Check-(Valid-Until|Date))\b.* \"[^\"]+\";$", re.M)


def init_command(debian: Debian) -> tuple[str, ...]:
    """Return the init command for this release and this host's cgroup version."""
    return ("/sbin/init", *(() if _CGROUP_V2.exists() else debian.legacy_cgroups))


def mirror_url() -> str:
    """Return the URL of Debian's packages. QUORUM_LAB_DEBIAN_MIRROR overrides it."""
    return os.environ.get("QUORUM_LAB_DEBIAN_MIRROR", "http://deb.debian.org").rstrip("/")


def sources_list(debian: Debian) -> str:
    """Return the release's sources.list."""
    mirror = mirror_url()
    option = f"[signed-by={_KEYRING}]"
    return (
        f"deb {option} {mirror}/debian {debian.codename} main\n"
        f"deb {option} {mirror}/debian {debian.codename}-updates main\n"
        f"deb {option} {mirror}/debian-security {debian.codename}-security main\n"
    )


@cache
def apt_settings() -> str:
    """Return the lines of this host's apt configuration that its nodes need."""
    return 'Acquire::Retries "5";\n' + select_apt_settings(attempt(["apt-config", "dump"]).stdout)


def select_apt_settings(dump: str) -> str:
    """Select the proxy and date check settings from the output of `apt-config dump`."""
    return "".join(f"{found.group(0)}\n" for found in _COPIED_SETTINGS.finditer(dump))


@cache
def architecture() -> str:
    """Return this host's architecture as Debian (and Go) call it, such as amd64."""
    return attempt(["dpkg", "--print-architecture"]).stdout.strip() or "amd64"
