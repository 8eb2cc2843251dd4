# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""System facts of a host: operating system, memory, disks, packages and versions."""

from __future__ import annotations

import os
import platform
import re
from collections.abc import Sequence
from typing import TypedDict

from .._core.architectures import ARCHITECTURES
from .._core.disk import Disk
from .._core.runner import RC_TIMEOUT, Runner
from .._host import apparmor
from .._host.kernel import forwarding_overrides, is_kmsg_missing, swap_devices
from .._host.runtime import CONFLICTING_PACKAGES, CONTAINERD, CRIO
from . import os_family

MIB = 1024 * 1024
PACKAGES = (
    "kubeadm",
    "kubelet",
    "kubectl",
    "cri-tools",
    "kubernetes-cni",
    CONTAINERD.package,
    *CONFLICTING_PACKAGES,
    "haproxy",
    "keepalived",
)
# Search only the administrator's mount units. Mount units from packages are for virtual file systems, not disks.
_UNIT_DIRECTORY = "/etc/systemd/system"
_MOUNT_UNIT_PATH = re.compile(r"^Where=(/\S*)", re.MULTILINE)
_CGROUP_CONTROLLERS = "/sys/fs/cgroup/cgroup.controllers"
_X86_64_V2 = ("cx16", "lahf_lm", "popcnt", "pni", "sse4_1", "sse4_2", "ssse3")
_REQUIRED_CGROUPS = ("cpu", "cpuset", "memory", "pids")  # kubeadm's preflight check SystemVerification
_VERSION_OPTIONS = {"kubeadm": ("version", "--output=short")}
_VERSION = re.compile(r"v?(\d+\.\d+\.\d+\S*)")


class OperatingSystem(TypedDict):
    """Fields of os-release(5); "" if missing."""

    id: str
    version_id: str
    codename: str
    pretty: str


class Machine(TypedDict):
    """Hardware and kernel. `swap` lists the active swap devices, and `apparmor` is the result of apparmor.state."""

    machine_id: str
    arch: str  # as Kubernetes names it, such as amd64
    kernel: str
    cpus: int
    memory_mib: int
    swap: list[str]
    cgroup_version: int
    missing_cgroups: list[str]  # the cgroup v2 controllers that kubeadm requires
    missing_kmsg: bool  # /dev/kmsg; always false in a user namespace
    missing_cpu_flags: list[str]  # those of x86-64-v2
    is_container: bool
    forwarding_overrides: dict[str, str]  # the file that turns each forwarding sysctl off at every reload
    apparmor: str
    python: str  # the version that runs modules


class DiskSpace(TypedDict):
    """The capacity of a file system. `inodes` is 0 if their number is unlimited.

    `free_mib` includes the blocks reserved for root. `available_mib` excludes them, as the kubelet does.
    `real_path` is the directory that was measured, without symbolic links. `device` identifies the file system.
    """

    real_path: str
    device: int
    free_mib: int
    available_mib: int
    total_mib: int
    inodes: int
    free_inodes: int
    read_only: bool


class PackageState(TypedDict):
    """`status` is in dpkg's notation: ``ii`` for a fully installed package, whether or not it is held."""

    version: str
    status: str
    hold: bool


def operating_system(disk: Disk) -> OperatingSystem:
    """Read /etc/os-release."""
    lines = (line.partition("=") for line in disk.read("/etc/os-release").splitlines())
    fields = {key.strip(): value.strip().strip("\"'") for key, separator, value in lines if separator}
    return {
        "id": fields.get("ID", ""),
        "version_id": fields.get("VERSION_ID", ""),
        "codename": fields.get("VERSION_CODENAME", ""),
        "pretty": fields.get("PRETTY_NAME", ""),
    }


