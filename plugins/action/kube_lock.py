# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.kube_lock: identifies the run and detects a stale lock."""

from __future__ import annotations

import os

from ansible.plugins.action import ActionBase

from ..module_utils._core.module import Result
from ..plugin_utils._actions import run_identity
from ..plugin_utils._sources.ansible_types import TaskVars

MODULE = "quorum.kubernetes.kube_lock"


class ActionModule(ActionBase):
    """Runs the module, and retries to take over the lock if its holder is no longer running."""

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        super().run(tmp, task_vars)
        # The parent of this worker is the ansible-playbook process.
        arguments = {"run_id": run_identity.run_id(os.getppid()), "who": run_identity.who(), **self._task.args}
        result = self._execute_module(module_name=MODULE, module_args=arguments, task_vars=task_vars)
        holder = (result.get("holder") or {}).get("run_id", "")
        if result.get("failed") and holder and run_identity.is_gone(holder):
            arguments = {**arguments, "dead_run": holder}
            result = self._execute_module(module_name=MODULE, module_args=arguments, task_vars=task_vars)
        return dict(result)
