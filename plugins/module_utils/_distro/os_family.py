# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs between the Debian and the Red Hat family. Roles have their part in tables with the same keys."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from .._core.disk import Disk
from .._core.runner import Runner
from . import apt, dnf
from .package_manager import Installed, Repository

_NEEDRESTART = """\
# Ansible managed (quorum.kubernetes): patch.yml restarts these services, one host at a time.
$nrconf{override_rc}{qr(^(containerd|docker|haproxy|keepalived|kubelet)\\.service$)} = 0;
"""
_UNATTENDED_UPGRADES = """\
// Ansible managed (quorum.kubernetes): patch.yml updates these packages, one host at a time.
Unattended-Upgrade::Package-Blacklist { "containerd"; "docker.io$"; "haproxy$"; "keepalived$"; };
"""


class Family(NamedTuple):
    """Distributions with the same package manager and paths. The commands are advice for the administrator."""

    name: str
    versions: Mapping[str, tuple[str, ...]]  # the supported versions, by ID in os-release(5)
    release: Callable[[str], str]  # the part of VERSION_ID that `versions` lists
    suite: str  # what {codename} stands for in a repository's settings
    is_simulated: bool  # tests run only on stand-ins
    installed: Callable[[Runner, Disk, Sequence[str]], Mapping[str, Installed]]
    repository_file: Callable[[str], str]
    repository: Callable[[Repository], Repository]  # the repository that a host uses for these settings
    package_names: Mapping[str, str]  # those that differ from Debian's
    time_service: str
    kubelet_environment: str
    haproxy_socket: str
    has_haproxy_master_socket: bool
    remove_command: str
    downgrade_command: str
    version_separator: str
    hold_advice: str
    trust_anchors: str  # the directory for additional CA certificates
    trust_command: tuple[str, ...]  # rebuilds the trust store
    owner_command: tuple[str, ...]  # prints the package of a file
    verify_command: tuple[str, ...]  # lists the modified files of a package
    update_exclusions: Mapping[str, str]  # the content of the files that restrain automatic updates, by path

    def supports(self, os_id: str, version_id: str) -> bool:
        return self.release(version_id) in self.versions.get(os_id, ())

    def codename(self, codename: str, version_id: str) -> str:
        return self.suite.format(codename=codename, release=self.release(version_id))


DEBIAN = Family(
    name="debian",
    versions={"debian": ("12", "13"), "ubuntu": ("22.04", "24.04", "26.04")},
    release=str,
    suite="{codename}",
    is_simulated=False,
    installed=lambda runner, _disk, names: apt.installed(runner, names),
    repository_file=apt.sources_path,
    repository=lambda repository: repository,
    package_names={},
    time_service="chrony",
    kubelet_environment="/etc/default/kubelet",
    haproxy_socket="/run/haproxy/admin.sock",
    has_haproxy_master_socket=True,
    remove_command="apt-get remove",
    downgrade_command="apt-get install --allow-downgrades --allow-change-held-packages",
    version_separator="=",
    hold_advice="run apt-mark hold {}",
    trust_anchors="/usr/local/share/ca-certificates",
    trust_command=("/usr/sbin/update-ca-certificates", "--fresh"),
    owner_command=("dpkg-query", "--search"),
    verify_command=("dpkg", "--verify"),
    update_exclusions={
        "/etc/needrestart/conf.d/kubernetes-services.conf": _NEEDRESTART,
        "/etc/apt/apt.conf.d/52kubernetes-services": _UNATTENDED_UPGRADES,
    },
)
RED_HAT = Family(
    name="redhat",
    # CentOS Stream and Oracle Linux need kube_allow_untested_os.
    versions={"rhel": ("9", "10"), "rocky": ("9", "10"), "almalinux": ("9", "10"), "centos": (), "ol": ()},
    release=lambda version_id: version_id.partition(".")[0],
    suite="{release}",
    is_simulated=True,
    installed=dnf.installed,
    repository_file=dnf.repository_path,
    repository=dnf.adapt,
    package_names=dnf.PACKAGE_NAMES,
    time_service="chronyd",
    kubelet_environment="/etc/sysconfig/kubelet",
    haproxy_socket="/run/haproxy.sock",  # the SELinux policy has a label for this path
    has_haproxy_master_socket=False,
    remove_command="dnf remove",
    downgrade_command=f"dnf downgrade --disableexcludes={dnf.PREFIX}kubernetes",
    version_separator="-",
    hold_advice="add {} to excludepkgs in /etc/dnf/dnf.conf",
    trust_anchors="/etc/pki/ca-trust/source/anchors",
    trust_command=("/usr/bin/update-ca-trust", "extract"),
    owner_command=("rpm", "--query", "--file"),
    verify_command=("rpm", "--verify"),
    update_exclusions={},
)
FAMILIES = {family.name: family for family in (DEBIAN, RED_HAT)}


def of(os_id: str) -> Family:
    """An unknown distribution is treated as a derivative of Debian."""
    return next((family for family in FAMILIES.values() if os_id in family.versions), DEBIAN)


def of_host(disk: Disk) -> Family:
    found = re.search(r"""^ID=["']?([\w.-]+)""", disk.read("/etc/os-release"), re.MULTILINE)
    return of(found[1] if found else "")
