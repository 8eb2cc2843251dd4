# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the kubeadm configuration from the inventory."""

from collections.abc import Mapping, Sequence

from ...module_utils._core import paths
from ...module_utils._etcd import data_guard
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import Document, NodeSettings, Settings, cluster_documents, kubeadm_documents
from .._inventory.model import Inventory
from . import addons, bootstrap, container_runtime, control_plane, etcd_settings, metrics, stacked_etcd

#: The cluster-wide settings that are read directly from the variable `kube_<setting>`.
SETTINGS = tuple(
    name
    for name in Settings._fields
    if name not in ("kubelet_extra_args", "endpoint", "api_server_sans", "external_etcd", "additions", "etcd_flags")
)


def settings(
    inventory: Inventory,
    endpoint: str = "",
    sans: Sequence[str] = (),
    etcd: Sequence[str] = (),
    has_encryption_key: bool = False,
    stored: Mapping[str, object] | None = None,
) -> dict[str, object]:
    """The cluster-wide `Settings`, with the API server's `sans` and the URLs of external `etcd`.

    The `stored` ClusterConfiguration keeps its image repository unless the inventory names one.
    """
    kept = None if inventory.deciding_host("kube_image_repository") else (stored or {}).get(drift.IMAGE_REPOSITORY)
    return {
        **{name: inventory.value(f"kube_{name}") for name in SETTINGS},
        **({"image_repository": kept} if kept else {}),
        "cluster_configuration": stacked_etcd.cluster_configuration(inventory, is_new=not stored),
        "kubelet_config": {**addons.kubelet_settings(inventory), **inventory.mapping("kube_kubelet_config")},
        "additions": {
            drift.COMPONENTS[name][0]: control_plane.additions(inventory, name, has_encryption_key)
            for name in paths.COMPONENTS
        },
        "proxy_config": {**metrics.proxy_config(inventory), **inventory.mapping("kube_proxy_config")},
        "etcd_flags": {} if inventory.etcd_hosts else etcd_settings.stacked_flags(inventory),
        "endpoint": endpoint,
        "api_server_sans": list(sans),
        "external_etcd": {"endpoints": list(etcd)} if etcd else None,
    }


def existing_cluster_documents(shared_settings: Mapping[str, object]) -> list[Document]:
    """The configuration of an existing cluster, in which etcd members join and never bootstrap a new cluster."""
    return data_guard.for_existing_cluster(cluster_documents(shared_settings))


def host_documents(
    inventory: Inventory, shared_settings: Mapping[str, object], host: str, addresses: Sequence[str], command: str
) -> list[Document]:
    """One host's kubeadm configuration. `command` is "init" or "join"."""
    node: NodeSettings = {
        "name": inventory.node_name(host),
        "ip": addresses[0] if addresses else "",
        "ips": list(addresses),
        "cri_socket": container_runtime.desired(inventory, host).cri_socket,
        "control_plane": inventory.is_control_plane(host),
        "taints": [] if inventory.is_control_plane(host) and inventory.takes_pods(host) else None,
    }
    per_host = {
        "node": node,
        "kubelet_extra_args": bootstrap.kubelet_args(inventory, host),
        "timeouts": inventory.mapping("kube_timeouts"),
    }
    return kubeadm_documents({**shared_settings, **per_host}, command)
