# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells the user what the cluster is, what is urgent, what the adoption changes, and what it leaves to them."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import date

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import Survey
from ...module_utils._core import log_lines, paths, versions
from ...module_utils._etcd.data_guard import PATCHES
from ...module_utils._host.runtime import by_socket
from ...module_utils._kubeadm import control_plane_files, defaults, drift
from . import component_settings, node_settings, runtime_settings
from .cluster import Cluster
from .description import api_endpoint, defaults_left_off

_URGENT_DAYS, _LISTED = 60, 6
_CHANGES = "The adoption changes"


def overview(cluster: Cluster, today: date) -> list[str]:
    sections = {
        "Cluster": list(_summary(cluster)),
        "Urgent": list(_urgent(cluster, today)),
        _CHANGES: changes(cluster),
        "Stays yours": notes(cluster),
        "After the adoption, delete these lines from group_vars/all/cluster.yml, and run cluster.yml": [
            f"{name}: {json.dumps(value)} (then {benefit})"
            for name, (value, benefit) in defaults_left_off(cluster).items()
        ],
    }
    return _with_headings(sections)


def announcement(cluster: Cluster) -> list[str]:
    """What the adoption prints before it starts."""
    return _with_headings({_CHANGES: changes(cluster)})


def _with_headings(sections: Mapping[str, list[str]]) -> list[str]:
    return [
        line
        for title, lines in sections.items()
        if lines
        for line in (title, *(f"  {log_lines.printable(one)}" for one in lines))
    ]


def _list(names: Iterable[str]) -> str:
    names = list(names)
    return ", ".join(names[:_LISTED]) + (f" and {len(names) - _LISTED} more" if len(names) > _LISTED else "")


def _summary(cluster: Cluster) -> Iterator[str]:
    tool = "kubespray" if cluster.is_kubesprays else "kubeadm"
    name = cluster.api.stored.cluster["clusterName"]
    yield f"{name}: Kubernetes {cluster.version} from {tool}, at {api_endpoint(cluster)}"
    workers = _list(name for name in cluster.nodes if name not in cluster.control_planes)
    yield f"Control planes: {_list(cluster.control_planes)}. Workers: {workers or 'none'}"
    proxy = "" if "kube-proxy" in cluster.api.workloads else "; no kube-proxy"
    yield f"{'Stacked' if cluster.is_stacked else 'External'} etcd {cluster.etcd_version}{proxy}"


def _urgent(cluster: Cluster, today: date) -> Iterator[str]:
    days = min((host.days_valid for host in cluster.hosts.values() if host.days_valid is not None), default=None)
    if days is not None and days < _URGENT_DAYS:
        when = "has expired" if days < 0 else f"expires in {days} days"
        yield f"A certificate {when}: run renew_certs.yml with the new inventory"
    line, etcd = cluster.version.rpartition(".")[0], versions.parse(cluster.etcd_version)
    if line in versions.RELEASES and (end := versions.RELEASES[line].end_of_life) < today:
        yield f"Kubernetes {line} reached end of life on {end}: upgrade after the adoption (docs/outdated.md)"
    if etcd and etcd < versions.ETCD_SECURITY_FLOORS.get(etcd.line, etcd):
        yield f"etcd {etcd} has vulnerabilities that {versions.ETCD_SECURITY_FLOORS[etcd.line]} fixes"
    if etcd and etcd.line == "3.5" and versions.below_etcd_floor(etcd, "3.6"):
        floor = versions.ETCD_UPGRADE_FLOORS["3.6"]
        step = f"upgrade.yml installs {floor} first" if cluster.is_stacked else f"install {floor} first"
        yield f"etcd {etcd} can lose quorum in a direct upgrade to 3.6: {step}"
    yield from _outdated_containerd(cluster)
    if cluster.api.etcd and len(cluster.api.etcd["members"]) == 2:
        yield "etcd has two members, so the loss of either stops the cluster: add a third"


def _outdated_containerd(cluster: Cluster) -> Iterator[str]:
    if (current := versions.parse(cluster.version)) is None:
        return
    target = current._replace(minor=current.minor + 1)
    hosts = [
        name
        for name, host in cluster.nodes.items()
        if by_socket(host.runtime_endpoint).is_installable
        and (runtime := cluster.unmanaged_runtime(host))
        and runtime.version
        and not versions.containerd_accepted(target, runtime.version)
    ]
    if hosts:
        yield f"{_list(hosts)}: containerd is too old for Kubernetes {target.line} (docs/containerd.md)"


def changes(cluster: Cluster) -> list[str]:
    """One line for each kind of change, with the hosts that still need it."""
    groups, servers = cluster.groups(), list(cluster.control_planes)
    nodes = [*groups["one_by_one"], *groups["in_batches"]] if cluster.is_kubesprays else list(cluster.nodes)
    steps = {
        "containerd restarts, and pods keep running": [
            name for name in nodes if not cluster.unmanaged_runtime(cluster.hosts[name])
        ]
    }
    if cluster.is_kubesprays:
        stacked = (
            groups["control_planes"] if cluster.has_etcd_pods else [one for one in groups["etcd"] if one in servers]
        )
        steps |= {
            "packages replace the binaries, and the kubelet restarts": nodes,
            "etcd restarts as a static pod, on the same data": stacked,
            "etcd restarts with a new unit and certificates, on the same data": [] if stacked else groups["etcd"],
            "the API server, controller manager and scheduler restart": groups["control_planes"],
            "kubeconfigs and kube-proxy move to the inventory's API endpoint": list(cluster.nodes),
            "nginx-proxy is removed": groups["proxy"],
            "kubespray's etcd certificates, scripts and timer are deleted": groups["hosts"],
        }
    else:
        steps |= {
            "Kubernetes packages are held; the kubelet may restart": nodes,
            "etcd and the API server restart, one host at a time": servers if cluster.is_stacked else [],
            "kube-proxy restarts, with its mode set explicitly": nodes
            if cluster.api.stored.proxy.get("mode") == ""
            else [],
            "the API is down for up to a minute": servers if cluster.is_stacked and len(servers) == 1 else [],
        }
        if unused := _unused_kubelet_settings(cluster):
            steps[f"loses {', '.join(unused)}, which not all kubelets run with"] = [f"ConfigMap {drift.KUBELET_MAP}"]
    return [f"{_list(hosts)}: {step}" for step, hosts in steps.items() if hosts]


