# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of individual hosts: reachability, disks, clocks, swap, memory, certificates and services."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import chain

from ...module_utils._core.advice import rebuild_node, release_pods
from ...module_utils._core.paths import ETCD_DATA, KUBELET, KUBERNETES, RENEWAL_UNIT
from ...module_utils._etcd.data_directory import is_inside
from ...module_utils._facts.health_api import STALE_LEASE_SECONDS
from ...module_utils._facts.health_model import Certificate, HealthFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._host import runtime
from ...module_utils._kubeadm import disk_limits
from ...module_utils._pki.certificates import format_date
from .._inventory import access
from .._plan import predicates
from . import dependents
from .dependents import only
from .model import ERROR, WARNING, Cluster, Condition, Fault

DAY = 86400.0
#: The days left below which a certificate of a year or more is a warning, and an error. Less for shorter lifetimes.
CERTIFICATE_DAYS, CERTIFICATE_ERROR_DAYS = 30, 14
#: The minimum free space on file systems for which the kubelet has no eviction threshold.
MIN_DISK_PERCENT = 3
MIN_INODES_PERCENT = 5
#: A warning begins at this multiple of the minimum: at 80% full if evictions begin at 85%.
DISK_WARNING_FACTOR = 4 / 3
MIN_MEMORY_PERCENT = 5
MAX_CONNTRACK_USAGE = 0.95
EXPIRED, NOT_YET_VALID = "expired", "not yet valid"

_CHECK_LOAD = "find the cause of the load (uptime, dmesg, iostat -x 1), or raise kube_check_timeout"
_ROTATE_CA = "run rotate.yml; if the CA has expired, follow 'Manual Rotation of CA Certificates' on kubernetes.io"
#: Fixes for the certificates that renew_certs.yml does not renew before they expire, by name prefix.
_RENEWAL_FIXES = {
    **dict.fromkeys(("ca", "etcd-ca", "front-proxy-ca", "etcd's ca"), _ROTATE_CA),
    "etcd's ": "run cluster.yml, which renews the certificates of external etcd; after they expire, renew_certs.yml",
    "kubelet-server": "approve the kubelet's CSR (kubectl get csr, kubectl certificate approve)",
    "kubelet-client": "find out why the kubelet has not rotated its certificate (journalctl -u kubelet)",
}


def unreachable_hosts(cluster: Cluster) -> Iterator[Fault]:
    """Hosts that are unreachable, cannot run the module, or are too slow to return all facts."""
    has_response = cluster.facts or cluster.causes
    for host, error in cluster.errors.items():
        if cluster.is_down(host):
            can_cause = None if host in cluster.nodes else only(dependents.ETCD | dependents.API)
            message, fix = "unreachable", "" if has_response else access.CHECK_CONTROLLER
            if pods := cluster.objects.stranded_pods.get(cluster.node_names.get(host, host)):
                message += f", so its pods {', '.join(pods)} stay down"
                fix = f"start the machine, or check its network and sshd; or {release_pods(host)}"
            yield Fault(message, (host,), detail=error, fix=fix, can_cause=can_cause)
        elif name := cluster.causes.get(host):
            cause = access.CAUSES[name]
            yield Fault(cause.problem, (host,), detail=error, fix=cause.fix, harmless=True)
        else:
            message = "gathering facts timed out, so the host's state is unknown"
            yield Fault(message, (host,), detail=error, fix=_CHECK_LOAD, harmless=True)
    for host, facts in cluster.facts_of(cluster.hosts):
        if facts.timed_out:
            fix = f"reconnect {', '.join(cluster.cut_off)}, then check again" if cluster.cut_off else _CHECK_LOAD
            yield Fault("some health checks timed out", (host,), WARNING, ", ".join(facts.timed_out), fix=fix)


