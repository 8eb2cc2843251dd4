# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the hosts: operating system, memory, CPUs, disks, swap, cgroups, clocks, ports, unique names."""

import re
from collections.abc import Iterator, Mapping

from ...module_utils._core import versions
from ...module_utils._core.addresses import ETCD_METRICS_PORT, ETCD_PORTS
from ...module_utils._core.quantities import mib
from ...module_utils._etcd.quota import DEFAULT as DEFAULT_QUOTA
from ...module_utils._facts.model import HostFacts
from ...module_utils._host.runtime import CONTAINERD
from ...module_utils._kubeadm import defaults, disk_limits
from ...module_utils._kubeadm.host_state import NONE
from .._inventory.model import Inventory
from .._inventory.values import show
from .._plan import addons, data_directories, endpoint, etcd_settings, node_settings, predicates
from . import settings
from .common import about, duplicates, nested
from .context import ALL, BUILD, RESTORE, UPGRADE, Context, HostRule
from .endpoints import NODE_PORTS
from .findings import Finding
from .releases import target

ARCHITECTURES = ("amd64", "arm64")
_SUPPORTED_SYSTEMS_TEXT = "Debian 12-13, Ubuntu 22.04-26.04, RHEL, Rocky Linux or AlmaLinux 9-10; amd64, arm64"

_CONTROL_PLANE_MIB = 1700  # kubeadm's preflight check Mem
_CONTROL_PLANE_CPUS = 2  # kubeadm's preflight check NumCPU
_NFTABLES_KERNEL = (5, 13)  # kube-proxy's nftables mode
_DISK_MIB = {CONTAINERD.data_directory: 2048, "/var/lib/kubelet": 1024, "/var/lib/etcd": 1024}
_CLOCK_ERROR_S = 5.0
_BACKDATE_S = 300.0  # kubeadm's certificates are valid from five minutes before they are issued
_CONTROL_PLANE_PORTS = (*ETCD_PORTS, 10257, 10259)
_READY_PORT = 8404
"""HAProxy's health endpoint, which keepalived checks before the host takes the virtual IP."""


def check_operating_system(context: Context) -> Iterator[Finding]:
    """Check that the operating system and the architecture are supported."""
    for host, facts in context.found(context.inventory.hosts):
        os, arch = facts.os, facts.machine["arch"] if facts.machine else ""
        if os and os["id"] and not (facts.family.supports(os["id"], os["version_id"]) and arch in ARCHITECTURES):
            observed = f"{os['pretty'] or os['id']} on {arch}"
            yield Finding(
                "E0809",
                "",
                observed,
                "is not supported" + ("" if os["id"] in facts.family.versions else ", and would be treated as Debian"),
                f"use a supported system ({_SUPPORTED_SYSTEMS_TEXT})",
                host,
            )


def check_cpu_level(context: Context) -> Iterator[Finding]:
    """Check that a new node can run Calico's images, which are built for x86-64-v2."""
    for host, facts in context.joining() if context.inventory.text("kube_network_plugin") == "calico" else ():
        if facts.machine and (missing := facts.machine["missing_cpu_flags"]):
            problem = f"lacks {', '.join(missing)} of x86-64-v2, which Calico needs"
            fix = "give the VM a newer CPU type, such as host, or use flannel in a new cluster"
            yield Finding("E0809", "CPU", "", problem, fix, host)


def check_simulated_system(context: Context) -> Iterator[Finding]:
    """Warn of systems that tests only simulate. The findings are identical, so they are printed as one line."""
    for host, facts in context.found(context.inventory.hosts):
        if facts.family.is_simulated:
            problem = "support for this OS was tested only on stand-ins, without its kernel, SELinux policy or packages"
            yield Finding("W1250", "", "", problem, "try each operation on a test cluster first", host)


