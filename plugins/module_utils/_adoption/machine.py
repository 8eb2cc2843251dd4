# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The host that is being adopted, with the tools that all steps share."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from .._components.static_pods import Containers
from .._components.verification import Verifier
from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import LongCommand
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._lifecycle.reconfiguration import Host
from .transaction import Transaction

_FIX = "correct the cause, then run the playbook again"
_ROLLBACK_FAILED = Failure("E2971", "read this host's journal, then run adopt.yml again to retry the rollback")


class Machine:
    """`timeout` is the number of seconds to wait for each health check."""

    def __init__(self, runner: Runner, disk: Disk, command: LongCommand, timeout: float) -> None:
        self.runner, self.disk, self.timeout = runner, disk, timeout
        self.kubeadm = Host(runner, disk, command, timeout)
        self.containers = Containers(runner)
        self.verifier = Verifier(runner, disk, timeout, time.sleep, time.monotonic)
        self.transaction = Transaction(disk)

    def run(self, *argv: str) -> None:
        run_checked(self.runner, argv, "E2970", _FIX, timeout=self.timeout)

    def restart(self, *services: str, verb: str = "restart") -> None:
        """Enable and restart services whose unit file has changed or moved."""
        self.run("systemctl", "daemon-reload")
        for service in services:
            self.runner.run(["systemctl", "reset-failed", service], timeout=30)
            self.run("systemctl", "reenable", service)
            self.run("systemctl", verb, service)

    def wait(self, problems: Callable[[], list[str]]) -> None:
        wait_until(problems, list, self.timeout, "E2970", _FIX)

    def changing(self, step: str, paths: Sequence[str], roll_back: Callable[[Machine], None]) -> Change:
        """Commit the changes of the `with` block to these files, or roll them back if it fails."""
        self.transaction.begin(step, paths)
        return self._change(roll_back)

    def undo(self, roll_back: Callable[[Machine], None], cause: str) -> None:
        """Roll the open transaction back. If that fails, it stays open for the next run."""
        self._change(roll_back).roll_back(QuorumError("E2970", cause))

    def _change(self, roll_back: Callable[[Machine], None]) -> Change:
        return Change(
            lambda: roll_back(self),
            _ROLLBACK_FAILED,
            discard=self.transaction.end,
            rolled_back=lambda _cause: Failure("E2970", _FIX),
        )
