# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.check_info: reports an unreachable host as a result instead of failing."""

import re
import time

from ansible.errors import AnsibleError
from ansible.module_utils.common.validation import check_type_int, check_type_path
from ansible.plugins.action import ActionBase

from ..module_utils._core import log_lines
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result
from ..module_utils._facts.health_model import TIMEOUT_SECONDS
from ..plugin_utils._actions import connections, deadline
from ..plugin_utils._output import support_bundle
from ..plugin_utils._sources.ansible_types import TaskVars

#: The prefix that ssh and Ansible put before the actual error.
_ERROR_PREFIX = re.compile(r"^.*(?:port \d+: |via ssh: )", re.DOTALL)


class ActionModule(ActionBase):
    """Runs the module, and records the controller's clock before and after it."""

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        connections.default_to_pipelining(self)
        super().run(tmp, task_vars)
        # Without this limit, a persistent SSH connection would take a minute to detect that the host is down.
        timeout = max(1, check_type_int(self._task.args.get("timeout", TIMEOUT_SECONDS)))
        arguments, task_vars = dict(self._task.args), task_vars or {}
        bundle = check_type_path(arguments.pop("support_bundle", None) or "")
        try:
            if bundle:
                support_bundle.check_path(bundle)
        except QuorumError as error:
            if task_vars["inventory_hostname"] != task_vars["ansible_play_hosts_all"][0]:  # one message is enough
                return {"changed": False, "silent": error.problem}
            return {"failed": True, "msg": str(error), "code": error.code}
        sent_at = time.time()
        result = self._query("check_info", arguments, "host", timeout, task_vars)
        if "host" in result:
            result["host"] = {**result["host"], "sent": sent_at, "received": time.time()}
        if bundle:
            is_reachable = "host" in result or "late" in result
            result["logs"] = support_bundle.spool(self._query_logs(timeout, task_vars) if is_reachable else result)
        return {"changed": False, **result}

    def _query_logs(self, timeout: int, task_vars: TaskVars) -> Json:
        self._connection._play_context.no_log = True  # with -vvv the connection plugin prints module output
        arguments = {"max_bytes": support_bundle.shares(task_vars)[task_vars["inventory_hostname"]], "timeout": timeout}
        return self._query("support_info", arguments, "files", 2 * timeout, task_vars)

    def _query(self, module: str, arguments: Json, key: str, timeout: int, task_vars: TaskVars) -> Json:
        """One key of a module's result. Otherwise `silent` says why it is missing, and `late` marks a timeout."""
        try:
            with deadline.watch(timeout):
                result = self._execute_module(
                    module_name=f"quorum.kubernetes.{module}", module_args=arguments, task_vars=task_vars
                )
        except deadline.Expired:
            return {"late": True, "silent": f"no result after {timeout} s"}
        except AnsibleError as error:  # the connection or privilege escalation failed
            failure, reason = connections.cause_of_error(self, error), _ERROR_PREFIX.sub("", str(error))
        else:
            if key in result:
                return {key: result[key]}
            failure, reason = connections.cause_of_result(result), f"{module} was killed (status {result.get('rc')})"
        return (
            {"silent": failure.evidence, "cause": failure.cause} if failure else {"silent": log_lines.sanitized(reason)}
        )

    def _configure_module(self, *args: object, **options: object) -> object:
        """A busy controller takes seconds to build the module's payload. That time is not the host's."""
        with deadline.paused():
            return super()._configure_module(*args, **options)
