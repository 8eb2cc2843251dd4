# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A callback that prints the number of module calls on a run's longest sequential path."""

import math
from collections import Counter
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase
from ansible_collections.quorum.kubernetes.plugins.callback.cost import is_remote


class CallbackModule(CallbackBase):  # type: ignore[misc]  # its base is untyped
    """The hosts of a task run in parallel, up to its throttle or the forks. The items of a loop run one by one."""

    CALLBACK_VERSION, CALLBACK_TYPE, CALLBACK_NAME, CALLBACK_NEEDS_ENABLED = 2.0, "aggregate", "longest_path", True

    def __init__(self) -> None:
        super().__init__()
        self._total, self._width, self._calls = 0, 1, Counter[str]()

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        self._end_task()
        self._width = int(task.throttle or constants.DEFAULT_FORKS)

    def v2_runner_on_ok(self, result: Any) -> None:
        if not result.task.loop:
            self.v2_runner_item_on_ok(result)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        if is_remote(result.task_fields.get("delegate_to") or result.host.get_name(), result):
            self._calls[result.host.get_name()] += 1

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._end_task()
        self._display.display(f"longest path: {self._total}")

    def _end_task(self) -> None:
        self._total += max(self._calls.values(), default=0) * math.ceil(len(self._calls) / self._width)
        self._calls.clear()
