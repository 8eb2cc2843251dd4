# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gather the facts of one host. Independent probes run in parallel."""

from __future__ import annotations

import contextlib
import re
import socket
import time
from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from functools import partial
from typing import TypedDict, TypeVar, cast
from urllib.parse import urlsplit

from .._addons import runtime_classes, user_manifests
from .._api import nodes
from .._api.direct import DirectKubectl
from .._api.kubectl import Kubectl
from .._core import long_command, paths
from .._core.addresses import etcd_client_url
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.threads import parallel
from .._distro import kubespray, os_family, system
from .._dns import coredns
from .._encryption import secret_encryption
from .._etcd import client as etcd_client
from .._etcd import corruption, data_directory, data_guard
from .._host import baseline, network, timers
from .._host.kernel import KernelView
from .._host.runtime import Runtime
from .._host.services import is_kubelet_active
from .._kubeadm import (
    cluster_facts,
    cluster_objects,
    config_facts,
    control_plane_files,
    data_directories,
    derived_config,
    disk_facts,
    host_state,
    kubelet_environment,
    pod_manifest,
    resource_managers,
    trial,
)
from .._kubeadm.disk_facts import OnDisk
from .._kubeadm.drift import Running
from .._lifecycle import tokens
from .._network import balancer_files, firewall, haproxy, packet_filter, tunnel_filter
from .._pki import authorities, certificates, kubeconfigs, kubelet_certificates, trust_store
from .._rotation import stages
from .._runtime import images
from . import existing_setup, pod_network
from .model import Address, ClusterFacts, HostFacts, KubeadmState, LoadBalancer, Peer
from .records import NOT_REPORTED, Unknown

# This timeout is short, so that an unreachable name server does not delay the other facts.
RESOLVE_SECONDS = 6.0
COMMAND_SECONDS = 60.0
# This is below COMMAND_SECONDS, so that a hanging query is reported by name before the whole module times out.
QUERY_SECONDS = 50.0
# This allows for a busy host, where the queries compete with all other probes.
REQUEST_SECONDS = 15
PEER_SECONDS = 3.0

T = TypeVar("T")


class Options(TypedDict):
    """The options of kubeadm_info that the probes use."""

    node_name: str
    resolve: list[str]
    resolver_file: str
    ports: list[int]
    files: list[str]
    paths: list[str]
    api_timeout: float
    peers: bool
    vip: str


class Probes:
    """Runs named probes in parallel, each only once, and preserves the types of their results."""

    def __init__(self) -> None:
        self.failed: dict[str, str] = {}
        self.timed_out: list[str] = []
        self._results: dict[str, object] = {}
        self._pending: dict[str, Callable[[], object]] = {}

    def __call__(self, name: str, job: Callable[[], T]) -> T | Unknown:
        """The result of a probe. If it has not run yet, it is queued for `run`."""
        if name not in self._results:
            self._pending[name] = job
            return NOT_REPORTED
        return Unknown(self.failed[name]) if name in self.failed else cast("T", self._results[name])

    def run(self, build: Callable[[], T], timeout: float, share: float = 1.0) -> T:
        """Call `build` twice: first to queue its probes, and again, after they have run, to build the result."""
        build()
        results, failed, timed_out = parallel(self._pending, timeout, share)
        self._pending = {}
        self._results.update(results)
        self.failed.update(failed)
        self.timed_out += timed_out
        return build()


