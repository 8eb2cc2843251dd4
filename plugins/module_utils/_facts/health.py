# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gather the health facts of a host and of its cluster. An unresponsive component is recorded and raises no error."""

from __future__ import annotations

import hashlib
import ipaddress
import os
import re
import time
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache, partial
from typing import NamedTuple, TypeVar
from urllib.parse import urlsplit

from .._api import pods, service_path, users
from .._api.direct import DirectKubectl
from .._backup import backup_keys, monitoring
from .._components import crashes, kubelet
from .._core import log_lines, paths
from .._core.addresses import server_url
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import RUN_DIRECTORY
from .._core.run_lock import LockFile
from .._core.runner import Runner, run_checked
from .._distro import kubespray, os_family, package_backends, system, updates
from .._etcd import data_directory, data_guard
from .._etcd.service import Service
from .._host import apparmor, dns, network, run_history, services
from .._host.kernel import KernelView
from .._host.runtime import CONTAINERD, Runtime
from .._kubeadm import (
    cluster_facts,
    cluster_objects,
    data_directories,
    disk_facts,
    disk_limits,
    drift,
    host_state,
    kubelet_config,
    trial,
)
from .._kubeadm.kubelet_config import KubeletConfig
from .._network import balancer_files, haproxy, overlay, pod_probe
from .._pki import certificates, kubeconfigs
from .._rotation import stages
from .._runtime import containerd_edits, images, registry_mirrors
from . import gather, health_api, pod_network
from .gather import Probes
from .health_api import PROBE_FAILED, probe_peers
from .health_model import (
    TIMEOUT_SECONDS,
    Certificate,
    ClusterHealth,
    Conntrack,
    ExternalDns,
    HealthFacts,
    Memory,
    Overlay,
    PodProbe,
    StaticPod,
    Unit,
)
from .records import NOT_REPORTED

UNITS = ("kubelet", "haproxy", "keepalived", "etcd", paths.RENEWAL_UNIT)
#: The module's share of the timeout; the rest is for SSH. Probes that exceed it are reported as timed out.
BUDGET_SHARE = 0.8
MIN_PROBE_SECONDS = 6.0
DELEGATE_SECONDS = 2.0
#: The sysctls that pod traffic depends on.
FORWARDING = ("ipv4/ip_forward", "bridge/bridge-nf-call-iptables")
FORWARDING_IPV6 = "ipv6/conf/all/forwarding"
EXTERNAL_NAME = "registry.k8s.io"
#: Any of these results shows that a name server works, including NXDOMAIN.
DNS_OK_RESULTS = ("", dns.RESPONSE_CODES[3], dns.NO_ADDRESS)

_MANIFEST_ERROR = re.compile(r'"Could not process manifest file" err="(.*)" path=')
_Fact = TypeVar("_Fact")


class Options(NamedTuple):
    """The options of check_info. `delegate_address` is the control plane that runs cluster-wide queries."""

    paths: Sequence[str]
    version: str = ""
    service: str = ""
    probe: bool = False
    backups: str = ""
    delegate_address: str = ""
    repository: str = ""
    cluster: str = ""
    timeout: int = TIMEOUT_SECONDS