def full_disks(cluster: Cluster) -> Iterator[Fault]:
    """File systems that are read-only, or short of space or inodes. Paths on one file system are reported together."""
    for host, facts in cluster.facts_of(cluster.hosts):
        disks = facts.disk or {}
        if read_only := [path for path, disk in disks.items() if disk["read_only"]]:
            fix = "check dmesg: the kernel remounts a file system read-only after a disk error"
            yield _disk_fault(cluster, host, read_only, "read-only", fix=fix)
        short: dict[tuple[int, int], list[tuple[float, str, str, bool]]] = {}
        for path, disk in disks.items():
            total = disk["total_mib"]
            threshold = disk_limits.threshold_mib(facts.disk_limits, path, total) or total * MIN_DISK_PERCENT / 100
            for free, minimum, size, unit in (
                (disk["available_mib"], threshold, total, "MiB"),
                (disk["free_inodes"], disk["inodes"] * MIN_INODES_PERCENT / 100, disk["inodes"], "inodes"),
            ):
                if free < minimum * DISK_WARNING_FACTOR:
                    found = (free / minimum, f"{free} of {size} {unit}", path, _is_below(MIN_DISK_PERCENT, free, size))
                    short.setdefault((total, disk["inodes"]), []).append(found)
        for shortages in short.values():
            full = [path for share, _left, path, _is_exhausted in shortages if share < 1]
            problem = f"{'full' if full else 'almost full'}: {min(shortages)[1]} are left"
            fault = _disk_fault(cluster, host, full or [one[2] for one in shortages], problem)
            if not full:
                yield replace(fault, state=WARNING, harmless=True)
            else:  # the kubelet evicts pods long before a write fails
                yield fault if any(one[3] for one in shortages) else replace(fault, can_cause=only(dependents.PODS))


def _disk_fault(cluster: Cluster, host: str, paths: list[str], problem: str, fix: str = "") -> Fault:
    names = dict.fromkeys(_directories(cluster.facts[host])[path] for path in paths)
    can_cause = only(name for path in paths for name in dependents.of_directory(cluster, host, path))
    return Fault(f"the file system of {', '.join(names)} is {problem}", (host,), fix=fix, can_cause=can_cause)


def _directories(facts: HealthFacts) -> dict[str, str]:
    """The directories that a host uses, by their usual paths."""
    measured = {path: disk["real_path"] or path for path, disk in (facts.disk or {}).items()}
    return {path: path for path in (KUBERNETES, KUBELET, ETCD_DATA, runtime.CONTAINERD.data_directory)} | measured


def _is_below(percent: int, free: int, total: int) -> bool:
    return 100 * free < percent * total


def unmounted_file_systems(cluster: Cluster) -> Iterator[Fault]:
    """File systems in /etc/fstab or in a mount unit that are not mounted. Others than Kubernetes' may hold volumes."""
    for host, facts in cluster.facts_of(cluster.hosts):
        for mount in facts.unmounted or ():
            # kubeadm writes the kubelet's configuration to the default directory, whatever its --root-dir.
            users = [
                name
                for default, path in (*_directories(facts).items(), (KUBELET, KUBELET))
                if default not in dependents.SHARED_DIRECTORIES and (is_inside(path, mount) or is_inside(mount, path))
                for name in dependents.of_directory(cluster, host, default)
            ]
            message = f"the file system of {mount} is not mounted"
            if users:
                yield Fault(message, (host,), can_cause=only(users))
            else:
                fix = "mount it if pods need it; otherwise mark it noauto in /etc/fstab, or delete its mount unit"
                yield Fault(message, (host,), WARNING, "no Kubernetes component uses it", fix=fix, harmless=True)


def clock_skew(cluster: Cluster) -> Iterator[Fault]:
    """Clocks that differ from the majority, or else from the controller's, which may be the wrong one."""
    offsets = {
        host: predicates.clock_offset(facts.sent, facts.started, facts.epoch, facts.received)
        for host, facts in cluster.facts.items()
        if facts.sent and facts.received and facts.started
    }
    among_hosts = predicates.skewed_clocks(offsets)
    certificates = [one for facts in cluster.facts.values() for one in facts.certificates or ()]
    for host, skew in (predicates.skew_from_controller(offsets) | among_hosts).items():
        now, reference = cluster.facts[host].epoch, "other hosts" if host in among_hosts else "the controller"
        misjudges = any(_is_valid(one, now) != _is_valid(one, now - skew) for one in certificates)
        has_aged_leases = host in among_hosts and _ages_leases(cluster, host, abs(skew))
        yield Fault(
            f"the clock is {duration(abs(skew))} {'ahead of' if skew > 0 else 'behind'} {reference}",
            (host,),
            ERROR if misjudges or host in among_hosts else WARNING,
            harmless=not (misjudges or has_aged_leases),
            can_cause=partial(_follows_from_skew, misjudges, has_aged_leases),
        )


def _ages_leases(cluster: Cluster, host: str, skew: float) -> bool:
    """Whether the stale leases would look current without this skew."""
    ages = [lease.seconds for lease in cluster.objects.stale_leases]
    return host in cluster.control_planes and bool(ages) and max(ages) - skew <= STALE_LEASE_SECONDS


def _follows_from_skew(misjudges_certificates: bool, has_aged_leases: bool, name: str, effect: Fault) -> bool:
    if name == "ControllersWork":
        return has_aged_leases
    return misjudges_certificates and bool(re.search(f"{EXPIRED}|{NOT_YET_VALID}", f"{effect.message} {effect.detail}"))