def host(runner: Runner, disk: Disk, options: Options) -> HostFacts:
    """The facts that kubeadm_info returns; QuorumError if the state of kubeadm cannot be determined."""
    probe, runtime = Probes(), disk_facts.runtime(disk)
    upgrading_to, upgrade_failed = _begun_upgrade(disk)

    def build() -> HostFacts:
        facts = HostFacts(
            hostname=socket.gethostname(),
            join_hook_pending=disk.exists(paths.JOIN_HOOK_PENDING),
            restoring=disk.exists(paths.RESTORE_UNFINISHED),
            upgrading_to=upgrading_to,
            upgrade_failed=upgrade_failed,
            static_pod_references=_static_pod_references(disk),
            endpoint_pods=probe("endpoint_pods", lambda: _endpoint_pods(runner, disk)),
            trial=trial.read(disk),
            kubespray=kubespray.state(disk),
            cluster_names=derived_config.cluster_names(disk),
            next_expiry=certificates.next_expiry(disk),
            epoch=time.time(),
            failed=probe.failed,
            machine=probe("machine", lambda: system.machine(disk)),
            os=probe("os", lambda: system.operating_system(disk)),
            addresses=probe("addresses", lambda: [Address(**one) for one in network.addresses(runner)]),
            default_routes=probe("default_routes", lambda: network.default_routes(runner)),
            ssh_address=probe("ssh_address", lambda: network.ssh_address(disk)),
            etcd_member=probe("etcd_member", lambda: data_directory.external_member(disk, system.unmounted(disk))),
            router_interfaces=probe("router_interfaces", lambda: network.router_interfaces(disk)),
            resolvers=probe("resolvers", lambda: network.resolvers(disk)),
            resolver_file=probe("resolver_file", lambda: network.resolver_file(runner)),
            resolver_files=probe("resolver_files", lambda: network.resolver_files(disk, options["resolver_file"])),
            resolved=probe("resolved", lambda: _resolve(options["resolve"])),
            ports=probe("ports", lambda: network.listening(runner, disk, options["ports"], strict=True)),
            packet_filter=probe(
                "packet_filter", lambda: {} if disk.has_content(paths.KUBELET_CONFIG) else packet_filter.chains(runner)
            ),
            firewall=probe("firewall", lambda: firewall.state(firewall.firewalls(runner, disk), disk)),
            tunnel_filter=probe("tunnel_filter", lambda: tunnel_filter.state(runner, disk)),
            disk=probe("disk", lambda: data_directories.space([*options["paths"], *runtime.extra_directories], disk)),
            unmounted=probe("unmounted", lambda: system.unmounted(disk)),
            missing_baseline=probe("missing_baseline", lambda: baseline.missing(KernelView(disk.path("/")))),
            trusted_cas=probe("trusted_cas", lambda: trust_store.installed(disk)),
            package_states=probe("packages", lambda: system.packages(runner, disk)),
            images=probe("images", lambda: _images(runner, runtime) if disk.exists(runtime.socket) else []),
            versions=probe("versions", lambda: system.versions(runner, strict=True)),
            running_commands=probe(
                "running", lambda: [long_command.UNIT] if long_command.is_unit_active(runner) else []
            ),
            configuration=probe("configuration", lambda: configuration(runner, disk)),
            spare_memory_mib=probe("spare_memory_mib", lambda: _spare_memory(runner, disk)),
            etcd_data=probe("etcd_data", lambda: data_directory.facts(disk)),
            kubelet_extra_args=probe(
                "kubelet_extra_args",
                lambda: kubelet_environment.extra_args(disk.read(os_family.of_host(disk).kubelet_environment)),
            ),
            manager_policies=probe("manager_policies", lambda: resource_managers.recorded_policies(disk)),
            snapshot_timer=probe("snapshot_timer", lambda: disk.exists(paths.SNAPSHOT_TIMER)),
            timers=probe("timers", lambda: timers.fingerprints(runner, disk)),
            tools=probe("tools", lambda: disk.exists(paths.TOOLS)),
            etcdctl_wrapper=probe("etcdctl_wrapper", lambda: disk.exists(paths.TOOLS) and _has_wrapper(disk)),
            kubelet_certificates=probe("kubelet_certificates", lambda: disk.exists(kubelet_certificates.SERVICE)),
            files=probe("files", lambda: control_plane_files.states(disk, options["files"])),
            encryption=probe("encryption", lambda: secret_encryption.state(disk)),
            rotation=probe("rotation", lambda: stages.read_journal(disk)),
            authorities=probe("authorities", lambda: authorities.state(disk)),
            load_balancer=probe("load_balancer", lambda: _load_balancer(runner, disk)),
            peers=probe("peers", lambda: _peers(disk)) if options.get("peers") else (),
            api_servers=probe("api_servers", lambda: api_servers(disk, bool(options.get("peers")))),
            vip_neighbor=probe("vip_neighbor", lambda: _vip_neighbor(runner, disk, options.get("vip", ""))),
            # A probe is named after its key in the result of kubeadm_info.
            existing_setup=probe("theirs", lambda: existing_setup.read(disk)),
        )
        state = probe("kubernetes", lambda: kubernetes_facts(runner, disk, options))
        return facts if isinstance(state, Unknown) else replace(facts, cluster=state[1], **vars(state[0]))

    facts = probe.run(build, COMMAND_SECONDS + options["api_timeout"])
    if "kubernetes" in facts.failed:  # otherwise the host would be mistaken for a new one
        raise QuorumError(
            "E2103",
            f"the state of kubeadm on this host could not be determined: {facts.failed['kubernetes']}",
            "check that the host's disk and systemd are working, then run again",
        )
    return facts


