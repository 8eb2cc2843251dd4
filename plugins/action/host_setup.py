# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.host_setup: skips a host whose facts show that it has nothing to do."""

from typing import cast

from ..module_utils._core.module import Json, Result
from ..module_utils._host_setup import last_setup
from ..plugin_utils._actions import run_record
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        # Any change may outdate the facts. For example, a new CA requires a restart of containerd.
        are_facts_current = run_record.applies_to(self._task) and not run_record.has(run_record.CHANGED)
        reported = cast(Json, task_vars.get("__preflight_info") or {}).get("converged")
        if are_facts_current and reported and last_setup.covers(reported, self._task.args):
            return {"changed": False, "skipped": True, "msg": "the facts show that the host is up to date"}
        return super().perform(task_vars)