def enabled_swap(cluster: Cluster) -> Iterator[Fault]:
    """Nodes with swap enabled whose kubelet does not allow it."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if facts.machine and predicates.swap_blocks_kubelet(devices := facts.machine["swap"], facts.swap_allowed):
            yield Fault(f"swap is on ({', '.join(devices)}), which prevents the kubelet from starting", (host,))


def disabled_forwarding(cluster: Cluster) -> Iterator[Fault]:
    """Nodes whose kernel does not forward pod traffic."""
    for host, facts in cluster.facts_of(cluster.nodes):
        disabled = [f"net.{name.replace('/', '.')}" for name, value in (facts.forwarding or {}).items() if value == "0"]
        if (facts.forwarding or {}).get("bridge/bridge-nf-call-iptables") == "":
            fix = "run cluster.yml, which loads it now and at boot"
            yield Fault("the kernel module br_netfilter is not loaded", (host,), fix=fix)
        if disabled:
            yield Fault(f"forwarding of pod traffic is disabled ({', '.join(disabled)})", (host,))


def low_memory(cluster: Cluster) -> Iterator[Fault]:
    for host, facts in cluster.facts_of(cluster.hosts):
        if (memory := facts.memory) and _is_below(MIN_MEMORY_PERCENT, memory.available_mib, memory.total_mib):
            message = f"only {memory.available_mib} of {memory.total_mib} MiB of memory are available"
            yield Fault(message, (host,), can_cause=only(dependents.HOST))


def full_conntrack(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that drop new connections because the conntrack table is full."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if (table := facts.conntrack) and table.max and table.count > table.max * MAX_CONNTRACK_USAGE:
            yield Fault(f"the conntrack table is full ({table.count} of {table.max} entries)", (host,))


def expiring_certificates(cluster: Cluster) -> Iterator[Fault]:
    """Certificates that are unreadable, are not valid or will expire soon, by the host's own clock."""
    for host, facts in cluster.facts_of(cluster.hosts):
        groups: dict[tuple[str, str], list[Certificate]] = {}
        states = {one.get("name"): _certificate_state(one, facts.epoch) for one in facts.certificates or ()}
        early = [one for one in facts.certificates or () if states[one.get("name")] == NOT_YET_VALID]
        for one in facts.certificates or ():
            if one.get("error"):
                fix = "restore the file from a backup, or regenerate it with kubeadm"
                fix = str(rebuild_node()) if "kubelet-" in one["error"] else fix
                yield Fault("a certificate cannot be read", (host,), detail=one["error"], fix=fix)
            elif state := states[one["name"]]:
                fix = renewal_fix(one["name"])
                if state == NOT_YET_VALID:
                    fix = _early_fix(early)
                elif one["name"].startswith("kubelet-") and states.get("kubelet-client") == EXPIRED:
                    fix = ""  # once it runs again, the kubelet renews its serving certificate
                groups.setdefault((state, fix), []).append(one)
        for (state, fix), group in groups.items():
            names = _describe_certificates([one["name"] for one in group])
            seconds = min(one["not_after"] for one in group) - facts.epoch
            if state in (ERROR, WARNING):
                yield Fault(f"{names} will expire in {duration(seconds)}", (host,), state, fix=fix, harmless=True)
                continue
            problem = f"expired {duration(-seconds)} ago"
            if state == NOT_YET_VALID:
                problem = f"{'are' if len(group) > 1 else 'is'} {state}"
            users = [name for one in group for name in dependents.of_certificate(one["name"])]
            yield Fault(f"{names} {problem}", (host,), fix=fix, harmless=not users, can_cause=only(users))


def renewal_fix(certificate: str) -> str:
    """Empty for a certificate that renew_certs.yml renews."""
    return next((fix for prefix, fix in _RENEWAL_FIXES.items() if certificate.startswith(prefix)), "")


def _early_fix(early: list[Certificate]) -> str:
    """renew_certs.yml replaces only kubeadm's certificates and the kubelet's client certificate."""
    ends = [
        one["not_before"]
        for one in early
        if one["name"] != "kubelet-client" and one["name"].startswith(tuple(_RENEWAL_FIXES))
    ]
    return f"check the host's clock; if it is right, wait until {format_date(max(ends))}" if ends else ""


def _is_valid(certificate: Certificate, now: float) -> bool:
    return certificate.get("not_before", 0) <= now < certificate["not_after"]


