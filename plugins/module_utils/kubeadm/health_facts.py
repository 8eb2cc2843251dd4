# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a host says about its own health and about that of its cluster. What does not answer is a fact, not an error."""

from __future__ import annotations

import hashlib
import ipaddress
import os
import re
import time
from collections.abc import Sequence
from functools import lru_cache, partial
from typing import Any, Callable, NamedTuple
from urllib.parse import urlsplit

from ..api import nodes, overview, pods, service_path
from ..api.direct import DirectKubectl
from ..api.kubectl import Kubectl
from ..core import last_words, paths
from ..core.addresses import server_url
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner, run_checked
from ..core.threads import parallel
from ..etcd import upkeep
from ..facts import gather as facts_gather
from ..facts import pod_network as facts_pod_network
from ..facts.records import to_json
from ..host import (
    apparmor,
    containerd_edits,
    dns,
    haproxy,
    network,
    overlay,
    pod_probe,
    registry_mirrors,
    services,
    system,
    x509,
)
from ..host.runtime import CONTAINERD
from . import (
    certificates,
    cluster_facts,
    cluster_objects,
    config_facts,
    crashes,
    disk_facts,
    disk_limits,
    drift,
    host_state,
    kubelet,
)

UNITS = ("containerd", "kubelet", "haproxy", "keepalived", "etcd")
HAPROXY_SOCKET = "/run/haproxy/admin.sock"
ETCD_PKI = "/etc/etcd/pki"
#: What a host may take in all, since it was asked. What hangs, or is too slow, leaves its own facts out.
SECONDS = 20.0
LEAST_SECONDS = 6.0
PROBE_SECONDS = 8.0
SPEAKER_SECONDS = 2.0
NO_ANSWER = "no answer in time"
PROBE_FAILED = "E2710"
#: Without these settings of the kernel, no packet gets from one pod to another.
FORWARDING = ("ipv4/ip_forward", "bridge/bridge-nf-call-iptables")
FORWARDING_IPV6 = "ipv6/conf/all/forwarding"
#: The kernel's table of connections, which services need. A new connection is dropped when it is full.
CONNECTIONS = "/proc/sys/net/netfilter/nf_conntrack"
#: Any answer will do, also that there is no such name.
OUTSIDE = "registry.k8s.io"
ANSWERS = ("", dns.REFUSALS[3], dns.NO_ADDRESS)
#: What control planes tell of the cluster.
OF_CLUSTER = (
    "api",
    "etcd",
    "static",
    "objects",
    "missing",
    "waiting",
    "refused",
    "unenforced",
    "unmanaged_cni",
    "service",
)

_REFUSED_MANIFEST = re.compile(r'"Could not process manifest file" err="(.*)" path=')
_CLUSTER_DNS = re.compile(r"^clusterDNS:\n- [\"']?([\w.:]+)", re.MULTILINE)
_CLUSTER_DOMAIN = re.compile(r"^clusterDomain: [\"']?([\w.-]+)", re.MULTILINE)
_FAIL_SWAP_ON = re.compile(r"^failSwapOn: false", re.MULTILINE)


Jobs = dict[str, Callable[[], Any]]


class Asked(NamedTuple):
    """What is wanted of a host's facts.

    `paths` are directories that must have room, `version` is the one that is wanted, `service` is one that somebody
    misses. `probe` allows to ask from a pod's network. `backups` is where backup.yml keeps its files. `speaker` is the
    address of the control plane that tells for all of them what is the same on each, while its API server is ready.
    """

    paths: Sequence[str]
    version: str = ""
    service: str = ""
    probe: bool = False
    backups: str = ""
    speaker: str = ""


