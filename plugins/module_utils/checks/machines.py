# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The machines: operating system, memory, cores, disks, swap, cgroups, clocks, ports, unique names."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from ..core import versions
from ..core.quantities import mib
from ..inventory.model import Inventory
from ..inventory.values import show
from ..inventory.variables import default_of
from ..kubeadm import defaults, disk_limits
from ..kubeadm.host_state import NONE
from ..plan import addons, endpoint
from ..plan.facts import Facts, text
from . import etcd
from .common import Rule, about, duplicates, nested
from .context import Context
from .endpoints import NODE_PORTS
from .findings import Finding
from .releases import target

SYSTEMS = {"debian": ("12", "13"), "ubuntu": ("22.04", "24.04", "26.04")}
ARCHITECTURES = ("amd64", "arm64")
_SUPPORT = "Debian 12-13, Ubuntu 22.04-26.04; amd64, arm64"

_CONTROL_PLANE_MIB = 1700  # kubeadm's preflight check Mem
_CONTROL_PLANE_CPUS = 2  # kubeadm's preflight check NumCPU
_NFTABLES_KERNEL = (5, 13)  # kube-proxy's nftables mode
_DISK_MIB = {"/var/lib/containerd": 2048, "/var/lib/kubelet": 1024, "/var/lib/etcd": 1024}
_CLOCK_ERROR_S = 5.0
_CLOCK_WARNING_S = 2.0
_CONTROL_PLANE_PORTS = (2379, 2380, 10257, 10259)
_ETCD_PORTS = (2379, 2380)
_READY_PORT = 8404
"""The port where keepalived asks haproxy whether the host may have the virtual address."""


def system(context: Context) -> Iterator[Finding]:
    """The operating system and the architecture are supported."""
    for host, own in context.found(context.inventory.hosts):
        known = own.os_version in SYSTEMS.get(own.os_id, ()) and own.arch in ARCHITECTURES
        if own.os_id and not known:
            seen = f"{own.os_name or own.os_id} on {own.arch}"
            fix = f"use one of the support table ({_SUPPORT})"
            yield Finding("0809", "", f"runs {seen}", "which is not in the support table", fix, host)


def control_plane_size(context: Context) -> Iterator[Finding]:
    """A control plane has the memory and the cores that kubeadm asks for."""
    for host, own in context.joining():
        if not context.inventory.is_control_plane(host):
            continue
        if 0 < own.memory_mib < _CONTROL_PLANE_MIB and not context.ignores(host, "Mem"):
            wrong = f"are less than the {_CONTROL_PLANE_MIB} MiB of a control plane"
            fix = "give it more memory, or add Mem to kube_ignore_preflight_errors"
            yield Finding("0810", "memory", f"{own.memory_mib} MiB", wrong, fix, host)
        if 0 < own.cpus < _CONTROL_PLANE_CPUS and not context.ignores(host, "NumCPU"):
            wrong = f"is less than the {_CONTROL_PLANE_CPUS} of a control plane"
            fix = "give it another core, or add NumCPU to kube_ignore_preflight_errors"
            yield Finding("0812", "cores", str(own.cpus), wrong, fix, host)


def reserved_memory(context: Context) -> Iterator[Finding]:
    """The kubelet reserves less memory than the host has."""
    configured = context.inventory.mapping("kube_kubelet_config")
    parts = {key: mib(nested(configured, key, "memory")) for key in ("kubeReserved", "systemReserved")}
    for host, own in context.found(context.inventory.nodes):
        if 0 < own.memory_mib <= sum(parts.values()):
            seen = " and ".join(f"{key} {mib:.0f} MiB" for key, mib in parts.items() if mib)
            wrong = f"are more than the host has, {own.memory_mib} MiB"
            yield Finding("0813", "kube_kubelet_config", seen, wrong, "reserve less, or give it more memory", host)


def swap(context: Context) -> Iterator[Finding]:
    """Swap is off, or the kubelet accepts it."""
    inventory = context.inventory
    if inventory.mapping("kube_kubelet_config").get("failSwapOn") is False:
        return
    for host, own in context.joining():
        if own.swap and not inventory.flag("kube_swap_off", host):
            fix = "set kube_swap_off: true, or failSwapOn: false in kube_kubelet_config"
            yield Finding("0814", "swap", ", ".join(own.swap), "is on, and the kubelet would not start", fix, host)