def check_control_plane_size(context: Context) -> Iterator[Finding]:
    """Check that a control plane has the memory and the CPUs that kubeadm requires."""
    for host, facts in context.joining():
        if not (facts.machine and context.inventory.is_control_plane(host)):
            continue
        memory, cpus = facts.machine["memory_mib"], facts.machine["cpus"]
        if 0 < memory < _CONTROL_PLANE_MIB and not context.ignores(host, "Mem"):
            problem = f"is less than the {_CONTROL_PLANE_MIB} MiB that a control plane needs"
            fix = "add memory to the host, or add Mem to kube_ignore_preflight_errors"
            yield Finding("E0810", "memory", f"{memory} MiB", problem, fix, host)
        if 0 < cpus < _CONTROL_PLANE_CPUS and not context.ignores(host, "NumCPU"):
            problem = f"is below the minimum of {_CONTROL_PLANE_CPUS} CPUs for a control plane"
            fix = "add a CPU to the host, or add NumCPU to kube_ignore_preflight_errors"
            yield Finding("E0812", "CPU count", str(cpus), problem, fix, host)


def check_reserved_memory(context: Context) -> Iterator[Finding]:
    """Check that the kubelet reserves less memory than the host has."""
    for host, facts in context.found(context.inventory.nodes):
        configured = node_settings.kubelet_config(context.inventory, host)
        parts = {key: mib(nested(configured, key, "memory")) for key in ("kubeReserved", "systemReserved")}
        if facts.machine and 0 < facts.machine["memory_mib"] <= sum(parts.values()):
            observed = " and ".join(f"{key} {mib:.0f} MiB" for key, mib in parts.items() if mib)
            problem = f"would use all of the host's memory ({facts.machine['memory_mib']} MiB)"
            variable = settings.kubelet_variable(context.inventory, host, *parts)
            yield Finding("E0813", variable, observed, problem, "reserve less, or add memory to the host", host)


def check_swap(context: Context) -> Iterator[Finding]:
    """Check that swap is off, or the kubelet accepts it."""
    inventory = context.inventory
    for host, facts in context.joining():
        is_allowed = node_settings.kubelet_config(inventory, host).get("failSwapOn") is False
        devices = facts.machine["swap"] if facts.machine else []
        turns_off = inventory.flag("kube_swap_off", host)
        if devices and facts.machine and facts.machine["is_container"] and (turns_off or not is_allowed):
            problem = "is active, and a container cannot turn off the swap of its host"
            fix = "give the container no swap, or set kube_swap_off: false and kube_kubelet_config: {failSwapOn: false}"
            yield Finding("E0814", "swap", ", ".join(devices), problem, fix, host)
        elif predicates.swap_blocks_kubelet(devices, is_allowed) and not turns_off:
            fix = "set kube_swap_off: true, or failSwapOn: false in kube_kubelet_config"
            yield Finding("E0814", "swap", ", ".join(devices), "is active, so the kubelet would not start", fix, host)


def check_cgroups(context: Context) -> Iterator[Finding]:
    """Check that the host has cgroup v2. From 1.35 on, kubelet and kubeadm both refuse cgroup v1 by default."""
    desired = target(context.inventory)
    if desired is None or desired.minor < versions.minor_number(versions.FAIL_CGROUP_V1_SINCE):
        return
    configs = {host: node_settings.kubelet_config(context.inventory, host) for host, _facts in context.joining()}
    first = context.first_control_plane()
    for host, facts in context.found(context.inventory.nodes if context.purpose == UPGRADE else ()):
        if first and versions.is_before((facts.versions or {}).get("kubelet", ""), versions.FAIL_CGROUP_V1_SINCE):
            configs[host] = {
                **first.stored_config.kubelet,
                **facts.running_config.kubelet_patch,
            }  # as kubeadm writes it
    for host, facts in context.found(configs):
        tolerated = configs[host].get("failCgroupV1") is False
        has_v1 = facts.machine and facts.machine["cgroup_version"] == 1
        if has_v1 and not (tolerated and context.ignores(host, "SystemVerification")):
            fix = (
                "boot the host with cgroup v2 (systemd.unified_cgroup_hierarchy=1), or set failCgroupV1: false in"
                " kube_kubelet_config and add SystemVerification to kube_ignore_preflight_errors"
            )
            fix += ", and run cluster.yml with the current kube_version" if facts.state != NONE else ""
            problem = f"is not supported by Kubernetes {desired.line}"
            yield Finding("E0817", "", "cgroup v1", problem, fix, host)