def gather(runner: Runner, disk: Disk, asked: Asked) -> Json:
    """All facts of this host."""
    started = time.time()
    configuration = disk.read(paths.KUBELET_CONFIG)
    on_disk = disk_facts.read(disk)
    addresses = lru_cache(partial(own_addresses, runner))
    jobs: Jobs = {
        "machine": lambda: system.machine(disk),
        "memory": lambda: memory(disk.read("/proc/meminfo")),
        "addresses": lambda: [one["address"] for one in addresses()],
        "disk": lambda: system.disk_space(asked.paths, disk),
        "unmounted": lambda: system.unmounted(disk),
        "services": lambda: units(runner),
        "certificates": lambda: certificate_facts(disk),
        "saved": lambda: upkeep.saved(runner, disk),
        "balancer": lambda: balancer(HAPROXY_SOCKET) if disk.exists(HAPROXY_SOCKET) else {},
    }
    if disk.filled(paths.KUBELET_CONFIG):
        jobs["containers"] = lambda: containers(runner, disk)
        jobs["forwarding"] = lambda: forwarding(disk)
        jobs["apparmor"] = lambda: apparmor.exposure(disk, lambda: system.version(runner, "containerd"))
        jobs["containerd_edits"] = lambda: containerd_edits.manual(disk.read(CONTAINERD.config))
        jobs["kubelet"] = lambda: kubelet.unhealthy(disk)
        jobs["manifests"] = lambda: refused_manifests(runner) if disk.names(paths.MANIFESTS) else []
        jobs["connections"] = lambda: connections(disk)
        jobs["overlay"] = lambda: pod_network(runner, overlay.state(addresses(), disk))
        jobs["dns"] = lambda: name_service(configuration)
        jobs["outside"] = lambda: outside(configuration, network.resolvers(disk), registry_mirrors.source(disk))
        if asked.probe and pod_probe.possible(disk):
            jobs["pod"] = lambda: from_pod(runner, disk, configuration, overlay.state(addresses(), disk))
    # kubeadm lets the kubelet of a control plane use its own API server.
    if on_disk.server and on_disk.server != server_url(*(on_disk.api or ("", ""))):
        jobs["endpoint"] = lambda: endpoint(on_disk.server, disk)
    if on_disk.api:
        jobs.update(cluster(runner, disk, on_disk.api, asked))
        jobs["configuration"] = lambda: (found := facts_gather.configuration(runner, disk)) and to_json(found)
        jobs["signer"] = lambda: hashlib.sha256(disk.read(f"{paths.PKI}/sa.pub").strip().encode()).hexdigest()
        jobs["backup"] = lambda: upkeep.newest_backup(disk, asked.backups)
    if disk.filled(f"{paths.ETCD_DATA}/member/snap/db"):
        jobs["slow_writes"] = upkeep.slow_writes
    found, failed, late = parallel(jobs, seconds_left())
    if on_disk.api:
        found["cluster"] = {name: found.pop(name) for name in OF_CLUSTER if name in found}
    current = host_state.classify(on_disk.seen)
    return {
        "started": started,
        "epoch": time.time(),
        "kubeadm": to_json(facts_gather.kubeadm_state(on_disk, current, "")),
        "swap_allowed": bool(_FAIL_SWAP_ON.search(configuration)),
        "disk_limits": disk_limits.configured(configuration),
        **found,
        "late": late,
        "failed": failed,
    }


def seconds_left() -> float:
    """How long questions may take. On an overloaded host the start of this program took a part of the time."""
    ticks = Disk().read("/proc/self/stat").rpartition(")")[2].split()[19]  # starttime of proc(5)
    age = time.clock_gettime(time.CLOCK_BOOTTIME) - int(ticks) / os.sysconf("SC_CLK_TCK")
    return max(LEAST_SECONDS, SECONDS - age)


def own_addresses(runner: Runner) -> list[Json]:
    """The addresses of this host. It has at least one, so an empty list must not be read as "the VIP is not here"."""
    found = network.addresses(runner)
    if not found:
        raise QuorumError(PROBE_FAILED, "ip address show failed, or listed no address")
    return found


def connections(disk: Disk) -> dict[str, int]:
    """Entries and size of the conntrack table; 0 each while its kernel module is not loaded."""
    return {name: int(disk.read(f"{CONNECTIONS}_{name}") or 0) for name in ("count", "max")}


