# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stop, kill and start nodes of the lab, and find the cluster's inventory, through the lab's own command."""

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

ROOT = Path(__file__).resolve().parents[2]
FAVOURED, EQUAL = 8192, 1024  # shares of the processors, which all machines of the lab use


class LabError(Exception):
    """The lab's command failed; the text carries its last lines."""


@dataclass(frozen=True)
class Lab:
    """One lab cluster, by its topology and name, and what its inventory asks for beside them."""

    topology: str
    name: str
    pod_network: str = "flannel"
    addons: bool = False

    def _up(self, *more: str, timeout: float) -> None:
        self._run("up", "--network", self.pod_network, *["--addons"] * self.addons, *more, timeout=timeout)

    def node(self, action: str, node: str, *, timeout: float = 180) -> float:
        """stop, kill, start, restart or replace a node and return the seconds it took."""
        begin = time.monotonic()
        self._run("node", action, node, timeout=timeout)
        return time.monotonic() - begin

    @contextlib.contextmanager
    def favoured(self, node: str) -> Iterator[None]:
        """A machine keeps its processors while others install packages, as machines of their own do."""
        self._share(node, FAVOURED)
        try:
            yield
        finally:
            self._share(node, EQUAL)

    def _share(self, node: str, shares: int) -> None:
        command = ["podman", "update", f"--cpu-shares={shares}", container_name(self.name, node)]
        subprocess.run(command, capture_output=True, timeout=60, check=True)

    def containers(self) -> list[str]:
        """The IDs of the nodes that run."""
        return [str(found["Id"]) for found in listed(("ps",), self.name)]

    def renew(self) -> None:
        """Remove the nodes and make new ones of the same names."""
        self.down()
        self._up(timeout=900)

    def down(self) -> None:
        """Remove the nodes."""
        self._run("down", timeout=180)

    def offer(self, kubernetes: str, system: str = DEFAULT_SYSTEM) -> None:
        """Fill the mirror with this version and let the inventory ask for it. `system` is what the nodes run."""
        self._up("--kubernetes", kubernetes, "--os", system, timeout=2700)

    def inventory(self) -> Path:
        """The inventory that the lab wrote."""
        return Path(self._run("inventory", timeout=60).strip().splitlines()[-1])

    def _run(self, verb: str, *rest: str, timeout: float) -> str:
        command = [sys.executable, "-m", "lab", verb, *rest, "--topology", self.topology, "--name", self.name]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=timeout, check=False)
        if done.returncode:
            raise LabError(f"{' '.join(command[2:])}: {(done.stdout + done.stderr).strip()[-600:]}")
        return done.stdout
