# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Removes pod sandboxes, even if their CNI plugin no longer works.

A runtime keeps a sandbox and its network namespace until the CNI plugin has released its address. Calico needs the
API server for that, which a reset of the whole cluster has already stopped.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Sequence

from .._core.disk import Disk
from .._core.long_command import write_private
from .._core.runner import Runner

CNI_DIRECTORY = "/etc/cni/net.d"
#: Runtimes use the first configuration in lexical order.
BYPASS = f"{CNI_DIRECTORY}/00-0-quorum-reset.conflist"
_LOOPBACK_ONLY = {"cniVersion": "0.3.1", "name": "quorum-reset", "plugins": [{"type": "loopback"}]}
_REMOVE_SECONDS = 60.0
# The pauses in which the runtime can reload its CNI configuration.
_RELOAD_SECONDS = (1.0, 5.0)


def remove(
    runner: Runner, disk: Disk, crictl: Sequence[str], pods: Sequence[str], sleep: Callable[[float], None] = time.sleep
) -> None:
    """Remove these pods with their CNI plugin, or else without it. The kubelet must be stopped."""

    def attempt(targets: Sequence[str]) -> list[str]:
        if runner.run([*crictl, "rmp", "--force", *targets], timeout=_REMOVE_SECONDS).ok:
            return []
        return [pod for pod in runner.run([*crictl, "pods", "--quiet"], timeout=30).stdout.split() if pod in targets]

    remaining = attempt(pods)
    if not (remaining and disk.exists(CNI_DIRECTORY)):
        return
    try:
        write_private(disk.path(BYPASS), json.dumps(_LOOPBACK_ONLY))
        for seconds in _RELOAD_SECONDS:
            sleep(seconds)
            remaining = attempt(remaining)
            if not remaining:
                return
    finally:
        disk.remove(BYPASS)
