# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Moves aside the state that the container runtime, the kubelet and the CNI plugin recreate from the cluster.

The files of each refer to those of the others, so they go together, whichever is damaged. Volumes, etcd's data,
and intact certificates and configuration stay.
"""

from __future__ import annotations

import os
import ssl
import time
from fnmatch import fnmatchcase

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._host.runtime import Runtime
from .._kubeadm import data_directories
from .._pki import kubeconfigs, reissue, x509
from .._runtime import containerd_edits, pod_shutdown
from . import cleanup

#: What is moved stays in this subdirectory of its parent, and so on the same file system.
ASIDE = "quorum-damaged"
KUBELET_STATE = ("*_state", "*_checkpoint", "image_manager")
#: Its directories may be the roots of disks that hold other data too.
CONTAINERD_PREFIX = "io.containerd."
KUBELET_PKI = os.path.dirname(paths.KUBELET_CERTIFICATE)
_SELF_SIGNED = (f"{KUBELET_PKI}/kubelet.crt", f"{KUBELET_PKI}/kubelet.key")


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
    found += [path for path in (paths.KUBELET_CONFIG, paths.KUBELET_FLAGS) if disk.exists(path) and is_cut(disk, path)]
    if not _is_intact(disk, *_SELF_SIGNED):
        found += filter(disk.exists, _SELF_SIGNED)
    if runtime.uses_cri_plugin:
        _require_exclusive(disk, runtime)
        found += [f"{root}/{name}" for name in disk.names(root) if name.startswith(CONTAINERD_PREFIX)]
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
    for directory, prefix in ((_state(disk), CONTAINERD_PREFIX), ("/run/netns", "cni-")):
        for path in sorted(disk.mounted_below(directory, prefix), reverse=True):
            pod_shutdown.unmount(runner, path)
        disk.empty(directory, prefix)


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
    return sorted(used)


def is_cut(disk: Disk, path: str) -> bool:
    """Whether a text file is missing, ends within a line, or has the zeros or random bytes of a lost write."""
    text = disk.read(path)
    return not text.endswith("\n") or "\0" in text or "\N{REPLACEMENT CHARACTER}" in text


def restore_client_certificate(runner: Runner, disk: Disk) -> str:
    """Give the kubelet its previous certificate, or else a new key. Return a certificate that is yet to be signed."""
    if kubeconfigs.certificate_path(disk.read(paths.KUBELET_CONF)) != paths.KUBELET_CERTIFICATE:
        return ""
    if not disk.exists(paths.KUBELET_CERTIFICATE):
        if not _key_pairs(disk, "client"):
            argv = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=unsigned", "-days", "365"]
            pair = run_checked(runner, [*argv, "-keyout", "/dev/stdout"], "E2902", timeout=60).stdout
            os.makedirs(disk.path(KUBELET_PKI), exist_ok=True)
            reissue.write(disk, time.strftime(f"{KUBELET_PKI}/kubelet-client-%Y-%m-%d-%H-%M-%S.pem"), pair)
        os.symlink(os.path.basename(_key_pairs(disk, "client")[-1]), disk.path(paths.KUBELET_CERTIFICATE))
    certificate = reissue.certificate_in(disk, paths.KUBELET_CERTIFICATE)
    return "" if x509.node_name(certificate) else certificate


def _key_pairs(disk: Disk, usage: str) -> list[str]:
    """The kubelet's certificates with their keys, the oldest first."""
    return [f"{KUBELET_PKI}/{name}" for name in disk.names(KUBELET_PKI) if fnmatchcase(name, f"kubelet-{usage}-*.pem")]


def _is_intact(disk: Disk, *pair: str) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_cert_chain(disk.path(pair[0]), disk.path(pair[-1]))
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