def cgroups(context: Context) -> Iterator[Finding]:
    """The host has cgroup v2. From 1.35 on, kubelet and kubeadm both refuse cgroup v1 by default."""
    wanted = target(context.inventory)
    if wanted is None or wanted.minor < versions.minor_number(versions.FAIL_CGROUP_V1_SINCE):
        return
    tolerated = context.inventory.mapping("kube_kubelet_config").get("failCgroupV1") is False
    for host, own in context.joining():
        if own.cgroup_version == 1 and not (tolerated and context.ignores(host, "SystemVerification")):
            fix = (
                "boot it with cgroup v2 (systemd.unified_cgroup_hierarchy=1), or set failCgroupV1: false in"
                " kube_kubelet_config and add SystemVerification to kube_ignore_preflight_errors"
            )
            wrong = f"is refused by Kubernetes {wanted.line}"
            yield Finding("0817", "", "cgroup v1", wrong, fix, host)


def kernel(context: Context) -> Iterator[Finding]:
    """The kernel is new enough for kube-proxy's nftables mode."""
    if context.inventory.text("kube_proxy_mode") != "nftables":
        return
    for host, own in context.found(context.inventory.nodes):
        match = re.match(r"(\d+)\.(\d+)", own.kernel)
        if match and (int(match[1]), int(match[2])) < _NFTABLES_KERNEL:
            wrong = "is too old for kube_proxy_mode nftables, which wants 5.13"
            yield Finding("0832", "kernel", own.kernel, wrong, "use iptables, or a newer kernel", host)


def clocks(context: Context) -> Iterator[Finding]:
    """The clocks of the hosts agree.

    Each host's clock was read between the moment when the controller asked (`asked`) and now. This gives a lower and an
    upper limit for its difference to the controller's clock. Two clocks differ at least by the gap between their
    limits.
    """
    bounds = {
        host: (own.epoch - context.now, own.epoch - own.asked)
        for host, own in context.found(context.inventory.hosts)
        if own.asked and own.epoch
    }
    if len(bounds) < 2:
        return
    ahead = max(bounds, key=lambda host: bounds[host][0])
    behind = min(bounds, key=lambda host: bounds[host][1])
    gap = bounds[ahead][0] - bounds[behind][1]
    if gap > _CLOCK_WARNING_S:
        code = "0818" if gap > _CLOCK_ERROR_S else "0819"
        fix = "let an NTP client set all clocks (systemd-timesyncd or chrony)"
        yield Finding(code, f"{ahead} and {behind}", "", f"have clocks at least {gap:.0f} s apart", fix)


def ports(context: Context) -> Iterator[Finding]:
    """The ports that Kubernetes needs are free on new hosts."""
    for host, own in context.found(context.inventory.hosts):
        if own.theirs.get("distribution"):  # E1055 says it all
            continue
        for port, users in _needed_ports(context, host, own).items():
            owner = own.ports.get(str(port))
            process = text(owner or {}, "process")
            if owner is not None and process not in users:
                wrong = f"is in use by {process or 'a process that is not known'}"
                unit = text(owner, "unit")
                fix = f"stop {unit or process or 'it'}, or choose another port where there is a variable for it"
                yield Finding("0820", "port", str(port), wrong, fix, host)


def _needed_ports(context: Context, host: str, own: Facts) -> dict[int, tuple[str, ...]]:
    """Ports that must be free, with the processes that may use them already."""
    inventory = context.inventory
    needed: dict[int, tuple[str, ...]] = {}
    kind = endpoint.kind_of(inventory)
    # Also on nodes of the cluster, because what the add-on serves there is no process that listens.
    if host in inventory.nodes and not context.maintains:
        needed.update(dict.fromkeys(addons.host_ports(inventory, host), ()))
    if host in inventory.nodes and own.state == NONE:
        needed.update({port: () for port in NODE_PORTS if port not in (*_CONTROL_PLANE_PORTS, 2381)})
        if kind == endpoint.LOCAL:
            needed[inventory.number("kube_local_load_balancer_port")] = ("haproxy",)
    if inventory.is_control_plane(host) and own.state == NONE:
        needed[inventory.number("kube_api_port")] = ()
        needed.update({port: () for port in _CONTROL_PLANE_PORTS if not (inventory.etcd_hosts and port in _ETCD_PORTS)})
    if host in inventory.load_balancers:
        needed[inventory.number("kube_load_balancer_port")] = ("haproxy",)
        if inventory.text("kube_api_vip"):
            needed[_READY_PORT] = ("haproxy",)
    if host in inventory.etcd_hosts:
        needed.update(dict.fromkeys(_ETCD_PORTS, ("etcd",)))
    return needed


