# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Give CPU priority to the test's clients and to the servers that they use.

Unlike real machines, lab nodes share their CPUs, and the clients use most of two cores. Without priority, a gap would
mostly show that another node unpacked a package.
"""

from __future__ import annotations

import contextlib
import os
import re
import threading
from collections.abc import Callable, Collection, Iterator
from pathlib import Path

PROCESSES, CPU_GROUPS = Path("/proc"), Path("/sys/fs/cgroup/cpu")
GROUP = "quorum-serving"
SHARES = 262144  # the kernel's maximum; all lab nodes together have 1,024
INTERVAL = 0.5  # seconds
API_SERVER = "kube-apiserver"
SERVERS = ("haproxy", "etcd", API_SERVER)


class CpuPriority:
    """Assigns the processes of these containers to cgroups. `is_ready` probes the API server at an address."""

    def __init__(self, containers: Collection[str], is_ready: Callable[[str], bool]) -> None:
        self._containers, self._is_ready = containers, is_ready
        self._own = os.getpid()
        self._before = {self._own: _group_of(self._own)}

    def sort(self) -> None:
        """Prioritize this process and new servers, but not this process's children, such as Ansible."""
        for pid in (int(path.name) for path in PROCESSES.glob("[0-9]*")):
            with contextlib.suppress(OSError):  # it has exited
                if pid not in self._before and self._serves(pid):
                    self._before[pid] = _group_of(pid)
        inside = _inside()
        for pid in inside - set(self._before):
            _move(pid, self._before[self._own])
        self._before = {pid: group for pid, group in self._before.items() if pid in inside or _move(pid, GROUP)}

    def end(self) -> None:
        """Move every process back to its original cgroup."""
        for pid in _inside():
            _move(pid, self._before.get(pid, self._before[self._own]))

    def _serves(self, pid: int) -> bool:
        """An API server gets priority only once it is ready."""
        name = _read(pid, "comm").strip()
        if name not in SERVERS or not any(container in _group_of(pid) for container in self._containers):
            return False
        address = re.search(r"--advertise-address=([^\0]+)", _read(pid, "cmdline"))
        return name != API_SERVER or bool(address and self._is_ready(address[1]))


@contextlib.contextmanager
def prioritize_servers(
    containers: Collection[str], is_ready: Callable[[str], bool] = lambda _: False
) -> Iterator[bool]:
    """Maintain CPU priority during the block. Yields False on cgroup v2, which is not supported.

    Without `is_ready`, API servers get no priority. Responses are slower then, but a playbook takes half the time.
    """
    if not (CPU_GROUPS / "cpu.shares").exists():
        yield False
        return
    (CPU_GROUPS / GROUP).mkdir(exist_ok=True)
    (CPU_GROUPS / GROUP / "cpu.shares").write_text(str(SHARES))
    priority, ended = CpuPriority(containers, is_ready), threading.Event()

    def keep_up() -> None:
        while not ended.wait(INTERVAL):
            priority.sort()

    priority.sort()
    thread = threading.Thread(target=keep_up)
    thread.start()
    try:
        yield True
    finally:
        ended.set()
        thread.join()
        priority.end()
        with contextlib.suppress(OSError):  # a process may still be exiting
            (CPU_GROUPS / GROUP).rmdir()


def _read(pid: int, name: str) -> str:
    return (PROCESSES / str(pid) / name).read_text(encoding="utf-8", errors="replace")


def _group_of(pid: int) -> str:
    found = re.search(r"[:,]cpu\b[^:]*:/(.*)", _read(pid, "cgroup"))
    return found[1] if found else ""


def _inside() -> set[int]:
    return set(map(int, (CPU_GROUPS / GROUP / "cgroup.procs").read_text(encoding="utf-8").split()))


def _move(pid: int, group: str) -> bool:
    """Move a process with all its threads. Return False if it has exited."""
    try:
        (CPU_GROUPS / group / "cgroup.procs").write_text(str(pid))
    except OSError:
        return False
    return True
