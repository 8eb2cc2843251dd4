# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the tasks of one run of the collection's playbooks know about the earlier ones.

Each task runs in a forked process, so the record is a set of files in Ansible's temporary directory.
"""

import hashlib
import multiprocessing
import os
from pathlib import Path
from urllib.parse import quote, unquote

from ansible import constants, context
from ansible.playbook.task import Task

from ...module_utils._core.errors import QuorumError

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
#: Events of the run, and of a host.
VALIDATED, CHANGED = "validated", "changed"
LOST, HUNG = "lost-", "hung-"


def applies_to(task: Task) -> bool:
    """Whether the task is in one of the collection's plays. A user's own plays keep Ansible's error handling."""
    return Path(task.get_play().get_path().rpartition(":")[0] or os.sep).resolve().is_relative_to(PLAYBOOKS)


def main_pid() -> int:
    """Unlike os.getppid(), this still names ansible-playbook after it was killed."""
    parent = multiprocessing.parent_process()
    return (parent and parent.pid) or os.getpid()


def add(event: str, host: str = "") -> None:
    _directory().mkdir(exist_ok=True)
    (_directory() / (event + quote(host, safe=""))).touch()


def has(event: str) -> bool:
    return (_directory() / event).exists()


def is_new_message(message: str) -> bool:
    """Record a message, and return whether it occurs for the first time."""
    event = f"message-{hashlib.sha256(ascii(message).encode()).hexdigest()}"
    is_new = not has(event)
    add(event)
    return is_new


def hosts(event: str) -> list[str]:
    return sorted(unquote(path.name.removeprefix(event)) for path in _directory().glob(f"{event}*"))


def check() -> None:
    """Raise QuorumError if the run must not continue."""
    if lost := hosts(LOST):
        problem = f"{', '.join(lost)} became unavailable, so the run has stopped"
        raise QuorumError("E2124", problem, "resolve the error above, then run the playbook again")
    if not has(VALIDATED) and any(context.CLIARGS.get(name) for name in ("start_at_task", "skip_tags")):
        problem = "--start-at-task or --skip-tags has skipped the validation of the inventory"
        raise QuorumError("E0923", problem, "run the whole playbook; it resumes by itself")


def _directory() -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP, f"quorum-run-{main_pid()}")
