# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The user's static pods: what they mount, and their restart after a mounted file was replaced."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable, Sequence
from typing import NamedTuple, cast

from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._components.static_pods import NANOSECONDS, Containers, CriContainer
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.waiter import wait_until
from .._etcd.data_directory import is_inside
from .._host import files
from .._kubeadm import control_plane_files, disk_facts, host_state
from .._kubeadm.drift import Mount

STOP_SECONDS = 10
#: A container in a crash loop also runs briefly.
SETTLE_SECONDS = 3.0
#: Has a file for each manifest whose pod was stopped, until that pod runs again.
RESTARTING = "/run/quorum/restarting-pods"

_KUBEADM_METADATA = re.compile(
    rf"^ +component: (etcd|{'|'.join(paths.COMPONENTS)})\n +tier: control-plane\n(.*\n)*?  name: \1$", re.MULTILINE
)
_DOCUMENT = re.compile(r"^(?!---)[ \t]*[^\s#].*?(?=^---|\Z)", re.MULTILINE | re.DOTALL)


class StaticPod(NamedTuple):
    """`manifest` is a path. `name` and `mounts` are empty if it is not a valid pod."""

    manifest: str
    name: str = ""
    mounts: Sequence[Mount] = ()


def manifests(disk: Disk, directory: str = paths.MANIFESTS) -> list[str]:
    """The paths of the user's manifests. A stray copy of one of kubeadm's is not among them."""
    found = (f"{directory}/{name}" for name in host_state.unknown_manifests(disk.names(directory)))
    return [path for path in found if (text := disk.read(path)) and not _KUBEADM_METADATA.search(text)]


def read(runner: Runner, disk: Disk, manifest: str) -> StaticPod:
    """The kubelet reads only the first document."""
    kubectl = Kubectl(runner, os.devnull, retry_seconds=0)
    try:
        [pod] = cast(list[Pod], kubectl.yaml_to_json(_DOCUMENT.findall(disk.read(manifest))[:1]))
    except (QuorumError, ValueError):
        return StaticPod(manifest)
    spec = pod.get("spec") or {}
    sources = {one.get("name"): (one.get("hostPath") or {}).get("path") for one in spec.get("volumes") or []}
    mounts = [
        Mount(f"{source}/{one.get('subPath', '')}".rstrip("/") or "/", one["mountPath"], bool(one.get("readOnly")))
        for container in (*(spec.get("initContainers") or []), *(spec.get("containers") or []))
        for one in container.get("volumeMounts") or []
        if (source := sources.get(one.get("name"))) and one.get("mountPath")
    ]
    return StaticPod(manifest, pod.get("metadata", {}).get("name", ""), mounts)


def containers(runner: Runner, disk: Disk, pod: StaticPod) -> list[CriContainer]:
    """The running containers. The kubelet appends the node name to the name of a static pod."""
    name = f"{pod.name}-{disk_facts.read(disk).node_name}"
    return [one for one in Containers(runner).running() if one.get("labels", {}).get("io.kubernetes.pod.name") == name]


def stale(runner: Runner, disk: Disk) -> list[StaticPod]:
    """The pods that run since before one of their mounted certificates, kubeconfigs or managed files was written.

    A pod that has not come back from its restart stays stale, so that the next run does not go on to stop its peers.
    """
    managed = [path for path in paths.ALL_FILES if not is_inside(path, paths.KUBELET)]
    managed += [f"{paths.EXTERNAL_ETCD_PKI}/{name}" for name in disk.names(paths.EXTERNAL_ETCD_PKI)]
    managed += control_plane_files.index(disk)

    def is_stale(pod: StaticPod) -> bool:
        if disk.exists(_marker(pod)):
            return True
        sources = [disk.resolve(mount.host_path) for mount in pod.mounts]
        mounted = [path for path in managed if any(is_inside(disk.resolve(path), one) for one in sources)]
        written = max(map(disk.modified, mounted), default=0.0)
        return bool(written) and any(_created(one) < written for one in containers(runner, disk, pod))

    return list(filter(is_stale, (read(runner, disk, path) for path in manifests(disk))))


def restart_stale(
    runner: Runner,
    disk: Disk,
    timeout: float,
    sleep: Callable[[float], None] = time.sleep,
    clock: Callable[[], float] = time.time,
) -> list[str]:
    """Restart the `stale` pods, and return their names. Raises E2572 if one does not stay running.

    Programs such as kube-vip read their credentials once, and would fail only when they have to take over.
    """
    pods = stale(runner, disk)
    for pod in pods:
        files.replace(disk.path(_marker(pod)), b"", lambda _path: None)
        wait_restarted(runner, disk, pod, stop(runner, disk, pod), timeout, sleep, clock)
        disk.remove(_marker(pod))
    return [pod.name for pod in pods]


def wait_restarted(
    runner: Runner,
    disk: Disk,
    pod: StaticPod,
    stopped: Sequence[CriContainer],
    timeout: float,
    sleep: Callable[[float], None],
    clock: Callable[[], float],
) -> None:
    """Raise E2572 unless new containers replace the `stopped` ones, and stay running."""
    Containers(runner).reset_backoff([one["labels"]["io.kubernetes.pod.uid"] for one in stopped])
    old, expected = {one["id"] for one in stopped}, len({one["metadata"]["name"] for one in stopped}) or 1

    def pending() -> list[str]:
        new = [one for one in containers(runner, disk, pod) if one["id"] not in old]
        is_back = sum(clock() - _created(one) >= SETTLE_SECONDS for one in new) >= expected
        return [] if is_back else [f"the static pod {pod.name} has not stayed running since its restart"]

    fix = f"read its log: crictl ps -a, then crictl logs ID. Correct or remove {pod.manifest}, and run again"
    wait_until(pending, list, timeout, "E2572", fix, 1.0, clock, sleep)


def stop(runner: Runner, disk: Disk, pod: StaticPod) -> list[CriContainer]:
    """Stop a pod's containers gracefully, and return them. A running kubelet starts them again."""
    running = containers(runner, disk, pod)
    Containers(runner).stop_by_id([one["id"] for one in running], STOP_SECONDS)
    return running


def _marker(pod: StaticPod) -> str:
    return f"{RESTARTING}/{os.path.basename(pod.manifest)}"


def _created(container: CriContainer) -> float:
    return int(container.get("createdAt", 0)) / NANOSECONDS