def collect(runner: Runner, disk: Disk, options: Options) -> HealthFacts:
    """Run all probes that apply to this host in parallel."""
    started, probe = time.time(), Probes()
    on_disk = disk_facts.read(disk)
    config_text = disk.read(kubespray.kubelet_config_path(disk))
    config = kubelet_config.parse(config_text)
    addresses = lru_cache(partial(host_addresses, runner))
    packages = package_backends.of_host(runner, KernelView(disk.path("/")), check_mode=True, lock_timeout=0)
    is_node = disk.has_content(paths.KUBELET_CONFIG)
    node_probe, control_plane_probe = _only_if(is_node, probe), _only_if(on_disk.api, probe)
    # kubespray's etcd has no metrics port by default.
    has_metrics = disk.has_content(f"{paths.ETCD_DATA}/member/snap/db") and not kubespray.runs_etcd(disk)
    etcd_probe = _only_if(has_metrics, probe)
    member_probe = _only_if(disk.exists(data_guard.MANIFEST) or disk.exists(data_directory.ENVIRONMENT), probe)
    repository_probe = _only_if(options.repository, control_plane_probe)
    in_pod_probe = _only_if(is_node and options.probe and pod_probe.is_supported(disk), probe)
    # kubeadm points the kubelet of a control plane at its own API server, which the cluster probes cover.
    endpoint = endpoint_url(on_disk, disk)
    endpoint_probe = _only_if(endpoint, probe)
    cluster = cluster_probes(probe, runner, disk, on_disk.api, options) if on_disk.api else None

    measured = [*options.paths, *on_disk.runtime.extra_directories]

    def build() -> HealthFacts:
        return HealthFacts(
            started=started,
            epoch=time.time(),
            failed=probe.failed,
            timed_out=probe.timed_out,
            kubeadm=gather.kubeadm_state(on_disk, host_state.classify(on_disk.observed), ""),
            kubespray=kubespray.state(disk),
            trial=trial.read(disk),
            revived_keys=backup_keys.revived(disk),
            swap_allowed=not config.fail_swap_on,
            disk_limits=disk_limits.configured_thresholds(config_text),
            machine=probe("machine", lambda: system.machine(disk)),
            memory=probe("memory", lambda: memory(disk)),
            addresses=probe("addresses", lambda: [one["address"] for one in addresses()]),
            disk=probe("disk", lambda: data_directories.space(measured, disk, data_directory.of_host(disk))),
            unmounted=probe("unmounted", lambda: system.unmounted(disk)),
            services=probe("services", lambda: units(runner, on_disk.runtime)),
            certificates=probe("certificates", lambda: certificate_expiry(disk)),
            rotation=_only_if(disk.exists(paths.ROTATION_JOURNAL), probe)(
                "rotation", lambda: stages.read_journal(disk)
            ),
            snapshots=probe("snapshots", lambda: monitoring.snapshot_status(runner, disk)),
            haproxy_servers=probe("haproxy_servers", lambda: haproxy_servers(disk)),
            slow_writes=etcd_probe("slow_writes", monitoring.slow_fsyncs),
            etcd_data_problem=_only_if(disk.exists(data_directory.ENVIRONMENT), probe)(
                "etcd_data_problem", lambda: external_etcd_data_problem(runner, disk)
            ),
            etcd_log=member_probe("etcd_log", lambda: etcd_log(runner, disk)),
            reboot_reason=probe("reboot_reason", lambda: packages.reboot_reason(disk)),
            runtime_versions=node_probe("runtime_versions", lambda: updates.runtime_versions(packages)),
            containers=node_probe("containers", lambda: containers(runner, disk)),
            forwarding=node_probe("forwarding", lambda: forwarding(disk)),
            apparmor=node_probe(
                "apparmor", lambda: apparmor.exposure(disk, lambda: system.version(runner, "containerd"))
            ),
            containerd_edits=node_probe(
                "containerd_edits", lambda: containerd_edits.manual_settings(disk.read(CONTAINERD.config))
            ),
            kubelet_error=node_probe("kubelet", lambda: kubelet.health_error(disk)),
            manifest_errors=node_probe(
                "manifests", lambda: manifest_errors(runner) if disk.names(paths.MANIFESTS) else []
            ),
            conntrack=node_probe("connections", lambda: conntrack(disk)),
            overlay=node_probe("overlay", lambda: probe_overlay(runner, overlay.state(addresses(), disk))),
            dns_error=node_probe("dns", lambda: cluster_dns_error(config)),
            external_dns=node_probe(
                "external_dns", lambda: external_dns(config, network.resolvers(disk), registry_mirrors.pull_host(disk))
            ),
            pod=in_pod_probe("pod", lambda: probe_from_pod(runner, disk, config, overlay.state(addresses(), disk))),
            endpoint_error=endpoint_probe("endpoint", lambda: endpoint_error(endpoint, disk)),
            endpoint_url=endpoint,
            cluster=cluster() if cluster else NOT_REPORTED,
            configuration=control_plane_probe("configuration", lambda: gather.configuration(runner, disk)),
            signing_key=control_plane_probe("signing_key", lambda: signing_key_digest(disk)),
            renews=disk.exists(paths.RENEWAL_TIMER) if on_disk.api else NOT_REPORTED,
            runs=control_plane_probe(
                "runs",
                lambda: run_history.read(
                    disk.path(paths.RUN_HISTORY), LockFile(disk.path(RUN_DIRECTORY)).held(), started
                ),
            ),
            backup=control_plane_probe("backup", lambda: monitoring.newest_backup(disk, options.backups)),
            upload=repository_probe(
                "upload",
                lambda: monitoring.newest_upload(
                    runner, disk, options.repository, options.cluster, seconds_left(options.timeout) - 2
                ),
            ),
        )

    # On a slow host, concurrent probes would exceed their own timeouts. So with more time, fewer of them run at once.
    return probe.run(build, seconds_left(options.timeout), share=TIMEOUT_SECONDS / max(1, options.timeout))


