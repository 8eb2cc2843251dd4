# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run a playbook in the background, interrupt or kill it, and parse its recap."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from types import MappingProxyType, TracebackType

from tests.support.hosts.inventory import tool
from tests.support.hosts.nodes import ROOT
from tests.support.waiting import WaitTimeoutError, wait_until

RECAP = re.compile(r"^(\S+)\s+: (ok=\d+.*)$", re.MULTILINE)
COUNT = re.compile(r"(\w+)=(\d+)")
ESCAPES = re.compile(r"\x1b\[[0-9;]*m")
TASK_OR_CHANGE = re.compile(
    r"^(?:(?:TASK|RUNNING HANDLER) \[(?P<task>.+)\] \*+|changed: \[(?P<host>[^\s\]]+).*)$", re.MULTILINE
)
FINDING = re.compile(r"^([EW]\d{4}) ", re.MULTILINE)

Change = tuple[str, str]  # the host and the name of a task that reported a change there


@dataclass(frozen=True)
class Outcome:
    """A run's exit status, duration, and recap counters by host."""

    rc: int
    seconds: float
    recap: dict[str, dict[str, int]]

    @property
    def changed(self) -> dict[str, int]:
        """Hosts with changes and how many."""
        return {host: counts["changed"] for host, counts in self.recap.items() if counts.get("changed")}


def parse_recap(text: str) -> dict[str, dict[str, int]]:
    """The counters of the last `PLAY RECAP`, by host; empty if there is none."""
    _, found, tail = ESCAPES.sub("", text).rpartition("PLAY RECAP")
    if not found:
        return {}
    return {host: {key: int(value) for key, value in COUNT.findall(rest)} for host, rest in RECAP.findall(tail)}


def changed_tasks(text: str) -> list[str]:
    """The tasks that changed something, each with its host and the first lines of its result."""
    lines = ESCAPES.sub("", text).splitlines()
    found, task = [], ""
    for number, line in enumerate(lines):
        if line.startswith("TASK ["):
            task = line.rstrip("* ")
        elif line.startswith("changed: ["):
            found.append(f"{task}: {' '.join(part.strip() for part in lines[number : number + 12])}")
    return found


def parse_changes(text: str) -> frozenset[Change]:
    """The changes that a run reported, with its tasks' names as `collection.role : task`."""
    changes: set[Change] = set()
    task = ""
    for match in TASK_OR_CHANGE.finditer(ESCAPES.sub("", text)):
        if match["host"]:
            changes.add((match["host"], task))
        else:
            task = match["task"]
    return frozenset(changes)


def parse_codes(text: str) -> frozenset[str]:
    """The error and warning codes that a run printed, one per line."""
    return frozenset(FINDING.findall(ESCAPES.sub("", text)))


def descendants(pid: int) -> list[int]:
    """A process and its descendants, parents first. Ansible's workers run in separate sessions."""
    parents: dict[int, list[int]] = {}
    for entry in os.listdir("/proc"):
        if not entry.isdigit():
            continue
        try:
            fields = (
                Path(f"/proc/{entry}/stat").read_text(encoding="utf-8", errors="replace").rpartition(") ")[2].split()
            )
        except OSError:
            continue
        parents.setdefault(int(fields[1]), []).append(int(entry))
    found = [pid]
    for one in found:
        found += parents.get(one, [])
    return found


class PlaybookRun:
    """`ansible-playbook -vvvv` in a process group of its own; everything it prints goes to `log`.

    Leaving the `with` block kills what is left of it. `more` is added to its environment. `controller` is a virtual
    environment with its own Ansible, and the collection installed in `collections`; the default is this clone.
    """

    def __init__(
        self,
        inventory: Path,
        playbook: str,
        log: Path,
        *arguments: str,
        more: Mapping[str, str] = MappingProxyType({}),
        controller: Path | None = None,
    ) -> None:
        self.log = log
        environment = dict(
            os.environ,
            ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"),
            ANSIBLE_STDOUT_CALLBACK="default",  # the recap is read from the log
            ANSIBLE_NOCOLOR="1",
            CI="",  # backup.yml would fail, because a job's files are not kept
            ANSIBLE_FORCE_COLOR="0",
            **more,
        )
        command = [
            tool("ansible-playbook"),
            "-vvvv",
            "-i",
            str(inventory),
            *arguments,
            str(ROOT / "playbooks" / playbook),
        ]
        if controller:
            command[0] = str(controller / "bin" / "ansible-playbook")
            command[-1] = f"quorum.kubernetes.{Path(playbook).stem}"
            environment.update(ANSIBLE_COLLECTIONS_PATH=str(controller / "collections"), PYTHONPATH="")
        self._begin = time.monotonic()
        with log.open("w", encoding="utf-8") as output:
            self._process = subprocess.Popen(
                command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                start_new_session=True,
            )  # fmt: skip

    def __enter__(self) -> PlaybookRun:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.end(signal.SIGKILL)

    @property
    def pid(self) -> int:
        """The process of ansible-playbook itself."""
        return self._process.pid

    @property
    def running(self) -> bool:
        """Whether ansible-playbook itself still runs."""
        return self._process.poll() is None

    def end(self, kind: signal.Signals, *, timeout: float = 30) -> None:
        """Signal ansible-playbook and all its workers, and wait until they have exited.

        Processes that survive SIGTERM for `timeout` seconds are killed, so that they cannot disturb the next run.
        """
        tree = descendants(self._process.pid) if self.running else []
        _signal(tree, kind)
        try:
            wait_until(lambda: self._left(tree), timeout=timeout, what="the end of the playbook", interval=0.1)
        except WaitTimeoutError:
            _signal(tree, signal.SIGKILL)
            wait_until(lambda: self._left(tree), timeout=timeout, what="the end of the killed playbook", interval=0.1)

    def wait(self, timeout: float) -> Outcome:
        """Wait for the run to finish. Raises WaitTimeoutError with the log's tail after `timeout` seconds."""
        try:
            self._process.wait(timeout)
        except subprocess.TimeoutExpired:
            raise WaitTimeoutError(f"{self.log.name}: no end after {timeout:g} s: {self.tail()}") from None
        seconds = time.monotonic() - self._begin
        return Outcome(self._process.returncode, seconds, parse_recap(self.text()))

    def text(self) -> str:
        """Everything printed until now."""
        return self.log.read_text(encoding="utf-8", errors="replace")

    def tail(self, characters: int = 3000) -> str:
        """A failed run's errors, or else its last lines. It is never empty, which callers would take for success."""
        lines = [line for line in self.text().splitlines() if not line.startswith("<")]  # omit SSH debug output
        errors = [line[:1500] for line in lines if line.startswith(("fatal:", "[ERROR]", "ERROR"))]
        return "\n".join(errors or lines)[-characters:] or "no output"

    def _left(self, tree: list[int]) -> str:
        # Our own child counts until it is reaped: it already looks like a zombie while its threads exit.
        alive = [pid for pid in tree if (self.running if pid == self.pid else _alive(pid))]
        return f"processes {alive} still run" if alive else ""


def _signal(tree: list[int], kind: signal.Signals) -> None:
    for pid in tree:
        try:
            os.kill(pid, kind)
        except ProcessLookupError:
            continue


def _alive(pid: int) -> bool:
    """Whether a process exists and is not a zombie."""
    try:
        text = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8", errors="replace")
    except OSError:
        return False
    return text.rpartition(") ")[2][:1] not in ("Z", "X")
