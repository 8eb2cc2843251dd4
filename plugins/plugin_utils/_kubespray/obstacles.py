# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds what keeps a cluster from being adopted, before anything is changed."""

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import chain

from ...module_utils._adoption import layout, node, proxy
from ...module_utils._adoption.survey import HAPROXY_MANIFEST, KUBELET_DEFAULTS, Survey
from ...module_utils._core import paths, versions
from ...module_utils._core.addresses import etcd_peer_url
from ...module_utils._etcd.data_guard import PATCHES
from ...module_utils._host.runtime import CONTAINERD, by_socket
from ...module_utils._kubeadm import kubelet_environment
from .._checks import common
from .._checks.common import socket_path
from .._checks.findings import Finding
from .._checks.releases import manual_route
from .._checks.takeover import DESCRIBING
from .._inventory.model import Inventory
from .._plan import control_plane
from . import component_settings
from .cluster import Cluster
from .description import addresses

_MIGRATE = "build a new cluster and migrate the workloads"
_REWRITE = "run adopt.yml --check with the list of machines and -e adopt_directory=NEW_DIRECTORY"


def of_hosts(cluster: Cluster) -> Iterator[Finding]:
    """Check that the hosts are the whole cluster and nothing else. This applies to a resumed adoption too."""
    if not cluster.control_planes:
        yield Finding("E1320", "inventory", "", "has no control plane of this cluster", "add all its hosts")
    if len({host.ca_sha256 for host in cluster.nodes.values()}) > 1:
        yield Finding("E1320", "inventory", "", "has nodes of several clusters", "remove those of other clusters")
    listed = {host.node_name for host in cluster.nodes.values()}
    if missing := [one["name"] for one in cluster.api.nodes if one["name"] not in listed]:
        fix = "add them; for a host that is lost, see docs/kubespray.md"
        yield Finding("E1320", "inventory", "", f"lacks the nodes {', '.join(missing)}", fix)
    for name, host in cluster.hosts.items() if any(one.unfinished for one in cluster.hosts.values()) else ():
        if not (host.begun or host.pending):
            yield _foreign_host(name)


def _foreign_host(name: str) -> Finding:
    return Finding("E1320", "", "", "was not set up by kubespray", "add new hosts after the adoption", name)


def of_cluster(cluster: Cluster) -> list[Finding]:
    """Check a cluster that is still unchanged. Each group of checks relies on those before it."""
    conversion = chain(_options(cluster), _etcd(cluster)) if cluster.is_kubesprays else ()
    return (
        list(_version(cluster))
        or list(_health(cluster))
        or [*_nodes(cluster), *conversion]
        or list(_differences(cluster))
    )


def _version(cluster: Cluster) -> Iterator[Finding]:
    version, oldest = versions.parse(cluster.version), versions.SUPPORTED[0]
    if version and versions.is_before(cluster.version, oldest):
        fix = "upgrade it with kubespray first" if cluster.is_kubesprays else manual_route(version)
        yield Finding("E1322", "cluster", cluster.version, f"is older than {oldest}, the oldest supported version", fix)


def _health(cluster: Cluster) -> Iterator[Finding]:
    fix = "repair the cluster first; check.yml diagnoses it"
    for name, host in cluster.hosts.items():
        if cluster.is_kubesprays and (layout.NODE if host.node_name else layout.ETCD) not in host.pending:
            yield _foreign_host(name)
        if host.cluster_error:
            yield Finding("E1321", "API server", "", f"cannot be queried: {host.cluster_error}", fix, name)
        elif host.cluster and not host.cluster.stored.cluster:
            yield Finding(
                "E1321",
                "kubeadm-config",
                "",
                "is missing",
                "restore it: kubeadm init phase upload-config kubeadm --config FILE",
            )
    if error := cluster.api.endpoint_error:
        advice = "correct it in the ConfigMap kubeadm-config; for status 401, allow anonymous requests"
        yield Finding("E1321", "controlPlaneEndpoint", "", f"is not ready: {error}", advice)
    for one in cluster.api.nodes:
        if not one["ready"]:
            yield Finding("E1321", f"node {one['name']}", "", "is NotReady", fix)
        elif cluster.is_kubesprays and one["version"] != cluster.version:
            problem = f"runs {one['version']}, but the cluster is at {cluster.version}"
            yield Finding("E1321", f"node {one['name']}", "", problem, "finish the upgrade with kubespray")
    if cluster.api.etcd and not cluster.api.etcd["agreement"]:
        yield Finding("E1321", "etcd", "", f"is unhealthy: {'; '.join(cluster.api.etcd['reasons'])}", fix)


