# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Facts of a host: system, memory, disks, packages, versions. Unknown values are empty."""

from __future__ import annotations

import os
import platform
import re
from collections.abc import Sequence

from ..core.disk import Disk
from ..core.module import Json
from ..core.runner import Runner
from . import apparmor, apt
from .kernel import swap_devices

MIB = 1024 * 1024
# Go's names of the processors for which Kubernetes and etcd have releases.
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "s390x": "s390x"}
PACKAGES = (
    "kubeadm",
    "kubelet",
    "kubectl",
    "cri-tools",
    "kubernetes-cni",
    "containerd.io",
    "containerd",
    "runc",
    "haproxy",
    "keepalived",
)
# Where administrators put units. Mount units of packages are not for disks.
UNITS = ("/etc/systemd/system",)
_WHERE = re.compile(r"^Where=(/\S*)", re.MULTILINE)
_VERSION_OPTIONS = {"kubeadm": ("version", "--output=short"), "kubelet": ("--version",), "containerd": ("--version",)}
_VERSION = re.compile(r"v?(\d+\.\d+\.\d+\S*)")


def operating_system(disk: Disk) -> dict[str, str]:
    """From /etc/os-release (freedesktop.org, os-release(5))."""
    fields = {}
    for line in disk.read("/etc/os-release").splitlines():
        key, separator, value = line.partition("=")
        if separator:
            fields[key.strip()] = value.strip().strip("\"'")
    names = {"id": "ID", "version_id": "VERSION_ID", "codename": "VERSION_CODENAME", "pretty": "PRETTY_NAME"}
    return {name: fields.get(key, "") for name, key in names.items()}


def machine(disk: Disk) -> Json:
    """Processor, kernel, memory in MiB, swap devices, cgroup version, AppArmor's restriction, Python."""
    uname = platform.uname()
    return {
        "machine_id": disk.read("/etc/machine-id").strip(),
        "arch": ARCHITECTURES.get(uname.machine, uname.machine),
        "kernel": uname.release,
        "cpus": len(os.sched_getaffinity(0)),
        "memory_mib": memory_mib(disk.read("/proc/meminfo")),
        "swap": swap_devices(disk.read("/proc/swaps")),
        "cgroup_version": 2 if disk.exists("/sys/fs/cgroup/cgroup.controllers") else 1,
        "apparmor": apparmor.state(disk),
        "python": platform.python_version(),
    }


def memory_mib(meminfo: str) -> int:
    """MemTotal of /proc/meminfo in MiB."""
    found = re.search(r"^MemTotal:\s+(\d+) kB", meminfo, re.MULTILINE)
    return int(found.group(1)) // 1024 if found else 0


def disk_space(paths: Sequence[str], disk: Disk) -> dict[str, dict[str, int]]:
    """Free (for root), available (for others, as the kubelet counts) and total MiB of each path's file system.

    `inodes` and `free_inodes` are numbers of files. File systems without a limit have 0 inodes.
    """
    space = {}
    for path in paths:
        real = disk.path(path)
        while not os.path.exists(real) and real != os.path.dirname(real):
            real = os.path.dirname(real)
        try:
            status = os.statvfs(real)
        except OSError:
            continue
        space[path] = {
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
    asked_for = (words for words in lines if len(words) > 2 and "noauto" not in "".join(words[3:4]).split(","))
    wanted = [words[1].replace("\\040", " ") for words in asked_for if words[1].startswith("/")]
    for directory in UNITS:
        for name in disk.names(directory):
            if name.endswith(".mount"):
                wanted += _WHERE.findall(disk.read(f"{directory}/{name}"))
    mounted = set(disk.mount_points())
    missing = {path.rstrip("/") or "/" for path in wanted} - mounted
    # If the mount point is a link, the kernel names its target.
    places = {disk.path(path) for path in mounted}
    return sorted(path for path in missing if os.path.realpath(disk.path(path)) not in places)


def packages(runner: Runner) -> dict[str, Json]:
    """Version, state and hold of the packages of interest that dpkg knows and has not removed.

    `status` is ``ii`` for what is installed properly, held or not (dpkg-query(1)).
    """
    return {
        name: {"version": found.version, "status": re.sub("^h", "i", found.status.strip()), "hold": found.held}
        for name, found in apt.installed(runner, PACKAGES).items()
        if found.version
    }


def versions(runner: Runner) -> dict[str, str]:
    """The versions of kubeadm, the kubelet and containerd."""
    return {name: version(runner, name) for name in _VERSION_OPTIONS}


def version(runner: Runner, name: str) -> str:
    """The version that a program prints, without a leading v. "" if it is missing."""
    return parse_version(runner.run([name, *_VERSION_OPTIONS[name]], timeout=20).stdout)


def parse_version(text: str) -> str:
    """``1.37.1`` out of ``Kubernetes v1.37.1`` or ``containerd github.com/containerd/containerd/v2 2.3.7 abc``."""
    found = _VERSION.search(text)
    return found.group(1) if found else ""