def check_cgroup_controllers(context: Context) -> Iterator[Finding]:
    """Check that a new node has the cgroup controllers that kubeadm requires."""
    for host, facts in context.joining():
        missing = facts.machine["missing_cgroups"] if facts.machine else []
        if missing and not context.ignores(host, "SystemVerification"):
            fix = "remove cgroup_disable from the kernel command line and reboot; in a container, delegate them"
            if "memory" in missing:
                fix += "; on Raspberry Pi OS, append cgroup_enable=memory to /boot/firmware/cmdline.txt and reboot"
            yield Finding(
                "E0862",
                "cgroup controllers",
                "",
                f"the host lacks {', '.join(missing)}, which kubeadm requires",
                fix,
                host,
            )


def check_containers(context: Context) -> Iterator[Finding]:
    """Check a new node for what LXC containers lack: /dev/kmsg, and a conntrack limit of their own."""
    for host, facts in context.joining():
        if facts.machine and facts.machine["is_container"] and node_settings.proxy_sets_conntrack(context.inventory):
            problem = "cannot raise the conntrack limit in a container, and exits if it has to"
            fix = "set conntrack: {maxPerCore: 0} in kube_proxy_config, and nf_conntrack_max on the container's host"
            yield Finding("W0896", "kube-proxy", "", problem, fix, host)
        if facts.machine and facts.machine["missing_kmsg"]:
            fix = "pass the device into the container, or link /dev/kmsg to /dev/console at each boot"
            yield Finding("E0892", "/dev/kmsg", "", "does not exist, so the kubelet would not start", fix, host)


def check_forwarding_overrides(context: Context) -> Iterator[Finding]:
    """Warn of sysctl files that turn forwarding off again, as hardening roles write them."""
    versions_in_use = {network.version for network in context.inventory.pod_networks()}
    for host, facts in context.found(context.inventory.nodes):
        for name, path in facts.machine["forwarding_overrides"].items() if facts.machine else ():
            if (6 if ".ipv6." in name else 4) in versions_in_use:
                problem = "overrides 90-kubernetes.conf, so a reboot or a sysctl reload can break pod traffic"
                fix = "delete this line, also in the tool that writes the file"
                yield Finding("W0863", path, f"{name} = 0", problem, fix, host)


def check_kernel(context: Context) -> Iterator[Finding]:
    """Check that the kernel is new enough for kube-proxy's nftables mode."""
    if context.inventory.text("kube_proxy_mode") != "nftables":
        return
    for host, facts in context.found(context.inventory.nodes):
        release = facts.machine["kernel"] if facts.machine else ""
        match = re.match(r"(\d+)\.(\d+)", release)
        if match and (int(match[1]), int(match[2])) < _NFTABLES_KERNEL:
            problem = "is too old for kube_proxy_mode nftables, which needs Linux 5.13 or later"
            yield Finding("E0832", "kernel", release, problem, "use iptables mode, or upgrade the kernel", host)


