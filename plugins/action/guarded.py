# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The action plugin of modules without their own (meta/runtime.yml), so that each call is a RemoteAction."""

import re
from pathlib import Path

from ..module_utils._core.module import Result
from ..plugin_utils._actions import git, remote_action, transfers
from ..plugin_utils._sources.ansible_types import TaskVars

BUILTIN_PREFIX = "builtin_"


class ActionModule(remote_action.RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        # Of Ansible's own modules, copy, fetch and reboot are implemented by action plugins.
        name = f"ansible.builtin.{self.module.removeprefix(BUILTIN_PREFIX)}"
        if not (self.module.startswith(BUILTIN_PREFIX) and self._shared_loader_obj.action_loader.has_plugin(name)):
            return super().perform(task_vars)
        remote_action.keepers().confirm()
        if self.module == "builtin_fetch" and not self._task.check_mode:
            dest = Path(self._task.args["dest"]).expanduser()
            # One line covers all backups of the cluster. Like fetch, it resolves a relative path.
            git.ignore(Path(self._loader.path_dwim(str(dest))), re.sub(r"\d{8}T\d{6}Z", "*Z", dest.name))
        with self.watched(task_vars):
            if self.module in remote_action.TRANSFERS:
                transfers.add_fallbacks(self)
            return self.run_action(name, self._task.args, task_vars)
