# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read a host's existing configuration, which a playbook could overwrite. Passwords are never returned."""

from __future__ import annotations

import re

from .._core.disk import Disk
from .._core.paths import CONTAINERD_SWAP
from .._distro import os_family
from .._distro.package_manager import HEADER
from .._host.runtime import CONTAINERD
from .._network.balancer_files import HAPROXY, KEEPALIVED
from .._runtime import containerd_edits, directories
from .model import ExistingSetup, HaproxySection

CNI_DIRECTORY = "/etc/cni/net.d"

#: Kubernetes distributions that do not use kubeadm, and their systemd units.
DISTRIBUTIONS = {
    "k3s": ("k3s", "k3s-agent"),
    "RKE2": ("rke2-server", "rke2-agent"),
    "k0s": ("k0scontroller", "k0sworker"),
    "MicroK8s": ("snap.microk8s.daemon-kubelite",),
}
_UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system")
_NETWORK_MANAGERS = {"NetworkManager": "/run/NetworkManager", "systemd-networkd": "/run/systemd/netif/state"}
_CLOUD_INIT = "/etc/cloud/templates"

_PROXY_SECTIONS = ("frontend", "backend", "listen")
_OTHER_SECTION = re.compile("global|defaults|userlist|peers|resolvers|mailers|program|http-errors|ring|cache")
_KEEPALIVED_INSTANCE = re.compile(r"^\s*(vrrp_instance|virtual_server)\s+([^{\s]+)", re.MULTILINE)
_TABLE = re.compile(r"""^\s*\[plugins\..*\.((?:runtimes|mirrors|configs)\.(?:"[^"]*"|'[^']*'|[\w-]+))""", re.MULTILINE)
_VIRTUAL_IPS = re.compile(r"virtual_ipaddress\s*{([^}]*)}")


def read(disk: Disk) -> ExistingSetup:
    containerd_config = disk.read(CONTAINERD.config)
    settings = containerd_edits.settings(containerd_config)
    family = os_family.of_host(disk)

    def is_managed_repository(name: str) -> bool:
        return HEADER in disk.read(family.repository_file(name)).splitlines()

    return ExistingSetup(
        managed=is_managed_repository("kubernetes"),
        distribution=distribution(disk),
        # The container runtime reads only files with these extensions, and uses the first.
        networks=[name for name in disk.names(CNI_DIRECTORY) if name.endswith((".conf", ".conflist", ".json"))],
        haproxy=parse_haproxy(disk.read(HAPROXY)),
        keepalived=parse_keepalived(disk.read(KEEPALIVED)),
        containerd=parse_containerd(containerd_config),
        containerd_edits=containerd_edits.manual_settings(containerd_config),
        network_managers=[name for name, path in _NETWORK_MANAGERS.items() if disk.exists(path)],
        cloud_init_names=cloud_init_names(disk),
        containerd_directories=directories.to_preserve(disk),
        containerd_snapshotter=str(settings.get(containerd_edits.SNAPSHOTTER, "")),
        containerd_managed=containerd_edits.is_managed(containerd_config),
        containerd_repository=is_managed_repository("containerd"),
        containerd_cgroupfs=settings.get(containerd_edits.SYSTEMD_CGROUP) is not True,
        containerd_swapping=disk.exists(CONTAINERD_SWAP),
    )


def cloud_init_names(disk: Disk) -> list[str]:
    """The names in /etc/hosts that no template has, if cloud-init rewrites the file at each boot."""
    hosts = disk.read("/etc/hosts")
    if "'manage_etc_hosts' as True" not in hosts:  # from the header of cloud-init's templates
        return []
    templates = (disk.read(f"{_CLOUD_INIT}/{name}") for name in disk.names(_CLOUD_INIT) if name.startswith("hosts."))
    return sorted(_host_names(hosts) - _host_names("\n".join(templates)))


def _host_names(text: str) -> set[str]:
    return {name for line in text.lower().splitlines() for name in line.partition("#")[0].split()[1:]}


def distribution(disk: Disk) -> str:
    """The entry of DISTRIBUTIONS that is installed on this host, or ""."""
    units = {name for directory in _UNIT_DIRECTORIES for name in disk.names(directory)}
    installed = (name for name, services in DISTRIBUTIONS.items() if any(f"{one}.service" in units for one in services))
    return next(installed, "")


def parse_containerd(text: str) -> list[str]:
    """Runtimes other than runc, and registries with their own settings, in containerd's configuration."""
    tables = (re.sub("[\"']", "", table) for table in _TABLE.findall(text))
    return [table for table in dict.fromkeys(tables) if table != "runtimes.runc"]


def parse_haproxy(text: str) -> dict[str, HaproxySection]:
    """The frontend, backend and listen sections of an HAProxy configuration, by their first line."""
    sections: dict[str, HaproxySection] = {}
    section = None
    for line in text.splitlines():
        words = [*line.partition("#")[0].split(), "", "", ""]
        if words[0] in _PROXY_SECTIONS:
            section = sections.setdefault(" ".join(words[:2]), HaproxySection())
        elif section is None or _OTHER_SECTION.fullmatch(words[0]):
            section = None
        elif words[0] in ("server", "server-template"):
            section.servers.append(words[2])
        elif words[0] in ("default_backend", "use_backend"):
            section.uses.append(words[1])
        elif words[0] == "stats":
            section.stats = True
    return sections


def parse_keepalived(text: str) -> dict[str, list[str]]:
    """The virtual IPs of each instance in keepalived's configuration. A virtual server has none."""
    without_comments = re.sub(r"[!#].*", "", text)
    parts = _KEEPALIVED_INSTANCE.split(without_comments)[1:]
    instances = {}
    for kind, name, body in zip(parts[::3], parts[1::3], parts[2::3]):
        lines = "\n".join(_VIRTUAL_IPS.findall(body)).splitlines()
        instances[f"{kind} {name}"] = [line.split()[0].partition("/")[0] for line in lines if line.split()]
    return instances
