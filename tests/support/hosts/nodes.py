# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Control lab nodes and find their inventory, through the lab's command line."""

from __future__ import annotations

import contextlib
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from lab.debian import DEFAULT_SYSTEM
from lab.nodes import container_name
from lab.podman import listed

ROOT = Path(__file__).resolve().parents[3]
PRIORITY_SHARES, EQUAL = 8192, 1024  # CPU shares


class LabError(Exception):
    """A lab command failed. The message has the tail of its output."""


@dataclass(frozen=True)
class Lab:
    """A lab cluster: its topology, name and inventory options."""

    topology: str
    name: str
    pod_network: str = "flannel"
    addons: bool = False
    traits: str = ""

    def _up(self, *more: str) -> None:
        options = ("--network", self.pod_network, *["--addons"] * self.addons, f"--traits={self.traits}")
        self._run("up", *options, *more, timeout=2700)  # it may compile Kubernetes

    def node(self, action: str, node: str, *, timeout: float = 180) -> float:
        """stop, kill, start, restart or replace a node and return the seconds it took."""
        begin = time.monotonic()
        self._run("node", action, node, timeout=timeout)
        return time.monotonic() - begin

    @contextlib.contextmanager
    def prioritized(self, node: str) -> Iterator[None]:
        """Give a node a larger CPU share while others install packages, to imitate separate machines."""
        self._share(node, PRIORITY_SHARES)
        try:
            yield
        finally:
            self._share(node, EQUAL)

    def _share(self, node: str, shares: int) -> None:
        command = ["podman", "update", f"--cpu-shares={shares}", container_name(self.name, node)]
        subprocess.run(command, capture_output=True, timeout=60, check=True)

    def containers(self) -> list[str]:
        """The container IDs of the running nodes."""
        return [str(found["Id"]) for found in listed(("ps",), self.name)]

    def renew(self) -> None:
        """Recreate the nodes with the same names."""
        self.down()
        self._up()

    def down(self) -> None:
        """Remove the nodes."""
        self._run("down", timeout=180)

    def offer(self, kubernetes: str, system: str = DEFAULT_SYSTEM) -> None:
        """Add this version to the mirror and select it in the inventory. `system` is the nodes' OS."""
        self._up("--kubernetes", kubernetes, "--os", system)

    def inventory(self) -> Path:
        """The inventory that the lab wrote."""
        return Path(self._run("inventory", timeout=60).strip().splitlines()[-1])

    def _run(self, verb: str, *rest: str, timeout: float) -> str:
        command = [sys.executable, "-m", "lab", verb, *rest, "--topology", self.topology, "--name", self.name]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=timeout, check=False)
        if done.returncode:
            raise LabError(f"{' '.join(command[2:])}: {(done.stdout + done.stderr).strip()[-600:]}")
        return done.stdout
