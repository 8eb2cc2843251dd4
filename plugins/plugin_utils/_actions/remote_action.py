# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Base class of the action plugins that call a host. It enforces the cluster lock and the rule for lost hosts.

After a lost connection, Ansible skips `rescue` and `always`, blames a delegate's loss on the task's own host, continues
with later plays even with `any_errors_fatal`, and exits with status 4. So in the collection's plays a lost host is a
failure, and no later call starts unless its task sets `__quorum_cleanup`.
"""

import contextlib
import os
import signal
from collections.abc import Iterator
from pathlib import Path
from typing import cast

from ansible import constants
from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import normal

from ...module_utils._core import log_lines
from ...module_utils._core.errors import QuorumError
from ...module_utils._core.module import Json, Result
from .._inventory import access
from .._sources.ansible_types import TaskVars
from . import connections, deadline, run_record, slow_tasks
from .lock_keepers import Keepers

#: Seconds without progress after which a host counts as hung: in most calls, in quick ones, and where the progress
#: cannot be observed.
SILENCE_SECONDS, QUICK_SECONDS, UNOBSERVED_SECONDS = 600, 120, 4 * 3600
_QUICK_MODULES = ("kubeadm_info", "kube_lock", "load_balancer_server", "etcd_info", "user_kubeconfig")
TRANSFERS = ("builtin_copy", "builtin_fetch")


def keepers() -> Keepers:
    pid = run_record.main_pid()
    return Keepers(Path(constants.DEFAULT_LOCAL_TMP, f"quorum-lock-{pid}"), pid)


class RemoteAction(normal.ActionModule):  # type: ignore[misc]  # its base is untyped
    """Runs the task's module. A subclass overrides `perform`, and calls the host inside `watched`."""

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        if self._task.async_val and not self._supports_async:
            raise AnsibleActionFail(f"{self.module} does not support async")
        connections.default_to_pipelining(self)
        variables = task_vars or {}
        try:
            return self._guarded(variables) if run_record.applies_to(self._task) else self.perform(variables)
        except QuorumError as error:
            return {"failed": True, "msg": str(error), "code": error.code}

    def perform(self, task_vars: TaskVars) -> Result:
        keepers().confirm()
        with self.watched(task_vars):
            return dict(super().run(None, task_vars))

    @property
    def module(self) -> str:
        return str(self._task.action.rpartition(".")[2])

    def target(self, task_vars: TaskVars) -> str:
        return str(self._task.delegate_to or task_vars["inventory_hostname"])

    def run_action(self, name: str, arguments: Json, task_vars: TaskVars) -> Json:
        """Run another action plugin on the same connection."""
        task = self._task.copy()
        task.action, task.args = name, arguments
        action = self._shared_loader_obj.action_loader.get(
            name,
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
            shared_loader_obj=self._shared_loader_obj,
        )
        return dict(action.run(task_vars=task_vars))

    @contextlib.contextmanager
    def watched(self, task_vars: TaskVars, *, is_transfer: bool = False) -> Iterator[None]:
        """Show the progress of the block's calls, and raise AnsibleConnectionFailure if they make none."""
        seconds = UNOBSERVED_SECONDS if is_transfer else self._silence_limit()
        has_deadline = run_record.applies_to(self._task) and not self._task.timeout  # which needs the same signal
        try:
            with (
                deadline.watch(seconds) if has_deadline else contextlib.nullcontext(),
                slow_tasks.show_progress(self, task_vars, lambda more: deadline.restart(seconds + more)),
            ):
                yield
        except deadline.Expired:
            run_record.add(run_record.HUNG, self.target(task_vars))
            _terminate_children()
            self._connection._shell.tmpdir = None  # Ansible would connect again to remove it
            raise AnsibleConnectionFailure(f"{self.module} made no progress for {seconds} s") from None
        except AnsibleConnectionFailure:
            self._connection._shell.tmpdir = None
            raise

    def _guarded(self, task_vars: TaskVars) -> Result:
        host, is_cleanup = self.target(task_vars), task_vars.get("__quorum_cleanup")
        skipped: Result = {"changed": False, "skipped": True, "msg": f"{host} is unavailable"}
        if not is_cleanup:
            try:
                run_record.check()
            except QuorumError as error:
                raise _failure(error) from None
        was_lost = is_cleanup and host in run_record.hosts(run_record.LOST)
        if was_lost and host in run_record.hosts(run_record.HUNG):  # each attempt would take another deadline
            return skipped
        try:
            result = self.perform(task_vars)
        except AnsibleError as error:
            failure = connections.cause_of_error(self, error)
            if not (failure or isinstance(error, AnsibleConnectionFailure)):
                raise
            if was_lost:
                return skipped
            if self._task.ignore_unreachable:
                if failure:
                    raise connections.Unusable(failure) from None
                raise
            run_record.add(run_record.LOST, host)
            raise _failure(_loss(host, error, failure, bool(task_vars.get("__is_restored")))) from None
        if result.get("changed") and not self._task.check_mode:
            run_record.add(run_record.CHANGED)
        return result

    def _execute_module(self, *args: object, **options: object) -> Json:
        """A host that cannot run a module, or cannot report its facts, counts as unreachable."""
        is_own_play = run_record.applies_to(self._task)
        gathers_facts = is_own_play and self.module == "kubeadm_info" and not self._task.failed_when  # as in a reset
        try:
            result = cast("Json", super()._execute_module(*args, **options))
        except AnsibleError as error:  # for example from sudo
            if isinstance(error, AnsibleConnectionFailure) or not gathers_facts:
                raise
            raise AnsibleConnectionFailure(f"it cannot report its facts: {error}") from None
        has_no_json = "module_stdout" in result
        if is_own_play and result.get("failed") and (has_no_json or gathers_facts):
            if failure := connections.cause_of_result(result):
                raise connections.Unusable(failure)
            reason = log_lines.exit_reason(result.get("module_stderr", "").splitlines())
            problem = f"it cannot run {self.module} (exit status {result.get('rc')})"
            raise AnsibleConnectionFailure(f"{problem}: {reason}" if reason else problem)
        return result

    def _silence_limit(self) -> int:
        """The module's own timeouts are added, because it may wait that long."""
        waits = (str(value) for name, value in self._task.args.items() if name.endswith("timeout"))
        seconds = QUICK_SECONDS if self.module in _QUICK_MODULES else SILENCE_SECONDS
        if self.module in TRANSFERS or self._connection.transport not in slow_tasks.TRANSPORTS:
            seconds = UNOBSERVED_SECONDS
        return seconds + connections.extra_seconds(self) + sum(int(wait) for wait in waits if wait.isdecimal())


def _loss(host: str, error: AnsibleError, failure: access.Failure | None, is_restored: bool) -> QuorumError:
    resume = "run cluster.yml, which says whether the restore must be repeated"
    if failure:
        fix = f"{failure.fix}. Then {resume if is_restored else 'run the playbook again'}"
        return QuorumError("E2981", f"{host} {failure.problem} ({failure.evidence})", fix)
    fix = "run the playbook again; if the host stays unreachable, repair or replace it first"
    if is_restored:
        fix = f"reconnect or replace it, then {resume}"
    return QuorumError("E2981", f"{host} is unreachable: {str(error).strip().rstrip(':')}", fix)


def _failure(error: QuorumError) -> AnsibleActionFail:
    """Unlike a failed result, an exception cannot be overruled by `failed_when`."""
    return AnsibleActionFail(str(error), result={"code": error.code})


def _terminate_children() -> None:
    """End the ssh process of an abandoned call. Each worker has a process group of its own."""
    if os.getpgrp() == os.getpid() != run_record.main_pid():
        previous = signal.signal(signal.SIGTERM, signal.SIG_IGN)
        os.killpg(os.getpid(), signal.SIGTERM)
        signal.signal(signal.SIGTERM, previous)