def cluster_probes(
    probe: Probes, runner: Runner, disk: Disk, api: tuple[str, str], options: Options
) -> Callable[[], ClusterHealth]:
    """Return a builder (see `Probes.run`) that probes this control plane's API server, etcd and kubelet."""
    readyz = partial(cluster_facts.readyz, *api, disk.path(paths.CA_CERTIFICATE))
    # A raised timeout is meant for slow hosts, so each request gets more time too.
    request_seconds = cluster_facts.REQUEST_SECONDS * max(options.timeout, TIMEOUT_SECONDS) // TIMEOUT_SECONDS
    new_kubectl = partial(cluster_facts.local_kubectl, runner, api, timeout=request_seconds, kind=DirectKubectl)
    kubectl, admission_kubectl = new_kubectl(), new_kubectl(timeout=max(request_seconds, health_api.ADMISSION_SECONDS))
    cluster_probe = _only_if(not has_delegate(options.delegate_address, api, disk), probe)
    flannel_probe, service_probe = _only_if(disk.exists(overlay.LEASE), cluster_probe), _only_if(options.service, probe)
    name_server = cluster_dns(kubelet_config.read(disk))

    def when_ready(query: Callable[[], _Fact]) -> Callable[[], _Fact]:
        def run() -> _Fact:
            if reason := readyz():  # kubectl would only wait for its timeout
                raise QuorumError(PROBE_FAILED, f"the API server is not ready: {reason}")
            return query()

        return run

    return lambda: ClusterHealth(
        api_error=probe("api", readyz),
        etcd=probe("etcd", lambda: cluster_facts.etcd_status(disk.read(paths.API_SERVER_MANIFEST))),
        static_pods=probe("static_pods", lambda: static_pods(disk)),
        objects=probe("objects", when_ready(lambda: health_api.objects(kubectl, options.version))),
        missing=probe("missing", when_ready(lambda: cluster_objects.missing_objects(kubectl))),
        pod_problems=cluster_probe("pod_problems", when_ready(lambda: health_api.pod_problems(kubectl))),
        blocking_webhook=cluster_probe(
            "blocking_webhook", when_ready(lambda: health_api.blocking_webhook(admission_kubectl))
        ),
        unmanaged_cni=cluster_probe("unmanaged_cni", when_ready(lambda: pod_network.unmanaged_cni(kubectl))),
        only_ping=cluster_probe("only_ping", when_ready(lambda: health_api.only_ping(kubectl, runner))),
        unenforced_policy=flannel_probe("unenforced", when_ready(lambda: pod_network.unenforced_policy(kubectl))),
        users=cluster_probe("users", when_ready(lambda: users.grants(kubectl))),
        ingress_nginx=cluster_probe("ingress_nginx", when_ready(lambda: health_api.ingress_nginx(kubectl))),
        service=service_probe(
            "service", when_ready(lambda: service_path.examine(kubectl, options.service, *name_server))
        ),
    )


def _only_if(applies: object, probe: Probes) -> Probes:
    """Return `probe` if `applies`. Otherwise return a Probes that is never run, so its facts stay NOT_REPORTED."""
    return probe if applies else Probes()


def has_delegate(delegate: str, api: tuple[str, str], disk: Disk) -> bool:
    """Whether another control plane runs the cluster-wide queries. Only one does, to limit the load on the API."""
    try:
        is_other = str(ipaddress.ip_address(delegate)) != api[0]
    except ValueError:  # resolving a name could take too long
        return False
    return is_other and not cluster_facts.readyz(delegate, api[1], disk.path(paths.CA_CERTIFICATE), DELEGATE_SECONDS)


def seconds_left(timeout: int) -> float:
    """The time left for probes. On an overloaded host, starting this process has used up part of the budget."""
    ticks = Disk().read("/proc/self/stat").rpartition(")")[2].split()[19]  # starttime in proc(5)
    age = time.clock_gettime(time.CLOCK_BOOTTIME) - int(ticks) / os.sysconf("SC_CLK_TCK")
    return max(MIN_PROBE_SECONDS, timeout * BUDGET_SHARE - age)