def _options(cluster: Cluster) -> Iterator[Finding]:
    stored = cluster.api.stored.cluster
    api_port = cluster.first_control_plane.flag(paths.API_SERVER, "secure-port")
    if not stored["networking"].get("podSubnet"):
        yield Finding("E1322", "kubeadm-config", "", "has no podSubnet, as with kube-ovn", _MIGRATE)
    for client in cluster.api.etcd_clients:
        fix = "move a CNI plugin to the Kubernetes datastore; remove other clients until the adoption is finished"
        yield Finding("E1322", client, "", "uses etcd directly, with certificates that the adoption deletes", fix)
    for name, host in cluster.nodes.items():
        for subject, problem, fix in _node_problems(host, api_port):
            yield Finding("E1322", subject, "", problem, fix, name)


def _nodes(cluster: Cluster) -> Iterator[Finding]:
    for name, host in cluster.nodes.items():
        endpoint, parsed = host.runtime_endpoint, [host.kubelet_config_path]
        if socket_path(endpoint) != socket_path(by_socket(endpoint).cri_socket):
            problem = "is not the standard socket of containerd, CRI-O or Docker"
            yield Finding("E1322", "container runtime", endpoint, problem, "move it to the standard path", name)
        elif by_socket(endpoint).uses_cri_plugin and not cluster.unmanaged_runtime(host):
            parsed.append(CONTAINERD.config)
        for path in (path for path in parsed if not host.documents.get(path)):
            yield Finding("E1322", path, "", "is missing or cannot be parsed", "restore it from another node", name)
        if not (host.is_kubesprays or "kubelet" in host.packages):
            fix = "replace the binaries and the unit with the packages of the same version"
            yield Finding("E1322", "kubelet", "", "was not installed from a package", fix, name)


def _node_problems(host: Survey, api_port: str) -> Iterator[tuple[str, str, str]]:
    if f"ExecStart={layout.BINARIES}/kubelet" not in host.texts.get(layout.KUBELET_UNIT, ""):
        yield "bin_dir", f"is not {layout.BINARIES}", _MIGRATE
    if not (host.has_pki_link or host.begun):
        yield paths.PKI, f"is not a link to {layout.PKI}", "merge the two directories, and create the link"
    for path, text in host.texts.items():
        if ".service.d/" in path and text != node.MASK_TEXT and ("ExecStart=" in text or path == node.MASK):
            yield path, "overrides the service's command line", "move its settings to kubespray's variables"
        if path in KUBELET_DEFAULTS and kubelet_environment.extra_args(text):
            yield path, "has flags that the packaged kubelet would start to use", "delete the file"
    if HAPROXY_MANIFEST in host.texts:
        yield "loadbalancer_apiserver_type", "is haproxy, whose file the package uses", "change it to nginx first"
    if str(proxy.port(host.texts.get(layout.PROXY_CONFIG, ""))) not in ("0", api_port):
        yield "loadbalancer_apiserver_port", "is not the API servers' port", "unset it with kubespray first"
    if host.flag(paths.API_SERVER, "etcd-servers-overrides"):
        yield "etcd_events_cluster_enabled", "is true, but only one etcd is supported", "disable it first"
    if host.running and host.flag(paths.API_SERVER, "advertise-address") != addresses(host).split(",")[0]:
        yield "kube_apiserver_address", "is not the node IP", _MIGRATE


