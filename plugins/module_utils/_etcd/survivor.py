# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take a snapshot from the files of a member that has lost quorum. The member itself is not touched.

Such a member serves no snapshot once it has restarted, and its database alone lacks what is only in the write-ahead
log. So a temporary etcd replays a copy of both, as a cluster of one.
"""

from __future__ import annotations

import contextlib
import filecmp
import http.client
import os
import re
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from .._core import log_lines
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import SYSTEM_PATH
from .._core.waiter import wait_until
from . import client, corruption, snapshots
from .members import Member

START_SECONDS = 600.0  # etcd indexes the whole database before it serves
COPY_ATTEMPTS = 3
USE_ANOTHER = "use another surviving member, or restore an earlier backup"

# etcd wants a port even in the name of a Unix socket.
_SOCKET = "client:0"
_URL = f"unix://{_SOCKET}"
# The copy has the IDs and addresses of its old peers, so it gets no network. It also ends when its parent is killed.
_ISOLATED = ("unshare", "--net", "setpriv", "--pdeathsig", "KILL")
_DISCARDED = re.compile(rb'"number-of-discarded-entries":(\d+)')


@dataclass(frozen=True)
class Source:
    """A member's name, and the paths of its directories member/snap and member/wal."""

    name: str
    snap: str
    wal: str

    @property
    def database(self) -> str:
        return os.path.join(self.snap, "db")

    def require_space(self, directory: str) -> None:
        needed = Disk().size(self.snap) + Disk().size(self.wal) + snapshots.space_needed(os.path.getsize(self.database))
        snapshots.require_free_space("a backup from the member's data", directory, needed)


def take(
    source: Source, path: str, etcd: str, etcdutl: snapshots.EtcdUtl, warn: Callable[[str], None]
) -> tuple[snapshots.SnapshotInfo, list[str]]:
    """Save a verified snapshot to `path` in a scratch directory. Return its metadata and the alarms that it had."""
    with tempfile.TemporaryDirectory(dir=os.path.dirname(path)) as scratch:
        copy(source, os.path.join(scratch, "data", "member"))
        with _serve(etcd, source.name, scratch) as gateway:
            if count := _discarded_entries(scratch):
                problem = f"etcd discarded log entries that {source.name} did not know to be committed: {count}"
                warn(f"{problem}. The backup lacks these writes, even if they were acknowledged")
            alarms = _clear_alarms(gateway, client.local_member(gateway, _URL))
            return snapshots.take(gateway, client.local_member(gateway, _URL), path, etcdutl), alarms


def _discarded_entries(directory: str) -> int:
    with open(os.path.join(directory, "log"), "rb") as log:
        found = _DISCARDED.search(log.read())
    return int(found[1]) if found else 0


def copy(source: Source, target: str) -> None:
    """Copy the files as a power failure could have left them.

    Without quorum a member applies nothing, so it need not be stopped, and a killed run cannot leave it down. A
    comparison proves that the database did not change. The log is append-only, and is copied after the database.
    """
    unfinished = shutil.ignore_patterns("*.tmp")
    for _attempt in range(COPY_ATTEMPTS):
        shutil.rmtree(target, ignore_errors=True)  # absent on the first attempt
        shutil.copytree(source.snap, os.path.join(target, "snap"), ignore=unfinished)
        shutil.copytree(source.wal, os.path.join(target, "wal"), ignore=unfinished)
        if filecmp.cmp(source.database, os.path.join(target, "snap", "db"), shallow=False):
            return
    raise QuorumError("E2984", f"{source.database} keeps changing", "run check.yml: etcd may have quorum again")


def _clear_alarms(gateway: client.Gateway, member: Member) -> list[str]:
    """Alarms are part of a snapshot, and would make the restored cluster reject writes."""
    if corruption.CORRUPT in member.alarms:
        raise QuorumError("E2984", f"the etcd member {member.label} {corruption.ALARMED}", USE_ANOTHER)
    if member.view is None or not member.view.alarms:
        return []
    for member_id, alarm in member.view.alarms:
        corruption.disarm(gateway, _URL, member_id, alarm)
    try:
        gateway.call(_URL, client.COMPACT, {"revision": member.view.revision, "physical": True})
    except QuorumError as error:
        if snapshots.COMPACTED_ERROR not in error.problem:
            raise
    gateway.call(_URL, client.DEFRAGMENT, {})
    return sorted({alarm for _member_id, alarm in member.view.alarms})


@contextlib.contextmanager
def _serve(etcd: str, name: str, directory: str) -> Iterator[client.HttpGateway]:
    """Run etcd on the copy in this directory, which only root can enter."""
    flags = [f"--name={name}", "--data-dir=data", "--force-new-cluster", "--quota-backend-bytes=-1"]
    flags += [f"--listen-client-urls={_URL}", f"--advertise-client-urls={_URL}", "--listen-peer-urls=unix://peer:0"]
    with open(os.path.join(directory, "log"), "wb") as log:
        process = subprocess.Popen(  # pylint: disable=ansible-bad-function
            [*_ISOLATED, etcd, *flags], cwd=directory, env={"PATH": SYSTEM_PATH}, stdout=log, stderr=log
        )
    gateway = _SocketGateway(f"/proc/{process.pid}/cwd/{_SOCKET}")  # a socket's path is limited to 107 bytes

    def problems() -> list[str]:
        if process.poll() is not None:
            text = Disk().tail(log.name)
            cause = corruption.in_log(text) or "has data on which etcd does not start"
            reason = log_lines.exit_reason(text.splitlines())
            raise QuorumError("E2984", f"the etcd member {name} {cause}: {reason}", USE_ANOTHER)
        try:
            client.current_revision(gateway, _URL)
        except QuorumError as error:
            return [error.problem]
        return []

    try:
        wait_until(problems, list, START_SECONDS, "E2984", USE_ANOTHER, summary="etcd did not start on the copy")
        yield gateway
    finally:
        process.kill()
        process.wait()


class _SocketConnection(http.client.HTTPConnection):
    def __init__(self, path: str, timeout: float) -> None:
        super().__init__("localhost", timeout=timeout)
        self._path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self._path)


class _SocketGateway(client.HttpGateway):
    """Sends every request to one Unix socket, whatever its endpoint."""

    def __init__(self, path: str) -> None:
        super().__init__(client.Credentials(), timeout=30.0)
        self._path = path

    def _connection(self, endpoint: str, timeout: float) -> http.client.HTTPConnection:
        return _SocketConnection(self._path, timeout)
