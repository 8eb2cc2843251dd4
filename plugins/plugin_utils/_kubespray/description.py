# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describes a running cluster as an inventory of this collection."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import urlsplit

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import Survey
from ...module_utils._api.nodes import CONTROL_PLANE_TAINT
from ...module_utils._core import paths
from ...module_utils._core.addresses import join_host_port
from ...module_utils._host.runtime import by_socket
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import merge
from ...module_utils._pki import kubeconfigs
from .._inventory.model import RawInventory, Source, parse_address, parse_networks
from .._inventory.variables import VARIABLES, default_of
from .._plan import container_runtime
from .._plan.sans import endpoint_host
from . import component_settings, node_settings, runtime_settings
from .cluster import Cluster
from .component_settings import Variables

#: Where the inventory has its copies of the files in /etc/kubernetes.
FILES = "{{ inventory_dir }}/files"


@dataclass(frozen=True)
class Description:
    """`files` has the content of kube_control_plane_files by `src`."""

    groups: dict[str, list[str]]
    variables: Variables
    host_variables: dict[str, Variables]
    files: dict[str, str]

    def raw(self, connections: Mapping[str, Mapping[str, object]] | None = None) -> RawInventory:
        """As the checks would read it. `connections` has each host's connection variables."""
        values = {
            host: {name: value for name, value in {**self.variables, **own}.items() if name in VARIABLES}
            for host, own in self.host_variables.items()
        }
        sources = {src: Source(text) for src, text in self.files.items()}
        plain = {host: dict(own) for host, own in (connections or {}).items()}
        return RawInventory({"all": list(values), **self.groups}, values, plain, sources=sources)


def addresses(host: Survey) -> str:
    """The value of kube_node_ip."""
    peer = urlsplit(host.etcd_flags.get("initial-advertise-peer-urls", "")).hostname
    return dict(host.kubelet_flags).get("node-ip") or peer or ""


def describe(cluster: Cluster) -> Description:
    """The cluster must have no obstacles."""
    first = cluster.first_control_plane
    sources = {
        old: {"path": new, "src": FILES + new.removeprefix(paths.KUBERNETES)}
        for old, new in component_settings.file_paths(first).items()
    }
    kubelet, own_kubelets = node_settings.split_kubelets(
        cluster.nodes, cluster.api.stored.cluster["networking"], cluster.version
    )
    nodes = {
        name: node_settings.host_variables(host) | runtime_settings.host_variables(host)
        for name, host in cluster.nodes.items()
    }
    runtimes = {by_socket(host.runtime_endpoint).name for host in cluster.nodes.values()}
    runtime = {container_runtime.VARIABLE: runtimes.pop()} if len(runtimes) == 1 else {}
    shared = {
        key: node_settings.most_common([one[key] for one in nodes.values()]) for key in next(iter(nodes.values()))
    }
    variables = {
        **_cluster_variables(cluster, first),
        **merge(component_settings.control_plane(first, cluster.api.stored), _etcd_variables(cluster)),
        "kube_control_plane_files": list(sources.values()),
        **component_settings.kube_proxy(cluster.api.stored),
        "kube_kubelet_config": kubelet,
        **shared,
        **runtime,
        **{name: value for name, (value, _benefit) in defaults_left_off(cluster).items()},
    }
    hosts = {
        name: {
            **_without_defaults(
                {
                    "kube_node_ip": addresses(host) if host.is_kubesprays else "",  # otherwise each run reads it
                    **({} if runtime else {container_runtime.VARIABLE: by_socket(host.runtime_endpoint).name}),
                    "kube_node_name": "" if host.node_name == name else host.node_name,
                    "kube_node_kubelet_config": own_kubelets.get(name, {}),
                }
            ),
            **{key: value for key, value in nodes.get(name, {}).items() if value != shared[key]},
        }
        for name, host in cluster.hosts.items()
        if host.node_name or host.is_kubesprays
    }
    files = {entry["src"]: component_settings.file_content(first, old) for old, entry in sources.items()}
    return Description(_groups(cluster), _without_defaults(variables), hosts, files)


def defaults_left_off(cluster: Cluster) -> dict[str, tuple[object, str]]:
    """The defaults that would restart a component: each variable's value without it, and what the default gives."""
    first = cluster.first_control_plane
    controls = {
        "kube_encrypt_secrets": ("encryption-provider-config", "Secrets are encrypted in etcd"),
        "kube_audit": ("audit-policy-file", "the API servers write an audit log"),
        "kube_verify_kubelets": ("kubelet-certificate-authority", "the API servers verify the kubelets"),
    }
    found: dict[str, tuple[object, str]] = {
        name: (False, benefit) for name, (flag, benefit) in controls.items() if not first.flag(paths.API_SERVER, flag)
    }
    benefit = "nodes are protected against memory pressure, full disks, shutdowns and updates"
    return {**found, "kube_host_protections": ([], benefit)}