def disks(context: Context) -> Iterator[Finding]:
    """There is room for images, pods and etcd."""
    quota = etcd.extra_flags(context.inventory).get("quota-backend-bytes", "0")
    for host, own in context.joining():
        for path, wanted in _DISK_MIB.items():
            free = own.disk.get(path, {}).get("free_mib")
            if path == "/var/lib/etcd" and not context.inventory.is_control_plane(host):
                continue
            if isinstance(free, (int, float)) and free < wanted:
                wrong = f"has {free:.0f} MiB free, less than {wanted}"
                yield Finding("0821", path, "", wrong, "make room, or put it on a file system of its own", host)
            elif path == "/var/lib/etcd" and isinstance(free, (int, float)) and quota.isdigit():
                yield from _quota(context.inventory, host, int(quota) / 2**20, free)


def disk_pressure(context: Context) -> Iterator[Finding]:
    """The disk has more room than the kubelet's hard limit. Below it, the kubelet evicts pods and takes none."""
    limits = defaults.with_default_thresholds(context.inventory.mapping("kube_kubelet_config")).get(
        "evictionHard", disk_limits.DEFAULTS
    )
    for host, own in context.joining():
        for path, signal in disk_limits.SIGNALS.items():
            disk = own.disk.get(path, {})
            available, total = disk.get("available_mib"), disk.get("total_mib")
            if not (isinstance(available, int) and isinstance(total, int) and isinstance(limits, Mapping)):
                continue
            if available < disk_limits.least_mib(limits, path, total):
                wrong = f"has {available} of {total} MiB available, and below {limits[signal]} the kubelet evicts pods"
                fix = f"make room, or set {signal} of evictionHard in kube_kubelet_config"
                yield Finding("0821", path, "", wrong, fix, host)


def _quota(inventory: Inventory, host: str, quota: float, free: float) -> Iterator[Finding]:
    if quota > free / 2:
        wrong = f"is more than half of the free disk ({host} has {free:.0f} MiB free)"
        seen = f"etcd quota-backend-bytes {quota:.0f} MiB"
        yield about(inventory, "0604", "kube_cluster_configuration", wrong, "lower it, or give etcd a disk", seen=seen)


def unique(context: Context) -> Iterator[Finding]:
    """No two machines have the same host name or machine id."""
    nodes = context.inventory.nodes
    for host, other, name in duplicates((host, own.hostname) for host, own in context.found(nodes)):
        wrong, fix = f"both have the host name {show(name)}", "give each host its own name (hostnamectl hostname)"
        yield Finding("0216", f"{other} and {host}", "", wrong, fix)
    for host, other, machine_id in duplicates((host, own.machine_id) for host, own in context.found(nodes)):
        wrong = f"both have the machine id {show(machine_id)}"
        fix = "remove /etc/machine-id and run systemd-machine-id-setup on one of them"
        yield Finding("0217", f"{other} and {host}", "", wrong, fix)


def static_pods(context: Context) -> Iterator[Finding]:
    """The kubelet only runs static pods of kubeadm. Others are left alone, but an administrator should know."""
    for host, own in context.found(context.inventory.nodes):
        if own.unknown_manifests:
            names = ", ".join(own.unknown_manifests)
            wrong = "in /etc/kubernetes/manifests is not kubeadm's"
            yield Finding("0823", "static pod", names, wrong, "remove it if it is left over; it is not touched", host)


def containerd(context: Context) -> Iterator[Finding]:
    """The installed containerd works with the new kubelet."""
    wanted = target(context.inventory)
    if wanted is None or context.purpose != "upgrade":
        return
    for host, own in context.found(context.inventory.nodes):
        installed = versions.parse_package(own.versions.get("containerd", ""))
        if installed is not None and not versions.containerd_accepted(wanted, installed):
            floors = ", ".join(str(floor) for floor in versions.RELEASES[wanted.line].containerd)
            wrong = f"is too old for Kubernetes {wanted}, which wants one of {floors} or later of its line"
            fix = f"first run cluster.yml with -e kube_containerd_version='{default_of('kube_containerd_version')}'"
            yield Finding("0512", "containerd", str(installed), wrong, fix, host)


RULES = (
    Rule("0809", system),
    Rule("0810", control_plane_size),
    Rule("0813", reserved_memory),
    Rule("0814", swap),
    Rule("0817", cgroups),
    Rule("0832", kernel),
    Rule("0818", clocks),
    Rule("0820", ports),
    Rule("0821", disks),
    Rule("0821", disk_pressure),
    Rule("0216", unique),
    Rule("0823", static_pods),
    Rule("0512", containerd),
)
