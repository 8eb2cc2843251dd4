# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Output of the action plugins: prints findings, builds the task result, and writes report files."""

import os
from collections.abc import Callable

from ansible import constants
from ansible.utils.display import Display

from ...module_utils._core.errors import QuorumError
from ...module_utils._core.module import Result
from ...module_utils._host import files
from .._checks.report import Report
from .._checks.scope import AFTER_RESTORE
from .._inventory.codes import ERROR
from .layout import Layout
from .status_line import StatusLine

ALLOWED_STATISTIC = "quorum_allowed"
"""The custom statistic with allowed findings, which the timeline shows at the end of the run."""

_display = Display()


def show(message: str, color: str | None, *, stderr: bool = True) -> None:
    """Print a message from a worker, laid out as the timeline's own."""
    if StatusLine.eraser:
        _display.display(StatusLine.eraser, stderr=stderr, screen_only=True, newline=False)
    _display.display(Layout.current.format(message), color=color, stderr=stderr)


def report_findings(
    report: Report,
    subject: str,
    *,
    warnings: bool = True,
    changed: bool = False,
    is_new: Callable[[str], bool] = lambda _warning: True,
) -> Result:
    """Print a report, with or without its warnings, and return the result of the action.

    Ansible would print a failed task's message twice, once as escaped JSON, and would wrap warnings. So the findings
    are printed here, and the task's message only counts them.
    """
    if report.note:
        show(report.note, constants.COLOR_HIGHLIGHT)
    for finding in report.findings if warnings else (*report.errors, *report.unrelated):
        if finding.severity == ERROR:
            show(str(finding), constants.COLOR_ERROR)
        elif is_new(str(finding)):
            show(str(finding), constants.COLOR_WARN)
    for line in report.allowed_lines if warnings else ():
        show(line, constants.COLOR_HIGHLIGHT)
    if report.errors:
        count = len(report.errors)
        errors = "1 error" if count == 1 else f"{count} errors"
        outcome = "the earlier changes of this run remain" if changed else "nothing was changed"
        if report.operation == AFTER_RESTORE:
            outcome = "etcd is restored, but the cluster is incomplete. Fix the errors and run restore.yml again"
        return {"failed": True, "changed": False, "msg": f"{errors} in {subject}, printed above; {outcome}."}
    result: Result = {"failed": False, "changed": False, "findings": report.lines, "allowed": report.allowed_lines}
    if report.restore_only:
        line = "The cluster is restored, but the inventory was not applied. Fix the errors, then run cluster.yml."
        show(line, constants.COLOR_WARN)
    if report.allowed:
        data = {ALLOWED_STATISTIC: report.allowed_lines}
        result["ansible_stats"] = {"data": data, "per_host": False, "aggregate": True}
    return result


def write(path: str, text: str, *, atomic: bool = False) -> None:
    """Write a report. With `atomic`, a regular file is replaced in one step and is readable by other users."""
    try:
        if atomic and (os.path.isfile(path) or not os.path.exists(path)):
            files.replace(os.path.realpath(path), text.encode(), lambda new: os.chmod(new, 0o644))
            return
        with open(path, "w", encoding="utf-8") as stream:
            stream.write(text)
    except OSError as error:
        raise QuorumError(
            "E2701", f"the report cannot be written to {path}: {error.strerror}", "choose a writable path"
        ) from error
