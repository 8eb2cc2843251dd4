# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Fetches the admin kubeconfig to the controller. The host is not contacted if the local copy is up to date."""

import base64
from pathlib import Path

from ..module_utils._core import paths
from ..module_utils._core.module import Result
from ..module_utils._pki import kubeconfigs
from ..plugin_utils._actions import kubeconfig_files
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(RemoteAction):
    _supports_async = False

    def perform(self, task_vars: TaskVars) -> Result:
        """Update the local copy if necessary. The result never contains the kubeconfig."""
        _validation, arguments = self.validate_argument_spec(
            {
                "path": {"type": "path", "required": True},
                "server": {"type": "str", "required": True},
                "identity": {"type": "str", "default": ""},
            }
        )
        dest, url = Path(arguments["path"]), f"https://{arguments['server']}"
        current, is_private = kubeconfig_files.read(dest), kubeconfig_files.is_private(dest)
        same_identity = arguments["identity"] and arguments["identity"] == kubeconfigs.identity(current)
        if is_private and same_identity and kubeconfigs.server(current) == url:
            return {"changed": False, "skipped": True, "exists": True}
        self._connection._play_context.no_log = True  # with -vvv the connection plugin prints module output
        with self.watched(task_vars):
            slurped = self._execute_module("ansible.builtin.slurp", {"src": paths.ADMIN_CONF}, task_vars=task_vars)
        if "content" not in slurped:
            # In check mode there may be no cluster yet.
            return {"changed": True, "exists": False} if self._task.check_mode else slurped
        desired = kubeconfigs.with_server(base64.b64decode(slurped["content"]).decode(), url)
        changed = not is_private or current != desired
        if changed and not self._task.check_mode:
            try:
                kubeconfig_files.write(dest, desired)
            except OSError as error:
                fix = "make its directory writable, or choose another path"
                return {"failed": True, "msg": f"{dest} cannot be written: {error.strerror}. Fix: {fix}"}
        return {"changed": changed, "exists": True}