def _certificate_state(certificate: Certificate, now: float) -> str:
    """One of EXPIRED, NOT_YET_VALID, ERROR, WARNING and ""."""
    scale = min(1, (certificate["not_after"] - certificate.get("not_before", 0)) / (365 * DAY))
    days = (certificate["not_after"] - now) / DAY
    if not _is_valid(certificate, now):
        return EXPIRED if days <= 0 else NOT_YET_VALID
    if days < CERTIFICATE_ERROR_DAYS * scale:
        return ERROR
    return WARNING if days < CERTIFICATE_DAYS * scale else ""


def _describe_certificates(names: list[str]) -> str:
    return f"the certificate{'s' if len(names) > 1 else ''} {', '.join(names)}"


def mismatched_signing_keys(cluster: Cluster) -> Iterator[Fault]:
    """Control planes whose service account key differs from the majority. They reject other hosts' tokens."""
    keys = {host: facts.signing_key for host, facts in cluster.facts_of(cluster.control_planes) if facts.signing_key}
    majority_key = max(keys.values(), key=list(keys.values()).count, default="")
    if not cluster.rotation and (hosts := tuple(host for host, key in keys.items() if key != majority_key)):
        fix = "copy sa.key and sa.pub from another control plane; restart kube-apiserver and kube-controller-manager"
        message = "the service account signing key differs from the other control planes"
        yield Fault(message, hosts, fix=fix, can_cause=only({*dependents.PODS, "SystemPodsRun", "ComponentsRun"}))


def stopped_service(name: str, cluster: Cluster) -> Iterator[Fault]:
    """Hosts on which a required or enabled systemd service is missing, stopped or unhealthy."""
    required_hosts = {
        "kubelet": cluster.nodes,
        "haproxy": cluster.load_balancers,
        "keepalived": cluster.load_balancers if cluster.vip else (),
        "etcd": cluster.etcd_hosts,
    }[name]
    for host, facts in cluster.facts_of(cluster.hosts):
        error = facts.kubelet_error if name == "kubelet" else None
        start = "check journalctl -u etcd, and run systemctl start etcd" if name == "etcd" else ""
        yield from _service_faults(name, host, facts, host in required_hosts, error, start)


def stopped_runtime(cluster: Cluster) -> Iterator[Fault]:
    """The fault of each host's container runtime. The lowest service that has failed is the cause."""
    for host, facts in cluster.facts_of(cluster.hosts):
        found = runtime.by_name(facts.kubeadm.runtime if facts.kubeadm else "")
        faults: list[Fault] = []
        for name in found.services:
            error = (facts.containers or {}).get("error") if name == found.service else None
            start = f"run systemctl start {name}, and check journalctl -u {name}"
            faults += _service_faults(name, host, facts, host in cluster.nodes, error, start)
        yield from sorted(faults, key=lambda fault: fault.harmless)[:1]


def _service_faults(
    name: str, host: str, facts: HealthFacts, is_required: bool, error: object, start: str = ""
) -> Iterator[Fault]:
    if isinstance(facts.services, Unknown):
        return
    unit = facts.services.get(name)
    rebuild = f"; or {rebuild_node()}" if name in ("kubelet", runtime.CONTAINERD.service) else ""
    if unit is None:
        if is_required:
            yield Fault(f"{name} is not installed", (host,), fix="run cluster.yml to install it")
    elif not unit.ready and (is_required or unit.enabled):
        when = f"{duration(facts.epoch - unit.since)} ago" if unit.since else "since boot"
        detail = f"exited {when}: {unit.last_log}" if unit.last_log else f"stopped {when}"
        fix = f"resolve the error, and run systemctl start {name}{rebuild}" if rebuild and unit.last_log else start
        yield Fault(f"{name} is not running", (host,), detail=detail, fix=fix)
    elif error:
        fix = f"check journalctl -u {name}, resolve the error, and run systemctl restart {name}{rebuild}"
        yield Fault(f"{name} is running but unhealthy", (host,), detail=str(error), fix=fix)
    elif is_required and not unit.enabled:
        fix = f"run systemctl enable {name}"
        yield Fault(f"{name} would not start after a reboot", (host,), WARNING, fix=fix, harmless=True)


def failed_renewals(cluster: Cluster) -> Iterator[Fault]:
    """Hosts on which the last run of the renewal timer failed."""
    name = RENEWAL_UNIT
    fix = f"read journalctl -u {name}, fix the cause, and run systemctl start {name}"
    for host, facts in cluster.facts_of(cluster.hosts):
        unit = (facts.services or {}).get(name)
        if unit and unit.last_log:
            yield Fault(
                "the scheduled certificate renewal failed", (host,), WARNING, unit.last_log, fix=fix, harmless=True
            )


