# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.load_balancer_server: implements `skip_unavailable`.

Task keywords cannot: Ansible blames an unreachable delegate on the task's own host, and skips `rescue` and `always`.
With `ignore_unreachable`, a play with `any_errors_fatal` still ends there, and reports success.
"""

from typing import cast

from ansible.errors import AnsibleConnectionFailure
from ansible.module_utils.parsing.convert_bool import boolean

from ..module_utils._core.advice import HostAction, Route, Run, Step, advise
from ..module_utils._core.module import Json, Result
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._sources.ansible_types import TaskVars

_PROBLEMS = {"E2530": "haproxy does not respond", "E2531": "haproxy's configuration lacks an API server"}
_COMMAND_NOT_FOUND = 127  # higher exit statuses mean that the module was killed, as in a shutdown


class ActionModule(RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        """Run the module, and turn the failures of an unavailable load balancer into a warning."""
        if not boolean(self._task.args.get("skip_unavailable", False), strict=False):
            return super().perform(task_vars)
        host = self.target(task_vars)
        if host in cast("Json", task_vars.get("quorum_plan") or {}).get("unreachable", ()):
            return {"changed": False, "skipped": True, "serves": False}  # the preflight checks have reported it
        try:
            result: Json = super().perform(task_vars)
        except AnsibleConnectionFailure:
            return _skipped(host, "it is unreachable", HostAction.START.of(host))
        if result.get("code") in _PROBLEMS:
            return _skipped(host, _PROBLEMS[result["code"]])
        if result.get("rc", 0) >= _COMMAND_NOT_FOUND:
            return _skipped(host, f"Python is missing or was killed (exit status {result['rc']})")
        return result


def _skipped(host: str, problem: str, *first_steps: Step) -> Result:
    fix = advise(Route(*first_steps, Run("cluster")))
    warning = f"W2980 API servers are not drained or re-enabled on {host}, because {problem}. Fix: {fix}"
    return {"changed": False, "serves": False, "warnings": [warning]}
