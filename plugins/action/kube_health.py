# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.kube_health: adds the diagnosis of check.yml to a failed health check."""

import time
from typing import cast

from ..module_utils._core.module import Result
from ..plugin_utils._actions.controller_action import read_inventory
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._sources.ansible_types import TaskVars

# The conditions take long to import, and only a failure needs them.
lazy from ..plugin_utils._conditions import diagnosis, model, report


class ActionModule(RemoteAction):
    """Runs the module, and diagnoses the host if the conditions were not met."""

    _supports_async = False

    def perform(self, task_vars: TaskVars) -> Result:
        with self.watched(task_vars):
            result: Result = self._execute_module(module_name="quorum.kubernetes.kube_health", task_vars=task_vars)
        # These codes already name the cause. The diagnosis would only find its effects.
        needs_diagnosis = result.get("failed") and result.get("code") not in (None, "", "E2015", "E2769", "E2870")
        cause = self._cause(task_vars) if needs_diagnosis else ""
        if cause:
            # The diagnosis has a more specific fix than the module.
            result["msg"] = f"{str(result['msg']).partition(' Fix: ')[0]} {cause}"
        return result

    def _cause(self, variables: TaskVars) -> str:
        """The first error that check_info finds on this host, or ""."""
        info = self.run_action("quorum.kubernetes.check_info", {}, variables)
        facts = {self.target(variables): cast("model.CheckInfo", info)}
        return cause_of(model.cluster_of(read_inventory(self, variables), facts, time.time()))


def cause_of(cluster: model.Cluster) -> str:
    """The cause and fix to append to the failure message."""
    errors = [one for one in diagnosis.diagnose(cluster) if one.fault.state == model.ERROR and not one.fault.harmless]
    if not errors:
        return ""
    cause = " ".join((report.sentence(errors[0]), *report.error_lines(cluster, errors)))
    return f"Cause: {cause} Fix: {errors[0].fault.fix or errors[0].condition.fix}; run check.yml for details."