def check_clocks(context: Context) -> Iterator[Finding]:
    """Check that the clocks of the hosts agree with each other, and roughly with the controller's."""
    offsets = {
        host: predicates.clock_offset(facts.asked, facts.epoch, facts.epoch, context.now)
        for host, facts in context.found(context.inventory.hosts)
        if facts.asked and facts.epoch
    }
    ahead, behind, gap = predicates.largest_clock_skew(offsets)
    if gap > predicates.MAX_CLOCK_SKEW_SECONDS:
        code = "E0818" if gap > _CLOCK_ERROR_S else "W0819"
        yield Finding(
            code, f"{ahead} and {behind}", "", f"the clocks differ by at least {gap:.0f} s", predicates.CLOCK_FIX
        )
    if skews := predicates.skew_from_controller(offsets):
        host, skew = max(skews.items(), key=lambda one: abs(one[1]))
        problem = f"its clock is at least {abs(skew):.0f} s {'behind' if skew > 0 else 'ahead of'} that of {host}"
        code = "E0818" if abs(skew) > _BACKDATE_S else "W0819"
        yield Finding(code, "the controller", "", problem, predicates.CLOCK_FIX)


def check_free_ports(context: Context) -> Iterator[Finding]:
    """Check that the ports that Kubernetes needs are free on new hosts."""
    for host, facts in context.found(context.inventory.hosts):
        if not facts.ports or (facts.existing_setup and facts.existing_setup.distribution):  # E1055 reports k3s etc.
            continue
        for port, expected_processes in _needed_ports(context, host, facts).items():
            listener = facts.ports.get(str(port))
            if listener is not None and listener["process"] not in expected_processes:
                problem = f"is in use by {listener['process'] or 'an unknown process'}"
                owner = listener["unit"] or listener["process"] or "that process"
                yield Finding("E0820", "", f"port {port}", problem, f"stop {owner}, or configure another port", host)


def _needed_ports(context: Context, host: str, facts: HostFacts) -> dict[int, tuple[str, ...]]:
    """Ports that must be free, with the processes that may use them already."""
    inventory = context.inventory
    needed: dict[int, tuple[str, ...]] = {}
    kind = endpoint.kind_of(inventory)
    # Also checked on existing nodes: an add-on's hostPort has no listening process, so any listener is a conflict.
    if host in inventory.nodes and not context.maintains:
        needed.update(dict.fromkeys(addons.host_ports(inventory, host), ()))
    if host in inventory.nodes and facts.state == NONE:
        needed.update({port: () for port in NODE_PORTS if port not in (*_CONTROL_PLANE_PORTS, ETCD_METRICS_PORT)})
    if host in inventory.nodes and kind == endpoint.LOCAL and (facts.state == NONE or facts.kubespray):
        needed[inventory.number("kube_local_load_balancer_port")] = ("haproxy",)
    if inventory.is_control_plane(host) and facts.state == NONE:
        needed[inventory.number("kube_api_port")] = ()
        needed.update({port: () for port in _CONTROL_PLANE_PORTS if not (inventory.etcd_hosts and port in ETCD_PORTS)})
    if host in inventory.load_balancers:
        needed[inventory.number("kube_load_balancer_port")] = ("haproxy",)
        if inventory.text("kube_api_vip"):
            needed[_READY_PORT] = ("haproxy",)
    if host in inventory.etcd_hosts:
        needed.update(dict.fromkeys(ETCD_PORTS, ("etcd",)))
    return needed


def check_free_disk_space(context: Context) -> Iterator[Finding]:
    """Check that there is enough free space for images, pods and etcd."""
    variable, quota = etcd_settings.desired_quota(context.inventory)
    has_quota = not context.inventory.etcd_hosts and (variable, quota) != (etcd_settings.QUOTA, DEFAULT_QUOTA)
    for host, facts in context.joining():
        for default, needed_mib in _DISK_MIB.items():
            path, disk = data_directories.locate(context.inventory, host, facts, default)
            is_etcd = default == "/var/lib/etcd"
            if disk is None or (is_etcd and not context.inventory.is_control_plane(host)):
                continue
            if disk["free_mib"] < needed_mib:
                problem = f"has {disk['free_mib']} MiB free, less than the required {needed_mib} MiB"
                yield Finding(
                    "E0821", path, "", problem, "free up space, or move the directory to a separate file system", host
                )
            elif is_etcd and has_quota:
                yield from _check_etcd_quota(context.inventory, variable, host, quota / 2**20, disk["free_mib"])


