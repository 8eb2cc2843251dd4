# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parses apt's pending updates, and detects whether a Debian or Ubuntu host needs a reboot."""

from __future__ import annotations

import re
import time

from .._core.disk import Disk
from .package_manager import Update

REBOOT_REQUIRED = "/run/reboot-required"
_KERNEL_PREFIX = "vmlinuz-"
_INSTALL = re.compile(r"^Inst (\S+) (?:\[(\S+)\] )?\((\S+) ", re.MULTILINE)
_POLICY_VERSION = re.compile(r"^ {5}(\S+) \d+", re.MULTILINE)
_KEPT_BACK = re.compile(r"^The following packages have been kept back:\n((?: .*\n)+)", re.MULTILINE)
_KERNEL_VERSION = re.compile(r"(\d[^-]*(-|$))*")


def parse_simulation(text: str) -> list[Update]:
    """The updates in the output of ``apt-get --simulate``, by name."""
    return sorted(
        {Update(name, old, new, name.startswith("linux-image-")) for name, old, new in _INSTALL.findall(text)}
    )


def kept_back_warnings(text: str) -> list[str]:
    """A warning for each kernel package that the output of ``apt-get --simulate`` leaves out."""
    return [
        f"W2811 apt keeps back the update of {name}. Fix: check apt-mark showhold and apt-get --simulate full-upgrade."
        for name in "".join(_KEPT_BACK.findall(text)).split()
        if name.startswith("linux-image-")
    ]


def parse_newer_versions(policy: str) -> list[str]:
    """The versions that ``apt-cache policy`` lists above the installed one, except those with a negative pin."""
    newer, installed, _older = policy.partition("\n *** ")
    return _POLICY_VERSION.findall(newer) if installed else []


def reboot_reason(disk: Disk, running_kernel: str) -> str:
    """Kernels are compared too, because Debian flags a new one only if unattended-upgrades is installed."""
    kernels = [name.removeprefix(_KERNEL_PREFIX) for name in disk.names("/boot") if name.startswith(_KERNEL_PREFIX)]
    candidates = [kernel for kernel in kernels if _flavor(kernel) == _flavor(running_kernel)]
    newest = max([running_kernel, *candidates], key=_version)
    if newest != running_kernel:
        return f"kernel {newest} is installed, but {running_kernel} is running"
    if _updated_since_boot(disk, running_kernel):
        return f"kernel {running_kernel} was updated after the boot"
    if not disk.exists(REBOOT_REQUIRED):
        return ""
    packages = sorted(set(disk.read(f"{REBOOT_REQUIRED}.pkgs").split()))
    return f"requested by {', '.join(packages)}" if packages else f"{REBOOT_REQUIRED} exists"


def _updated_since_boot(disk: Disk, kernel: str) -> bool:
    """An update with the same ABI keeps the kernel's name. dpkg writes a package's file list when it unpacks it."""
    booted = re.search(r"^btime (\d+)", disk.read("/proc/stat"), re.MULTILINE)
    packages = (kernel, f"{kernel}-unsigned", f"unsigned-{kernel}")
    unpacked = max(disk.modified(f"/var/lib/dpkg/info/linux-image-{name}.list") for name in packages)
    return booted is not None and int(booted[1]) < unpacked <= time.time()  # a future time would outlast any reboot


def _version(kernel: str) -> list[int]:
    """``[6, 12, 90, 13, 1]`` for ``6.12.90+deb13.1-amd64``."""
    return [int(number) for number in re.findall(r"\d+", kernel.removesuffix(_flavor(kernel)))]


def _flavor(kernel: str) -> str:
    """``cloud-amd64`` for ``6.1.0-50-cloud-amd64``."""
    return _KERNEL_VERSION.sub("", kernel, count=1)
