# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kill a run right before a task starts. No worker is running then, so the task has no effect.

tests/support/runs/killing.py loads this callback through ANSIBLE_CALLBACK_PLUGINS.
"""

from __future__ import annotations

import os
import signal
from typing import Any

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):  # type: ignore[misc]  # Ansible has no types
    """Identifies the play and the task by their printed names."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "strike"

    def __init__(self) -> None:
        super().__init__()
        self._wanted = (os.environ["QUORUM_STRIKE_PLAY"], os.environ["QUORUM_STRIKE_TASK"])
        self._play = ""

    def v2_playbook_on_play_start(self, play: Any) -> None:
        """Remember the play."""
        self._play = play.get_name()

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """Kill the run if the play and the task match."""
        if (self._play, task.get_name()) == self._wanted:
            os.kill(os.getpid(), signal.SIGKILL)
