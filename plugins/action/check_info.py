# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.check_info: reports an unreachable host as a result instead of failing."""

from __future__ import annotations

import re
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

from ansible.errors import AnsibleError
from ansible.module_utils.common.validation import check_type_int
from ansible.plugins.action import ActionBase

from ..module_utils.core import log_lines
from ..module_utils.core.module import Result
from ..module_utils.facts.health_model import TIMEOUT_SECONDS
from ..plugin_utils.ansible_types import TaskVars

#: The prefix that ssh and Ansible put before the actual error.
_ERROR_PREFIX = re.compile(r"^.*(?:port \d+: |via ssh: )", re.DOTALL)


class DeadlineError(BaseException):
    """The deadline has passed. Derives from BaseException so that Ansible's handlers do not catch it."""


@contextmanager
def deadline(seconds: int) -> Iterator[None]:
    """Raise DeadlineError when the block exceeds `seconds`. Each host's task runs in its own process."""

    def expire(_number: int, _frame: object) -> NoReturn:
        raise DeadlineError

    previous = signal.signal(signal.SIGALRM, expire)
    signal.alarm(seconds)
    try:
        yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, previous)


class ActionModule(ActionBase):
    """Runs the module, and records the controller's clock before and after it."""

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        super().run(tmp, task_vars)
        # Without this limit, a persistent SSH connection would take a minute to detect that the host is down.
        timeout = max(1, check_type_int(self._task.args.get("timeout", TIMEOUT_SECONDS)))
        sent_at = time.time()
        try:
            with deadline(timeout):
                result = self._execute_module(
                    module_name="quorum.kubernetes.check_info", module_args=self._task.args, task_vars=task_vars
                )
        # In the result, `silent` is the reason why there are no facts, and `late` marks a timeout.
        except DeadlineError:
            return {"changed": False, "late": True, "silent": f"no result after {timeout} s"}
        except AnsibleError as error:  # the connection or privilege escalation failed
            return {"changed": False, "silent": log_lines.sanitized(_ERROR_PREFIX.sub("", str(error)))}
        if "host" not in result:  # the module could not start, for example on a full disk
            output = "\n".join(str(result.get(name) or "") for name in ("module_stdout", "module_stderr", "msg"))
            return {"changed": False, "silent": log_lines.exit_reason(output.splitlines())}
        return {"changed": False, "host": {**result["host"], "sent": sent_at, "received": time.time()}}
