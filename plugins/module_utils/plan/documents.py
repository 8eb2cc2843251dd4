# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kubeadm's documents for init, join and changes, made from the inventory; pure."""

from __future__ import annotations

from collections.abc import Sequence

from ..core.module import Json
from ..etcd import lost_data
from ..inventory import role_variables
from ..inventory.model import Inventory
from ..kubeadm.documents import cluster_documents, kubeadm_documents
from . import addons

#: Settings of the documents. The variable of each has `kube_` in front.
SETTINGS = (
    "version",
    "cluster_name",
    "pod_subnet",
    "service_subnet",
    "dns_domain",
    "node_cidr_mask",
    "node_cidr_mask_ipv6",
    "api_port",
    "image_repository",
    "apiserver_extra_args",
    "controller_manager_extra_args",
    "scheduler_extra_args",
    "leader_election",
    "kubelet_config",
    "proxy_mode",
    "proxy_config",
    "cluster_configuration",
    "timeouts",
)


def settings(inventory: Inventory, endpoint: str = "", sans: Sequence[str] = (), etcd: Sequence[str] = ()) -> Json:
    """The settings that all hosts share. `sans`: names for API servers' certificates; `etcd`: URLs of external etcd."""
    return {
        **{name: inventory.value(f"kube_{name}") for name in SETTINGS},
        "kubelet_config": {**addons.kubelet_settings(inventory), **inventory.mapping("kube_kubelet_config")},
        "endpoint": endpoint,
        "api_server_sans": list(sans),
        "external_etcd": {"endpoints": list(etcd)} if etcd else None,
    }


def of_living_cluster(shared: Json) -> list[Json]:
    """The documents of an existing cluster: etcd members join it and never form a new one."""
    return lost_data.of_living_cluster(cluster_documents(shared))


def of_host(inventory: Inventory, shared: Json, host: str, addresses: Sequence[str], kind: str) -> list[Json]:
    """The documents of one host, for `kubeadm init` or `kubeadm join` (`kind`)."""
    node = {
        "name": inventory.node_name(host),
        "ip": addresses[0] if addresses else "",
        "ips": list(addresses),
        "control_plane": inventory.is_control_plane(host),
        "taints": [] if inventory.is_control_plane(host) and inventory.takes_pods(host) else None,
    }
    own = {
        "node": node,
        "kubelet_extra_args": inventory.records("kube_kubelet_extra_args", host),
        "timeouts": role_variables.timeouts(inventory, host),
    }
    return kubeadm_documents({**shared, **own}, kind)
