# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.kube_lock: holds the cluster lock for as long as the run lives.

meta/runtime.yml also routes every module that changes something to this plugin, so that none starts without the lock.
It shows their progress too.
"""

from __future__ import annotations

import atexit
import multiprocessing
import os
import time
from pathlib import Path

from ansible import constants
from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import normal
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars

from ..module_utils._core import run_lock
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result
from ..plugin_utils._actions import forks, run_identity, slow_tasks
from ..plugin_utils._actions.lock_keepers import Keepers
from ..plugin_utils._sources.ansible_types import TaskVars

MODULE = "quorum.kubernetes.kube_lock"


def keepers_of(pid: int) -> Keepers:
    return Keepers(Path(constants.DEFAULT_LOCAL_TMP, f"quorum-lock-{pid}"), pid)


def release(keepers: Keepers) -> None:
    if hosts := keepers.stop():
        minutes = run_lock.KEEP_ALIVE_SECONDS // 60
        Display().warning(f"Could not release the cluster lock on {', '.join(hosts)}. It expires in {minutes} minutes.")


# ansible-playbook imports this file before it forks the task's worker, and workers run no exit handlers. It must wait
# for the keepers, because in a container they are killed when it exits.
atexit.register(lambda: release(keepers_of(os.getpid())))


class ActionModule(normal.ActionModule):
    """Runs kube_lock, or another module once the lock is confirmed."""

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        # Unlike os.getppid(), this still names ansible-playbook after it was killed.
        parent = multiprocessing.parent_process()
        keepers = keepers_of((parent and parent.pid) or os.getpid())
        try:
            if self._task.action.rpartition(".")[2] == "kube_lock":
                return self._lock(keepers, task_vars or {})
            keepers.confirm()
        except QuorumError as error:
            return {"failed": True, "msg": str(error), "code": error.code}
        with slow_tasks.show_progress(self, task_vars or {}):
            return dict(super().run(tmp, task_vars))

    def _lock(self, keepers: Keepers, task_vars: TaskVars) -> Result:
        keepers.fail_if_lost()
        host = self._task.delegate_to or task_vars["inventory_hostname"]
        kept = [] if "run_id" in self._task.args or self._task.check_mode else keepers.hosts()
        arguments = {
            "run_id": run_identity.run_id(keepers.pid),
            "who": run_identity.who(),
            "keep_alive": bool(kept),
            "break_lock": self._templar.template(load_extra_vars(self._loader).get("kube_break_lock")) or "",
            **self._task.args,
        }
        if arguments.get("state") == "absent":
            if kept:
                release(keepers)
            return {"changed": False} if host in kept else self._call(arguments, task_vars)

        def call_from_keeper(state: str) -> Result:
            forks.mute()
            return self._call({**arguments, "state": state, "wait": False, "break_lock": ""}, task_vars)

        sent = time.time()
        acquire = self._acquire if boolean(arguments.get("required", True)) else self._acquire_if_reachable
        with slow_tasks.show_progress(self, task_vars):
            result = acquire(arguments, task_vars)
        if result is None:
            return {"changed": False, "msg": f"{host} is unavailable, and was not locked"}
        if boolean(arguments["keep_alive"]) and not (result.get("failed") or self._task.check_mode):
            self._connection.close()  # two processes cannot share a connection's socket
            keepers.start(host, call_from_keeper, sent)
        return result

    def _acquire_if_reachable(self, arguments: Json, task_vars: TaskVars) -> Json | None:
        try:
            result = self._acquire(arguments, task_vars)
        except AnsibleError:
            return None
        return None if result.get("failed") and not result.get("code") else result

    def _acquire(self, arguments: Json, task_vars: TaskVars) -> Json:
        result = self._call(arguments, task_vars)
        holder = (result.get("holder") or {}).get("run_id", "")
        if result.get("failed") and run_identity.is_gone(holder):
            return self._call({**arguments, "dead_run": holder}, task_vars)
        return result

    def _call(self, arguments: Json, task_vars: TaskVars) -> Json:
        try:
            return dict(self._execute_module(module_name=MODULE, module_args=dict(arguments), task_vars=task_vars))
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
