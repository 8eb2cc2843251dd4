# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The facts of one host from `kubeadm_info`, with types. Missing facts are empty and no error."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from ..core.paths import API_SERVER
from ..host.apt import Installed
from ..inventory.model import IPAddress, parse_address
from ..kubeadm.drift import KUBEADM_MAP
from ..kubeadm.host_state import CONTROL_PLANE, NONE, WORKER
from ..kubeadm.kubeconfigs import CLUSTER_INFO, ENDPOINT


@dataclass(frozen=True)
class Address:
    """One address of an interface: prefix length in bits, MTU in bytes."""

    interface: str
    address: str
    prefix: int
    mtu: int

    @property
    def ip(self) -> IPAddress | None:
        """The parsed address."""
        return parse_address(self.address)


@dataclass(frozen=True)
class Facts:
    """The facts of one host. Times are epoch seconds.

    `epoch` is the host's clock when it answered, `asked` the controller's clock when it began to ask (0 if unknown).
    `waited`: a running kubeadm was waited for, so these facts are newer than those of other hosts.
    `containerd_package`: version of the distribution's own package. `theirs`: see host/theirs.py.
    `packages`: versions of the packages that are installed, completely or not. `apparmor`: see host/apparmor.py.
    """

    hostname: str = ""
    machine_id: str = ""
    os_id: str = ""
    os_version: str = ""
    os_name: str = ""
    os_codename: str = ""
    arch: str = ""
    kernel: str = ""
    cpus: int = 0
    memory_mib: int = 0
    swap: tuple[str, ...] = ()
    cgroup_version: int = 0
    epoch: float = 0.0
    asked: float = 0.0
    waited: bool = False
    addresses: tuple[Address, ...] = ()
    resolved: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    resolvers: tuple[str, ...] = ()
    resolver_file: str = ""
    resolver_files: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    router_interfaces: tuple[str, ...] = ()
    ports: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    packet_filter: Mapping[str, dict[str, object]] = field(default_factory=dict)
    disk: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    unmounted: tuple[str, ...] = ()
    versions: Mapping[str, str] = field(default_factory=dict)
    images: tuple[str, ...] = ()
    state: str = NONE
    reasons: tuple[str, ...] = ()
    leftovers: tuple[str, ...] = ()
    data_loss: str = ""
    etcd_data: Mapping[str, object] = field(default_factory=dict)
    role: str = ""
    ca_sha256: str = ""
    node_name: str = ""
    cri_socket: str = ""
    unknown_manifests: tuple[str, ...] = ()
    snapshot_timer: bool = False
    kubelet_certificates: bool = False
    tools: bool = False
    load_balancer: Mapping[str, object] = field(default_factory=dict)
    containerd_package: str = ""
    kubelet_extra_args: tuple[str, ...] = ()
    packages: Mapping[str, str] = field(default_factory=dict)
    apparmor: str = ""
    theirs: Mapping[str, object] = field(default_factory=dict)
    configuration: Mapping[str, object] = field(default_factory=dict)
    cluster: Mapping[str, object] | None = None
    failed: Mapping[str, str] = field(default_factory=dict)

    @property
    def managed(self) -> bool:
        """Whether this collection has prepared the host before."""
        return self.theirs.get("managed") is True

    @property
    def api_ready(self) -> bool:
        """Whether this host's own API server answers."""
        return bool(self.cluster and self.cluster.get("api_ready"))

    @property
    def cluster_uid(self) -> str:
        """The unique id of this host's cluster, "" if it did not answer."""
        return text(self.cluster or {}, "uid")

    @property
    def cluster_configuration(self) -> dict[str, object]:
        """The stored ClusterConfiguration, or else what the manifests tell of it; empty if the API server is down."""
        cluster = self.cluster or {}
        return mapping(cluster, "cluster_configuration") or mapping(cluster, "running_configuration")

    @property
    def endpoints(self) -> dict[str, str]:
        """The endpoints (host:port) that this host's kubeconfigs and the cluster's configuration name, by their place.

        If a cluster was built without an endpoint, or without its port, cluster-info has it.
        """
        servers = {**mapping(self.configuration, "servers"), **mapping(self.cluster or {}, "servers")}
        found = {name: str(url).partition("://")[2] for name, url in servers.items()}
        stored = text(self.cluster_configuration, ENDPOINT)
        if stored.rpartition(":")[2].isdigit():
            return {**found, KUBEADM_MAP: stored}
        return {**found, KUBEADM_MAP: found[CLUSTER_INFO]} if CLUSTER_INFO in found else found

    @property
    def cluster_nodes(self) -> list[dict[str, object]]:
        """Summaries of the cluster's nodes, empty if it did not answer."""
        return [node for node in sequence((self.cluster or {}).get("nodes")) if isinstance(node, dict)]

    @property
    def built_with(self) -> str:
        """The node address that kubeadm gave this host's components, "" if it is not known or was left to them."""
        components = mapping(self.configuration, "components")
        flags = (*strings(components.get(API_SERVER)), *strings(self.configuration.get("kubelet_flags")))
        given = (flag.partition("=")[2] for flag in flags if flag.startswith(("--advertise-address=", "--node-ip=")))
        found = next(given, "").split(",")[0]
        return "" if found in ("0.0.0.0", "::") else found  # noqa: S104 - to the kubelet these name a family

    def interface_of(self, address: str) -> Address | None:
        """The record of this address, None if the host does not have it."""
        wanted = parse_address(address)
        for candidate in self.addresses:
            if wanted is not None and candidate.ip == wanted:
                return candidate
        return None


