# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The facts that check_info gathers on a host, and that the conditions evaluate on the controller.

A probe that does not apply to a host is NOT_REPORTED. Fields named `error` or `*_error` are "" if the probe succeeded.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypedDict

from .._api.nodes import NodeSummary
from .._api.pods import PodProblem
from .._api.service_path import Diagnosis
from .._api.users import Grant
from .._backup.monitoring import BackupStatus
from .._components.crashes import Containers
from .._distro.system import DiskSpace, Machine
from .._distro.updates import RuntimeVersions
from .._etcd.members import ClusterStatus
from .._host.apparmor import Exposure
from .._host.run_history import Run
from .._kubeadm.drift import Running
from .._kubeadm.trial import Trial
from .._network import overlay
from .._rotation.stages import Journal
from .model import KubeadmState, UnmanagedCni
from .records import NOT_REPORTED, Unknown, from_json, json_format, to_json

#: The default time in which a host must return these facts.
TIMEOUT_SECONDS = 25


@dataclass(frozen=True)
class Memory:
    """Total memory, and memory that is available without swapping."""

    total_mib: int
    available_mib: int


@dataclass(frozen=True)
class Conntrack:
    """Entries and size of the conntrack table. Both are 0 while its kernel module is not loaded."""

    count: int
    max: int


@dataclass(frozen=True)
class Unit:
    """A systemd service. `since` is its last state change; `last_log` is set if it exited on its own."""

    ready: bool
    enabled: bool
    since: float
    last_log: str


class Certificate(TypedDict, total=False):
    """A certificate and its expiry. `error` is set if the certificates could not be read."""

    name: str
    not_before: float
    not_after: float
    error: str


class Overlay(overlay.State):
    """This node's flannel state, and the probed peers that get no packets, none of the full MTU, or only ping."""

    unreachable: list[str]
    mtu_too_large: list[str]
    only_ping: list[str]


@dataclass(frozen=True)
class PodProbe:
    """The result of probing from a pod network namespace. `error` is set if the CNI plugin could not create one."""

    error: str = ""
    dns_error: str = field(default="", metadata=json_format("dns"))
    unreachable: Sequence[str] = ()


@dataclass(frozen=True)
class ExternalDns:
    """The result of resolving an external name through the cluster DNS and through the host's name servers."""

    cluster_dns_error: str
    failing_servers: Sequence[str]
    working_servers: int


@dataclass(frozen=True)
class StaticPod:
    """The settings of a control plane component, and why the kubelet does not start it."""

    error: str
    settings: Sequence[str]


@dataclass(frozen=True)
class FailingObject:
    """A webhook, APIService or namespace, and what the API server reports about it."""

    name: str
    message: str


@dataclass(frozen=True)
class StaleLease:
    """A leader election lease, and the seconds since its last renewal."""

    name: str
    seconds: int


class NodeHealth(NodeSummary):
    """A node with its pressure conditions, such as DiskPressure, and the purpose of the collection's cordon."""

    pressure: list[str]
    drained_for: str


@dataclass(frozen=True)
class ApiObjects:
    """Nodes, system workloads and API extensions as one API server reports them."""

    nodes: Sequence[NodeHealth] = ()
    created: float | None = None  # when the oldest node registered
    needs_upgrade: bool = False  # a node is below the desired version
    removed_apis: Sequence[str] = ()
    coredns_problems: Sequence[str] = field(default=(), metadata=json_format("coredns"))
    scaled_to_zero: Sequence[str] = ()
    stale_leases: Sequence[StaleLease] = ()
    unreachable_webhooks: Sequence[FailingObject] = field(default=(), metadata=json_format("webhooks"))
    stuck_namespaces: Sequence[FailingObject] = ()
    unavailable_apis: Sequence[FailingObject] = ()
    unreachable_kubelets: Sequence[str] = ()
    stranded_pods: Mapping[str, Sequence[str]] = field(default_factory=dict)  # by node
    encryption: str = ""  # see `secret_encryption.recorded_provider`
    stored_yaml: Mapping[str, str] = field(default_factory=dict)  # kubeadm's ConfigMaps


@dataclass(frozen=True)
class ClusterHealth:
    """The cluster as one control plane's own API server, etcd and kubelet report it."""

    api_error: str | Unknown = field(default=NOT_REPORTED, metadata=json_format("api"))
    etcd: ClusterStatus | Unknown | None = field(default=NOT_REPORTED, metadata=json_format(empty={"members": []}))
    static_pods: Mapping[str, StaticPod] | Unknown = NOT_REPORTED
    objects: ApiObjects | Unknown = NOT_REPORTED
    missing: Sequence[str] | Unknown = NOT_REPORTED  # objects of `kubeadm init` that do not exist
    pod_problems: Sequence[PodProblem] | Unknown = NOT_REPORTED
    blocking_webhook: FailingObject | Unknown | None = field(default=NOT_REPORTED, metadata=json_format(empty={}))
    only_ping: Sequence[str] | Unknown = NOT_REPORTED  # nodes whose CoreDNS pod responds to ping, but not TCP or UDP
    unenforced_policy: str | Unknown = field(default=NOT_REPORTED, metadata=json_format("unenforced"))
    unmanaged_cni: UnmanagedCni | Unknown | None = field(default=NOT_REPORTED, metadata=json_format(empty={}))
    service: Diagnosis | Unknown = NOT_REPORTED
    users: Sequence[Grant] | Unknown = NOT_REPORTED  # the personal kubeconfigs
    ingress_nginx: Sequence[str] | Unknown = NOT_REPORTED  # its workloads


