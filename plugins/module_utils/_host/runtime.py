# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs between container runtimes, as data. Other code reads these fields, and never compares runtimes.

Docker Engine runs on containerd, so containerd's package, service and configuration exist on its nodes too.
"""

from __future__ import annotations

from typing import NamedTuple

CRICTL_CONFIG = "/etc/crictl.yaml"
#: The distributions' packages, which conflict with containerd.io. Ubuntu 26.04 has two of each.
CONTAINERD_PACKAGES, RUNC_PACKAGES = ("containerd", "containerd-stable"), ("runc", "runc-stable")
CONFLICTING_PACKAGES = (*CONTAINERD_PACKAGES, *RUNC_PACKAGES)


class Runtime(NamedTuple):
    """A container runtime. `service` serves the CRI at the path `socket`, and `data_directory` holds the images."""

    name: str
    service: str
    package: str
    socket: str
    config: str
    data_directory: str
    depends_on: tuple[str, ...] = ()  # the services below `service`, the lowest first
    extra_packages: tuple[str, ...] = ()  # in addition to those of every node
    extra_directories: tuple[str, ...] = ()  # they can fill up too
    directory_key: str = ""  # the key in `config`, a JSON file, that moves the first of them
    disabled_gates: tuple[tuple[str, str], ...] = ()  # kubelet feature gates that break it, with their first release
    credentials: str = ""  # the file with registry passwords, if its clients have to send them with each pull
    time_resolution: int = 1  # of `createdAt` in its list of containers, in nanoseconds
    namespace: str = "k8s.io"  # of its images in containerd
    uses_cri_plugin: bool = False  # containerd itself serves the CRI, so config.toml has the pods' settings
    is_installable: bool = True  # otherwise only the user installs and configures it

    @property
    def services(self) -> tuple[str, ...]:
        return (*self.depends_on, self.service)

    @property
    def crictl(self) -> tuple[str, ...]:
        return ("crictl", "--runtime-endpoint", self.cri_socket)

    @property
    def unit(self) -> str:
        return f"{self.service}.service"

    @property
    def cri_socket(self) -> str:
        return f"unix://{self.socket}"

    @property
    def log_command(self) -> str:
        return f"journalctl -u {' -u '.join(self.services)}"


CONTAINERD = Runtime(
    name="containerd",
    service="containerd",
    package="containerd.io",
    socket="/run/containerd/containerd.sock",
    config="/etc/containerd/config.toml",
    data_directory="/var/lib/containerd",
    uses_cri_plugin=True,
)
DOCKER = Runtime(
    name="docker",
    service="cri-docker",
    package="docker-ce",
    socket="/var/run/cri-dockerd.sock",
    config="/etc/docker/daemon.json",
    data_directory=CONTAINERD.data_directory,
    depends_on=(CONTAINERD.service, "docker"),
    extra_packages=("docker-ce", "docker-ce-cli", "socat"),  # cri-dockerd forwards ports with socat
    extra_directories=("/var/lib/docker",),
    directory_key="data-root",
    # With it, the kubelet connects to cri-dockerd's plain HTTP streaming server with TLS, and kubectl exec fails.
    disabled_gates=(("ExtendWebSocketsToKubelet", "1.36.0"),),
    credentials="/.docker/config.json",  # the last place in which the kubelet and cri-dockerd look
    time_resolution=10**9,
    namespace="moby",
)
CRIO = Runtime(
    name="crio",
    service="crio",
    package="cri-o",
    socket="/var/run/crio/crio.sock",
    config="/etc/crio/crio.conf",
    data_directory="/var/lib/containers",
    extra_directories=("/var/lib/containers",),
    is_installable=False,
)
RUNTIMES = {runtime.name: runtime for runtime in (CONTAINERD, DOCKER, CRIO)}


def by_name(name: str) -> Runtime:
    """The runtime of this name, or else the default one."""
    return RUNTIMES.get(name, CONTAINERD)


def by_socket(url: str) -> Runtime:
    """The runtime that serves this CRI endpoint, or else the default one. /var/run is a link to /run."""
    return next((one for one in RUNTIMES.values() if url.endswith(one.socket.removeprefix("/var"))), CONTAINERD)