def memory(meminfo: str) -> Json:
    """MiB of memory in all, and available without swapping."""
    found = {key: int(size) // 1024 for key, size in re.findall(r"^(\w+):\s+(\d+) kB", meminfo, re.MULTILINE)}
    return {"total_mib": found.get("MemTotal", 0), "available_mib": found.get("MemAvailable", 0)}


def units(runner: Runner) -> Json:
    """The services that exist of UNITS, and the last words of those that ended by themselves."""
    names = [f"{name}.service" for name in UNITS]
    argv = ["systemctl", *services.SHOW, "--property=Result", *names]
    shown = run_checked(runner, argv, PROBE_FAILED, timeout=10).stdout
    found: Json = {}
    for name, text in zip(UNITS, shown.split("\n\n")):
        unit = services.parse_show(text, services.boot_time())
        if unit.exists:
            said = "" if unit.ready or "Result=success" in text else services.last_said(runner, name)
            found[name] = {"ready": unit.ready, "enabled": unit.enabled, "since": unit.settled_at, "said": said}
    return found


def certificate_facts(disk: Disk) -> list[Json]:
    """When every certificate expires, also those of external etcd, or what is wrong with one that cannot be read."""
    try:
        found = {one.name: one.not_after for one in certificates.read(disk)}
        names = [name for name in disk.names(ETCD_PKI) if name.endswith(".crt")]
        found.update({f"etcd's {name}": x509.not_after(disk.read(f"{ETCD_PKI}/{name}")) for name in names})
    except QuorumError as error:
        return [{"name": "", "not_after": 0.0, "wrong": last_words.plain(error.seen)}]
    return [{"name": name, "not_after": not_after} for name, not_after in found.items()]


def containers(runner: Runner, disk: Disk) -> Json:
    """Containers that run and that ended, or why the container runtime does not tell."""
    try:
        return crashes.read(runner, disk, time.time())
    except QuorumError as error:
        return {"wrong": last_words.plain(error.seen), "running": [], "ended": []}


def balancer(path: str) -> Json:
    """Whether haproxy gives connections to each API server."""
    return {state.name: state.serves for state in haproxy.parse(haproxy.ask(path)("show servers state kube_api"))}


def forwarding(disk: Disk) -> dict[str, str]:
    """The settings of the kernel without which it keeps packets from pods; that of IPv6 only where pods have it."""
    wanted = disk.read("/etc/sysctl.d/90-kubernetes.conf")
    names = (*FORWARDING, *([FORWARDING_IPV6] if FORWARDING_IPV6.replace("/", ".") in wanted else []))
    return {name: disk.read(f"/proc/sys/net/{name}").strip() for name in names}


def refused_manifests(runner: Runner) -> list[str]:
    """What the kubelet says about manifests that it cannot read. It tries every 20 seconds."""
    argv = ["journalctl", "_SYSTEMD_UNIT=kubelet.service", "--since=-25s", "--output=cat", "--quiet"]
    lines = run_checked(runner, argv, PROBE_FAILED, timeout=10).stdout.splitlines()
    return sorted({last_words.plain(match[1]) for match in map(_REFUSED_MANIFEST.search, lines) if match})


def cluster_dns(configuration: str) -> tuple[str, str]:
    """The name server and the domain that this kubelet tells its pods; "" each if it tells none."""
    server, domain = _CLUSTER_DNS.search(configuration), _CLUSTER_DOMAIN.search(configuration)
    return (server[1], domain[1]) if server and domain else ("", "")


def name_service(configuration: str) -> str:
    """Why pods of this host do not find the cluster's own API by name, "" if they do."""
    server, domain = cluster_dns(configuration)
    return dns.unanswered(server, f"kubernetes.default.svc.{domain}") if server else ""


def outside(configuration: str, resolvers: Sequence[str], name: str) -> Json:
    """Whether the host's name servers, and the cluster's for pods, answer for a name that is not the cluster's.

    If the host needs none (""), its name servers may refuse all, and `answered` says how many do not.
    """
    server, _domain = cluster_dns(configuration)
    asked = reach({one: partial(dns.unanswered, one, name or OUTSIDE) for one in (server, *resolvers) if one})
    wrong = {one: said for one, said in asked.items() if said not in ANSWERS}
    pods = wrong.pop(server, "")
    return {"pods": pods, "silent": sorted(wrong) if name else [], "answered": len(resolvers) - len(wrong)}


def reach(jobs: Jobs, timed_out: str = "no answer") -> dict[str, str]:
    """What each of several peers replies. A probe that raises says nothing about its peer, so it fails them all."""
    found, failed, late = parallel(jobs, PROBE_SECONDS)
    for name, reason in failed.items():
        if name not in late:
            raise QuorumError(PROBE_FAILED, f"{name}: {reason}")
    return {**found, **dict.fromkeys(late, timed_out)}


def pod_network(runner: Runner, found: Json) -> Json:
    """This node's part of flannel's network, and which of three other nodes it does not reach, or only a bit."""
    others = overlay.chosen(found["routes"], [found["own"]])

    def ask(address: str) -> str:
        if not overlay.reaches(runner, address):
            return "nothing"
        return "" if overlay.takes_large(runner, address, found["mtu"]) else "small"

    answers = reach({address: partial(ask, address) for address in others}, "nothing")
    return {
        **found,
        "unreached": [address for address, gets in answers.items() if gets == "nothing"],
        "only_small": [address for address, gets in answers.items() if gets == "small"],
    }


def from_pod(runner: Runner, disk: Disk, configuration: str, found: Json) -> Json:
    """Whether a pod on this node finds names and reaches three other nodes; `wrong` if it gets no network."""
    server, domain = cluster_dns(configuration)
    others = overlay.chosen(found["routes"], [found["own"]])

    def ask() -> Json:
        return {
            "dns": dns.unanswered(server, f"kubernetes.default.svc.{domain}") if server else "",
            "unreached": [address for address in others if not overlay.reaches(runner, address)],
        }

    try:
        with pod_probe.network(runner, disk) as path:
            return {"wrong": "", **(pod_probe.inside(path, ask) or {"dns": NO_ANSWER, "unreached": []})}
    except pod_probe.NoNetworkError as error:
        return {"wrong": str(error), "dns": "", "unreached": []}


def endpoint(server: str, disk: Disk) -> str:
    """Why this host does not reach the API at the address that its kubelet uses, "" if it does."""
    url = urlsplit(server)
    return cluster_facts.readyz(url.hostname or "", str(url.port or 443), disk.path(paths.CA_CERTIFICATE))


def cluster(runner: Runner, disk: Disk, api: tuple[str, str], asked: Asked) -> Jobs:
    """What this control plane's API server and etcd say, as questions whose names are in OF_CLUSTER."""
    ready = partial(cluster_facts.readyz, *api, disk.path(paths.CA_CERTIFICATE))
    kubectl = cluster_facts.local_kubectl(runner, api)
    patient = cluster_facts.local_kubectl(runner, api, overview.REFUSAL_SECONDS)
    questions: Jobs = {
        "objects": lambda: objects(kubectl, asked.version),
        "missing": lambda: cluster_objects.missing(cluster_facts.local_kubectl(runner, api, kind=DirectKubectl)),
    }
    if not has_speaker(asked.speaker, api, disk):
        questions["waiting"] = lambda: overview.waiting(kubectl)
        questions["refused"] = lambda: overview.refused(patient)
        questions["unmanaged_cni"] = lambda: to_json(cni) if (cni := facts_pod_network.unmanaged(kubectl)) else {}
        if disk.exists(overlay.LEASE):
            questions["unenforced"] = lambda: facts_pod_network.unenforced(kubectl)
    if asked.service:
        server = cluster_dns(disk.read(paths.KUBELET_CONFIG))
        questions["service"] = lambda: service_path.examine(kubectl, asked.service, *server)

    def ask(question: Callable[[], Any]) -> Any:
        """An API server that is not ready would only keep kubectl waiting."""
        reason = ready()
        if reason:
            raise QuorumError(PROBE_FAILED, f"the API server is not ready: {reason}")
        return question()

    return {
        "api": ready,
        "etcd": lambda: cluster_facts.etcd(disk.read(paths.API_SERVER_MANIFEST)) or {"members": []},
        "static": lambda: static_pods(disk),
        **{name: partial(ask, question) for name, question in questions.items()},
    }


def has_speaker(speaker: str, api: tuple[str, str], disk: Disk) -> bool:
    """Whether another control plane tells what is the same on all. Three times the work would delay all answers."""
    try:
        is_other = str(ipaddress.ip_address(speaker)) != api[0]
    except ValueError:  # to find the address of a name may take long
        return False
    return is_other and not cluster_facts.readyz(speaker, api[1], disk.path(paths.CA_CERTIFICATE), SPEAKER_SECONDS)


def objects(kubectl: Kubectl, version: str) -> Json:
    """What the API server knows, and the configuration that the cluster has stored."""
    found = kubectl.by_kind(overview.KINDS, overview.NAMESPACE)
    return {
        **overview.objects(kubectl, found, version),
        "kept": config_facts.texts(found.get("ConfigMap", [])),
        "unheard": unheard(found.get("Node", [])),
    }


def unheard(known: Sequence[Json]) -> list[str]:
    """Nodes that are Ready, and whose kubelet does not answer this control plane."""
    asked: Jobs = {}
    for node in known:
        ends = (node.get("status") or {}).get("daemonEndpoints") or {}
        one, port = nodes.summary(node), (ends.get("kubeletEndpoint") or {}).get("Port")
        if one["ready"] and one["internal_ip"] and port:
            asked[one["name"]] = partial(service_path.unreached, one["internal_ip"], port)
    return [name for name, said in reach(asked).items() if said]


def static_pods(disk: Disk) -> Json:
    """The settings of each component of this control plane, and why the kubelet does not start it, "" if it does."""
    return {
        str(pod["spec"]["containers"][0]["name"]): {
            "said": last_words.plain(pods.reason(pod.get("status") or {})),
            "settings": drift.pod_settings(pod),
        }
        for pod in filter(kubelet.from_file, kubelet.pods(disk))
    }
