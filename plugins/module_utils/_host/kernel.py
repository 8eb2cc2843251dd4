# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Kernel modules, sysctls and swap. Only `KernelView` touches the host."""

from __future__ import annotations

import re

from .._core.disk import Disk

# A module that is built in, or was loaded by a container's host, may have no directory in /sys/module.
# These files show that it is available.
MODULE_FILES: dict[str, tuple[str, ...]] = {
    "br_netfilter": ("/proc/sys/net/bridge/bridge-nf-call-iptables",),
    "nf_conntrack": ("/proc/sys/net/netfilter/nf_conntrack_max",),
    "ip_vs": ("/proc/net/ip_vs",),
}

_SYSCTL_DIRECTORIES = [f"{root}/sysctl.d" for root in ("/usr/lib", "/usr/local/lib", "/run", "/etc")]
_SYSCTL_LINE = re.compile(r"^[ \t]*-?([\w./-]+)[ \t]*=[ \t]*(\S+)", re.MULTILINE)
_FORWARDING = (
    "net.ipv4.ip_forward",
    "net.ipv4.conf.all.forwarding",
    "net.ipv6.conf.all.forwarding",
    "net.bridge.bridge-nf-call-iptables",
)
_FSTAB_SWAP = re.compile(r"^\s*[^#\s]\S*\s+\S+\s+swap\s", re.MULTILINE)

COMMENT = "# commented out by quorum.kubernetes: "

NO_SWAP = "/etc/systemd/system/kubelet.service.d/no-swap.conf"
NO_SWAP_TEXT = """\
# Ansible managed (quorum.kubernetes)
[Unit]
After=swap.target zramswap.service zram-config.service dphys-swapfile.service
[Service]
ExecStartPre=-/sbin/swapoff --all
"""
"""Turns swap off before every start of the kubelet, which by default fails with swap on.

/etc/fstab is not the only source of swap: systemd discovers partitions and zram, and some packages add services.
"""


def swap_devices(proc_swaps: str) -> list[str]:
    """The devices and files in /proc/swaps. The first line is a header."""
    return [line.split()[0] for line in proc_swaps.splitlines()[1:] if line.strip()]


def without_swap(fstab: str) -> str:
    """The text of /etc/fstab with its swap lines commented out."""
    lines = fstab.splitlines(keepends=True)
    return "".join(COMMENT + line if _FSTAB_SWAP.match(line + " ") else line for line in lines)


def with_swap(fstab: str) -> str:
    """Undo `without_swap`."""
    return re.sub(f"^{re.escape(COMMENT)}", "", fstab, flags=re.MULTILINE)


def sysctl_path(name: str) -> str:
    """The path of a sysctl: ``net.ipv4.ip_forward`` -> /proc/sys/net/ipv4/ip_forward.

    As in sysctl.d(5), the first separator decides. In ``net.ipv6.conf.eth0/7.mtu`` dots separate, and the slash stands
    for the dot in the interface's name. ``net/ipv6/conf/eth0.7/mtu`` is a path already.
    """
    first = next((separator for separator in name if separator in "./"), "/")
    return "/proc/sys/" + (name if first == "/" else name.translate(str.maketrans("./", "/.")))


def forwarding_overrides(disk: Disk) -> dict[str, str]:
    """The forwarding sysctls that ``sysctl --system`` turns off after the node role's file, each with the file."""
    by_name = {name: f"{directory}/{name}" for directory in _SYSCTL_DIRECTORIES for name in disk.names(directory)}
    later = [by_name[name] for name in sorted(by_name) if name.endswith(".conf") and name > "90-kubernetes.conf"]
    last = {
        name.replace("/", "."): (value, path)
        for path in (*later, "/etc/sysctl.conf")
        for name, value in _SYSCTL_LINE.findall(disk.read(path))
    }
    return {name: path for name, (value, path) in last.items() if name in _FORWARDING and value == "0"}


def is_kmsg_missing(disk: Disk) -> bool:
    """Whether the kubelet would lack /dev/kmsg. In a user namespace, KubeletInUserNamespace lets it run without."""
    is_initial_namespace = disk.read("/proc/self/uid_map").split() == ["0", "0", "4294967295"]
    return is_initial_namespace and not disk.exists("/dev/kmsg")


def same_value(desired: str, current: str) -> bool:
    """Whether two sysctl values are equal; the kernel separates several numbers by tabs."""
    return desired.split() == current.split()


class KernelView:
    """Access to /proc and /sys. Only tests set `root`."""

    def __init__(self, root: str = "/") -> None:
        self.disk = Disk(root)

    def has_module(self, name: str) -> bool:
        """Whether the module is loaded, built in, or a registered file system."""
        module = name.replace("-", "_")
        paths = [f"/sys/module/{module}", *MODULE_FILES.get(module, ())]
        return any(map(self.disk.exists, paths)) or module in self.disk.read("/proc/filesystems").split()

    def sysctl(self, name: str) -> str:
        """The current value of a sysctl, or "" if it does not exist."""
        return self.disk.read(sysctl_path(name)).strip()

    def set_sysctl(self, name: str, value: str) -> None:
        """Set a sysctl. Raises OSError if the kernel rejects the value."""
        with open(self.disk.path(sysctl_path(name)), "w", encoding="utf-8") as stream:
            stream.write(value + "\n")
