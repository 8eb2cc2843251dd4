# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run ansible-playbook in one thread of this process, so that os.fork() copies a whole run.

The executors, the strategies and the action plugins are the real ones. Only the worker processes are replaced.
"""

from __future__ import annotations

import copy
import os
import pickle
import threading
import time
from collections import deque
from collections.abc import Callable
from importlib.machinery import SourceFileLoader
from types import SimpleNamespace

from ansible import cli
from ansible._internal._datatag._tags import Origin
from ansible._internal._task import TaskContext
from ansible._internal._templating._engine import TemplateEngine
from ansible.cli.playbook import PlaybookCLI
from ansible.executor import task_queue_manager
from ansible.executor.task_executor import TaskExecutor
from ansible.module_utils._internal._datatag import _AnsibleTaggedStr
from ansible.parsing.vault import VaultSecretsContext
from ansible.playbook.role import Role
from ansible.plugins import strategy
from ansible.utils.collection_loader._collection_finder import _AnsibleCollectionLoader
from ansible.utils.context_objects import GlobalCLIArgs
from ansible.utils.display import Display
from ansible.utils.vars import load_options_vars


class _Queue(task_queue_manager.FinalQueue):
    def __init__(self) -> None:
        self._items = deque()

    def put(self, item: object) -> None:
        if not isinstance(item, strategy.StrategySentinel):
            self._items.append(pickle.dumps(item))

    def get(self) -> object:
        return pickle.loads(self._items.popleft()) if self._items else strategy.StrategySentinel()

    def close(self) -> None:
        pass


class _ResultsThread:
    """Delivers results when the strategy sleeps, so all hosts start a task before the first one has finished it."""

    def __init__(self, target: Callable, args: tuple) -> None:
        time.sleep = lambda _seconds: target(*args)

    start = join = staticmethod(lambda: None)


class _Worker(SimpleNamespace):
    exitcode = 0
    is_alive = close = staticmethod(lambda: False)

    def start(self) -> None:
        task = self.task.copy(exclude_parent=True)
        task._parent = self.task._parent
        if task._parent:  # the executor templates the keywords of enclosing blocks in place
            task._parent = _detached(task._parent)
        task.loop_control = copy.copy(task.loop_control)
        shared = self.loader, self.shared_loader_obj, self.final_q, self.variable_manager
        variables, play_context = dict(self.task_vars), copy.copy(self.play_context)
        with TaskContext.create(task=task, task_vars=variables, host_name=self.host.name):
            task.squash()
            result = TaskExecutor(self.host, play_context, *shared).run()
            result.finalize_registered_values()
            task.ignore_errors, task.ignore_unreachable = result.ignore_errors, result.ignore_unreachable
            self.final_q.send_task_result(self.host, task, result)


def _detached(parent):
    made = object.__new__(type(parent))
    vars(made).update(vars(parent), _parent=parent._parent and _detached(parent._parent))
    return made


def _cache(owner: type, method: str, key_of: Callable) -> None:
    """Calls with the same key share their result, unless the key is false."""
    compute, results = getattr(owner, method), {}

    def lookup(*arguments, **more):
        key = key_of(*arguments, **more)
        if not key or key not in results:
            results[key] = compute(*arguments, **more)
        return results[key]

    setattr(owner, method, lookup)


def _role_file(role: Role, subdir: str, main: str | None = None, **_) -> object:
    is_read_only = subdir in ("defaults", "vars") or main == "argument_specs"
    return is_read_only and (role._role_path, subdir, main)


def _bytecode(loader, name: str):
    """Ansible would compile the collection in every process."""
    path = loader._source_code_path
    return SourceFileLoader(name, os.path.realpath(path)).get_code(name) if path and os.path.isfile(path) else None


def _call_inventory_directly() -> None:
    """Workers change the inventory through a server in threads of the controller, which would not survive a fork."""
    from ansible._internal._rpc_host import LocalManager
    from ansible._internal._worker._inventory_rpc import InventoryRPC

    calls = SimpleNamespace(add_host=InventoryRPC.add_host.__wrapped__, add_group=InventoryRPC.add_group.__wrapped__)
    InventoryRPC.get_client = lambda: calls
    LocalManager.shared_instance = lambda: None


def install() -> None:
    """Patch Ansible for the rest of this process, and make the collection importable."""
    task_queue_manager.FinalQueue = _Queue
    strategy.WorkerProcess = _Worker
    strategy.threading = SimpleNamespace(**{**vars(threading), "Thread": _ResultsThread})
    _call_inventory_directly()
    # These only save time.
    for method in ("_compile_template", "_compile_expression"):
        _cache(
            TemplateEngine, method, lambda _, source, options: (source, options.escape_backslashes, options.overrides)
        )
    _cache(Role, "_load_role_yaml", _role_file)
    _AnsibleTaggedStr.__deepcopy__ = Origin.__deepcopy__ = lambda immutable, _: immutable
    _AnsibleCollectionLoader.get_code = _bytecode
    cli.init_plugin_loader()
    cli.init_plugin_loader = lambda *_: None


def ansible_playbook(*arguments: str) -> int:
    """Return the exit status. All runs of a process must have the same extra variables, which Ansible caches."""
    GlobalCLIArgs._Singleton__instance = load_options_vars.options_vars = VaultSecretsContext._current = None
    Display()._warns.clear()
    try:
        PlaybookCLI.cli_executor(["ansible-playbook", *arguments])
    except SystemExit as end:
        return int(end.code)
    raise AssertionError("ansible-playbook did not exit")
