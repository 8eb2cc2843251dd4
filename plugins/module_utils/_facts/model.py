# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The facts that kubeadm_info gathers on a host, and that the plan and the checks read on the controller."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from functools import cached_property

from .._api.nodes import NodeSummary
from .._core.module import Json
from .._core.paths import API_SERVER
from .._distro import os_family
from .._distro.package_manager import Installed
from .._distro.system import DiskSpace, Machine, OperatingSystem, PackageState
from .._dns import coredns
from .._encryption import secret_encryption
from .._etcd.data_directory import DataFacts, ExternalMember
from .._etcd.members import ClusterStatus, MemberStatus
from .._host.network import DefaultRoute, Listener
from .._kubeadm.control_plane_files import FileState
from .._kubeadm.drift import KUBEADM_MAP, Configuration, Running
from .._kubeadm.host_state import NONE
from .._kubeadm.trial import Trial
from .._network.balancer_files import Listeners
from .._network.firewall import State as Firewall
from .._network.packet_filter import Chain
from .._network.tunnel_filter import State as TunnelFilter
from .._pki.authorities import State as Authorities
from .._pki.kubeconfigs import CLUSTER_INFO, ENDPOINT
from .._rotation.stages import Journal
from .records import NOT_REPORTED, Unknown, from_json, json_format, to_json


@dataclass(frozen=True)
class Address:
    """An IP address of a network interface."""

    interface: str
    address: str
    prefix: int
    mtu: int

    @cached_property
    def ip(self) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
        """The parsed address, None if it is invalid."""
        return _parse_ip(self.address)


