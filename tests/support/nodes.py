# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stop, kill and start nodes of the lab, and find the cluster's inventory, through the lab's own command."""

from __future__ import annotations

import contextlib
import re
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from lab.nodes import container_name

ROOT = Path(__file__).resolve().parents[2]
FAVOURED, EQUAL = 8192, 1024  # shares of the processors, which all machines of the lab use
CONTROLLER = 128  # beside the 1,024 that all machines have together
CPU_GROUPS = Path("/sys/fs/cgroup/cpu")


@contextlib.contextmanager
def as_one_machine() -> Iterator[None]:
    """Give this thread, and the programs that it starts, the processors of about one machine of the lab.

    With cgroup v1 each of Ansible's workers otherwise gets as much as the whole cluster, being a session.
    """
    if not (CPU_GROUPS / "cpu.shares").exists():
        yield
        return
    own = re.search(r"[:,]cpu\b[^:]*:/(.*)", Path("/proc/thread-self/cgroup").read_text(encoding="utf-8"))
    group = CPU_GROUPS / "quorum-controller"
    group.mkdir(exist_ok=True)
    (group / "cpu.shares").write_text(str(CONTROLLER))
    (group / "tasks").write_text(str(threading.get_native_id()))
    try:
        yield
    finally:
        (CPU_GROUPS / (own[1] if own else "") / "tasks").write_text(str(threading.get_native_id()))
        with contextlib.suppress(OSError):  # connections of ssh may last
            group.rmdir()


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

    def renew(self) -> None:
        """Remove the nodes and make new ones of the same names."""
        self.down()
        self._up(timeout=900)

    def down(self) -> None:
        """Remove the nodes."""
        self._run("down", timeout=180)

    def offer(self, kubernetes: str) -> None:
        """Fill the mirror with this version and let the inventory ask for it."""
        self._up("--kubernetes", kubernetes, timeout=2700)

    def inventory(self) -> Path:
        """The inventory that the lab wrote."""
        return Path(self._run("inventory", timeout=60).strip().splitlines()[-1])

    def _run(self, verb: str, *rest: str, timeout: float) -> str:
        command = [sys.executable, "-m", "lab", verb, *rest, "--topology", self.topology, "--name", self.name]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=timeout, check=False)
        if done.returncode:
            raise LabError(f"{' '.join(command[2:])}: {(done.stdout + done.stderr).strip()[-600:]}")
        return done.stdout