@dataclass(frozen=True)
class HealthFacts:
    """All health facts of one host. Times are epoch seconds."""

    started: float = 0.0  # the host's clock when the module started
    epoch: float = 0.0  # the host's clock when the module finished
    sent: float | Unknown = NOT_REPORTED  # controller time at the start
    received: float | Unknown = NOT_REPORTED  # controller time at the end
    failed: Mapping[str, str] = field(default_factory=dict)  # errors by probe, including the probes of `cluster`
    timed_out: Sequence[str] = ()
    kubeadm: KubeadmState | Unknown = NOT_REPORTED
    kubespray: str = ""  # see `kubespray.state`
    trial: Trial | None = None
    revived_keys: Sequence[str] = ()  # rotated keys that a restore has brought back
    swap_allowed: bool = False
    disk_limits: Mapping[str, str] = field(default_factory=dict)  # the kubelet's hard eviction thresholds
    machine: Machine | Unknown = NOT_REPORTED
    memory: Memory | Unknown = NOT_REPORTED
    addresses: Sequence[str] | Unknown = NOT_REPORTED
    disk: Mapping[str, DiskSpace] | Unknown = NOT_REPORTED
    unmounted: Sequence[str] | Unknown = NOT_REPORTED
    services: Mapping[str, Unit] | Unknown = NOT_REPORTED
    certificates: Sequence[Certificate] | Unknown = NOT_REPORTED
    rotation: Journal | Unknown | None = NOT_REPORTED
    snapshots: BackupStatus | Unknown = NOT_REPORTED
    haproxy_servers: Mapping[str, bool] | Unknown = NOT_REPORTED
    slow_writes: float | Unknown = NOT_REPORTED  # the fraction of etcd's WAL fsyncs that were slow
    etcd_data_problem: str | Unknown = NOT_REPORTED  # of an external member; `kubeadm` has that of a stacked one
    etcd_log: str | Unknown = NOT_REPORTED  # the last error and warning of this host's member
    reboot_reason: str | Unknown = NOT_REPORTED  # "" if no reboot is pending
    # Only on nodes:
    runtime_versions: RuntimeVersions | Unknown = NOT_REPORTED
    containers: Containers | Unknown = NOT_REPORTED
    forwarding: Mapping[str, str] | Unknown = NOT_REPORTED  # sysctls, by their path below /proc/sys/net
    apparmor: Exposure | Unknown = NOT_REPORTED
    containerd_edits: Mapping[str, object] | Unknown = NOT_REPORTED  # in the form of kube_containerd_config
    kubelet_error: str | Unknown = field(default=NOT_REPORTED, metadata=json_format("kubelet"))
    manifest_errors: Sequence[str] | Unknown = field(default=NOT_REPORTED, metadata=json_format("manifests"))
    conntrack: Conntrack | Unknown = field(default=NOT_REPORTED, metadata=json_format("connections"))
    overlay: Overlay | Unknown = NOT_REPORTED
    dns_error: str | Unknown = field(default=NOT_REPORTED, metadata=json_format("dns"))
    external_dns: ExternalDns | Unknown = NOT_REPORTED
    pod: PodProbe | Unknown = NOT_REPORTED
    endpoint_error: str | Unknown = field(default=NOT_REPORTED, metadata=json_format("endpoint"))
    endpoint_url: str = ""
    # Only on control planes:
    cluster: ClusterHealth | Unknown = NOT_REPORTED
    configuration: Running | Unknown | None = NOT_REPORTED
    signing_key: str | Unknown = NOT_REPORTED  # SHA-256 of the service account public key
    renews: bool | Unknown = NOT_REPORTED  # whether it has the certificate renewal timer
    runs: Sequence[Run] | Unknown = NOT_REPORTED
    backup: BackupStatus | Unknown = NOT_REPORTED
    upload: BackupStatus | Unknown = NOT_REPORTED  # only with a backup repository

    @classmethod
    def from_json(cls, host: Mapping[str, object]) -> HealthFacts:
        """The facts in the return value `host` of check_info."""
        cluster = host.get("cluster")
        nested = {"cluster": {**cluster, "failed": host.get("failed")}} if isinstance(cluster, Mapping) else {}
        return from_json(cls, {**host, **nested})

    def to_json(self) -> dict[str, object]:
        """The return value `host` of check_info."""
        return _reported_json(self) | ({"cluster": _reported_json(self.cluster)} if self.cluster else {})


def _reported_json(record: HealthFacts | ClusterHealth) -> dict[str, object]:
    """The record as JSON, with null for failed probes and without the probes that do not apply."""
    return {
        key: None if isinstance(value, Unknown) else encoded
        for (key, encoded), value in zip(to_json(record).items(), vars(record).values())
        if value is not NOT_REPORTED
    }
