# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Drains a backend server of a running haproxy and re-enables it, through the admin socket.

A server in state ``drain`` gets no new connections, but its health checks continue (haproxy management guide, 9.3).
A reload or restart of haproxy clears the state. That is harmless, because the health checks then apply again.
"""

from __future__ import annotations

import re
import socket
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from dataclasses import dataclass
from typing import Callable

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._distro import os_family

BACKEND = "kube_api"
TIMEOUT_SECONDS = 5.0
POLL_SECONDS = 0.2
RELOAD_POLLS, RELOAD_POLL_SECONDS = 200, 0.01
_READ_LOG = "read the haproxy log: journalctl -u haproxy"

# Columns of `show servers state` (haproxy's management guide). Operational state 2 means running. Each bit of
# OUT_OF_SERVICE in the administrative state stops new connections. 0x08 is set by `state drain`.
RUNNING = 2
OUT_OF_SERVICE = 0x01 | 0x02 | 0x04 | 0x08 | 0x10 | 0x20
DRAINED = 0x08


Socket = Callable[[str], str]
"""Sends one command to haproxy and returns the response, which is empty if a change succeeded."""


def connect(path: str) -> Socket:
    """Connect to the socket at this path. Each call raises QuorumError if haproxy does not respond."""

    def send(command: str) -> str:
        try:
            with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as stream:
                stream.settimeout(TIMEOUT_SECONDS)
                stream.connect(path)
                stream.sendall(command.encode() + b"\n")
                stream.shutdown(socket.SHUT_WR)  # otherwise the master waits for more commands
                return b"".join(iter(lambda: stream.recv(65536), b"")).decode(errors="replace").strip()
        except OSError as error:
            raise QuorumError("E2530", f"haproxy does not respond on {path}: {error}", _READ_LOG) from error

    return send


def connect_local(disk: Disk) -> Socket:
    """Connect to the admin socket that the role configures on this host."""
    return connect(disk.path(os_family.of_host(disk).haproxy_socket))


def old_workers(master: Socket) -> list[int]:
    """The PIDs of the workers from before a reload. `master` is the socket of the master process.

    Old workers keep their connections but run no health checks, so their clients would stay on a stopped server.
    """
    old = master("show proc").partition("# old workers")[2].partition("\n#")[0]
    return [int(line.split()[0]) for line in old.splitlines() if line.strip()]


def _worker_pid(send: Socket) -> str:
    found = re.search(r"^Pid: (\d+)", send("show info"), re.MULTILINE)
    return found[1] if found else ""


def older_siblings(send: Socket, disk: Disk) -> list[int]:
    """Like `old_workers` without a master socket: the master's children that are older than the current worker."""
    current = _worker_pid(send)
    stats = {pid: disk.read(f"/proc/{pid}/stat").split() for pid in disk.names("/proc") if pid.isdigit()}
    # The parent and the start time of each haproxy process; see proc_pid_stat(5).
    processes = {pid: (stat[3], int(stat[21])) for pid, stat in stats.items() if stat[1:2] == ["(haproxy)"]}
    master, started = processes.get(current, ("", 0))
    older = [int(pid) for pid, (parent, start) in processes.items() if parent == master and start < started]
    return older if master in processes else []


@dataclass(frozen=True)
class State:
    """The state of a backend server. `admin` is haproxy's administrative state, a bit mask."""

    name: str
    running: bool
    admin: int

    @property
    def serves(self) -> bool:
        """Whether it gets new connections."""
        return self.running and not self.admin & OUT_OF_SERVICE


def parse(response: str) -> list[State]:
    """Parse the response to `show servers state BACKEND`. Its second line names the columns."""
    lines = response.splitlines()
    header = next((line.lstrip("# ").split() for line in lines if line.startswith("#")), [])
    rows = [dict(zip(header, line.split())) for line in lines if line and not line.startswith("#")]
    return [
        State(row["srv_name"], int(row["srv_op_state"]) == RUNNING, int(row["srv_admin_state"]))
        for row in rows
        if "srv_admin_state" in row
    ]


def drained(send: Socket) -> list[str]:
    """The names of the drained API servers. Empty if haproxy does not respond, because a restart clears draining."""
    try:
        return [state.name for state in parse(send(f"show servers state {BACKEND}")) if state.admin & DRAINED]
    except QuorumError:
        return []