def _parse_ip(text: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(text)
    except ValueError:
        return None


@dataclass(frozen=True)
class Peer:
    """An etcd member or API server that a host knows of. `name` is "" if it knows only the address."""

    name: str
    address: str
    is_etcd: bool
    responds: bool


class LoadBalancer(Listeners):
    """The addresses on which this load balancer listens, and the API servers that are `drained` in HAProxy."""

    drained: list[str]
    keepalived_active: bool  # false without a virtual IP
    running_peers: list[str]  # the VRRP peers whose haproxy accepts connections


@dataclass
class HaproxySection:
    """A frontend, backend or listen section: its servers, the backends that it `uses`, and whether it serves stats."""

    servers: list[str] = field(default_factory=list)
    uses: list[str] = field(default_factory=list)
    stats: bool = False


@dataclass(frozen=True)
class ExistingSetup:
    """Existing configuration on a host, which a playbook could overwrite or conflict with."""

    managed: bool = False  # this collection has prepared the host before
    distribution: str = ""  # a Kubernetes distribution that does not use kubeadm, such as k3s
    networks: Sequence[str] = ()  # file names in /etc/cni/net.d
    haproxy: Mapping[str, HaproxySection] = field(default_factory=dict)
    keepalived: Mapping[str, Sequence[str]] = field(default_factory=dict)  # the virtual IPs of each instance
    containerd: Sequence[str] = ()  # additional runtimes, and registries with their own settings
    containerd_edits: Json = field(default_factory=dict)  # manual changes, in the form of kube_containerd_config
    network_managers: Sequence[str] = ()  # NetworkManager and systemd-networkd, if they have run since the boot
    cloud_init_names: Sequence[str] = ()  # see `existing_setup.cloud_init_names`
    containerd_directories: Mapping[str, str] = field(default_factory=dict)  # `root` and `state`, unless the defaults
    containerd_snapshotter: str = ""
    containerd_managed: bool = False  # this collection has written its configuration
    containerd_repository: bool = False  # this collection has added the repository of containerd.io
    containerd_cgroupfs: bool = False  # config.toml does not select the systemd cgroup driver
    containerd_swapping: bool = False  # its replacement was interrupted


@dataclass(frozen=True)
class Flannel:
    """The cluster's flannel DaemonSet and its backend type."""

    namespace: str = ""
    arguments: Sequence[str] = ()
    selector: Mapping[str, str] = field(default_factory=dict)
    backend: str = ""
    legacy_mtu: int = 0  # Backend.MTU, unless an annotation shows that it was derived from the MTU of pods
    policies: bool | None = None  # whether its pods enforce NetworkPolicies; None if they do not know of them


@dataclass(frozen=True)
class UnmanagedCni:
    """A CNI plugin that this collection did not install, with the `settings` that a takeover has to preserve."""

    plugin: str = ""
    helm: bool = False
    version: str = ""
    settings: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class PodNetwork:
    """The cluster's pod network. Fields that do not apply are empty."""

    daemon_set: str = ""  # namespace/name of the CNI plugin's DaemonSet, whoever installed it
    cilium: str = ""  # Cilium's version
    calico: str = ""  # Calico's namespace
    vxlan: str = ""  # vxlanMode of Calico's first IP pool
    autodetection: str = ""  # Calico's IP_AUTODETECTION_METHOD
    enforcer: str = ""  # namespace/name of a DaemonSet that enforces NetworkPolicies
    unenforced: str = ""  # namespace/name of a NetworkPolicy that nothing enforces
    unmanaged: UnmanagedCni | None = field(default=None, metadata=json_format(empty={}))


_READY = "api_ready"
_STORED = json_format(probe="configuration", requires=_READY)


@dataclass(frozen=True)
class ClusterFacts:
    """The cluster as one control plane's own API server and etcd report it. `failed` has the errors by query."""

    api_ready: bool = False
    failed: Mapping[str, str] = field(default_factory=dict)
    nodes: Sequence[NodeSummary] | Unknown = field(
        default=NOT_REPORTED, metadata=json_format(empty=[], requires=_READY)
    )
    #: Objects of `kubeadm init` that do not exist.
    missing: Sequence[str] | Unknown = field(
        default=NOT_REPORTED, metadata=json_format(probe="objects", requires=_READY)
    )
    #: The configuration in kubeadm's ConfigMaps. None if the ConfigMap does not exist.
    cluster_configuration: Json | Unknown | None = field(default=NOT_REPORTED, metadata=_STORED)
    kubelet_configuration: Json | Unknown | None = field(default=NOT_REPORTED, metadata=_STORED)
    proxy_configuration: Json | Unknown | None = field(default=NOT_REPORTED, metadata=_STORED)
    #: The part of ClusterConfiguration that can be derived from this host's files.
    running_configuration: Json | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    #: The server URLs in the kubeconfigs of cluster-info and kube-proxy.
    servers: Mapping[str, str] | Unknown = field(
        default=NOT_REPORTED, metadata=json_format(probe="configuration", empty={}, requires=_READY)
    )
    #: The add-ons that this collection has installed.
    addons: Sequence[str] | Unknown = field(
        default=NOT_REPORTED, metadata=json_format(probe="configuration", empty=[], requires=_READY)
    )
    network: PodNetwork | Unknown = field(default=NOT_REPORTED, metadata=json_format(empty={}, requires=_READY))
    flannel: Flannel | Unknown | None = field(default=NOT_REPORTED, metadata=json_format(empty={}, requires=_READY))
    dns: coredns.State | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    proxy_image: str | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    #: Fingerprints of the applied files of kube_manifests.
    manifests: Sequence[str] | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    #: See `runtime_classes.states`.
    runtime_classes: Mapping[str, str] | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    #: IDs of this collection's bootstrap tokens.
    tokens: list[str] | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    etcd: ClusterStatus | Unknown | None = field(default=NOT_REPORTED, metadata=json_format(empty={"members": []}))
    #: The UID of the namespace kube-system, "" if etcd does not return it.
    uid: str | Unknown = field(default=NOT_REPORTED, metadata=json_format(empty=""))
    #: See `secret_encryption.recorded_provider`.
    encryption: str | Unknown = field(default=NOT_REPORTED, metadata=json_format(requires=_READY))
    #: A fingerprint of the credentials in admin.conf.
    admin: str = ""

    @property
    def etcd_members(self) -> Sequence[MemberStatus]:
        """The etcd members, empty if they are unknown."""
        return self.etcd["members"] if self.etcd else ()


@dataclass(frozen=True)
class KubeadmState:
    """What kubeadm has set up on a host. The first five fields are those of `host_state.State`."""

    state: str = NONE
    role: str | None = None
    reasons: Sequence[str] = ()
    leftovers: Sequence[str] = ()
    data_loss: str = ""
    ca_sha256: str | None = None
    node_name: str = ""
    server: str = ""  # the API server URL in kubelet.conf
    cri_socket: str = ""
    runtime: str = ""  # see `runtime.by_name`
    manifests: Sequence[str] = ()
    unknown_manifests: Sequence[str] = ()  # static pod manifests that kubeadm did not write


@dataclass(frozen=True)
class HostFacts(KubeadmState):
    """All facts of one host. `failed` has the errors by probe."""

    hostname: str = ""
    epoch: float = 0.0  # the host's clock
    asked: float = 0.0  # the controller's clock when it started the module, 0 if unknown
    waited: bool = False  # the module waited for a running kubeadm, so these facts are newer than those of other hosts
    join_hook_pending: bool = False  # the after_join hooks failed or were interrupted
    restoring: bool = False  # restore.yml has begun to change this control plane, and has not finished
    upgrading_to: str = ""  # the version of an upgrade that kubeadm has begun here, until the node is verified
    upgrade_failed: bool = False  # that upgrade has failed here
    static_pod_references: Mapping[str, str] = field(default_factory=dict)  # see `pod_manifest.api_reference`
    endpoint_pods: Sequence[str] | Unknown = NOT_REPORTED  # see `endpoint.running_pods`
    trial: Trial | None = None  # this control plane's record of an upgrade trial
    kubespray: str = ""  # see `kubespray.state`
    failed: Mapping[str, str] = field(default_factory=dict)
    machine: Machine | Unknown = NOT_REPORTED
    os: OperatingSystem | Unknown = NOT_REPORTED
    addresses: Sequence[Address] | Unknown = NOT_REPORTED  # without loopback and link-local ones
    default_routes: Sequence[DefaultRoute] | Unknown = NOT_REPORTED
    ssh_address: str | Unknown = NOT_REPORTED  # where SSH has reached the host, "" if unknown
    etcd_member: ExternalMember | Unknown | None = NOT_REPORTED  # None without an external member
    router_interfaces: Sequence[str] | Unknown = NOT_REPORTED  # those that accept IPv6 router advertisements
    resolvers: Sequence[str] | Unknown = NOT_REPORTED  # name servers
    resolver_file: str | Unknown = NOT_REPORTED  # the resolv.conf that kubeadm would configure for the kubelet
    resolver_files: Mapping[str, Sequence[str]] | Unknown = NOT_REPORTED  # the name servers in each resolv.conf
    resolved: Mapping[str, Sequence[str]] | Unknown = NOT_REPORTED  # the addresses of each requested name
    ports: Mapping[str, Listener] | Unknown = NOT_REPORTED  # the requested ports that are in use
    packet_filter: Mapping[str, Chain] | Unknown = NOT_REPORTED  # input and forward, unless the host is a node
    firewall: Firewall | Unknown = NOT_REPORTED
    tunnel_filter: TunnelFilter | Unknown = NOT_REPORTED
    #: By requested path; a default data directory stands for the one in use.
    disk: Mapping[str, DiskSpace] | Unknown = NOT_REPORTED
    unmounted: Sequence[str] | Unknown = NOT_REPORTED  # mount points of fstab and mount units where nothing is mounted
    missing_baseline: Sequence[str] | Unknown = NOT_REPORTED  # the steps of host_baseline that would change this host
    trusted_cas: Sequence[str] | Unknown = NOT_REPORTED  # the files that host_trust has installed
    package_states: Mapping[str, PackageState] | Unknown = field(default=NOT_REPORTED, metadata=json_format("packages"))
    images: Sequence[str] | Unknown = NOT_REPORTED  # tags and digests in the container runtime
    versions: Mapping[str, str] | Unknown = NOT_REPORTED  # as kubeadm, kubelet, containerd and etcd print them
    #: This collection's long commands that are still active after `running_timeout`.
    running_commands: Sequence[str] | Unknown = field(default=NOT_REPORTED, metadata=json_format("running"))
    configuration: Running | Unknown | None = NOT_REPORTED  # None if the kubelet is not configured
    spare_memory_mib: int | Unknown | None = NOT_REPORTED  # see `spare_memory.mib`
    etcd_data: DataFacts | Unknown = NOT_REPORTED
    kubelet_extra_args: Sequence[str] | Unknown = NOT_REPORTED  # KUBELET_EXTRA_ARGS, without credentials
    manager_policies: Mapping[str, str] | Unknown = NOT_REPORTED  # in the checkpoints of the CPU and memory managers
    snapshot_timer: bool | Unknown = NOT_REPORTED  # etcd_snapshot_timer has installed its timer
    #: A fingerprint of each of this collection's timers, "" if it cannot run.
    timers: Mapping[str, str] | Unknown = NOT_REPORTED
    tools: bool | Unknown = NOT_REPORTED  # host_tools has installed a tool
    etcdctl_wrapper: bool | Unknown = NOT_REPORTED  # an external etcd host's wrapper is installed and up to date
    kubelet_certificates: bool | Unknown = NOT_REPORTED  # this host approves kubelet serving certificates
    files: Mapping[str, FileState] | Unknown = NOT_REPORTED  # the requested files, and those that this collection wrote
    encryption: secret_encryption.State | Unknown | None = NOT_REPORTED  # None if the host has no key
    rotation: Journal | Unknown | None = NOT_REPORTED  # None unless a key rotation is in progress
    authorities: Authorities | Unknown = NOT_REPORTED
    next_expiry: float = 0.0  # see `certificates.next_expiry`
    load_balancer: LoadBalancer | Unknown = NOT_REPORTED
    vip_neighbor: str | Unknown = NOT_REPORTED  # see `neighbors.owner`; empty unless requested
    existing_setup: ExistingSetup | Unknown = field(default=NOT_REPORTED, metadata=json_format("theirs"))
    peers: Sequence[Peer] | Unknown = NOT_REPORTED  # empty unless requested
    cluster_names: Sequence[str] = ()  # see `derived_config.cluster_names`
    api_servers: Sequence[Peer] | Unknown = NOT_REPORTED  # see `gather.api_servers`
    cluster: ClusterFacts | None = None  # None except on control planes

    @classmethod
    def from_json(cls, host: Mapping[str, object]) -> HostFacts:
        """The facts in the return value `host` of kubeadm_info."""
        kubeadm = host.get("kubeadm")
        machine = None if Machine.__required_keys__.isdisjoint(host) else host
        return from_json(cls, {**host, **(kubeadm if isinstance(kubeadm, Mapping) else {}), "machine": machine})

    def to_json(self) -> dict[str, object]:
        """The return value `host` of kubeadm_info, which nests the state of kubeadm and inlines `machine`."""
        host = to_json(self)
        del host["machine"]
        kubeadm = {one.name: host.pop(one.name) for one in fields(KubeadmState)}
        return {**host, **(self.machine or {}), "kubeadm": kubeadm}

    # The properties below treat unknown facts as empty. _checks/unknown_facts.py reports every failed probe and query.

    @property
    def managed(self) -> bool:
        """Whether this collection has prepared the host before."""
        return (self.existing_setup or ExistingSetup()).managed

    @property
    def family(self) -> os_family.Family:
        return os_family.of(self.os["id"] if self.os else "")

    @property
    def packages(self) -> dict[str, str]:
        """The versions of the packages that are installed, fully or partly."""
        states = self.package_states or {}
        return {name: one["version"] for name, one in states.items() if Installed(one["status"], "").unpacked}

    @property
    def running_config(self) -> Running:
        """The settings that the kubelet and the static pods run with."""
        return self.configuration or Running()

    @property
    def api_server_settings(self) -> Sequence[str]:
        """The flags and mounts in this host's kube-apiserver manifest."""
        return self.running_config.components.get(API_SERVER, ())

    @property
    def api_ready(self) -> bool:
        """Whether this host's own API server is ready."""
        return self.cluster is not None and self.cluster.api_ready

    @property
    def cluster_nodes(self) -> Sequence[NodeSummary]:
        return (self.cluster or _NO_CLUSTER).nodes or ()

    @property
    def etcd_members(self) -> Sequence[MemberStatus]:
        """The members of the etcd cluster that this host's API server uses."""
        return (self.cluster or _NO_CLUSTER).etcd_members

    @property
    def pod_network(self) -> PodNetwork:
        return (self.cluster or _NO_CLUSTER).network or PodNetwork()

    @property
    def stored_config(self) -> Configuration:
        """The configuration in the cluster's ConfigMaps."""
        cluster = self.cluster or _NO_CLUSTER
        return Configuration(
            cluster.cluster_configuration or {},
            cluster.kubelet_configuration or {},
            cluster.proxy_configuration or {},
            servers=cluster.servers or {},
            addons=cluster.addons or (),
        )

    @property
    def cluster_configuration(self) -> Json:
        """The stored ClusterConfiguration, or else the part that can be derived from the manifests."""
        cluster = self.cluster or _NO_CLUSTER
        return cluster.cluster_configuration or cluster.running_configuration or {}

    @property
    def cluster_version(self) -> str:
        """`kubernetesVersion` in `cluster_configuration`, such as v1.37.1."""
        return str(self.cluster_configuration.get("kubernetesVersion") or "")

    @property
    def endpoints(self) -> dict[str, str]:
        """The API endpoint (host:port) in each kubeconfig of this host and in each ConfigMap.

        If controlPlaneEndpoint is unset or has no port, the endpoint in cluster-info is reported for kubeadm-config.
        """
        servers = {**self.running_config.servers, **self.stored_config.servers}
        by_source = {name: url.partition("://")[2] for name, url in servers.items()}
        stored = str(self.cluster_configuration.get(ENDPOINT) or "")
        if stored.rpartition(":")[2].isdigit():
            return {**by_source, KUBEADM_MAP: stored}
        return {**by_source, KUBEADM_MAP: by_source[CLUSTER_INFO]} if CLUSTER_INFO in by_source else by_source

    @property
    def configured_node_ip(self) -> str:
        """The node IP that kubeadm configured on this host, "" if it is unknown or detected automatically."""
        flags = (*self.api_server_settings, *self.running_config.kubelet_flags)
        values = (flag.partition("=")[2] for flag in flags if flag.startswith(("--advertise-address=", "--node-ip=")))
        address = next(values, "").split(",")[0]
        return "" if address in ("0.0.0.0", "::") else address  # noqa: S104 - for the kubelet these select an IP family

    @property
    def kubelet_node_ips(self) -> list[str]:
        """The addresses in the kubelet's --node-ip."""
        flags = (flag.partition("=") for flag in self.running_config.kubelet_flags)
        values = [one for name, _equals, value in flags if name == "--node-ip" for one in value.split(",")]
        return [one for one in values if (ip := _parse_ip(one)) and not ip.is_unspecified]

    def interface_of(self, address: str) -> Address | None:
        """The entry of `addresses` for this IP address, None if the host does not have it."""
        ip = _parse_ip(address)
        return next((one for one in self.addresses or () if ip is not None and one.ip == ip), None)


_NO_CLUSTER = ClusterFacts()