def machine(disk: Disk) -> Machine:
    uname = platform.uname()
    has_v2, controllers = disk.exists(_CGROUP_CONTROLLERS), disk.read(_CGROUP_CONTROLLERS).split()
    flags = re.search(r"^flags\s*:(.*)", disk.read("/proc/cpuinfo"), re.MULTILINE)  # other architectures lack the line
    return {
        "machine_id": disk.read("/etc/machine-id").strip(),
        "arch": ARCHITECTURES.get(uname.machine, uname.machine),
        "kernel": uname.release,
        "cpus": len(os.sched_getaffinity(0)),
        "memory_mib": disk.memory_kib("MemTotal") // 1024,
        "swap": swap_devices(disk.read("/proc/swaps")),
        "cgroup_version": 2 if has_v2 else 1,
        "missing_cgroups": [name for name in _REQUIRED_CGROUPS if has_v2 and name not in controllers],
        "missing_kmsg": is_kmsg_missing(disk),
        "missing_cpu_flags": [flag for flag in _X86_64_V2 if flags and flag not in flags[1].split()],
        "is_container": disk.exists("/run/systemd/container"),
        "forwarding_overrides": forwarding_overrides(disk),
        "apparmor": apparmor.state(disk),
        "python": platform.python_version(),
    }


def disk_space(paths: Sequence[str], disk: Disk) -> dict[str, DiskSpace]:
    """The file system of each path, or of its nearest existing parent."""
    space: dict[str, DiskSpace] = {}
    for path in paths:
        real_path = os.path.realpath(disk.path(path))
        while not os.path.exists(real_path) and real_path != os.path.dirname(real_path):
            real_path = os.path.dirname(real_path)
        try:
            status, device = os.statvfs(real_path), os.stat(real_path).st_dev
        except OSError:
            continue
        space[path] = {
            "real_path": disk.resolve(path),
            "device": device,
            "free_mib": status.f_bfree * status.f_frsize // MIB,
            "available_mib": status.f_bavail * status.f_frsize // MIB,
            "total_mib": status.f_blocks * status.f_frsize // MIB,
            "inodes": status.f_files,
            "free_inodes": status.f_ffree,
            "read_only": bool(status.f_flag & os.ST_RDONLY),
        }
    return space


def unmounted(disk: Disk) -> list[str]:
    """Mount points in fstab(5) or in units (systemd.mount(5)) where nothing is mounted."""
    lines = (line.split() for line in disk.read("/etc/fstab").splitlines() if not line.lstrip().startswith("#"))
    automatic = (words for words in lines if len(words) > 2 and "noauto" not in "".join(words[3:4]).split(","))
    configured = [
        words[1].replace("\\040", " ") for words in automatic if words[1].startswith("/") and words[2] != "swap"
    ]
    for name in disk.names(_UNIT_DIRECTORY):
        if name.endswith(".mount"):
            configured += _MOUNT_UNIT_PATH.findall(disk.read(f"{_UNIT_DIRECTORY}/{name}"))
    mounted = set(disk.mount_points())
    missing = {path.rstrip("/") or "/" for path in configured} - mounted
    # If the mount point is a symlink, the kernel lists its target.
    targets = {disk.path(path) for path in mounted}
    return sorted(path for path in missing if os.path.realpath(disk.path(path)) not in targets)


def packages(runner: Runner, disk: Disk) -> dict[str, PackageState]:
    """The state of each of PACKAGES that the package database has a version of."""
    return {
        name: {"version": found.version, "status": re.sub("^h", "i", found.status.strip()), "hold": found.held}
        for name, found in os_family.of_host(disk).installed(runner, disk, PACKAGES).items()
        if found.version
    }


def versions(runner: Runner, strict: bool = False) -> dict[str, str]:
    """The versions of kubeadm, the kubelet and containerd, and of CRI-O and external etcd where they run."""
    names = ("kubeadm", "kubelet", CONTAINERD.name, *([CRIO.name] if Disk().exists(CRIO.socket) else []))
    names += ("etcd",) if Disk().exists("/usr/local/bin/etcd") else ()
    return {name: version(runner, name, strict) for name in names}


def version(runner: Runner, name: str, strict: bool = False) -> str:
    """A binary's version without the leading v; "" if it is missing. With `strict`, a timeout raises TimeoutError."""
    result = runner.run([name, *_VERSION_OPTIONS.get(name, ["--version"])], timeout=20)
    if strict and result.rc == RC_TIMEOUT:
        raise TimeoutError(result.reason())
    return parse_version(result.stdout)


def parse_version(text: str) -> str:
    """Find the version in ``Kubernetes v1.37.1`` or ``containerd github.com/containerd/containerd/v2 2.3.7 abc``."""
    found = _VERSION.search(text)
    return found.group(1) if found else ""