def host_addresses(runner: Runner) -> list[network.Address]:
    """The IP addresses of this host. Raises QuorumError if there are none, which would look like a missing VIP."""
    addresses = network.addresses(runner)
    if not addresses:
        raise QuorumError(PROBE_FAILED, "ip address show failed, or listed no address")
    return addresses


def conntrack(disk: Disk) -> Conntrack:
    return Conntrack(
        *(int(disk.read(f"/proc/sys/net/netfilter/nf_conntrack_{name}") or 0) for name in ("count", "max"))
    )


def memory(disk: Disk) -> Memory:
    return Memory(disk.memory_kib("MemTotal") // 1024, disk.memory_kib("MemAvailable") // 1024)


def units(runner: Runner, runtime: Runtime) -> dict[str, Unit]:
    """The state of each installed service of the runtime and in UNITS."""
    names = (*runtime.services, *UNITS)
    argv = ["systemctl", *services.SHOW, "--property=Result", *(f"{name}.service" for name in names)]
    output = run_checked(runner, argv, PROBE_FAILED, timeout=10).stdout
    states = {}
    for name, text in zip(names, output.split("\n\n")):
        unit = services.parse_show(text, services.boot_time())
        if unit.exists:
            has_failed = not (unit.ready or "Result=success" in text)
            last_log = (services.log_tail(runner, name) or "no log output") if has_failed else ""
            states[name] = Unit(unit.ready, unit.enabled, unit.settled_at, last_log)
    return states


def external_etcd_data_problem(runner: Runner, disk: Disk) -> str:
    """What is wrong with the data of this host's etcd service, or ""."""
    directory = data_directory.of_host(disk)
    if not disk.names(f"{directory}/{data_directory.MEMBER}"):
        return f"has no data in {directory}"
    return Service(runner, "etcd").crash_cause(disk.path(directory))


def etcd_log(runner: Runner, disk: Disk) -> str:
    """The member's last error, which may be the cause, and its last warning, which shows the symptom."""
    if disk.exists(data_guard.MANIFEST):
        lines = [
            line for path in data_guard.pod_logs(disk)[-1:] for line in crashes.parse_log(disk.tail(path, 1 << 20))
        ]
    else:
        lines = Service(runner, "etcd").process_log()
    levels = ([line for line in lines if line.startswith(f'{{"level":"{level}"')] for level in ("error", "warn"))
    return "; ".join(log_lines.exit_reason(found[-1:]) for found in levels if found)


def certificate_expiry(disk: Disk) -> list[Certificate]:
    """The certificates of this host, including those of external etcd."""
    try:
        return [
            Certificate(name=one.name, not_before=one.not_before, not_after=one.not_after)
            for one in certificates.read_all(disk)
        ]
    except QuorumError as error:
        return [Certificate(name="", not_after=0.0, error=log_lines.sanitized(error.problem))]


def signing_key_digest(disk: Disk) -> str:
    """The SHA-256 digest of the service account public key."""
    return hashlib.sha256(disk.read(f"{paths.PKI}/sa.pub").strip().encode()).hexdigest()


def containers(runner: Runner, disk: Disk) -> crashes.Containers:
    """Running and crashed containers, or the error of the container runtime."""
    try:
        return crashes.read(runner, disk, time.time())
    except QuorumError as error:
        images.require_crictl(runner, error.code)  # without it, the containers are unknown
        return {"error": log_lines.sanitized(error.problem), "running": [], "exited": []}


def haproxy_servers(disk: Disk) -> dict[str, bool]:
    """Whether HAProxy sends connections to each API server. Empty on a host without HAProxy."""
    path = os_family.of_host(disk).haproxy_socket
    if not disk.exists(path):
        return {}
    return {one.name: one.serves for one in haproxy.parse(haproxy.connect(path)("show servers state kube_api"))}


def forwarding(disk: Disk) -> dict[str, str]:
    """The forwarding sysctls. IPv6 is included only if this collection has enabled it for pods."""
    configured = disk.read("/etc/sysctl.d/90-kubernetes.conf")
    names = (*FORWARDING, *([FORWARDING_IPV6] if FORWARDING_IPV6.replace("/", ".") in configured else []))
    return {name: disk.read(f"/proc/sys/net/{name}").strip() for name in names}


def manifest_errors(runner: Runner) -> list[str]:
    """The kubelet's errors about static pod manifests. It rereads them every 20 seconds."""
    argv = ["journalctl", "_SYSTEMD_UNIT=kubelet.service", "--since=-25s", "--output=cat", "--quiet"]
    lines = run_checked(runner, argv, PROBE_FAILED, timeout=10).stdout.splitlines()
    return sorted({log_lines.sanitized(match[1]) for match in map(_MANIFEST_ERROR.search, lines) if match})


def cluster_dns(config: KubeletConfig) -> tuple[str, str]:
    """The name server and domain that the kubelet gives its pods. Both are "" unless both are set."""
    return (config.cluster_dns, config.cluster_domain) if config.cluster_dns and config.cluster_domain else ("", "")


def cluster_dns_error(config: KubeletConfig) -> str:
    """Why the cluster DNS does not resolve the Service `kubernetes`, "" if it does."""
    server, domain = cluster_dns(config)
    return dns.lookup_error(server, f"kubernetes.default.svc.{domain}") if server else ""


def external_dns(config: KubeletConfig, resolvers: Sequence[str], name: str) -> ExternalDns:
    """Resolve an external name. If `name` is "", the host needs no external DNS, so no server counts as failing."""
    server, _domain = cluster_dns(config)
    resolvers = [one for one in resolvers if one != server]  # a host may use the cluster DNS too
    probes = {one: partial(dns.lookup_error, one, name or EXTERNAL_NAME) for one in (server, *resolvers) if one}
    errors = {one: result for one, result in probe_peers(probes).items() if result not in DNS_OK_RESULTS}
    cluster_error = errors.pop(server, "")
    return ExternalDns(cluster_error, sorted(errors) if name else [], len(resolvers) - len(errors))


def probe_overlay(runner: Runner, state: overlay.State) -> Overlay:
    """Send small and large packets through the flannel network to three other nodes."""

    def delivered(peer: str) -> str:
        lost = overlay.lost_protocol(peer)
        if lost == "TCP" and not overlay.pings(runner, peer):
            return "nothing"
        if not overlay.passes_full_mtu(runner, peer, state["mtu"]):
            return "small"
        return "ping" if lost else "all"

    peers = overlay.peers_to_probe(state["routes"], [state["address"]])
    results = probe_peers({peer: partial(delivered, peer) for peer in peers}, "nothing")
    return {
        **state,
        "unreachable": [peer for peer in peers if results[peer] == "nothing"],
        "mtu_too_large": [peer for peer in peers if results[peer] == "small"],
        "only_ping": [peer for peer in peers if results[peer] == "ping"],
    }


def probe_from_pod(runner: Runner, disk: Disk, config: KubeletConfig, state: overlay.State) -> PodProbe:
    """Probe the cluster DNS and three other nodes from a temporary pod network namespace."""
    peers = overlay.peers_to_probe(state["routes"], [state["address"]])

    def probe() -> PodProbe:
        return PodProbe(
            "", cluster_dns_error(config), [peer for peer in peers if not overlay.is_reachable(runner, peer)]
        )

    try:
        with pod_probe.network(runner, disk) as namespace:
            return pod_probe.run_in_namespace(namespace, probe) or PodProbe(dns_error="timed out")
    except pod_probe.NoNetworkError as error:
        return PodProbe(error=str(error))


def endpoint_url(on_disk: disk_facts.OnDisk, disk: Disk) -> str:
    """The API endpoint to probe, or "".

    A control plane's kubelet uses the local API server. If the virtual IP is on the control planes, there may be no
    other node to notice that it is down, so they probe it too.
    """
    if on_disk.server != server_url(*(on_disk.api or ("", ""))):
        return on_disk.server
    return kubeconfigs.server(disk.read(paths.ADMIN_CONF)) if balancer_files.read(disk)["addresses"] else ""


def endpoint_error(server: str, disk: Disk) -> str:
    """Why the API endpoint is not ready, "" if it is."""
    url = urlsplit(server)
    return cluster_facts.readyz(url.hostname or "", str(url.port or 443), disk.path(paths.CA_CERTIFICATE))


def static_pods(disk: Disk) -> Mapping[str, StaticPod]:
    """The static pods that the kubelet has loaded, by container name."""
    return {
        pod["spec"]["containers"][0]["name"]: StaticPod(
            log_lines.sanitized(pods.reason(pod.get("status") or {})), drift.pod_settings(pod)
        )
        for pod in filter(kubelet.is_static, kubelet.pods(disk))
    }
