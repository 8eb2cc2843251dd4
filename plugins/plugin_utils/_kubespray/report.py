# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells the user what the adoption changes on each host, and what it leaves to them."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._adoption import layout
from ...module_utils._adoption.survey import Survey
from ...module_utils._core import log_lines, paths
from ...module_utils._host.runtime import CONTAINERD
from ...module_utils._kubeadm import control_plane_files
from . import component_settings, node_settings
from .cluster import Cluster


def changes(cluster: Cluster) -> list[str]:
    """One line for each kind of change, with the hosts that still need it."""
    groups = cluster.groups()
    stacked = [name for name in groups["etcd"] if name in cluster.control_planes]
    steps = {
        "packages replace the binaries; containerd and the kubelet restart, and pods keep running": [
            *groups["one_by_one"],
            *groups["in_batches"],
        ],
        "etcd restarts as a static pod, on the same data": stacked,
        "etcd restarts with a new unit and certificates, on the same data": [] if stacked else groups["etcd"],
        "the API server, controller manager and scheduler restart": groups["control_planes"],
        "kubeconfigs and kube-proxy move to the inventory's API endpoint": list(cluster.nodes),
        "nginx-proxy is removed": groups["proxy"],
        "kubespray's etcd certificates, scripts and timer are deleted": groups["hosts"],
    }
    return [f"{', '.join(hosts)}: {step}" for step, hosts in steps.items() if hosts]


def notes(cluster: Cluster) -> list[str]:
    """What stays kubespray's, and what the inventory cannot express."""
    workloads = ", ".join(name for name in cluster.api.workloads if name != "kube-proxy")
    metrics = sorted(set(map(component_settings.widened_metrics_url, cluster.members.values())) - {""})
    return [
        *([f"These stay as they are, and you upgrade them (docs/kubespray.md): {workloads}"] if workloads else []),
        *dict.fromkeys(map(log_lines.printable, _not_on_new_nodes(cluster))),
        *(f"etcd will serve metrics on all addresses ({url}); see kube_etcd_config" for url in metrics),
        "kubespray issued etcd keys for 100 years. After the adoption, run rotate.yml -e kube_rotate=etcd-ca",
    ]


def _not_on_new_nodes(cluster: Cluster) -> Iterator[str]:
    for host in cluster.nodes.values():
        if layout.NODE not in host.pending:
            continue
        if names := [name for name, urls in node_settings.mirrors(host).items() if not urls]:
            yield f"New nodes need kube_registry_mirrors or kube_registries for {', '.join(names)}"
        if f"{layout.CONTAINERD_UNIT}.d/http-proxy.conf" in host.texts:
            yield "containerd uses an HTTP proxy. Set kube_http_proxy and kube_no_proxy"
        if layout.drop_in(host.texts.get(layout.KUBELET_UNIT, "")):
            yield f"New nodes need a copy of {layout.drop_in_path(layout.KUBELET_UNIT)} from an adopted one"
        if "IPAddressAllow" in host.texts.get(layout.KUBELET_UNIT, ""):
            yield "Before you add a control plane, add its address to IPAddressAllow in that file on all nodes"
        if "registry.configs" in host.texts.get(CONTAINERD.config, ""):
            yield "kube_containerd_config may contain registry passwords. Encrypt its file with ansible-vault"
        for path in _unmanaged_files(host):
            yield f"{path} is in neither the inventory nor backups. Keep a copy for new and reinstalled hosts"


def _unmanaged_files(host: Survey) -> list[str]:
    settings = host.running.components.values() if host.running else ()
    named = [path for one in settings for path in control_plane_files.files_by_flag(one).values()]
    outside = [path for path in named if not path.startswith((paths.KUBERNETES, layout.ETCD_PKI))]
    return [path for path in (*host.own_files, *outside) if path != layout.PROXY_MANIFEST]