def _etcd_variables(cluster: Cluster) -> Variables:
    """An older etcd needs no pin here: it keeps its image, and kubeadm-config its tag, until upgrade.yml lifts them."""
    if cluster.members:
        return component_settings.etcd(next(iter(cluster.members.values())), cluster.etcd_version, cluster.is_stacked)
    return component_settings.etcd_pod(cluster.first_control_plane, cluster.api.stored) if cluster.has_etcd_pods else {}


def api_endpoint(cluster: Cluster) -> str:
    """The host and port that nodes join at. Without controlPlaneEndpoint, that is the first control plane."""
    stored, first = cluster.api.stored, cluster.first_control_plane
    url = urlsplit(kubeconfigs.url(stored.cluster) or stored.servers.get(kubeconfigs.CLUSTER_INFO, ""))
    host = url.hostname or first.flag(paths.API_SERVER, "advertise-address")
    return join_host_port(host, url.port or first.flag(paths.API_SERVER, "secure-port"))


def _endpoint_variables(cluster: Cluster) -> Variables:
    """kubespray names its first control plane, but the nodes do not use it. Any other endpoint stays."""
    endpoint, servers = api_endpoint(cluster), cluster.control_planes
    ips = {host.flag(paths.API_SERVER, "advertise-address") for host in servers.values()}
    ips.update(ip for host in servers.values() for ip in addresses(host).split(","))
    is_derived = endpoint_host(endpoint) in ips and (cluster.is_kubesprays or len(servers) == 1)
    names = {*ips, *servers, *(host.node_name for host in servers.values())}
    return {
        "kube_api_endpoint": "" if is_derived else endpoint,
        "kube_api_on_localhost": bool(cluster.needing(layout.PROXY)) and is_derived,
        "kube_allow_single_endpoint": not is_derived and endpoint_host(endpoint) in names,
    }


def _without_defaults(variables: Variables) -> Variables:
    return {name: value for name, value in variables.items() if name not in VARIABLES or value != default_of(name)}


def _groups(cluster: Cluster) -> dict[str, list[str]]:
    """A control plane is in kube_node if it has no control plane taint."""
    key = CONTROL_PLANE_TAINT["key"]
    tainted = {node["name"] for node in cluster.api.nodes if any(taint.get("key") == key for taint in node["taints"])}
    groups = {
        "kube_control_plane": list(cluster.control_planes),
        "kube_node": [name for name, host in cluster.nodes.items() if not (host.running and host.node_name in tainted)],
        "etcd": [] if cluster.is_stacked else list(cluster.members),
    }
    return {name: hosts for name, hosts in groups.items() if hosts}


def _cluster_variables(cluster: Cluster, first: Survey) -> Variables:
    stored = cluster.api.stored.cluster
    network, repository, sandbox = (
        stored["networking"],
        stored["imageRepository"],
        runtime_settings.sandbox_image(first),
    )
    return {
        "adopt_inventory": True,
        "kube_version": cluster.version,
        "kube_cluster_name": stored["clusterName"],
        "kube_dns_domain": network["dnsDomain"],
        "kube_pod_subnet": network.get("podSubnet")
        or first.flag("kube-controller-manager", "cluster-cidr")
        or default_of("kube_pod_subnet"),
        "kube_service_subnet": network["serviceSubnet"],
        "kube_network_plugin": "none",
        "kube_allow_resolver_in_ranges": _hosts_use_cluster_dns(cluster),
        "kube_image_repository": repository,
        "kube_sandbox_image": "" if sandbox.startswith(f"{repository}/pause:") else sandbox,
        **_endpoint_variables(cluster),
        "kube_cert_extra_sans": _extra_sans(cluster),
    }


def _hosts_use_cluster_dns(cluster: Cluster) -> bool:
    services = parse_networks(cluster.api.stored.cluster["networking"]["serviceSubnet"])
    text = "\n".join(host.texts.get("/etc/resolv.conf", "") for host in cluster.hosts.values())
    servers = filter(None, map(parse_address, re.findall(r"^nameserver\s+(\S+)", text, re.MULTILINE)))
    return any(server in network for server in servers for network in services)


def _extra_sans(cluster: Cluster) -> list[str]:
    """The SANs of all API servers, without those that every certificate gets."""
    stored = cluster.api.stored.cluster
    service, network = "kubernetes.default.svc", stored["networking"]
    automatic = {"kubernetes", "kubernetes.default", service, f"{service}.{network['dnsDomain']}"}
    automatic |= {"localhost", "127.0.0.1", str(parse_networks(network["serviceSubnet"])[0][1])}
    served = (name for host in cluster.control_planes.values() if host.running for name in host.running.sans)
    if not cluster.is_kubesprays:  # kubeadm adds each host's own, and every stored one is the user's
        for host in cluster.control_planes.values():
            automatic |= {host.node_name, host.flag(paths.API_SERVER, "advertise-address")}
        automatic = (automatic | {endpoint_host(api_endpoint(cluster))}).difference(drift.certificate_names(stored))
    return [name for name in dict.fromkeys([*drift.certificate_names(stored), *served]) if name not in automatic]
