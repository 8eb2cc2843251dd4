# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What others set up on a host that this collection would set up too. Passwords in their files stay there."""

from __future__ import annotations

import re

from ..core.disk import Disk
from ..core.module import Json
from . import apt, containerd_edits
from .balancer_files import HAPROXY, KEEPALIVED

CONTAINERD = "/etc/containerd/config.toml"
NETWORKS = "/etc/cni/net.d"

DISTRIBUTIONS = {
    "k3s": ("k3s", "k3s-agent"),
    "RKE2": ("rke2-server", "rke2-agent"),
    "k0s": ("k0scontroller", "k0sworker"),
    "MicroK8s": ("snap.microk8s.daemon-kubelite",),
}
"""Kubernetes without kubeadm, and its systemd units."""
_UNITS = ("/etc/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system")

_PROXIES = ("frontend", "backend", "listen")
_SECTIONS = (
    "global",
    "defaults",
    "userlist",
    "peers",
    "resolvers",
    "mailers",
    "program",
    "http-errors",
    "ring",
    "cache",
)
_INSTANCE = re.compile(r"^\s*(vrrp_instance|virtual_server)\s+([^{\s]+)", re.MULTILINE)
_TABLE = re.compile(r"""^\s*\[plugins\..*\.((?:runtimes|mirrors|configs)\.(?:"[^"]*"|'[^']*'|[\w-]+))""", re.MULTILINE)
_ADDRESSES = re.compile(r"virtual_ipaddress\s*{([^}]*)}")


def read(disk: Disk) -> Json:
    """`managed`: this collection has prepared the host. The rest is as the functions below return it."""
    return {
        "managed": apt.HEADER in disk.read(apt.sources_path("kubernetes")).splitlines(),
        "distribution": distribution(disk),
        # The container runtime reads no others, and uses the first.
        "networks": [name for name in disk.names(NETWORKS) if name.endswith((".conf", ".conflist", ".json"))],
        "haproxy": haproxy(disk.read(HAPROXY)),
        "keepalived": keepalived(disk.read(KEEPALIVED)),
        "containerd": containerd(disk.read(CONTAINERD)),
        "containerd_edits": containerd_edits.manual(disk.read(CONTAINERD)),
    }


def distribution(disk: Disk) -> str:
    """The distribution of Kubernetes that this host is a node of, "" if there is none without kubeadm."""
    units = {name for folder in _UNITS for name in disk.names(folder)}
    return next(
        (name for name, own in DISTRIBUTIONS.items() if units.intersection(f"{one}.service" for one in own)), ""
    )


def containerd(text: str) -> list[str]:
    """Runtimes beside runc, and registries with settings of their own, in containerd's configuration."""
    tables = (re.sub("[\"']", "", table) for table in _TABLE.findall(text))
    return [table for table in dict.fromkeys(tables) if table != "runtimes.runc"]


def haproxy(text: str) -> dict[str, Json]:
    """Each proxy in haproxy's configuration: its `servers`, the backends it `uses`, and whether it shows `stats`."""
    found: dict[str, Json] = {}
    proxy: Json = {}
    for line in text.splitlines():
        words = [*line.partition("#")[0].split(), "", "", ""]
        if words[0] in _PROXIES:
            proxy = found.setdefault(" ".join(words[:2]), {"servers": [], "uses": [], "stats": False})
        elif words[0] in _SECTIONS:
            proxy = {}
        elif words[0] in ("server", "server-template") and proxy:
            proxy["servers"].append(words[2])
        elif words[0] in ("default_backend", "use_backend") and proxy:
            proxy["uses"].append(words[1])
        elif words[0] == "stats" and proxy:
            proxy["stats"] = True
    return found


def keepalived(text: str) -> dict[str, list[str]]:
    """The virtual addresses of each instance in keepalived's configuration. A virtual server has none."""
    plain = re.sub(r"[!#].*", "", text)
    parts = _INSTANCE.split(plain)[1:]
    found = {}
    for kind, name, body in zip(parts[::3], parts[1::3], parts[2::3]):
        lines = "\n".join(_ADDRESSES.findall(body)).splitlines()
        found[f"{kind} {name}"] = [line.split()[0].partition("/")[0] for line in lines if line.split()]
    return found
