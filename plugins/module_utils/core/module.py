# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""How modules end: with a result, or with one line that says what is wrong."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Callable

from .errors import QuorumError

Json = dict[str, Any]
"""An object as JSON has it: documents, options, results."""


def changed(steps: Sequence[str]) -> Json:
    """The part of a result that says whether something changed, with the steps as Ansible's diff."""
    diff = {"prepared": "".join(f"+ {step}\n" for step in steps)}
    return {"changed": True, "diff": diff} if steps else {"changed": False}


def require(params: Mapping[str, Any], *names: str) -> None:
    """Raise QuorumError if one of these options is empty. To Ansible's own `required_if` a default is a value."""
    missing = [name for name in names if not params[name]]
    if missing:
        raise QuorumError("E2014", f"missing required arguments: {', '.join(missing)}", "add them to the task")


def finish(module: Any, work: Callable[[], Json]) -> None:
    """Call `work` and end the module with its result; a QuorumError becomes the failure message and its code."""
    try:
        result = work()
    except QuorumError as error:
        module.fail_json(msg=str(error), code=error.code)
    else:
        for warning in result.pop("warnings", ()):
            module.warn(warning)
        module.exit_json(**result)
