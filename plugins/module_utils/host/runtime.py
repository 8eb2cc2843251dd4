# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names and paths that depend on the container runtime."""

from __future__ import annotations

from typing import NamedTuple


class Runtime(NamedTuple):
    """A container runtime. `socket` is a path, and `data_directory` holds its images."""

    service: str
    package: str
    socket: str
    config: str
    data_directory: str

    @property
    def unit(self) -> str:
        return f"{self.service}.service"

    @property
    def cri_socket(self) -> str:
        return f"unix://{self.socket}"

    @property
    def log_command(self) -> str:
        return f"journalctl -u {self.service}"


CONTAINERD = Runtime(
    service="containerd",
    package="containerd.io",
    socket="/run/containerd/containerd.sock",
    config="/etc/containerd/config.toml",
    data_directory="/var/lib/containerd",
)
