# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The systemd service of an external etcd member."""

from __future__ import annotations

import os
from collections.abc import Sequence

from .._core import log_lines
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._host import services
from .._host.services import DesiredService
from . import data_guard


class Service:
    """The service, and its state when this object was created."""

    def __init__(self, runner: Runner, name: str) -> None:
        self._runner = runner
        self.name = name
        text = self._systemctl(*services.SHOW, "--property=SubState,InvocationID", name)
        self.state = services.parse_show(text, services.boot_time())
        self._properties = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)

    def refreshed(self) -> Service:
        return Service(self._runner, self.name)

    @property
    def has_exited(self) -> bool:
        """Whether etcd has exited by itself, and systemd is waiting to start it again."""
        return self._properties.get("SubState") == "auto-restart"

    def exit_reason(self) -> str:
        """The line in the log of the last process that best explains its exit."""
        return log_lines.exit_reason(self.process_log())

    def process_log(self) -> list[str]:
        """The last lines that the current or last process has logged."""
        return self._journal(f"_SYSTEMD_INVOCATION_ID={self._properties.get('InvocationID')}").splitlines()

    def crash_cause(self, data_directory: str) -> str:
        """The `data_guard.crash_cause` of a service that is down, from its log since the current data was created."""
        try:
            created = os.stat(os.path.join(data_directory, "member")).st_ctime
        except OSError:
            return ""
        return "" if self.state.ready else data_guard.crash_cause(self.log(created))

    def is_older_than(self, paths: Sequence[str]) -> bool:
        """Whether the running process started before one of the files was written."""
        desired = DesiredService(self.name, restart_on=tuple(paths))
        return "restart" in services.actions(desired, self.state, (), services.file_times(desired))

    def control(self, verb: str) -> None:
        """Start, stop or restart the service without waiting, because etcd is not ready until it has quorum."""
        self._systemctl("--no-block", verb, self.name)

    def wait_until_stopped(self, timeout: float) -> None:
        def pending(service: Service) -> list[str]:
            is_stopped = service._properties.get("ActiveState") in ("inactive", "failed")
            return [] if is_stopped else [f"{self.name} is still running"]

        wait_until(self.refreshed, pending, timeout, "E2305")

    def log(self, since: float) -> str:
        """The last lines of the service's journal since this time (seconds since the epoch), newest first."""
        # Without --reverse, older versions of journalctl return the first lines after --since instead of the last.
        return self._journal(f"--unit={self.name}", f"--since=@{int(since)}", "--reverse")

    def _journal(self, *filters: str) -> str:
        return self._runner.run(
            ["journalctl", *filters, "--lines=1000", "--output=cat", "--no-pager"], timeout=30
        ).stdout

    def _systemctl(self, *arguments: str) -> str:
        argv = ["systemctl", *arguments]
        return run_checked(self._runner, argv, "E2333", "check that systemd is running", timeout=60).stdout