def _resolve(names: Sequence[str]) -> dict[str, list[str]]:
    addresses = parallel({name: partial(network.resolve, name) for name in names}, RESOLVE_SECONDS).results
    return {name: addresses.get(name) or [] for name in names}


def _spare_memory(runner: Runner, disk: Disk) -> int | None:
    """None on a host that is no node, or that already reserves memory."""
    config = disk.read(paths.KUBELET_CONFIG)
    if not config or re.search(r"^(kube|system)Reserved:\n(  .*\n)*  memory:", config, re.MULTILINE):
        return None
    from . import spare_memory  # other hosts need not compile it

    return spare_memory.mib(runner, disk, disk_facts.read(disk).node_name)


def _has_wrapper(disk: Disk) -> bool:
    from .._addons import tools  # hosts without tools need not compile it

    return tools.has_member_wrapper(disk)


def _peers(disk: Disk) -> list[Peer]:
    from . import peers  # only a restore needs to compile it

    return peers.probe(disk)


def api_servers(disk: Disk, probes_endpoint: bool) -> list[Peer]:
    """The API servers that this host works for: haproxy's backends, etcd's clients, or else the kubelet's endpoint."""
    found = []
    if backends := balancer_files.api_servers(disk):
        with contextlib.suppress(QuorumError):
            up = haproxy.running(haproxy.connect_local(disk))
            found += [
                Peer(name, one.rpartition(":")[0].strip("[]"), False, name in up) for name, one in backends.items()
            ]
    if disk.exists(data_directory.ENVIRONMENT):
        files = (disk.path(f"{paths.EXTERNAL_ETCD_PKI}/{name}") for name in ("ca.crt", "client.crt", "client.key"))
        with contextlib.suppress(QuorumError):
            gateway = etcd_client.HttpGateway(etcd_client.Credentials(*files), PEER_SECONDS)
            found += [
                Peer("", one, False, True) for one in etcd_client.api_servers(gateway, etcd_client_url("127.0.0.1"))
            ]
    url = urlsplit(kubeconfigs.server(disk.read(paths.KUBELET_CONF)) if probes_endpoint and not found else "")
    if url.hostname:
        problem = cluster_facts.readyz(
            url.hostname, str(url.port or 443), disk.path(paths.CA_CERTIFICATE), PEER_SECONDS
        )
        found.append(Peer("", url.hostname, False, not problem))
    return found


def _vip_neighbor(runner: Runner, disk: Disk, vip: str) -> str:
    if not vip or any(line.partition("/")[0] == vip for line in balancer_files.read(disk)["addresses"]):
        return ""
    from .._network import neighbors  # only a new virtual IP needs to compile it

    return neighbors.owner(vip, network.addresses(runner))


