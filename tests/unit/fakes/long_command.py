# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A long command that a test controls."""

from __future__ import annotations

import contextlib
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand, Outcome
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


class FakeLongCommand(LongCommand):
    """Records what would run and answers at once."""

    def __init__(self, outcome: str = "success", log: str = "", running: bool = False) -> None:
        super().__init__(FakeRunner(), "/dev/null/run")  # not even root can create files there
        self.outcome = Outcome(outcome, log)
        self.was_running = running
        self.outcomes: list[Outcome] = []
        self.started: list[list[str]] = []
        self.configs: list[str] = []

    def wait_for_running(self, timeout: float) -> bool:
        return self.was_running

    def sequence(self, timeout: float) -> Any:
        return contextlib.nullcontext(self.was_running)

    def run(self, title: str, argv: Any, timeout: float, config: str = "", meanwhile: Any = None) -> Outcome:
        self.started.append(list(argv))
        self.configs.append(config)
        return self.outcomes.pop(0) if self.outcomes else self.outcome
