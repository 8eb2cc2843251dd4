# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Action plugin of quorum.kubernetes.open_backup. It uploads in the same task, so that the module owns the files."""

import os
import shlex
from typing import cast

from ..module_utils._core import log_lines
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._etcd import snapshots
from ..plugin_utils._actions import remote_action
from ..plugin_utils._output import output
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(remote_action.RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        arguments = self._task.args
        sources = {name: os.path.abspath(os.path.expanduser(arguments[name])) for name in arguments.get("uploads", ())}
        if missing := [path for path in sources.values() if not os.path.isfile(path)]:
            raise QuorumError("E2363", f"{missing[0]} is not a file on the controller", "correct the path")
        for name, source in sources.items():
            with self.watched(task_vars, is_transfer=True):
                directory = self._connection._shell.tmpdir or self._make_tmp_path()
                self._require_space(directory, os.path.getsize(source))
                arguments[name] = self._transfer_file(source, os.path.join(directory, os.path.basename(source)))
        result = super().perform(task_vars)
        for line in cast("list[str]", result.get("lines", ())):
            output.show(log_lines.printable(line), None, stderr=False)
        return result

    def _require_space(self, directory: str, size: int) -> None:
        """The login user's home may share its file system with etcd. Opening the file takes two more copies."""
        words = self._low_level_execute_command(f"stat -fc '%a %S' {shlex.quote(directory)}", sudoable=False)["stdout"]
        blocks, block_size = map(int, words.split()[-2:])
        if blocks * block_size < (needed := snapshots.space_needed(size, copies=3)):
            problem = f"the upload needs {needed // snapshots.MIB} MiB of free space in {directory}"
            raise QuorumError("E2346", problem, "free up disk space, or set ansible_remote_tmp to another file system")
