# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run an operation once, and fork it at every module call: the child gets a fault, and costs only the remainder."""

from __future__ import annotations

import atexit
import contextlib
import gc
import io
import json
import multiprocessing
import os
import signal
import threading
import traceback
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

from ansible import constants, context
from ansible.errors import AnsibleConnectionFailure
from ansible.executor.task_queue_manager import TaskQueueManager
from ansible.playbook.play import Play
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import action_loader
from ansible.utils.context_objects import CLIArgs
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import (
    forks,
    lock_keepers,
    slow_tasks,
    transfers,
)

from tests.support.faults import inline
from tests.support.faults.hosts import Hosts, KubesprayHosts
from tests.support.faults.operations import Operation
from tests.support.faults.rules import CRASHES, DIES, DROPS, FAILS, HANGS, Call, Run, violations

_SETTINGS = {
    "ansible_connection": "simulated",  # of the benchmarks; it contacts nothing
    "simulated_answers": "none",
    "kube_backup_passphrase": "correct-horse-battery",
}
_TRUNK = "trunk"  # the run that the others are forked from
_LONG_REMAINDER = 20  # module calls
_SAME_KIND = {"cp3": "cp2", "etcd3": "etcd2"}  # the first host is the delegate, and w2 is the last batch


class Search:
    """Works in the current directory. `report` is called in the process of each finished run."""

    def __init__(self, operation: Operation, layout: str, is_wanted: Callable[[str], bool], report: Callable) -> None:
        self.operation, self.layout, self.is_wanted, self.report = operation, layout, is_wanted, report
        self.reference: Run | None = None
        self._reset()
        files = {**self.hosts.inventory(), "group_vars/all/simulation.yml": json.dumps(_SETTINGS), "backup.tar": ""}
        _write({Path(name): text.encode() for name, text in files.items()})
        self._patch()

    def record(self) -> None:
        """Run without faults. This also fills the caches that the forks inherit."""
        with _restoring_files():
            self._play()
            self.reference = self.run
            if self._fork("none", is_needed=True):
                self._finish()

    def explore(self) -> None:
        self._reset()
        gc.disable()  # it would copy all memory in each fork
        for case, flags, excluded in self._flags():
            if self._fork(case):
                self.run.has_flags, self.run.excluded = True, excluded
                if case == "strategy=free":  # Ansible has read its settings on import
                    os.environ["ANSIBLE_STRATEGY"] = constants.DEFAULT_STRATEGY = "free"
                    Play.fattributes["strategy"].default = "free"
                self._finish(lambda flags=flags: self._play(*flags))
        if self._fork(_TRUNK, is_needed=True):
            self._finish(self._play)

    def _reset(self) -> None:
        self.hosts = (KubesprayHosts if self.operation.state == "kubespray" else Hosts)(self.operation, self.layout)
        self.run, self.batch, self.play = Run(), 0, ""
        self.keepers, self.points = {}, {}
        self.is_in_keeper = False

    def _flags(self) -> Iterator[tuple[str, list[str], set[str]]]:
        for host in ("cp1", "w1"):
            yield f"limit={host}", ["--limit", host], {*self.hosts.names} - {host}
        for host in ("cp1", "w1", "etcd1" if self.layout == "external" else "cp2"):
            yield f"limit=!{host}", ["--limit", f"!{host}"], {host}
        for tag in sorted(self.reference.tags | {"always", "untagged", "other"}):
            yield f"tags={tag}", ["--tags", tag], set()
            yield f"skip-tags={tag}", ["--skip-tags", tag], set()
        yield "strategy=free", [], set()

    def _play(self, *flags: str) -> None:
        operation, output = self.operation, io.StringIO()
        extra = json.dumps(operation.extra).replace("backup.tar", os.path.abspath("backup.tar"))
        flags += ("--tags", operation.tags) if operation.tags else ()
        with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
            playbook = f"quorum.kubernetes.{operation.playbook}"
            self.run.status = inline.ansible_playbook("-i", "hosts.yml", "-e", extra, playbook, *flags)
        self.run.output = output.getvalue()

    def _finish(self, play: Callable[[], None] = lambda: None) -> None:
        """Every forked process ends here."""
        try:
            play()
            with contextlib.redirect_stderr(io.StringIO()):
                atexit._run_exitfuncs()
            if self.run.case != _TRUNK:
                self.report(self.run, list(violations(self.operation, self.reference, self.run)))
            os._exit(0)
        finally:
            traceback.print_exc()
            os._exit(1)

    def _fork(self, case: str, is_needed: bool = False) -> bool:
        """True in the child. The parent continues when the child has ended."""
        if not (is_needed or self.is_wanted(case)):
            return False
        with _restoring_files():
            if not (pid := os.fork()):
                self.run.case = case
                return True
            if status := os.waitpid(pid, 0)[1]:
                self.report(Run(case), [f"the simulation crashed: wait status {status}"])
        return False

    def _before_first_play(self) -> None:
        """Fork the cases that can share the loaded playbook."""
        names = {*dict(reversed(self.reference.tasks)).values()}  # the first task of each play
        names |= {call.task for call in self.reference.calls if call.action == self.operation.goal}
        for name in sorted(names & self.task_names if self.operation.goal else self.task_names):
            if self._fork(f"start-at-task={name}"):
                context.CLIARGS, self.run.has_flags = CLIArgs({**context.CLIARGS, "start_at_task": name}), True
                return
        for host in (one for one in self.hosts.names if one not in _SAME_KIND and self.operation.goal):
            if self._fork(f"down={host}", is_needed=self.is_wanted(f"down={host}+{FAILS}")):
                self.hosts.power_off(host)
                self.run.broken[host] = DIES
                return

    def _fault(self, call: Call) -> str:
        """Fork the cases of this call, and return the fault that it gets in this process."""
        run = self.run
        if call.host in run.broken:
            return run.broken[call.host]
        if not (self.reference and self.operation.goal) or self.is_in_keeper:
            return ""
        if run.case == _TRUNK and call.point:
            for fault in self._faults_of(call):
                if self._fork(f"{fault}={call.point}"):
                    if fault not in (DROPS, FAILS):
                        run.broken[call.host] = fault
                    return fault
        elif run.case.startswith("down="):
            goals = [one for one in run.calls if one.action == self.operation.goal and not one.is_check]
            if goals and goals[0] is call and self._fork(f"{run.case}+{FAILS}"):
                return FAILS
        return ""

    def _faults_of(self, call: Call) -> list[str]:
        """A tolerated fault costs the whole remainder. Where that is long, the calls take turns with those faults."""
        faults = [DIES, DROPS, FAILS, HANGS, *([CRASHES] if call.gathers else [])]
        tolerated = [fault for fault in faults if replace(call, fault=fault).is_tolerated]
        if len(self.reference.calls) - len(self.run.calls) < _LONG_REMAINDER or self.operation.expendable:
            return faults
        return [one for one in faults if one not in tolerated or one == tolerated[len(self.points) % len(tolerated)]]

    def _record(self, task, module: str, arguments: dict, owner: str) -> Call:
        verbs = [arguments[key] for key in ("step", "state") if isinstance(arguments.get(key), str)]
        paths = [one.get_path() for one in _with_parents(task)]
        path = next((one for one in paths if "rollback" in one.rpartition("/")[2]), paths[0])
        call = Call(
            action=".".join([module, *verbs]),
            host=str(task.delegate_to or owner),
            owner=owner,
            task=task.name,
            source="/".join(path.rpartition(":")[0].split("/")[-3:]),
            step=len(self.run.tasks),
            batch=self.batch,
            arguments=arguments,
            is_check=task.check_mode,
            ignores_failure=task.failed_when == [False],
            is_locked=bool(self.run.locks),
        )
        kinds = _SAME_KIND.get(call.host, call.host), _SAME_KIND.get(owner, owner)
        if arguments.get("skip_unavailable"):  # these hosts are all load balancers to the task
            kinds = (call.host == owner,)
        key, name = (self.play, *paths, call.action, *kinds), f"{call.host}:{call.action}"
        if key not in self.points:
            self.points[key] = name
            call.point = f"{name}:{[*self.points.values()].count(name)}"
        self.run.calls.append(call)
        return call

    def _execute(self, action: ActionBase, module_name=None, module_args=None, tmp=None, task_vars=None, **_) -> dict:
        """Stands in for ActionBase._execute_module."""
        task = action._task
        if task.delegate_to == "localhost":
            return {"changed": False, "path": os.path.abspath("temporary")}  # not relative to the playbooks
        module = (module_name or task.action).rpartition(".")[2].removeprefix("builtin_")
        arguments = dict(module_args or task.args)
        call = self._record(task, module, arguments, task_vars["inventory_hostname"])
        call.fault = self._fault(call)
        if module == "fetch" and "/temporary/" in arguments["dest"]:
            _write({Path(arguments["dest"]): b""})
        if call.has_run:
            result = {"changed": call.writes, **self.hosts.answer(call.host, module, arguments)}
            if module == "kube_lock" and not call.is_check:
                (self.run.locks.discard if call.action == "kube_lock.absent" else self.run.locks.add)(call.host)
            if not call.fault:
                return result
        if call.fault == FAILS:
            return {"failed": True, "code": "E2001", "msg": "E2001 an injected failure. Fix: run again"}
        if call.fault == CRASHES:
            failure = {"rc": 1, "stdout": "", "stderr": "OSError: Read-only file system"}
            parsed = action._parse_returned_data(failure, "legacy")
            return parsed if isinstance(parsed, dict) else parsed.as_result_dict(for_round_trip=True)
        if call.fault == HANGS and not self.is_in_keeper:  # a keeper kills its calls
            if callable(expire := signal.getsignal(signal.SIGALRM)):  # a deadline, or the keyword `timeout`
                expire(signal.SIGALRM, None)
            call.has_deadline = False
        raise AnsibleConnectionFailure("Failed to connect to the host via ssh: Connection closed")

    def _stop_keepers(self) -> list[str]:
        self.is_in_keeper, keepers, self.keepers = True, self.keepers, {}
        for call in keepers.values():
            with contextlib.suppress(AnsibleConnectionFailure):
                call("absent")
        self.is_in_keeper = False
        return sorted(self.run.locks.intersection(keepers))

    def _observe(self, event: str, subject=None, *_) -> None:
        if event == "v2_playbook_on_start":
            tasks = [task for play in subject.get_plays() for block in play.compile() for task in block.get_tasks()]
            self.task_names = {task.name for task in tasks if task.name}
            self.run.tags = {tag for task in tasks for tag in task.tags} - {"never", "end"}
            if self.run.case == _TRUNK:
                self._before_first_play()
        elif event == "v2_playbook_on_play_start":
            self.batch, self.play = self.batch + 1, subject._uuid
        elif event == "v2_playbook_on_task_start" and not subject.action.endswith("validate_argument_spec"):
            self.run.tasks.append((self.batch, subject.name))

    def _patch(self) -> None:
        send_callback, main_process = TaskQueueManager.send_callback, SimpleNamespace(pid=os.getpid())

        def observed(manager, *arguments, **more) -> None:
            self._observe(*arguments)
            send_callback(manager, *arguments, **more)

        TaskQueueManager.send_callback = observed
        ActionBase._execute_module = lambda action, *arguments, **more: self._execute(action, *arguments, **more)
        for name in ("copy", "fetch", "reboot"):  # these use the connection themselves
            plugin = action_loader.get(f"ansible.builtin.{name}", class_only=True)
            plugin.run = lambda action, tmp=None, task_vars=None: self._execute(action, task_vars=task_vars)
        ActionBase._make_tmp_path = lambda _action: "/simulated"
        ActionBase._low_level_execute_command = lambda *_, **_options: {"stdout": "1000000 4096"}  # free space
        ActionBase._transfer_file = lambda _action, _source, target: target
        transfers.add_fallbacks = lambda _action: None
        # Background processes and threads would not survive a fork.
        lock_keepers.Keepers.start = lambda _, host, call, _sent: self.keepers.setdefault(host, call)
        lock_keepers.Keepers.hosts = lambda _: sorted(self.keepers)
        lock_keepers.Keepers.stop = lambda _, _result: self._stop_keepers()
        forks.mute = slow_tasks._printing = lambda *_: contextlib.nullcontext()
        threading.Timer.start = lambda _: None
        multiprocessing.parent_process = lambda: main_process
        signal.alarm = signal.setitimer = lambda *_: 0  # no deadline passes while a call waits for its forks


def _with_parents(task) -> Iterator:
    while task:
        yield task
        task = task._parent


@contextlib.contextmanager
def _restoring_files() -> Iterator[None]:
    """Undo what a run does to the controller's files."""

    def read() -> dict[Path, bytes | None]:
        return {path: path.read_bytes() if path.is_file() else None for path in Path().rglob("*")}

    before = read()
    yield
    after = read()
    for path in sorted(after.keys() - before.keys(), reverse=True):
        (path.rmdir if path.is_dir() else path.unlink)()
    _write(dict(before.items() - after.items()))


def _write(files: dict[Path, bytes | None]) -> None:
    for path, content in files.items():
        (path if content is None else path.parent).mkdir(parents=True, exist_ok=True)
        if content is not None:
            path.write_bytes(content)