def _unused_kubelet_settings(cluster: Cluster) -> list[str]:
    """The stored settings that the next kubeadm upgrade would have applied to some node."""
    running = [dict(drift.leaves(host.documents.get(host.kubelet_config_path, {}))) for host in cluster.nodes.values()]
    return [
        f"{path}: {json.dumps(value)}"
        for path, value in drift.leaves(cluster.api.stored.kubelet)
        if not (path in drift.HOST_SPECIFIC or drift.is_unset(value))
        if not all(drift.equivalent(defaults.value_of(one, path), value) for one in running)
    ]


def notes(cluster: Cluster) -> list[str]:
    """What stays the user's, and what the inventory cannot express."""
    return list(dict.fromkeys(map(log_lines.printable, (*_unmanaged(cluster), *_not_on_new_nodes(cluster)))))


def _unmanaged(cluster: Cluster) -> Iterator[str]:
    managed = ("kube-proxy",) if cluster.is_kubesprays else ("kube-proxy", "coredns")
    if workloads := [name for name in dict.fromkeys((*cluster.api.cni, *cluster.api.workloads)) if name not in managed]:
        yield f"{', '.join(workloads)}: not upgraded by the playbooks"
    runtimes = {name: cluster.unmanaged_runtime(host) for name, host in cluster.nodes.items()}
    for runtime in filter(None, dict.fromkeys(runtimes.values())):
        yield f"{_list(name for name in runtimes if runtimes[name] == runtime)}: {runtime} (docs/containerd.md)"
    if others := [name for name, host in cluster.hosts.items() if not (host.node_name or host.is_kubesprays)]:
        yield f"{_list(others)}: no node, so not in the new inventory"
    if not (cluster.is_stacked or cluster.is_kubesprays):
        yield "External etcd: you back it up, upgrade it and renew its certificates"
    if not cluster.api.stored.cluster.get("networking", {}).get("podSubnet"):
        yield "The CNI plugin assigns pod addresses. For firewalls and proxies, set kube_pod_subnet after the adoption"
    for path in dict.fromkeys(host.kubelet_config_path for host in cluster.nodes.values() if not host.is_kubesprays):
        if path != paths.KUBELET_CONFIG:
            yield f"Kubelets read {path}. After the adoption, remove that --config, or the inventory has no effect"
    for url in sorted(set(map(component_settings.widened_metrics_url, cluster.members.values())) - {""}):
        yield f"etcd will serve metrics on all addresses ({url}); see kube_etcd_config"
    if cluster.is_kubesprays:
        yield "After the adoption, do not run kubespray. Replace its etcd keys: rotate.yml -e kube_rotate=etcd-ca"


def _not_on_new_nodes(cluster: Cluster) -> Iterator[str]:
    for host in cluster.nodes.values():
        if cluster.is_kubesprays and layout.NODE not in host.pending:
            continue
        if names := [name for name, urls in runtime_settings.mirrors(host).items() if not urls]:
            yield f"New nodes need kube_registry_mirrors or kube_registries for {', '.join(names)}"
        if names := runtime_settings.registries_with_tls(host):
            yield f"containerd 2 ignores the tls table of {', '.join(names)}. Set kube_registries"
        if names := node_settings.local_flags(host):
            yield f"These kubelet flags are not in the inventory, so new nodes lack them: {', '.join(names)}"
        if f"{layout.CONTAINERD_UNIT}.d/http-proxy.conf" in host.texts:
            yield "containerd uses an HTTP proxy. Set kube_http_proxy and kube_no_proxy"
        if layout.drop_in(host.texts.get(layout.KUBELET_UNIT, "")):
            yield f"New nodes need a copy of {layout.drop_in_path(layout.KUBELET_UNIT)} from an adopted one"
        if "IPAddressAllow" in host.texts.get(layout.KUBELET_UNIT, ""):
            yield "Before you add a control plane, add its address to IPAddressAllow in that file on all nodes"
        if re.search(r"'(auths?|headers)':|://[^/']*@", str(runtime_settings.host_variables(host))):
            yield "The new inventory contains registry credentials. Encrypt its files with ansible-vault"
        for path in _unmanaged_files(host):
            if host.running and not path.startswith(PATCHES):
                yield f"{path}: kept in repairs and backups, and copied to new control plane nodes"
            else:
                yield f"{path} is not in the inventory. Keep a copy for new and reinstalled hosts"


def _unmanaged_files(host: Survey) -> list[str]:
    settings = host.running.components.values() if host.running else ()
    named = [path for one in settings for path in control_plane_files.files_by_flag(one).values()]
    outside = [path for path in named if not path.startswith((paths.KUBERNETES, layout.ETCD_PKI))]
    outside += sorted(host.files.keys() - component_settings.file_paths(host).keys())
    return [path for path in (*host.own_files, *outside) if path != layout.PROXY_MANIFEST]
