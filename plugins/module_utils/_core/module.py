# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Helpers for modules: build the result, check required options, and exit with the result or a one-line error."""

from __future__ import annotations

import errno
import signal
from collections.abc import Mapping, Sequence
from typing import Any, Callable, Protocol, cast

from .errors import QuorumError

Json = dict[str, Any]
"""Untyped JSON or YAML from an external source, or user settings that are passed through unchanged."""

Result = dict[str, object]
"""The dictionary that a module returns to Ansible."""

MAX_DEFERRED_WARNINGS = 10
_deferred_warnings: list[str] = []


class Reporter(Protocol):
    """The part of AnsibleModule that reports warnings and exits."""

    def warn(self, warning: str) -> None: ...
    def fail_json(self, *, msg: str, code: str) -> None: ...
    def exit_json(self, **result: object) -> None: ...


def changed(steps: Sequence[str]) -> Result:
    """The part of a result that says whether something changed, with the steps as Ansible's diff."""
    diff = {"prepared": "".join(f"+ {step}\n" for step in steps)}
    return {"changed": True, "diff": diff} if steps else {"changed": False}


def require(params: Mapping[str, object], *names: str) -> None:
    """Raise QuorumError if one of these options is empty. Ansible's `required_if` would accept an empty default."""
    missing = [name for name in names if not params[name]]
    if missing:
        raise QuorumError("E2014", f"missing required arguments: {', '.join(missing)}", "add them to the task")


def warn(warning: str) -> None:
    """Have `finish` report a warning, even if the module fails. Duplicates and all but the first few are dropped."""
    if warning not in _deferred_warnings and len(_deferred_warnings) < MAX_DEFERRED_WARNINGS:
        _deferred_warnings.append(warning)


def finish(module: Reporter, work: Callable[[], Mapping[str, object]]) -> None:
    """Call `work` and exit the module with its result; a QuorumError becomes the failure message and its code.

    Every failure message also names the file systems that are full.
    """
    _deferred_warnings.clear()
    try:
        result = _result_of(work)
    except QuorumError as error:
        for warning in _deferred_warnings:
            module.warn(warning)
        module.fail_json(msg=_explained(error), code=error.code)
    else:
        for warning in (*_deferred_warnings, *cast("Sequence[str]", result.pop("warnings", ()))):
            module.warn(warning)
        if result.get("failed") and "msg" in result:
            result["msg"] = _explained(result["msg"])
        module.exit_json(**result)


def _explained(failure: object) -> str:
    from . import disk, full_disk  # only a failure needs to compile them

    return full_disk.explain(str(failure), disk.Disk())


def _result_of(work: Callable[[], Mapping[str, object]]) -> Result:
    # Without pipelining, a module has a terminal, which hangs up when the run is interrupted or the connection drops.
    # The module and its commands must still finish their change, or roll it back.
    hangup = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    try:
        return dict(work())
    except OSError as error:
        if error.errno not in (errno.ENOSPC, errno.EDQUOT):
            raise
        raise QuorumError("E2472", f"cannot write {error.filename or 'a file'}: {error.strerror}") from error
    finally:
        signal.signal(signal.SIGHUP, hangup)
