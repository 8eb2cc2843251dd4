# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: cost
type: aggregate
short_description: Count the round trips of a run and measure its CPU time
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Counts each host's round trips (modules that ran over a connection), results and changes.
  - Measures the controller's CPU time, including Ansible's workers and ssh.
  - Tasks that only run on the controller are not round trips.
requirements:
  - enabled in the configuration, for example C(ANSIBLE_CALLBACKS_ENABLED=quorum.kubernetes.cost)
options:
  file:
    description: Write the counts to this file as JSON instead of printing them.
    type: str
    default: ''
    env:
      - name: QUORUM_COST_FILE
    ini:
      - section: callback_quorum_cost
        key: file
"""

import functools
import json
import re
import resource
import time
from pathlib import Path

from ansible.executor.stats import AggregateStats
from ansible.executor.task_result import CallbackTaskResult
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import action_loader

from ..plugin_utils._output.cost import Cost

LOCAL_HOSTS = frozenset({"localhost", "127.0.0.1", "::1"})
# Actions that Ansible's strategy runs itself.
STRATEGY_ACTIONS = re.compile(r"(ansible\.(builtin|legacy)\.)?(include_tasks|include_role|meta)")


class CallbackModule(CallbackBase):
    """Counts the results of a run and prints them at the end."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "quorum.kubernetes.cost"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._started = time.monotonic()
        self._cost = Cost()

    def v2_runner_on_ok(self, result: CallbackTaskResult) -> None:
        """Count a result."""
        self._count(result)

    def v2_runner_on_failed(self, result: CallbackTaskResult, ignore_errors: bool = False) -> None:
        """Count a failure, which also made a round trip."""
        self._count(result)

    def v2_runner_on_skipped(self, result: CallbackTaskResult) -> None:
        """Count a skipped result, which made no round trip. Ansible removes `skipped` from the result."""
        self._count(result, ran=False)

    def v2_runner_item_on_ok(self, result: CallbackTaskResult) -> None:
        """Count the round trip of a loop item. Each item can have its own delegate."""
        host = result.task.delegate_to or result.host.get_name()
        if is_remote(host, result):
            self._cost.round_trips[host] += 1

    v2_runner_item_on_failed = v2_runner_item_on_ok

    def v2_playbook_on_stats(self, stats: AggregateStats) -> None:
        """Write or print the counts."""
        elapsed, cpu = time.monotonic() - self._started, cpu_seconds()
        target = self.get_option("file")
        if target:
            Path(target).write_text(json.dumps(self._cost.as_dict(elapsed, cpu), indent=2) + "\n", encoding="utf-8")
            return
        for line in ["", *self._cost.lines(elapsed, cpu)]:
            self._display.display(line)

    def _count(self, result: CallbackTaskResult, ran: bool = True) -> None:
        """Count the result for the host that ran the task, which may be a delegate."""
        ran = ran and not (result.task.loop or result.task.loop_with)  # a loop's items are already counted
        host = (result.task.delegate_to if ran else "") or result.host.get_name()
        self._cost.add(host, result.result, connected=ran and is_remote(host, result))


def is_remote(host: str, result: CallbackTaskResult) -> bool:
    """Return whether the task ran over a connection to `host`."""
    local = host in LOCAL_HOSTS or result.task.connection == "local"
    return not local and needs_connection(result.task.action)


@functools.cache
def needs_connection(action: str) -> bool:
    """Return whether an action connects to the host. A module without an action plugin always does."""
    if STRATEGY_ACTIONS.fullmatch(action):
        return False
    plugin = action_loader.get(action, class_only=True)
    return plugin is None or bool(plugin._requires_connection)


def cpu_seconds() -> float:
    """Return the CPU time of this process and of its finished children."""
    usages = (resource.getrusage(resource.RUSAGE_SELF), resource.getrusage(resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)
