# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the module payloads of cluster.yml on another CPU while Ansible parses the playbook.

Ansible builds a payload when a task first needs it, which keeps all hosts waiting for up to a second, and caches it for
the run. If the background process fails or is late, that still happens.
"""

from __future__ import annotations

import atexit
import contextlib
import os
import signal
from functools import cache

from ansible import constants
from ansible.executor import module_common
from ansible.plugins.loader import module_loader
from ansible.template import Templar

from . import forks

#: The modules that most runs of cluster.yml call, in that order.
MODULES = ("kubeadm_info", "kube_lock", "host_setup", "kube_apply", "kube_health")


@cache
def build_in_background() -> None:
    atexit.register(_stop, forks.fork(build))


def build() -> bool:
    for name in (f"quorum.kubernetes.{module}" for module in MODULES):
        module_common.modify_module(
            module_name=name,
            module_path=module_loader.find_plugin(name, ".py"),
            module_args={},
            templar=Templar(),
            task_vars={"ansible_python_interpreter": "python3"},  # avoids discovery, and is not cached
            module_compression=constants.DEFAULT_MODULE_COMPRESSION,
        )
    return True


def _stop(pid: int) -> None:
    """The process must not write to Ansible's temporary directory after Ansible has removed it."""
    with contextlib.suppress(ChildProcessError):
        if os.waitpid(pid, os.WNOHANG)[0] == 0:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
