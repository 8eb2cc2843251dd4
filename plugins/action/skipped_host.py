# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Makes Ansible count a host as unreachable. Does not connect to it."""

from ..module_utils._core.module import Result
from ..plugin_utils._actions.controller_action import ControllerAction
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(ControllerAction):
    def execute(self, task_vars: TaskVars) -> Result:
        message = f"W1011 the run has finished without {task_vars['inventory_hostname']}, which was unavailable."
        return {"changed": False, "unreachable": True, "msg": message, "code": "W1011"}
