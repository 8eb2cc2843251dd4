# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: timeline
type: stdout
short_description: Show the phases of a run
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Shows each play as a phase, with its start time, the tasks that changed something or were slow, and its result.
    A phase that changes nothing, reports nothing and takes less than five seconds is left out.
  - On a terminal, a status line shows the current task and the hosts that are still running it.
  - On a terminal, messages are wrapped, and each alternative of a fix starts a line. In a pipe or a file, each message
    is one line.
  - For a failed task, the error message is shown once, and never the task's arguments. C(no_log) is respected.
  - At the end of the run, shows the cluster, its nodes and the next steps (custom statistic C(quorum_summary)), the
    findings that the inventory allows (C(quorum_allowed)), the duration of each phase unless the run failed,
    and Ansible's usual recap.
  - For C(check.yml), C(downloads.yml) and C(bundle.yml), only their own report is shown.
  - C(-v) prints a line for every result, and C(-vv) adds the returned values. C(--diff) is supported.
requirements:
  - set as stdout callback in the configuration
"""

import atexit
import sys
import threading
import time
from collections.abc import Iterable, Mapping
from pathlib import Path

from ansible import constants as C
from ansible import context
from ansible.executor.stats import AggregateStats
from ansible.executor.task_result import CallbackTaskResult
from ansible.inventory.host import Host
from ansible.playbook import Playbook
from ansible.playbook.play import Play
from ansible.playbook.task import Task
from ansible.plugins.callback import CallbackBase

from ..plugin_utils._output import timeline_text as text
from ..plugin_utils._output.layout import Layout
from ..plugin_utils._output.status_line import StatusLine
from ..plugin_utils._output.timeline import (
    CHANGED,
    FAILED,
    OK,
    SKIPPED,
    SLOW_TASK_SECONDS,
    STOPPED,
    UNREACHABLE,
    Timeline,
)

COLORS = {
    OK: C.COLOR_OK,
    CHANGED: C.COLOR_CHANGED,
    FAILED: C.COLOR_ERROR,
    UNREACHABLE: C.COLOR_UNREACHABLE,
    SKIPPED: C.COLOR_SKIP,
}
PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
QUIET_PLAYBOOKS = ("check", "downloads", "bundle")  # they print a table of their own
WARNING_LABEL = "[WARNING]: "
SUMMARY_STATISTIC = "quorum_summary"
ALLOWED_STATISTIC = "quorum_allowed"
DEBUG_ACTIONS = ("debug", "ansible.builtin.debug", "ansible.legacy.debug")


def _is_loop_summary(result: CallbackTaskResult) -> bool:
    return bool(result.task.loop) and "results" in result.result


def _is_reported_later(task: Task) -> bool:
    return any(name in text.REPORTED_LATER for name in task.register or ())


def _concerns_cluster(result: CallbackTaskResult) -> bool:
    runs_once = bool(result.task.run_once) or "record_version" in result.task.args  # the final health check
    return text.concerns_cluster(result.task.action, runs_once, result.result)


class CallbackModule(CallbackBase):
    """Passes Ansible's events to a Timeline and prints the lines that it returns."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "quorum.kubernetes.timeline"

    def __init__(self) -> None:
        super().__init__()
        self._timeline = Timeline(time.monotonic)
        self._status = StatusLine(self._timeline.status)
        self._quiet = False
        self._causes: set[str] = set()
        self._layout = Layout()
        self._timer: threading.Timer | None = None
        # The timer prints from a thread. Ansible holds this lock while it forks, so no worker inherits a locked stream.
        self._lock = self._display._lock

    def v2_playbook_on_start(self, playbook: Playbook) -> None:
        """Announce check mode and start the status line."""
        path = Path(playbook._file_name).resolve()
        name = path.stem if path.parent == PLAYBOOKS else ""
        self._quiet = name in QUIET_PLAYBOOKS
        Layout.current = self._layout = Layout.of_terminal(name, context.CLIARGS)
        if context.CLIARGS["check"]:
            self._print(["Check mode: nothing is changed; 'changed' means 'would change'."], C.COLOR_HIGHLIGHT)
        self._status.start()
        atexit.register(self._report_interruption)  # after Ctrl-C, Ansible sends no further event

    def v2_playbook_on_vars_prompt(self, varname: str, *_args: object, **_kwargs: object) -> None:
        """Remove the status line before a prompt."""
        self._cancel_timer()
        self._status.pause()

    def v2_playbook_on_play_start(self, play: Play) -> None:
        """End the current phase and start the next."""
        self._cancel_timer()
        with self._lock:
            self._print_progress(self._timeline.start_phase(play.get_name().strip()))

    def v2_playbook_on_task_start(self, task: Task, is_conditional: bool) -> None:
        """Start a task. Roles validate their arguments even if --tags skips them, so that alone shows no phase."""
        if task.action == "ansible.builtin.validate_argument_spec":
            return
        with self._lock:
            self._print_progress(self._timeline.start_task(task._uuid, task.get_name()))
        if self._timer is None:  # Ansible sends no event while a slow task runs
            self._timer = threading.Timer(SLOW_TASK_SECONDS, self._announce)
            self._timer.daemon = True
            self._timer.start()
        if task.action in ("pause", "ansible.builtin.pause"):
            self._announce()
            self._status.pause()

    def v2_playbook_on_handler_task_start(self, task: Task) -> None:
        """Start a handler."""
        self.v2_playbook_on_task_start(task, False)

    def v2_runner_on_start(self, host: Host, task: Task) -> None:
        self._timeline.begin(host.get_name(), task._uuid)

    def v2_runner_on_ok(self, result: CallbackTaskResult) -> None:
        """Record a result; show the message of a debug task."""
        self._record_result(result, CHANGED if result.result.get("changed") else OK)
        is_empty = result.result.get("msg") in ("", [])
        if result.task.action in DEBUG_ACTIONS and not is_empty and not result.result.get("_ansible_no_log"):
            self._clean_results(result.result, result.task.action)
            message = result.result.get("msg") or self._dump_results(result.result)
            lines = [str(line) for line in message] if isinstance(message, list) else str(message).splitlines() or [""]
            self._announce()
            self._print([text.note("" if _concerns_cluster(result) else self.host_label(result), lines)])

    def v2_runner_on_skipped(self, result: CallbackTaskResult) -> None:
        self._record_result(result, SKIPPED)

    def v2_runner_on_failed(self, result: CallbackTaskResult, ignore_errors: bool = False) -> None:
        # As in Ansible's recap, a task with ignore_errors counts as ok. Its message is still shown.
        self._record_result(result, OK if ignore_errors else STOPPED if _concerns_cluster(result) else FAILED)
        if not _is_loop_summary(result):
            self._report_failure(result, FAILED)

    def v2_runner_on_unreachable(self, result: CallbackTaskResult) -> None:
        self._record_result(result, UNREACHABLE)
        if not _is_loop_summary(result):
            self._report_failure(result, UNREACHABLE)

    def v2_runner_item_on_failed(self, result: CallbackTaskResult) -> None:
        """Show which item of a loop failed and why."""
        state = UNREACHABLE if result.result.get("unreachable") else FAILED
        self._report_failure(result, state, f" (item {self._get_item_label(result.result)})")

    def v2_runner_retry(self, result: CallbackTaskResult) -> None:
        remaining = result.result.get("retries", 0) - result.result.get("attempts", 0)
        self._announce()
        self._print([f"          {self.host_label(result)}: retrying ({remaining} retries left)"], C.COLOR_DEBUG)

    def v2_on_file_diff(self, result: CallbackTaskResult) -> None:
        """Show differences. Ansible calls this only with --diff, and never for a task with no_log."""
        for item in result.result["results"] if _is_loop_summary(result) else [result.result]:
            if item.get("diff") and item.get("changed") and (diff := self._get_diff(item["diff"])):
                self._announce()
                self._print_verbatim(
                    [f"--- {self.host_label(result)}: {text.task_title(result.task_name)}", diff.rstrip()]
                )

    def v2_playbook_on_stats(self, stats: AggregateStats) -> None:
        """Show the summary, the time of each phase, and the totals of each host."""
        atexit.unregister(self._report_interruption)
        self._cancel_timer()
        with self._lock:
            self._print_progress(self._timeline.end_phase())
        self._status.stop()
        if self._quiet:
            return
        custom_stats = (stats.custom or {}).get("_run", {})
        if isinstance(custom_stats.get(SUMMARY_STATISTIC), Mapping) and not stats.failures:
            self._print(["", *text.cluster_summary(custom_stats[SUMMARY_STATISTIC])], C.COLOR_OK)
        if custom_stats.get(ALLOWED_STATISTIC):
            self._print(
                ["", "Allowed by the inventory", *(f"  {line}" for line in custom_stats[ALLOWED_STATISTIC])],
                C.COLOR_WARN,
            )
        if not stats.failures:  # the table would push the error off the screen
            rows, total = self._timeline.phase_rows(), text.duration(self._timeline.elapsed())
            self._print(["", f"Phases (total {total})" if rows else f"Finished in {total} without changes"])
            self._print(f"{seconds:>13}  {name}" for seconds, name in rows)
        # Ansible counts a finding about the cluster as some host's failure. Only programs need that.
        if not (self._layout.width and any(STOPPED in phase.failed.values() for phase in self._timeline.phases)):
            self._print_recap(stats)

    def _report_interruption(self) -> None:
        self._status.stop()
        phase = self._timeline.phase
        if phase and self._layout.playbook and not (self._quiet or context.CLIARGS["check"]):
            self._print([f"The run stopped in the phase '{phase.name}'. To resume, repeat the command."], C.COLOR_WARN)

    def _print_recap(self, stats: AggregateStats) -> None:
        self._print(["", "Hosts"])
        hosts = sorted(stats.processed, key=text.natural)
        width = max((len(host) for host in hosts), default=0)
        for host in hosts:
            totals = stats.summarize(host)
            failed, changed = totals["failures"] or totals["unreachable"], totals["changed"]
            color = C.COLOR_ERROR if failed else C.COLOR_CHANGED if changed else C.COLOR_OK
            self._print_verbatim([text.recap_line(host, width, totals, bool(self._layout.width))], color)

    def _record_result(self, result: CallbackTaskResult, state: str) -> None:
        """Record a result, print its warnings, and with -v the result itself."""
        host = result.host.get_name()
        self._timeline.finish(host, result.task._uuid, state)
        if result.result.get("warnings") or self._display.verbosity >= 1:
            self._announce()
        self._status.pause()
        for warning in result.result.pop("warnings", ()) if self._layout.width else ():
            self._display.warning(self._layout.format(f"{WARNING_LABEL}{warning}").removeprefix(WARNING_LABEL))
        self._handle_warnings(result.result)
        self._status.resume()
        if self._display.verbosity >= 1 and state not in (FAILED, STOPPED, UNREACHABLE):
            line = f"          {state}: {self.host_label(result)}: {text.task_title(result.task_name)}"
            if self._display.verbosity >= 2 and state != SKIPPED:
                line += f" {self._format_result(result)}"
            self._print_verbatim([line], COLORS[state])

    def _report_failure(self, result: CallbackTaskResult, state: str, item: str = "") -> None:
        """Show a failure immediately, unless it only repeats an earlier one."""
        # The plan gives the advice for a host that the run may do without.
        is_skipped = state == UNREACHABLE and bool(result.task.ignore_unreachable or result.result.get("code"))
        lines = text.failure_lines(result.result, self._layout.playbook)
        title = f"{text.task_title(result.task_name)}{item}"
        host = "" if _concerns_cluster(result) else self.host_label(result)
        if (failure := text.access_failure(result.result)) and not self._display.verbosity:
            # After a failed task, the plan runs only if a host is left. Without --limit, the validation has found one.
            continues = is_skipped or (self._layout.playbook and not (item or context.CLIARGS.get("subset")))
            is_repeated = is_skipped and failure.cause in self._causes
            if is_repeated or (continues and _is_reported_later(result.task)):
                return
            self._causes.add(failure.cause)
        if is_skipped:
            lines = [line for line in lines if not line.startswith((text.UNREACHABLE, text.CENSORED))]
        else:
            may_repeat = not host or result.task.action.rpartition(".")[2] == "fail"
            lines = self._timeline.fail(host, title, lines, may_repeat)
        if not lines:
            return
        if host:
            self._announce()
            label = f"  {state.upper()} {host}: {title}" + ("\n    " if self._layout.width else ": ")
        else:  # a heading would separate it from the findings that its task has printed
            label = f"  {state.upper()}{item}: "
        self._print([text.labelled(label, lines)], COLORS[state])
        if self._display.verbosity >= 1:
            self._print_verbatim([f"          {self._format_result(result)}"], COLORS[state])

    def _format_result(self, result: CallbackTaskResult) -> str:
        """Return the values of a result without the module's arguments. Ansible has censored secrets."""
        shown = {name: value for name, value in result.result.items() if name != "invocation"}
        return str(self._dump_results(shown, indent=2))

    def _announce(self) -> None:
        """Print the heading of the phase, unless it has one."""
        with self._lock:
            self._print_progress(self._timeline.announce())

    def _cancel_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = None

    def _print_progress(self, lines: Iterable[str]) -> None:
        """Print progress lines, unless the playbook prints its own report."""
        if not self._quiet:
            self._print(lines)

    def _print(self, lines: Iterable[str], color: str | None = None) -> None:
        self._print_verbatim(map(self._layout.format, lines), color)

    def _print_verbatim(self, lines: Iterable[str], color: str | None = None) -> None:
        """Print lines above the status line."""
        printed = list(lines)
        if not printed:
            return
        self._status.pause()
        for line in printed:
            self._display.display(line, color=color)
        sys.stdout.flush()  # so that the line appears immediately in a pipe or a log
        self._status.resume()
