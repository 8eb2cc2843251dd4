# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gives a control plane node a new etcd member, while all pods but the API server keep running.

The old member's manifest is hidden from the kubelet, and removed when the new member has joined. Until then the host
counts as having lost its data, so that the next run repeats an interrupted replacement.
"""

from __future__ import annotations

import contextlib
import os
import shlex
from collections.abc import Callable, Sequence
from urllib.parse import urlsplit

from .._components import crashes, kubelet, static_pods
from .._components.restart import KUBELET_FIX
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._etcd import data_directory, data_guard
from .._kubeadm import cluster_facts, disk_facts, host_state
from .._kubeadm.drift import ETCD

#: The other phases add the member. Which of them does depends on kubeadm's version and feature gates.
SKIPPED_PHASES = "preflight,control-plane-prepare,kubelet-start,kubelet-wait-bootstrap,wait-control-plane"
STOP_SECONDS = 60.0


def is_sufficient(runner: Runner, on_disk: disk_facts.OnDisk) -> bool:
    """Whether the rest of the node is intact. A restore stops the kubelet, whose state is newer than the backup."""
    is_intact = host_state.is_intact_but_for_etcd(on_disk.observed)
    return is_intact and runner.run(["systemctl", "is-active", "--quiet", "kubelet.service"], timeout=30).ok


def retire(runner: Runner, disk: Disk) -> str:
    """Stop the old member, and rename its data. Return the new path of the data, or "" if there was none."""
    directory = data_guard.wal_directory(disk.read(data_guard.MANIFEST) or disk.read(data_guard.RETIRED_MANIFEST))
    if disk.exists(data_guard.MANIFEST):
        os.replace(disk.path(data_guard.MANIFEST), disk.path(data_guard.RETIRED_MANIFEST))
    # A kubelet that has not reached the API since its start ignores the removal. It would start the old pod as soon as
    # the data directory is prepared, and with the manifest from kubeadm init, that pod bootstraps an empty cluster.
    run_checked(runner, ["systemctl", "restart", "kubelet.service"], "E2318", KUBELET_FIX, timeout=120)
    containers = static_pods.Containers(runner)

    def still_running() -> list[str]:
        # The API server must not keep what it has cached from that member.
        was_running = containers.is_running(ETCD)
        containers.stop([paths.API_SERVER, ETCD], 1)
        return ["the old etcd member is still running"] * was_running

    wait_until(still_running, list, STOP_SECONDS, "E2318", KUBELET_FIX, 2.0)
    data_directory.require_not_in_use(disk.path(paths.ETCD_DATA))
    kept = data_directory.set_aside(disk, paths.ETCD_DATA)
    if data_guard.has_wal(disk, directory):
        raise QuorumError("E2126", f"etcd's write-ahead log is still in {directory}", "move it away, then run again")
    return kept


def abandon(disk: Disk) -> None:
    """End an interrupted replacement, because a restore gives the member new data. The kubelet must be stopped."""
    if disk.exists(data_guard.RETIRED_MANIFEST):
        os.replace(disk.path(data_guard.RETIRED_MANIFEST), disk.path(data_guard.MANIFEST))


def command(disk: Disk, join: Sequence[str]) -> list[str]:
    """One command, so that it finishes the replacement even if the module is killed."""
    steps = ([*join, f"--skip-phases={SKIPPED_PHASES}"], ["rm", disk.path(data_guard.RETIRED_MANIFEST)])
    return ["/bin/sh", "-c", " && ".join(map(shlex.join, steps))]


def prepare(runner: Runner, disk: Disk) -> None:
    """The guard rewrites a drop-in of the kubelet. Without a reload, the next run would report a change."""
    data_guard.prepare(disk)
    runner.run(["systemctl", "daemon-reload"], timeout=120)


def api_server_stopper(runner: Runner, disk: Disk) -> Callable[[], None]:
    """To be called while kubeadm runs. Without etcd, the API server blocks the request that precedes etcd's start."""
    containers = static_pods.Containers(runner)

    def stop() -> None:
        with contextlib.suppress(QuorumError):
            if disk.exists(data_guard.MANIFEST) and not containers.is_running(ETCD):
                containers.stop([paths.API_SERVER], 1)

    return stop


def restart_api_server(runner: Runner, disk: Disk, timeout: float) -> None:
    """It is in CrashLoopBackOff, which could last five minutes. A new sandbox starts without delay."""
    on_disk = disk_facts.read(disk)
    crictl, api = on_disk.runtime.crictl, on_disk.api or ("", "")
    label = f"--label=component={paths.API_SERVER}"
    if sandboxes := runner.run([*crictl, "pods", "--quiet", "--namespace=kube-system", label], timeout=60).stdout:
        runner.run([*crictl, "rmp", "--force", *sandboxes.split()], timeout=60)

    def pending() -> list[str]:
        reason = cluster_facts.readyz(*api, disk.path(paths.CA_CERTIFICATE))
        return [f"the API server is not ready with its new etcd member: {reason}"] if reason else []

    wait_until(pending, list, timeout, "E2111", crashes.FIX)
    # A kubelet that uses this API server has been cut off, and its back-off would keep its pods unready for a minute.
    if urlsplit(on_disk.server or "").hostname == api[0]:
        kubelet.restart(runner)
