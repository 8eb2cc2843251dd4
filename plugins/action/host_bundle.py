# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Action plugin of quorum.kubernetes.host_bundle: describes the bundle to the host, and uploads what it asks for."""

import json
import shlex
import time

from ansible import constants
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.utils.display import Display

from ..module_utils._core import run_lock
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result
from ..module_utils._core.paths import BUNDLE_STORE
from ..plugin_utils._actions.remote_action import RemoteAction
from ..plugin_utils._bundle import upload
from ..plugin_utils._bundle.reader import Bundle
from ..plugin_utils._output.status_line import StatusLine
from ..plugin_utils._sources.ansible_types import TaskVars

PROGRESS_SECONDS = 10.0
_RESUME = f"check the free space in {BUNDLE_STORE}, then run again to resume the transfer"


class ActionModule(RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        needs = self._task.args.get("needs")
        if not needs:
            return super().perform(task_vars)
        try:
            bundle = Bundle(needs["path"])
            # The manifest has the digest of all that is sent, so the whole file need not be read for each host.
            if bundle.sha256 != needs["manifest"]:
                raise QuorumError("E2463", f"the bundle {bundle.path} was replaced during this run", "run again")
            self._task.args["offer"] = json.dumps(upload.offer(bundle, needs["system"]))
            if not self._task.check_mode:
                with self.watched(task_vars):
                    self._task.args["uploader"] = self._login_uid()
            result: Json = super().perform(task_vars)
            if "upload" in result:
                self._upload(bundle, result["upload"], task_vars, needs["in_service"])
                result = super().perform(task_vars)
            if "upload" in result:
                raise QuorumError("E2458", "the host has not received all files of the bundle", _RESUME)
        except QuorumError as error:
            if not needs["required"] and error.code != run_lock.LOST:
                return {"changed": False, "warnings": [str(QuorumError("W2461", error.problem, error.fix))]}
            raise
        return result

    def _login_uid(self) -> int:
        result = self._low_level_execute_command("id -u", sudoable=False)
        # The shell's startup files may print lines too.
        if not (numbers := [line for line in result["stdout_lines"] if line.isdecimal()]):
            raise QuorumError("E2458", f"id -u failed: {result['stderr']}", "check the shell of the login user")
        return int(numbers[-1])

    def _upload(self, bundle: Bundle, request: Json, task_vars: TaskVars, in_service: bool) -> None:
        total, shown = sum(request["blobs"].values()) >> 20, time.monotonic()
        pieces = upload.pieces(bundle, request["blobs"], request["pieces"], constants.DEFAULT_LOCAL_TMP)
        try:
            for name, source in pieces:
                if time.monotonic() - shown >= PROGRESS_SECONDS:
                    line = f"{self.target(task_vars)}: transferred {int(name.rpartition('-')[2]) >> 20} of {total} MiB"
                    Display().display(f"{StatusLine.eraser}{' ' * 10}{line}", stderr=True, screen_only=True)
                    shown = time.monotonic()
                target = f"{request['directory']}/{name}"
                with self.watched(task_vars):
                    self._transfer_file(source, target)
                    if in_service:  # etcd's next fsync would have to wait for all pieces at once
                        self._low_level_execute_command(f"sync {shlex.quote(target)}", sudoable=False)
        except AnsibleConnectionFailure:
            raise
        except (AnsibleError, OSError) as error:
            raise QuorumError("E2458", f"the transfer of the bundle failed: {error}", _RESUME) from error