def _begun_upgrade(disk: Disk) -> tuple[str, bool]:
    """Its version, and whether it has failed."""
    if not disk.exists(paths.KUBELET_CHECKPOINT):
        return "", False
    from .._lifecycle import upgrade_kubelet  # other hosts need not compile it

    return (saved.target, saved.failed) if (saved := upgrade_kubelet.load(disk)) else ("", False)


def _static_pod_references(disk: Disk) -> dict[str, str]:
    names = (name for name in disk.names(paths.MANIFESTS) if not name.startswith("."))
    return {
        name: found for name in names if (found := pod_manifest.api_reference(disk.read(f"{paths.MANIFESTS}/{name}")))
    }


def _endpoint_pods(runner: Runner, disk: Disk) -> list[str]:
    if not host_state.unknown_manifests(disk.names(paths.MANIFESTS)):
        return []
    from .._unmanaged import endpoint  # other hosts need not compile it

    return endpoint.running_pods(runner, disk)


def _images(runner: Runner, runtime: Runtime) -> list[str] | Unknown:
    present = images.present(runner, runtime.cri_socket)
    if present is None and images.listens_without_crictl(runner, runtime.cri_socket):
        return []
    return Unknown(f"{runtime.service} does not respond") if present is None else present


def _load_balancer(runner: Runner, disk: Disk) -> LoadBalancer:
    drained = haproxy.drained(haproxy.connect_local(disk))
    listeners = balancer_files.read(disk)
    is_active = bool(listeners["addresses"]) and runner.run(["systemctl", "is-active", "keepalived"], timeout=10).ok
    return {**listeners, "drained": drained, "keepalived_active": is_active, "running_peers": _running_peers(listeners)}


def _running_peers(listeners: balancer_files.Listeners) -> list[str]:
    if not (listeners.get("peers") and listeners["binds"]):
        return []
    from .._host import tcp  # only load balancers need to compile it

    port = int(listeners["binds"][0].rpartition(":")[2])
    return [peer for peer in listeners["peers"] if not tcp.connect(peer, port, timeout=1)]


def kubernetes_facts(runner: Runner, disk: Disk, options: Options) -> tuple[KubeadmState, ClusterFacts | None]:
    """The state of kubeadm on this host and, on a control plane, the facts of the cluster."""
    on_disk = disk_facts.read(disk)
    current = host_state.classify(on_disk.observed)
    cluster = None
    if on_disk.api and paths.ADMIN_CONF in on_disk.observed.files:
        may_be_starting = current.state == host_state.COMPLETE and is_kubelet_active(runner)
        cluster = query_cluster(runner, disk, on_disk.api, options["api_timeout"] if may_be_starting else 0)
        if may_be_starting and not cluster.api_ready:  # etcd may have crashed during the wait
            on_disk = disk_facts.read(disk)
        current = host_state.classify(observed_with_cluster(on_disk, cluster, options["node_name"]))
    return kubeadm_state(on_disk, current, options["node_name"]), cluster


def configuration(runner: Runner, disk: Disk) -> Running | None:
    """The settings that this host runs with; None if the kubelet is not configured."""
    if not disk.has_content(paths.KUBELET_CONFIG):
        return None
    return config_facts.running(Kubectl(runner, paths.KUBELET_CONF), disk)


def kubeadm_state(on_disk: OnDisk, current: host_state.State, node: str) -> KubeadmState:
    """The state of a host with the details from its files. `node` is the node name if the files have none."""
    return KubeadmState(
        **asdict(current),
        ca_sha256=on_disk.ca_sha256,
        node_name=on_disk.node_name or node,
        server=on_disk.server,
        cri_socket=on_disk.cri_socket,
        runtime=on_disk.runtime.name,
        manifests=on_disk.observed.manifests,
        unknown_manifests=host_state.unknown_manifests(on_disk.observed.manifests),
    )