def _etcd(cluster: Cluster) -> Iterator[Finding]:
    members, listed = cluster.members, cluster.api.etcd["members"] if cluster.api.etcd else []
    if len(listed) == 2:
        yield Finding("E1322", "etcd", "", "has two members, so a restart would break quorum", "add a third one")
    if cluster.has_etcd_pods:
        return
    if any("docker.socket" in host.texts.get(layout.ETCD_UNIT, "") for host in members.values()):
        yield Finding("E1322", "etcd_deployment_type", "", "is neither host nor kubeadm", _MIGRATE)
        return
    if len(listed) != len(members):
        problem = f"has {len(members)} etcd hosts, but etcd has {len(listed)} members"
        yield Finding("E1320", "inventory", "", problem, "list exactly the members in the group etcd")
    if not cluster.is_stacked and members.keys() & cluster.nodes.keys():
        problem = "runs neither on exactly the control planes nor on dedicated hosts"
        yield Finding("E1322", "etcd", "", problem, "make etcd and kube_control_plane equal with kubespray first")
    kubeadm = versions.components_or_newest(versions.parse(cluster.version)).etcd
    # From 1.36 on, kubeadm writes flags that etcd 3.5 does not have.
    can_pin = cluster.etcd_pin and (
        versions.is_before(cluster.version, "1.36") or not cluster.etcd_pin.startswith("3.5.")
    )
    if cluster.is_stacked and not can_pin and cluster.etcd_version.split(".")[:2] != kubeadm.split(".")[:2]:
        problem = f"cannot be run by this kubeadm, which comes with {kubeadm}"
        yield Finding("E1322", "etcd_version", cluster.etcd_version, problem, "upgrade with kubespray first")
    peer_urls = [member["peer_urls"] for member in listed]
    for name, host in members.items():
        if [etcd_peer_url(addresses(host).split(",")[0])] not in peer_urls:
            yield Finding("E1322", "etcd member", "", "has a peer URL that is not its node IP", _MIGRATE, name)
        if cluster.is_stacked and host.etcd_flags.get("data-dir", "").rstrip("/") != paths.ETCD_DATA:
            fix = "mount its disk there, and change the variable with kubespray first"
            yield Finding("E1322", "etcd_data_dir", "", f"is not {paths.ETCD_DATA}", fix, name)
        if not host.has_etcd_ca_key:
            yield Finding("E1322", layout.ETCD_CA_KEY, "", "is missing", "copy it from another member", name)


def _differences(cluster: Cluster) -> Iterator[Finding]:
    """All control planes get the same settings, and so do all etcd members. None may lose its own silently."""
    stored, version = cluster.api.stored, cluster.etcd_version
    servers, members = cluster.control_planes.items(), cluster.members.items()
    yield from _unequal({name: {**component_settings.control_plane(one, stored), **one.files} for name, one in servers})
    yield from _unequal({name: component_settings.etcd(one, version, cluster.is_stacked) for name, one in members})
    yield from _unequal(
        {name: component_settings.etcd_pod(one, stored) for name, one in servers if cluster.has_etcd_pods}
    )


def _unequal(settings: Mapping[str, Mapping[str, object]]) -> Iterator[Finding]:
    (first, expected), *others = settings.items() or [("", {})]
    for name, own in others:
        for key in (key for key in {**expected, **own} if _unordered(own.get(key)) != _unordered(expected.get(key))):
            fix = f"make {paths.MANIFESTS}, their files and etcd's settings agree on these hosts"
            flags = sorted({flag for flag, _value in set(_flags(own.get(key))) ^ set(_flags(expected.get(key)))})
            if listen := [flag for flag in flags if re.search("bind-address|listen-", flag)]:
                fix = f"use 0.0.0.0 in {', '.join(listen)}, or repeat each host's value in a kubeadm patch in {PATCHES}"
            problem = f"would differ from that of {first}" + (f" in {', '.join(flags)}" if flags else "")
            yield Finding("E1323", key, "", problem, fix, name)


def _flags(value: object) -> Iterator[tuple[str, str]]:
    """The flags in the extraArgs anywhere in a variable."""
    yield from ((f"--{name}", text) for name, text in common.flags(value))
    for item in value.values() if isinstance(value, dict) else ():
        yield from _flags(item)


def _unordered(value: object) -> object:
    """Sort flags and volumes by name. Repetitions of a flag keep their order."""
    if isinstance(value, list):
        return sorted(value, key=lambda item: str(item.get("name") if isinstance(item, dict) else item))
    return {key: _unordered(item) for key, item in value.items()} if isinstance(value, dict) else value


def of_inventory(actual: Inventory, described: Inventory, allowed: Collection[str]) -> Iterator[Finding]:
    """Check that the inventory still describes the cluster. Either may have changed since it was written."""
    for group in ("control_planes", "etcd_hosts"):
        if set(getattr(actual, group)) != set(getattr(described, group)):
            yield Finding("E1324", "groups", "", "do not match the roles of the hosts", _REWRITE)
    for name in (*DESCRIBING, *(["kube_etcd_version"] if described.etcd_hosts else [])):
        for host in () if name in allowed else described.holders(name):
            if _value(actual, name, host) != _value(described, name, host):
                fix = f"{_REWRITE}, or list the variable in adopt_allow_changes"
                problem = "differs from what the cluster runs with"
                yield Finding("E1324", name, "", problem, fix, host, actual.origin(name, host))


def _value(inventory: Inventory, name: str, host: str) -> object:
    if name == control_plane.VARIABLE:
        return {file["path"]: file["content"] for file in control_plane.files(inventory)}
    return inventory.value(name, host)
