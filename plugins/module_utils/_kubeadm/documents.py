# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Build kubeadm's configuration (kubeadm.k8s.io/v1beta4), for the plan and for the kubeadm_documents filter.

v1beta4 is the only API version that kubeadm 1.31 to 1.37 and later share. The user's dicts are merged last. Lists that
extend defaults keep those defaults: certSANs, evictionHard and the flags in `defaults.LIST_FLAGS`.

The plan's documents contain no secrets: kubeadm_join adds the token and the certificate key on the host.
"""

from __future__ import annotations

import ipaddress
import json
import re
import zlib
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, TypedDict

from .._core.errors import QuorumError
from .._core.module import Json
from .._core.paths import EXTERNAL_ETCD_PKI
from .._host.runtime import CONTAINERD, Runtime
from . import defaults

API_VERSION = "kubeadm.k8s.io/v1beta4"
#: Where the etcd role puts the API server's client certificate. kubeadm reset would delete it from /etc/kubernetes.
ETCD_CLIENT_PKI = EXTERNAL_ETCD_PKI
CRI_SOCKET = CONTAINERD.cri_socket
TOKEN_DESCRIPTION = "quorum.kubernetes"  # noqa: S105 - the description of a token, not a token
#: The flag for each field of Kubernetes' LeaderElectionConfiguration.
LEADER_ELECTION_FLAGS = {
    "leaseDuration": "leader-elect-lease-duration",
    "renewDeadline": "leader-elect-renew-deadline",
    "retryPeriod": "leader-elect-retry-period",
}
DUAL_STACK_MASKS = {4: "node-cidr-mask-size-ipv4", 6: "node-cidr-mask-size-ipv6"}

_NANOSECONDS = {"ns": 1, "us": 10**3, "µs": 10**3, "ms": 10**6, "s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9}
_DURATION_PART = rf"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)({'|'.join(_NANOSECONDS)})"
#: What Go's time.ParseDuration accepts, without a sign.
DURATION = rf"0|(?:{_DURATION_PART})+"

Document = dict[str, object]
"""A document that is only built and serialized, never read back."""


class ExtraArg(TypedDict):
    name: str
    value: str


class NodeSettings(TypedDict, total=False):
    name: str
    ip: str
    ips: Sequence[str]  # one address per IP family, `ip` first
    control_plane: bool
    taints: Sequence[object] | None  # None keeps kubeadm's default
    cri_socket: str


class ExternalEtcd(TypedDict, total=False):
    endpoints: Sequence[str]
    ca_file: str
    cert_file: str
    key_file: str


class Additions(NamedTuple):
    """What features such as audit logging add to one component. The user's own flags and volumes take precedence."""

    flags: Mapping[str, str]
    directories: Mapping[str, bool]  # the host directories to mount, and whether each is read-only
    files: Sequence[str] = ()  # those of them that are single files


class Settings(NamedTuple):
    """The input of the builder, with its defaults. A subnet is one CIDR, or two separated by a comma."""

    version: str = ""
    cluster_name: str = "kubernetes"
    pod_subnet: str = "10.244.0.0/16"
    service_subnet: str = "10.96.0.0/12"
    dns_domain: str = "cluster.local"
    node_cidr_mask: int | None = None
    node_cidr_mask_ipv6: int | None = None
    api_port: int = 6443
    image_repository: str = "registry.k8s.io"
    apiserver_extra_args: Sequence[ExtraArg] = ()
    controller_manager_extra_args: Sequence[ExtraArg] = ()
    scheduler_extra_args: Sequence[ExtraArg] = ()
    leader_election: Mapping[str, str] | None = None
    kubelet_config: object = None
    proxy_mode: str = "iptables"  # always explicit, because the default changes in 1.40 (KEP-5343)
    proxy_config: object = None
    cluster_configuration: object = None
    timeouts: Mapping[str, object] | None = None
    kubelet_extra_args: Sequence[ExtraArg] = ()
    endpoint: str = ""
    api_server_sans: Sequence[str] = ()
    external_etcd: ExternalEtcd | None = None
    additions: Mapping[str, Additions] | None = None  # by ClusterConfiguration section
    etcd_flags: Mapping[str, str] | None = None  # for stacked etcd


