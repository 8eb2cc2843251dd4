# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.user_kubeconfig: keeps the private key and the file on the controller."""

import base64
import re
import secrets
from pathlib import Path
from typing import cast

from ..module_utils._api import users
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, require
from ..module_utils._pki import kubeconfigs, x509
from ..plugin_utils._actions import git, kubeconfig_files, output_paths
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._sources.ansible_types import TaskVars

MODULE = "quorum.kubernetes.user_kubeconfig"
FILE_FIX = "make its directory writable, or choose another path"


class ActionModule(RemoteAction):
    _supports_async = False

    def perform(self, task_vars: TaskVars) -> Result:
        state, user, path = self._option("state"), self._option("user"), Path(self._option("path")).expanduser()
        if state not in ("present", "absent"):
            return self._call(task_vars)[0]
        if not users.NAME.fullmatch(user):
            raise QuorumError("E2651", f"{user!r} is not a valid user name", "use up to 40 letters, digits and . _ @ -")
        try:
            return self._issue(user, path, task_vars) if state == "present" else self._revoke(user, path, task_vars)
        except OSError as error:
            raise QuorumError("E2654", f"{path} cannot be changed: {error.strerror}", FILE_FIX) from error

    def _issue(self, user: str, path: Path, task_vars: TaskVars) -> Result:
        require({"path": self._option("path")}, "path")
        current = kubeconfig_files.read(path)
        current_username = _username(current, user)
        # Check the file first, because the module revokes the previous kubeconfig.
        if path.exists() and not current_username:
            raise QuorumError(
                "E2654",
                f"{path} exists and is not a personal kubeconfig of {user}",
                "move or rename the file, then run again",
            )
        if output_paths.obstacle(path.resolve().parent):
            raise QuorumError("E2654", f"{path} cannot be written", FILE_FIX)
        if git.is_tracked(path):
            fix = (
                "untrack it with git rm --cached; if it was committed, then delete it, and run again to revoke its key"
            )
            raise QuorumError("E0924", f"{path} is tracked by git", fix)
        listing, parts = self._call(task_vars, state="listed") if current else ({}, {})
        if listing.get("failed"):
            return listing
        if self._is_foreign(current, parts):
            problem = f"{path} belongs to another cluster, at {kubeconfigs.server(current)}"
            raise QuorumError(
                "E2654", problem, "move the file, or give each cluster a directory in kube_kubeconfig_path"
            )
        username = f"{users.PREFIX}{user}:{secrets.token_hex(5)}"
        key, request = kubeconfig_files.key_and_request(username)
        if current and _signer(parts["ca"]) != _signer(kubeconfigs.ca_data(current)):
            current_username = ""  # so that a new certificate is issued
        result, parts = self._call(task_vars, request=request, username=username, current_username=current_username)
        if result.get("failed"):
            return result
        if server := self._option("server"):
            parts["server"] = f"https://{server}"
        if parts["certificate"]:
            cluster = self._option("cluster") or "kubernetes"
            context = {"cluster": cluster, "user": username, "namespace": self._option("namespace") or "default"}
            desired = kubeconfig_files.render(f"{user}@{cluster}", context, parts, key)
        else:
            desired = kubeconfigs.with_data(
                kubeconfigs.with_server(current, parts["server"]), {"certificate-authority-data": _decode(parts["ca"])}
            )
        if desired == current and kubeconfig_files.is_private(path):
            if not self._task.check_mode:
                git.ignore(path)
            return result
        if not self._task.check_mode:
            kubeconfig_files.write(path, desired)
        return {**result, "changed": True}

    def _revoke(self, user: str, path: Path, task_vars: TaskVars) -> Result:
        (result, parts), current = self._call(task_vars), kubeconfig_files.read(path)
        if result.get("failed") or not _username(current, user) or self._is_foreign(current, parts):
            return result
        if not self._task.check_mode:
            path.unlink()
        return {**result, "changed": True}

    def _is_foreign(self, kubeconfig: str, parts: dict[str, str]) -> bool:
        """Whether both CA and endpoint differ. A rotation changes only the first, and an endpoint move the second."""
        if not parts or kubeconfigs.server(kubeconfig) in (parts["server"], f"https://{self._option('server')}"):
            return False
        return _signer(parts["ca"]) != _signer(kubeconfigs.ca_data(kubeconfig))

    def _call(self, task_vars: TaskVars, **more: str) -> tuple[Result, dict[str, str]]:
        with self.watched(task_vars):
            result = self._execute_module(MODULE, {**self._task.args, **more}, task_vars=task_vars)
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return result, cast("dict[str, str]", result.pop("parts", {}))

    def _option(self, name: str) -> str:
        return str(self._task.args.get(name) or "")


def _username(kubeconfig: str, user: str) -> str:
    """The username in a personal kubeconfig of this user. "" for any other file, including a merged kubeconfig."""
    match = re.search(rf"{re.escape(users.PREFIX + user)}:[0-9a-f]+", kubeconfig)
    return match[0] if match and kubeconfig.count(" server:") == 1 else ""


def _signer(ca_data: str) -> list[str]:
    """The CA that signs, which is the first in a bundle. It changes in a rotation."""
    return x509.certificates(_decode(ca_data))[:1]


def _decode(data: str) -> str:
    return base64.b64decode(data).decode(errors="replace")