def duration(seconds: float) -> str:
    """A duration in the largest unit that fits at least twice."""
    for unit, size in (("days", DAY), ("hours", 3600.0), ("minutes", 60.0)):
        if seconds >= 2 * size:
            return f"{seconds / size:.0f} {unit}"
    return f"{seconds:.0f} s"


#: Conditions whose failure breaks almost everything on a host.
MACHINE_CAUSES = ("HostsAnswer", "DisksHaveRoom", "DisksMounted", "MemoryIsLeft", "ClocksAgree")
#: Conditions whose failure breaks almost every Kubernetes component on a host.
NODE_CAUSES = (*MACHINE_CAUSES, "ConnectionsHaveRoom", "CertificatesAreValid")
#: The conditions of the services that start pods and keep them running.
NODE_SERVICES = ("ContainerdRuns", "KubeletRuns", "SystemPodsRun")

CONDITIONS = (
    Condition(
        "HostsAnswer",  # all hosts are reachable
        "The state of an unreachable host is unknown, and its workloads may be down.",
        "start the machine, or check its network and sshd; if it is lost, remove it with remove_node.yml",
        unreachable_hosts,
    ),
    Condition(
        "DisksHaveRoom",  # no file system is full or read-only
        "etcd stops when it cannot write, the kubelet evicts pods, and containers do not start.",
        "free up space (du -xh), or enlarge the disk",
        full_disks,
    ),
    Condition(
        "DisksMounted",
        "Data is written to the wrong disk, and the existing data appears to be lost.",
        "mount the file system (mount -a), start the services that need it, and find out why it was missing",
        unmounted_file_systems,
    ),
    Condition(
        "ClocksAgree",
        "Certificates and tokens are rejected as expired or not yet valid, and leases expire early.",
        predicates.CLOCK_FIX,
        clock_skew,
    ),
    Condition(
        "MemoryIsLeft",  # enough memory is available
        "The host slows down, and then processes are OOM-killed.",
        "find what uses the memory (ps aux --sort=-rss), set memory limits on pods, or add memory",
        low_memory,
    ),
    Condition(
        "ConnectionsHaveRoom",  # the conntrack table is not full
        "New connections are dropped, so Services, DNS and the API fail intermittently for some clients.",
        "find the source of the connections (conntrack -L), or raise the conntrack limit in kube_proxy_config",
        full_conntrack,
    ),
    Condition(
        "SwapIsOff",
        "With swap on, the kubelet exits at its next start, at the latest after a reboot.",
        "run cluster.yml with kube_swap_off: true, or run swapoff -a and remove swap from /etc/fstab",
        enabled_swap,
    ),
    Condition(
        "KernelForwards",  # IP forwarding is enabled
        "Pods on this node cannot reach other pods or Services.",
        "run cluster.yml to set the sysctl, and check what overrides it at boot (sysctl --system)",
        disabled_forwarding,
    ),
    Condition(
        "CertificatesAreValid",
        "Components reject each other's connections when a certificate has expired or a key does not match.",
        "run renew_certs.yml, which also works while the API is down",
        lambda cluster: chain(
            expiring_certificates(cluster), mismatched_signing_keys(cluster), failed_renewals(cluster)
        ),
        ("ClocksAgree",),
    ),
    Condition(
        "ContainerdRuns",
        "No container starts or restarts on this host.",
        "run systemctl start containerd, and check journalctl -u containerd",
        stopped_runtime,
        MACHINE_CAUSES,
    ),
    Condition(
        "KubeletRuns",
        "No pod starts or restarts on this node. It becomes NotReady within a minute, and its pods are evicted later.",
        "run systemctl start kubelet, and check journalctl -u kubelet",
        partial(stopped_service, "kubelet"),
        (*MACHINE_CAUSES, "SwapIsOff", "CertificatesAreValid", "HostsAreNodes", "ContainerdRuns"),
    ),
    Condition(
        "HaproxyRuns",
        "Clients cannot reach the API through this host. Without a second load balancer, the API is down.",
        "run systemctl start haproxy, and check journalctl -u haproxy",
        partial(stopped_service, "haproxy"),
        MACHINE_CAUSES,
    ),
    Condition(
        "KeepalivedRuns",
        "This host cannot take over the virtual IP when another load balancer fails.",
        "run systemctl start keepalived, and check journalctl -u keepalived",
        partial(stopped_service, "keepalived"),
        MACHINE_CAUSES,
    ),
)