def _parse_settings(values: Json) -> Settings:
    """Build Settings from a dict. An empty value selects the default, and unknown keys are ignored."""
    return Settings(**{name: values[name] for name in Settings._fields if values.get(name)})


def seconds(duration: object) -> float | None:
    """Convert a Go duration such as ``1m30s`` to seconds; None for any other value."""
    if not isinstance(duration, str) or not re.fullmatch(DURATION, duration):
        return None
    parts = re.findall(_DURATION_PART, duration)
    return sum(float(number) * _NANOSECONDS[unit] for number, unit in parts) / 1e9


def merge(base: object, override: object) -> Any:
    """Merge `override` into a copy of `base`. Dicts are merged recursively; other values, even lists, are replaced.

    None keeps the base value, because YAML yields it for a key whose children are commented out.
    """
    if override is None:
        return _copy(base)
    if not (isinstance(base, dict) and isinstance(override, dict)):
        return _copy(override)
    return {key: merge(base.get(key), override.get(key)) for key in (*base, *override)}


def _copy(value: object) -> object:
    """Copy into plain dicts and lists. copy.deepcopy would also copy the templar in Ansible's lazy containers."""
    if isinstance(value, dict):
        return {key: _copy(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_copy(item) for item in value]
    return value


def kubeadm_documents(values: Json, kind: str) -> list[Document]:
    """The configuration documents for ``kubeadm init`` or ``kubeadm join``.

    `values` has the fields of `Settings`, and `NodeSettings` under `node`. Only `version` and `node` are required.
    """
    if kind not in ("init", "join"):
        raise QuorumError(
            "E2151", f"kubeadm_documents: kind must be init or join, not '{kind}'", "correct the filter's argument"
        )
    for key in ("version", "node"):
        if not values.get(key):
            raise QuorumError(
                "E2151", f"kubeadm_documents: the required setting '{key}' is missing", "add it to the filter's input"
            )
    settings = _parse_settings(values)
    node: NodeSettings = values["node"]
    document = _document(f"{kind.title()}Configuration", nodeRegistration=_node_registration(settings, node))
    if kind == "init":
        document["localAPIEndpoint"] = _local_api_endpoint(node["ip"], settings.api_port)
        document["bootstrapTokens"] = short_lived_tokens("init")
    elif node.get("control_plane"):
        document["controlPlane"] = {"localAPIEndpoint": _local_api_endpoint(node["ip"], settings.api_port)}
    if settings.timeouts:
        document["timeouts"] = dict(settings.timeouts)
    return [document, *cluster_documents(values)] if kind == "init" else [document]


def cluster_documents(values: Mapping[str, object]) -> list[Document]:
    """The ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration, which all nodes share."""
    settings = _parse_settings(dict(values))
    kubelet = _document("KubeletConfiguration", "kubelet.config.k8s.io/v1beta1", cgroupDriver="systemd")
    proxy = _document("KubeProxyConfiguration", "kubeproxy.config.k8s.io/v1alpha1", mode=settings.proxy_mode)
    return [
        _cluster_configuration(settings),
        defaults.with_default_thresholds(merge(kubelet, settings.kubelet_config)),
        merge(proxy, settings.proxy_config),
    ]


def extra_args(values: Mapping[str, object]) -> dict[str, list[ExtraArg]]:
    """The extraArgs of each ClusterConfiguration section, before `cluster_configuration` is merged."""
    return _extra_args(_parse_settings(dict(values)))


def node_init_configuration(name: str, api: tuple[str, str] | None, runtime: Runtime) -> Document:
    """The InitConfiguration for running a ``kubeadm init`` phase on an existing node."""
    document = _document("InitConfiguration", nodeRegistration={"name": name, "criSocket": runtime.cri_socket})
    if api:
        document["localAPIEndpoint"] = _local_api_endpoint(*api)
    return document


def short_lived_tokens(purpose: str) -> list[Document]:
    """A bootstrapTokens value with a 1 minute TTL. Otherwise kubeadm creates an unused token that lasts 24 hours."""
    return [{"ttl": "1m0s", "description": f"{TOKEN_DESCRIPTION} {purpose}"}]


def with_discovery(
    documents: Sequence[Document], token: str, ca_cert_hashes: Sequence[str], endpoint: str, certificate_key: str = ""
) -> list[Document]:
    """Add the join secrets and the mandatory CA certificate hash to the JoinConfiguration.

    Only control planes get the certificate key. It goes into the file because kubeadm rejects the flag with --config.
    """
    if not ca_cert_hashes:
        raise QuorumError(
            "E2152",
            "ca_cert_hashes is empty, so the joining node cannot verify the cluster CA",
            "pass the ca_cert_hash that kubeadm_token returns",
        )
    bootstrap = {"token": token, "apiServerEndpoint": endpoint, "caCertHashes": list(ca_cert_hashes)}

    def with_secrets(join: Document) -> Document:
        key = (
            {"controlPlane": {"certificateKey": certificate_key}} if certificate_key and "controlPlane" in join else {}
        )
        merged: Document = merge(join, {"discovery": {"bootstrapToken": bootstrap}, **key})
        return merged

    return [with_secrets(one) if one.get("kind") == "JoinConfiguration" else one for one in documents]


def to_text(documents: Sequence[Mapping[str, object]]) -> str:
    """Serialize the documents for kubeadm. JSON is valid YAML, so the host needs no YAML library."""
    return "---\n".join(json.dumps(document, sort_keys=True) + "\n" for document in documents)


def find(documents: Sequence[Document], kind: str) -> Json | None:
    """The document of this kind, or None."""
    return next((document for document in documents if document.get("kind") == kind), None)


def _document(kind: str, api_version: str = API_VERSION, **fields: object) -> Document:
    return {"apiVersion": api_version, "kind": kind, **fields}


def _unless_overridden(generated: Sequence[ExtraArg], user_args: Sequence[ExtraArg]) -> list[ExtraArg]:
    names = {argument.get("name") for argument in user_args}
    return [argument for argument in generated if argument["name"] not in names]


def _node_registration(settings: Settings, node: NodeSettings) -> Document:
    node_ip = [ExtraArg(name="node-ip", value=",".join(node.get("ips") or [node["ip"]]))] if node.get("ip") else []
    # kubeadm omits this flag if the host name is the same, but the host name may change later.
    own = [ExtraArg(name="hostname-override", value=node["name"]), *node_ip]
    registration: Document = {
        "name": node["name"],
        "criSocket": node.get("cri_socket") or CRI_SOCKET,
        "imagePullPolicy": "IfNotPresent",
        "kubeletExtraArgs": [*_unless_overridden(own, settings.kubelet_extra_args), *settings.kubelet_extra_args],
    }
    if (taints := node.get("taints")) is not None:
        registration["taints"] = list(taints)
    return registration


def _local_api_endpoint(address: str, port: int | str) -> Document:
    return {"advertiseAddress": address, "bindPort": int(port)}


def _cluster_configuration(settings: Settings) -> Document:
    document = _document(
        "ClusterConfiguration",
        clusterName=settings.cluster_name,
        kubernetesVersion="v" + str(settings.version).lstrip("v"),
        networking={
            "podSubnet": settings.pod_subnet,
            "serviceSubnet": settings.service_subnet,
            "dnsDomain": settings.dns_domain,
        },
        imageRepository=settings.image_repository,
    )
    sections: dict[str, Document] = {name: {"extraArgs": args} for name, args in _extra_args(settings).items()}
    sections["apiServer"]["certSANs"] = list(settings.api_server_sans)
    document.update(sections)
    if settings.endpoint:
        document["controlPlaneEndpoint"] = settings.endpoint
    if settings.external_etcd:
        document["etcd"] = {"external": _external_etcd(settings.external_etcd)}
    merged: Json = merge(document, settings.cluster_configuration)
    for name, additions in (settings.additions or {}).items():
        _apply_additions(merged[name], additions)
    if settings.etcd_flags and "external" not in (merged.get("etcd") or {}):
        merged["etcd"] = merge({"local": {"extraArgs": []}}, merged.get("etcd"))
        _apply_additions(merged["etcd"]["local"], Additions(settings.etcd_flags, {}))
    for section in (merged["apiServer"], merged["controllerManager"]):
        section["extraArgs"] = defaults.with_default_items(section["extraArgs"])
    # The generated SANs stay first: `sans.endpoint_sans` relies on the order.
    merged["apiServer"]["certSANs"] = list(dict.fromkeys([*settings.api_server_sans, *merged["apiServer"]["certSANs"]]))
    return merged


def _apply_additions(section: Json, additions: Additions) -> None:
    """Add flags and volumes to a component's section. Admission plugins extend the user's list."""
    args = section["extraArgs"] = list(section["extraArgs"])
    positions = {str(arg.get("name")).replace("_", "-"): position for position, arg in enumerate(args)}
    for name, value in additions.flags.items():
        if name not in positions:
            args.append(ExtraArg(name=name, value=value))
        elif name in defaults.LIST_FLAGS:
            items = dict.fromkeys([*defaults.list_items([args[positions[name]]], name), *value.split(",")])
            args[positions[name]] = ExtraArg(name=name, value=",".join(items))
    volumes = section.get("extraVolumes") or []
    mounted = {str(volume.get("mountPath")).rstrip("/") for volume in volumes}
    missing = {path: read_only for path, read_only in additions.directories.items() if path not in mounted}
    if added := [_volume(path, read_only, path in additions.files) for path, read_only in missing.items()]:
        section["extraVolumes"] = [*volumes, *added]


def _volume(directory: str, read_only: bool, is_file: bool) -> Document:
    return {
        "name": f"quorum-{zlib.crc32(directory.encode()):08x}",
        "hostPath": directory,
        "mountPath": directory,
        "readOnly": read_only,
        "pathType": "File" if is_file else "DirectoryOrCreate",
    }


def _extra_args(settings: Settings) -> dict[str, list[ExtraArg]]:
    durations = settings.leader_election or {}
    election = [
        ExtraArg(name=flag, value=durations[key]) for key, flag in LEADER_ELECTION_FLAGS.items() if key in durations
    ]
    masks = _unless_overridden(_node_cidr_masks(settings), settings.controller_manager_extra_args)
    return {
        "apiServer": list(settings.apiserver_extra_args),
        "controllerManager": [*masks, *election, *settings.controller_manager_extra_args],
        "scheduler": [*election, *settings.scheduler_extra_args],
    }


def _node_cidr_masks(settings: Settings) -> list[ExtraArg]:
    """Single-stack clusters use ``node-cidr-mask-size``; dual-stack clusters have one flag per IP family."""
    masks = {4: settings.node_cidr_mask, 6: settings.node_cidr_mask_ipv6}
    families = [ipaddress.ip_network(cidr.strip()).version for cidr in str(settings.pod_subnet).split(",")]
    # The controller manager rejects the generic flag together with the user's flag for an IP family.
    by_family = any(one.get("name") == DUAL_STACK_MASKS[families[0]] for one in settings.controller_manager_extra_args)
    names = {families[0]: "node-cidr-mask-size"} if len(families) == 1 and not by_family else DUAL_STACK_MASKS
    return [ExtraArg(name=names[family], value=str(masks[family])) for family in families if masks[family]]


def _external_etcd(etcd: ExternalEtcd) -> Document:
    return {
        "endpoints": list(etcd["endpoints"]),
        "caFile": etcd.get("ca_file") or f"{ETCD_CLIENT_PKI}/ca.crt",
        "certFile": etcd.get("cert_file") or f"{ETCD_CLIENT_PKI}/apiserver.crt",
        "keyFile": etcd.get("key_file") or f"{ETCD_CLIENT_PKI}/apiserver.key",
    }
