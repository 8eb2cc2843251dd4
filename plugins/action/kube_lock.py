# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.kube_lock: holds the cluster lock for as long as the run lives."""

import atexit
import signal
import time

from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars

from ..module_utils._core import run_lock
from ..module_utils._core.module import Json, Result
from ..module_utils._host.run_history import FAILED, INTERRUPTED, PARTIAL, SUCCEEDED
from ..plugin_utils._actions import command_line, forks, remote_action, run_identity
from ..plugin_utils._actions.lock_keepers import Keepers
from ..plugin_utils._sources.ansible_types import TaskVars

MODULE = "quorum.kubernetes.kube_lock"


def release(keepers: Keepers, result: str) -> None:
    if hosts := keepers.stop(result):
        minutes = run_lock.KEEP_ALIVE_SECONDS // 60
        Display().warning(f"Could not release the cluster lock on {', '.join(hosts)}. It expires in {minutes} minutes.")


# ansible-playbook imports this file before it forks the task's worker, and workers run no exit handlers. It must wait
# for the keepers, because in a container they are killed when it exits.
# Ansible restores the default handler of a signal that interrupts it.
atexit.register(
    lambda: release(
        remote_action.keepers(), INTERRUPTED if signal.getsignal(signal.SIGINT) == signal.SIG_DFL else FAILED
    )
)


class ActionModule(remote_action.RemoteAction):
    def perform(self, task_vars: TaskVars) -> Result:
        keepers = remote_action.keepers()
        keepers.fail_if_lost()
        host = self.target(task_vars)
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
                has_failed = len(task_vars["ansible_play_hosts"]) < len(task_vars["ansible_play_hosts_all"])
                has_skipped = task_vars["groups"].get("quorum_unreachable")
                release(keepers, FAILED if has_failed else PARTIAL if has_skipped else SUCCEEDED)
            with self.watched(task_vars):
                return {"changed": False} if host in kept else self._call(arguments, task_vars)

        def call_from_keeper(state: str) -> Result:
            forks.mute()
            own = {"state": state, "wait": False, "break_lock": "", "result": keepers.result() or INTERRUPTED}
            return self._call(arguments | own, task_vars)

        sent = time.time()
        acquire = self._acquire if boolean(arguments.get("required", True)) else self._acquire_if_reachable
        is_first = boolean(arguments["keep_alive"]) and host not in kept
        record = {"record": command_line.describe(self._loader, task_vars)} if is_first else {}
        result = acquire(arguments | record, task_vars)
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
        with self.watched(task_vars):
            result = self._call(arguments, task_vars)
            holder = (result.get("holder") or {}).get("run_id", "")
            if result.get("failed") and run_identity.is_gone(holder):
                return self._call({**arguments, "dead_run": holder}, task_vars)
        return result

    def _call(self, arguments: Json, task_vars: TaskVars) -> Json:
        result = self._execute_module(module_name=MODULE, module_args=dict(arguments), task_vars=task_vars)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        return result
