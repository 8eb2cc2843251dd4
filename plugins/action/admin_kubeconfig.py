# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Fetches the admin kubeconfig to the controller. The host is not contacted if the local copy is up to date."""

import base64
from pathlib import Path

from ..module_utils._core import paths
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result
from ..module_utils._pki import kubeconfigs
from ..plugin_utils._actions import git, kubeconfig_files
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._checks import ownership
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(RemoteAction):
    _supports_async = False

    def perform(self, task_vars: TaskVars) -> Result:
        """Update the local copy if necessary. The result never contains the kubeconfig."""
        _validation, arguments = self.validate_argument_spec(
            {
                "path": {"type": "path", "required": True},
                "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
                "server": {"type": "str"},
                "identity": {"type": "str", "default": ""},
                "related_ca_hashes": {"type": "list", "elements": "str", "default": []},
            },
            required_if=[("state", "present", ["server"])],
        )
        dest = Path(arguments["path"])
        try:
            if arguments["state"] == "absent":
                return self._remove(dest, arguments["related_ca_hashes"])
            return self._fetch(dest, arguments, task_vars)
        except OSError as error:
            fix = "make its directory writable, or choose another path"
            return {"failed": True, "msg": f"{dest} cannot be written: {error.strerror}. Fix: {fix}"}

    def _fetch(self, dest: Path, arguments: Json, task_vars: TaskVars) -> Result:
        url, saved = f"https://{arguments['server']}", kubeconfig_files.inspect(dest)
        current, is_private = kubeconfig_files.read(dest), kubeconfig_files.is_private(dest)
        same_identity = arguments["identity"] and arguments["identity"] == kubeconfigs.identity(current)
        if is_private and same_identity and kubeconfigs.server(current) == url:
            if not (self._task.check_mode or saved["is_tracked"]):
                git.ignore(dest)
            return {"changed": False, "skipped": True, "exists": True}
        self._connection._play_context.no_log = True  # with -vvv the connection plugin prints module output
        with self.watched(task_vars):
            slurped = self._execute_module("ansible.builtin.slurp", {"src": paths.ADMIN_CONF}, task_vars=task_vars)
        if "content" not in slurped:
            # In check mode there may be no cluster yet.
            return {"changed": True, "exists": False} if self._task.check_mode else slurped
        desired = kubeconfigs.with_server(base64.b64decode(slurped["content"]).decode(), url)
        own_cas = [*arguments["related_ca_hashes"], *kubeconfig_files.cas(desired)]
        # cluster.yml has stopped earlier for these reasons, but they must not fail an upgrade or a restore.
        for found in ownership.kubeconfig_conflicts(saved, own_cas, url):
            warning = QuorumError("W0918", f"{dest} is not updated, because it {found.problem}", found.fix)
            return {"changed": False, "exists": current == desired, "warnings": [str(warning)]}
        changed = not is_private or current != desired
        if changed and not self._task.check_mode:
            if saved["server"] and saved["ca"] not in own_cas:  # of an earlier cluster at this endpoint
                kubeconfig_files.write(dest.with_name(f"{dest.name}.{kubeconfigs.identity(current)[:8]}.bak"), current)
            kubeconfig_files.write(dest, desired)
        return {"changed": changed, "exists": True}

    def _remove(self, dest: Path, own_cas: list[str]) -> Result:
        is_own = kubeconfig_files.inspect(dest)["ca"] in own_cas
        if is_own and not self._task.check_mode:
            dest.unlink()
        return {"changed": is_own, "exists": False}
