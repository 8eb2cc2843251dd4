# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an action learns from its connection: how slow it may be, and why a call has failed."""

from dataclasses import asdict

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from ...module_utils._core import log_lines
from ...module_utils._core.module import Json
from .._inventory import access
from .._output.timeline_text import SUDO_TIMEOUT
from .._sources.ansible_types import UnifiedTaskResult
from . import forks

DEFAULT_TIMEOUT = 10
#: Without pipelining, one module call runs about this many commands, and each may take the connection's timeout.
COMMANDS_PER_CALL = 6
_KILLED = 128  # higher exit statuses mean a signal, as in a shutdown


class Unusable(AnsibleConnectionFailure):  # type: ignore[misc]  # its base is untyped
    """A host that is not lost, but on which no module runs. The task's result has the cause."""

    def __init__(self, failure: access.Failure) -> None:
        super().__init__(f"it {failure.problem} ({failure.evidence}). Fix: {failure.fix}")
        self.failure = failure

    def as_task_result(self, utr: UnifiedTaskResult) -> UnifiedTaskResult:
        utr.unreachable = True
        utr.result_data.update(asdict(self.failure))
        return utr


def default_to_pipelining(action: ActionBase) -> None:
    """Without pipelining, a module's arguments are written to the SSH user's home. An explicit setting is kept."""
    connection = action._connection
    if connection.has_option("pipelining") and connection.get_option_and_origin("pipelining")[1] == "default":
        connection.set_option("pipelining", True)


def timeout(action: ActionBase) -> int:
    """ansible_timeout, wherever it is set."""
    return int(action._connection.get_option("timeout")) if action._connection.transport == "ssh" else DEFAULT_TIMEOUT


def extra_seconds(action: ActionBase) -> int:
    """How much longer a module call may take because the connection's timeout was raised."""
    return COMMANDS_PER_CALL * max(0, timeout(action) - DEFAULT_TIMEOUT)


def cause_of_error(action: ActionBase, error: AnsibleError) -> access.Failure | None:
    """None if the host may be down."""
    if isinstance(error, Unusable):
        return error.failure

    def responds() -> bool:
        forks.mute()
        return bool(action._low_level_execute_command("true", sudoable=False)["rc"] == 0)

    # A persistent connection to a host that has lost power gives the same timeout.
    if SUDO_TIMEOUT.search(str(error)) and forks.run_with_timeout(responds, timeout(action) / 2):
        return access.Failure(access.SLOW_SUDO, log_lines.sanitized(str(error)).rstrip(":"))
    return access.classify(str(error))


def cause_of_result(result: Json) -> access.Failure | None:
    """Why a module did not start, or has crashed. None if it was killed."""
    if not 0 <= (result.get("rc") or 0) <= _KILLED:
        return None
    event = getattr(result.get("exception"), "event", None)  # a crash leaves no msg
    result = {**result, "msg": result.get("msg") or getattr(event, "msg", "")}
    reason = result["msg"]
    if "module_stdout" in result:
        lines = f"{result['module_stdout']}\n{result.get('module_stderr', '')}".splitlines()
        output = [line for line in lines if not line.startswith(("Shared connection to ", "Connection to "))]
        reason = log_lines.exit_reason(output) or f"exit status {result.get('rc')} without output"
    return access.of_result(result) or access.Failure(access.OTHER, log_lines.sanitized(reason))
