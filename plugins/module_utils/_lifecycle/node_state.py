# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Moves aside the state that the container runtime, the kubelet and the CNI plugin recreate from the cluster.

The files of each refer to those of the others, so they go together, whichever is damaged. Volumes, intact
certificates, configuration and etcd's data stay.
"""

from __future__ import annotations

import os
import ssl
import time
from fnmatch import fnmatchcase

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._host.runtime import Runtime
from .._kubeadm import data_directories
from .._runtime import containerd_edits, pod_shutdown
from . import cleanup

#: What is moved stays in this subdirectory of its parent, and so on the same file system.
ASIDE = "quorum-damaged"
KUBELET_STATE = ("*_state", "*_checkpoint", "image_manager")
KUBELET_PKI = os.path.dirname(paths.KUBELET_CERTIFICATE)


def find(disk: Disk, runtime: Runtime) -> list[str]:
    """The paths to move. Only containerd's own data is included: Docker Engine and CRI-O serve other containers too."""
    kubelet, root = _directory(disk, paths.KUBELET), _directory(disk, runtime.data_directory)
    found = [
        f"{directory}/{name}"
        for directory in (kubelet, f"{paths.KUBELET}/device-plugins")
        for name in disk.names(directory)
        if any(fnmatchcase(name, pattern) for pattern in KUBELET_STATE)
    ]
    found += [path for path in cleanup.cni_state(disk) if ASIDE not in path]
    found += [path for path in _key_pairs(disk, "*") if not _is_intact(disk, path)]
    if runtime.uses_cri_plugin:
        _require_exclusive(disk, runtime)
        found += [f"{root}/{name}" for name in disk.names(root) if name not in (ASIDE, "lost+found")]
    return found


def stop_pods(runner: Runner, disk: Disk, runtime: Runtime) -> None:
    """Stop the kubelet, the runtime and all containers. A survivor would share its volumes with its successor."""
    runner.run(["systemctl", "stop", "kubelet.service"], timeout=60)
    if runner.run([*runtime.crictl, "version"], timeout=15).ok:
        pod_shutdown.PodShutdown(runner, disk, runtime.crictl).stop_all_but_control_plane()
    runner.run(["systemctl", "stop", cleanup.POD_SLICE], timeout=cleanup.STOP_SECONDS)
    own = disk.read("/proc/self/cgroup").count(cleanup.POD_GROUP)  # the host may itself be a pod
    pids = (name for name in disk.names("/proc") if name.isdigit())
    if survivors := [pid for pid in pids if disk.read(f"/proc/{pid}/cgroup").count(cleanup.POD_GROUP) > own]:
        problem = f"processes of pods are still running: {', '.join(survivors[:10])}"
        raise QuorumError("E2120", problem, "run systemctl disable kubelet, reboot the host, and run again")
    for program in ("iptables", "ip6tables"):  # host ports would stay with the old pods
        runner.run([program, "--wait", "--table=nat", "--flush", "CNI-HOSTPORT-DNAT"], timeout=30)
    if not runtime.uses_cri_plugin:
        return
    runner.run(["systemctl", "stop", runtime.unit], timeout=cleanup.STOP_SECONDS)
    runner.run(["systemctl", "kill", "--signal=KILL", runtime.unit], timeout=30)  # its shims
    for path in sorted([*disk.mounted_below(_state(disk)), *disk.mounted_below("/run/netns", "cni-")], reverse=True):
        pod_shutdown.unmount(runner, path)
    disk.empty("/run/netns", "cni-")
    disk.empty(_state(disk))


def move_aside(disk: Disk, found: list[str], runtime: Runtime) -> list[str]:
    """Return the directories that have the files now."""
    roots = (
        cleanup.CNI_STATE,
        _directory(disk, runtime.data_directory),
        _directory(disk, paths.KUBELET),
        paths.KUBELET,
    )
    stamp, used = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), set()
    for path in found:
        root = next(root for root in roots if path.startswith(f"{root}/"))
        used.add(f"{root}/{ASIDE}")
        target = disk.path(f"{root}/{ASIDE}/{stamp}{path.removeprefix(root)}")
        try:
            os.makedirs(os.path.dirname(target), 0o700, exist_ok=True)
            os.rename(disk.path(path), target)
        except OSError as error:
            fix = "check that its file system is writable and has free space, and that it is not a mount point"
            raise QuorumError("E2117", f"{path} cannot be moved: {error.strerror}", fix) from error
    # A rotation was cut short. The kubelet repeats it with the previous certificate; without one, it has to rejoin.
    if not disk.exists(paths.KUBELET_CERTIFICATE) and (previous := _key_pairs(disk, "client")):
        os.symlink(previous[-1], disk.path(paths.KUBELET_CERTIFICATE))
    os.sync()
    return sorted(used)


def _key_pairs(disk: Disk, usage: str) -> list[str]:
    """The kubelet's certificates with their keys, the oldest first."""
    return [f"{KUBELET_PKI}/{name}" for name in disk.names(KUBELET_PKI) if fnmatchcase(name, f"kubelet-{usage}-*.pem")]


def _is_intact(disk: Disk, path: str) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_cert_chain(disk.path(path))
    except OSError:
        return False
    return True


def _directory(disk: Disk, default: str) -> str:
    return data_directories.relocated(disk).get(default, default)


def _state(disk: Disk) -> str:
    return _directory(disk, containerd_edits.DIRECTORIES["state"])


def _require_exclusive(disk: Disk, runtime: Runtime) -> None:
    tasks = f"{_state(disk)}/io.containerd.runtime.v2.task"
    if others := [name for name in disk.names(tasks) if name != runtime.namespace and disk.names(f"{tasks}/{name}")]:
        problem = f"containerd also runs containers outside Kubernetes, in the namespace {', '.join(others)}"
        raise QuorumError("E2120", problem, "stop them and save their data, because they would be gone; then run again")