def query_cluster(runner: Runner, disk: Disk, api: tuple[str, str], wait_seconds: float) -> ClusterFacts:
    """Query this host's API server and etcd. Wait up to `wait_seconds` for an API server that is starting."""
    probe = Probes()
    kubectl = cluster_facts.local_kubectl(runner, api, REQUEST_SECONDS, kind=DirectKubectl)
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    has_key = secret_encryption.PATH in manifest or disk.exists(secret_encryption.PATH)
    readyz = partial(cluster_facts.readyz, *api, disk.path(paths.CA_CERTIFICATE))

    def is_ready() -> bool:
        return bool(probe("ready", lambda: cluster_facts.await_api(readyz, wait_seconds)))

    def without_api() -> ClusterFacts:
        return ClusterFacts(
            api_ready=is_ready(),
            failed=probe.failed,
            etcd=probe("etcd", lambda: cluster_facts.etcd_status(manifest)),
            uid=probe("uid", lambda: cluster_facts.cluster_uid(manifest)),
            admin=kubeconfigs.identity(disk.read(paths.ADMIN_CONF)),
        )

    def with_api() -> ClusterFacts:
        facts = without_api()
        summaries = probe("nodes", lambda: [nodes.summary(node) for node in kubectl.nodes()])
        stored = probe("configuration", lambda: config_facts.stored(kubectl))
        return replace(
            facts,
            nodes=summaries,
            cluster_configuration=stored if isinstance(stored, Unknown) else stored.cluster or None,
            kubelet_configuration=stored if isinstance(stored, Unknown) else stored.kubelet or None,
            proxy_configuration=stored if isinstance(stored, Unknown) else stored.proxy or None,
            servers=stored if isinstance(stored, Unknown) else stored.servers,
            addons=stored if isinstance(stored, Unknown) else stored.addons,
            running_configuration=derived_config.read(disk),
            missing=probe("objects", lambda: cluster_objects.missing_objects(kubectl)),
            runtime_classes=probe("runtime_classes", lambda: runtime_classes.states(kubectl)),
            network=probe("network", lambda: pod_network.read(kubectl)),
            dns=probe("dns", lambda: coredns.read(kubectl).state),
            proxy_image=probe("proxy_image", lambda: cluster_facts.proxy_image(kubectl)),
            manifests=probe("manifests", lambda: user_manifests.applied(kubectl)),
            flannel=probe("flannel", lambda: pod_network.flannel(kubectl)),
            encryption=probe("encryption", lambda: secret_encryption.recorded_provider(kubectl) if has_key else ""),
            tokens=probe("tokens", lambda: tokens.managed_ids(kubectl)),
        )

    # etcd may be starting together with the API server, so it is queried after the wait, if there is one.
    probe.run(is_ready if wait_seconds else without_api, COMMAND_SECONDS + wait_seconds)
    return probe.run(with_api if is_ready() else without_api, QUERY_SECONDS)


def observed_with_cluster(on_disk: OnDisk, cluster: ClusterFacts, node: str) -> host_state.Observed:
    """Combine the observations from disk with what the API server and etcd report about this host."""
    name = on_disk.node_name or node
    node_names = {summary["name"] for summary in cluster.nodes or ()}
    address = on_disk.api[0] if on_disk.api else ""
    alarmed = cluster_facts.local_membership(corruption.replaceable(cluster.etcd_members), name, address)
    data_loss = corruption.ALARMED if alarmed == host_state.MEMBER_VOTER else on_disk.observed.data_loss
    return replace(
        on_disk.observed,
        # etcd returns the UID only once this member has caught up with the others, so its data is no longer stale.
        data_loss="" if data_loss in data_guard.CRASH_CAUSES and cluster.uid else data_loss,
        node_exists=name in node_names if node_names and name else None,
        member=cluster_facts.local_membership(cluster.etcd_members, name, address),
    )