def check_disk_pressure(context: Context) -> Iterator[Finding]:
    """Check that available disk space is above the kubelet's hard eviction threshold."""
    for host, facts in context.joining():
        configured = node_settings.kubelet_config(context.inventory, host)
        limits = defaults.with_default_thresholds(configured).get("evictionHard", disk_limits.DEFAULTS)
        variable = settings.kubelet_variable(context.inventory, host, "evictionHard")
        for default, signal in disk_limits.SIGNALS.items():
            path, disk = data_directories.locate(context.inventory, host, facts, default)
            if disk is None or not isinstance(limits, Mapping):
                continue
            available, total = disk["available_mib"], disk["total_mib"]
            if available < disk_limits.threshold_mib(limits, default, total):
                problem = f"has {available} of {total} MiB available, below the eviction threshold of {limits[signal]}"
                fix = f"free up space, or lower evictionHard's {signal} in {variable}"
                yield Finding("E0821", path, "", problem, fix, host)


def _check_etcd_quota(inventory: Inventory, variable: str, host: str, quota: float, free: float) -> Iterator[Finding]:
    if quota > free / 2:
        problem = f"is more than half of the free disk space ({host} has {free:.0f} MiB free)"
        observed = f"etcd quota-backend-bytes {quota:.0f} MiB"
        yield about(
            inventory,
            "E0604",
            variable,
            problem,
            "lower it, or give etcd a larger disk",
            observed=observed,
        )


def check_unique_identity(context: Context) -> Iterator[Finding]:
    """Check that no two machines have the same host name or machine ID."""
    nodes = context.inventory.nodes
    for host, other, name in duplicates((host, facts.hostname) for host, facts in context.found(nodes)):
        problem, fix = f"both have the host name {show(name)}", "give each host its own name (hostnamectl hostname)"
        yield Finding("W0216", f"{other} and {host}", "", problem, fix)
    machine_ids = ((host, facts.machine["machine_id"]) for host, facts in context.found(nodes) if facts.machine)
    for host, other, machine_id in duplicates(machine_ids):
        problem = f"both have the machine ID {show(machine_id)}"
        yield Finding("W0217", f"{other} and {host}", "", problem, f"on one of the two, {predicates.MACHINE_ID_FIX}")


def check_static_pods(context: Context) -> Iterator[Finding]:
    """Report static pods that kubeadm did not create. They are not changed."""
    for host, facts in context.found(context.inventory.nodes):
        if names := ", ".join(predicates.stray_manifests(facts, bool(facts.kubespray), context.inventory)):
            problem = "in /etc/kubernetes/manifests was not created by kubeadm"
            yield Finding(
                "W0823", "static pod", names, problem, "maintain it yourself; no playbook changes or copies it", host
            )


HOST_RULES = (
    HostRule("E0809", check_operating_system, runs_for=ALL),
    HostRule("W1250", check_simulated_system, runs_for=ALL),
    HostRule("E0810", check_control_plane_size, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0813", check_reserved_memory, runs_for=ALL),
    HostRule("E0814", check_swap, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0817", check_cgroups, runs_for={BUILD, UPGRADE, RESTORE}, looks_ahead=True),
    HostRule("E0862", check_cgroup_controllers, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0809", check_cpu_level, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0892", check_containers, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("W0863", check_forwarding_overrides, runs_for=ALL),
    HostRule("E0832", check_kernel, runs_for=ALL),
    HostRule("E0818", check_clocks, runs_for=ALL),
    HostRule("E0820", check_free_ports, runs_for=ALL),
    HostRule("E0821", check_free_disk_space, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0821", check_disk_pressure, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("W0216", check_unique_identity, runs_for=ALL),
    HostRule("W0823", check_static_pods, runs_for=ALL),
)