def mapping(data: Mapping[str, object], key: str) -> dict[str, object]:
    """A nested dict, {} if it is missing or has another type."""
    value = data.get(key)
    return dict(value) if isinstance(value, Mapping) else {}


def text(data: Mapping[str, object], key: str) -> str:
    """A nested value as text, "" if it is missing."""
    value = data.get(key)
    return "" if value is None else str(value)


def sequence(value: object) -> list[object]:
    """The value if it is a list, else []."""
    return list(value) if isinstance(value, (list, tuple)) else []


def strings(value: object) -> tuple[str, ...]:
    """The items of a list as text, () if it is not a list."""
    return tuple(str(item) for item in sequence(value))


def _number(value: object) -> float:
    return float(value) if isinstance(value, (int, float)) and not isinstance(value, bool) else 0.0


def _nested(data: Mapping[str, object], key: str) -> dict[str, dict[str, object]]:
    return {str(name): mapping({"": value}, "") for name, value in mapping(data, key).items()}


def _addresses(value: object) -> tuple[Address, ...]:
    records = (record for record in sequence(value) if isinstance(record, Mapping))
    return tuple(
        Address(
            text(record, "interface"),
            text(record, "address"),
            int(_number(record.get("prefix"))),
            int(_number(record.get("mtu"))),
        )
        for record in records
    )


def read(info: Mapping[str, object]) -> Facts:
    """The facts of one host, from the `host` that kubeadm_info returns."""
    system = mapping(info, "os")
    kubeadm = mapping(info, "kubeadm")
    containerd = mapping(mapping(info, "packages"), "containerd")
    cluster = info.get("cluster")
    return Facts(
        hostname=text(info, "hostname"),
        machine_id=text(info, "machine_id"),
        os_id=text(system, "id"),
        os_version=text(system, "version_id"),
        os_name=text(system, "pretty"),
        os_codename=text(system, "codename"),
        arch=text(info, "arch"),
        kernel=text(info, "kernel"),
        cpus=int(_number(info.get("cpus"))),
        memory_mib=int(_number(info.get("memory_mib"))),
        swap=strings(info.get("swap")),
        cgroup_version=int(_number(info.get("cgroup_version"))),
        epoch=_number(info.get("epoch")),
        asked=_number(info.get("asked")),
        waited=info.get("waited") is True,
        addresses=_addresses(info.get("addresses")),
        resolved={name: strings(found) for name, found in mapping(info, "resolved").items()},
        resolvers=strings(info.get("resolvers")),
        resolver_file=text(info, "resolver_file"),
        resolver_files={path: strings(found) for path, found in mapping(info, "resolver_files").items()},
        router_interfaces=strings(info.get("router_interfaces")),
        ports=_nested(info, "ports"),
        packet_filter=_nested(info, "packet_filter"),
        disk=_nested(info, "disk"),
        unmounted=strings(info.get("unmounted")),
        versions={name: text(mapping(info, "versions"), name) for name in mapping(info, "versions")},
        images=strings(info.get("images")),
        kubelet_extra_args=strings(info.get("kubelet_extra_args")),
        state=text(kubeadm, "state") or NONE,
        reasons=strings(kubeadm.get("reasons")),
        leftovers=strings(kubeadm.get("leftovers")),
        data_loss=text(kubeadm, "data_loss"),
        etcd_data=mapping(info, "etcd_data"),
        role=role if (role := text(kubeadm, "role")) in (CONTROL_PLANE, WORKER) else "",
        ca_sha256=text(kubeadm, "ca_sha256"),
        node_name=text(kubeadm, "node_name"),
        cri_socket=text(kubeadm, "cri_socket"),
        unknown_manifests=strings(kubeadm.get("unknown_manifests")),
        snapshot_timer=info.get("snapshot_timer") is True,
        tools=info.get("tools") is True,
        kubelet_certificates=info.get("kubelet_certificates") is True,
        load_balancer=mapping(info, "load_balancer"),
        containerd_package=text(containerd, "version") if text(containerd, "status").startswith("ii") else "",
        packages={
            name: text(one, "version")
            for name, one in _nested(info, "packages").items()
            if Installed(text(one, "status"), "").unpacked
        },
        apparmor=text(info, "apparmor"),
        theirs=mapping(info, "theirs"),
        configuration=mapping(info, "configuration"),
        cluster=cluster if isinstance(cluster, Mapping) else None,
        failed={name: str(reason) for name, reason in mapping(info, "failed").items()},
    )