def running(send: Socket) -> set[str]:
    """The names of the API servers that pass their health checks."""
    return {state.name for state in parse(send(f"show servers state {BACKEND}")) if state.running}


def names(send: Socket, backend: str) -> list[str]:
    """The servers of a backend."""
    return [state.name for state in parse(send(f"show servers state {backend}"))]


@contextmanager
def keeping_health(send: Socket, sleep: Callable[[float], None] = time.sleep) -> Iterator[None]:
    """After a reload in the block, mark new and failed servers down until they pass their health checks.

    A new worker assumes that all servers are up, so it would send clients to an unreachable one for two seconds. If
    haproxy does not respond, or no healthy server would remain, nothing is marked.
    """
    old_pid, healthy = "", set()
    with suppress(QuorumError):
        old_pid = _worker_pid(send)
        healthy = running(send)
    yield
    for _poll in range(RELOAD_POLLS if healthy else 0):  # systemctl may return before the new worker runs
        with suppress(QuorumError):
            if _worker_pid(send) not in (old_pid, ""):
                servers = set(names(send, BACKEND))
                for name in sorted(servers - healthy) if servers & healthy else ():
                    send(f"set server {BACKEND}/{name} health down")
                return
        sleep(RELOAD_POLL_SECONDS)


def around_reload(service: str) -> AbstractContextManager[None]:
    """The context in which `HostConfig` reloads a service that may be haproxy."""
    return keeping_health(connect_local(Disk())) if service == "haproxy" else nullcontext()


def close_connections(send: Socket) -> None:
    """Close the connections to all API servers."""
    for name in names(send, BACKEND):
        send(f"shutdown sessions server {BACKEND}/{name}")


@dataclass
class Server:
    """One server of a backend. Times are in seconds."""

    send: Socket
    backend: str
    name: str
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep
    stop_old_workers: Callable[[], None] = lambda: None

    def states(self) -> tuple[State, list[State]]:
        """This server, and the others of its backend."""
        servers = parse(self.send(f"show servers state {self.backend}"))
        this_server = [state for state in servers if state.name == self.name]
        if not this_server:
            fix = "run cluster.yml to update the haproxy configuration"
            raise QuorumError("E2531", f"haproxy has no server {self.name} in backend {self.backend}", fix)
        return this_server[0], [state for state in servers if state.name != self.name]

    def drain(self, grace: float, close_connections: bool = True) -> bool:
        """Stop new connections. Optionally close open ones after `grace` seconds. Return whether the state changed.

        Does nothing if no other server accepts connections.
        """
        if not self.would_drain():
            return False
        self._execute(f"set server {self.backend}/{self.name} state drain")
        if close_connections:
            self.sleep(grace)
            self._execute(f"shutdown sessions server {self.backend}/{self.name}")
            self.stop_old_workers()
        return True

    def ready(self, timeout: float) -> bool:
        """Re-enable the server and, unless `timeout` is 0, wait until it is up. Return whether it had been drained."""
        changed = bool(self.states()[0].admin & DRAINED)
        if changed:
            self._execute(f"set server {self.backend}/{self.name} state ready")
        deadline = self.clock() + timeout
        while timeout and not self.states()[0].serves:
            if self.clock() > deadline:
                problem = f"haproxy still reports server {self.name} as down after {timeout:g} s"
                raise QuorumError(
                    "E2532", problem, "check kube-apiserver on that host (crictl ps -a) and the haproxy log"
                )
            self.sleep(POLL_SECONDS)
        return changed

    def enable_others(self, check_mode: bool) -> bool:
        """Re-enable the other servers that are drained but healthy. Return whether there are any."""
        others = [state.name for state in self.states()[1] if state.running and state.admin & DRAINED]
        for name in () if check_mode else others:
            self._execute(f"set server {self.backend}/{name} state ready")
        return bool(others)

    def would_drain(self) -> bool:
        this_server, other_servers = self.states()
        return not this_server.admin & DRAINED and any(state.serves for state in other_servers)

    def _execute(self, command: str) -> None:
        response = self.send(command)
        if response:
            raise QuorumError("E2533", f"haproxy rejected the command '{command}': {response}", _READ_LOG)
