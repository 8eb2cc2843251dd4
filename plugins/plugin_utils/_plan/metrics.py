# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings with which kube_metrics moves the components' metrics from loopback to all addresses."""

from ...module_utils._core.addresses import ETCD_METRICS_PORT, join_host_port
from ...module_utils._kubeadm.drift import ETCD
from .._inventory.cis import CONTROLLER_MANAGER, SCHEDULER
from .._inventory.model import Inventory

VARIABLE = "kube_metrics"
PROXY_PORT = 10249
# All hosts share one configuration, and probes need loopback. Go listens on both IP families for this address.
_ANY = "0.0.0.0"  # noqa: S104 - the purpose of kube_metrics
_FLAGS = {
    CONTROLLER_MANAGER: {"bind-address": _ANY},
    SCHEDULER: {"bind-address": _ANY},
    ETCD: {"listen-metrics-urls": f"http://{_ANY}:{ETCD_METRICS_PORT}"},
}


def flags(inventory: Inventory, component: str) -> dict[str, str]:
    return dict(_FLAGS.get(component, {})) if inventory.flag(VARIABLE) else {}


def proxy_config(inventory: Inventory) -> dict[str, str]:
    """kube-proxy expects an address of the cluster's primary IP family."""
    is_ipv6 = any(network.version == 6 for network in inventory.pod_networks()[:1])
    address = join_host_port("::" if is_ipv6 else _ANY, PROXY_PORT)
    return {"metricsBindAddress": address} if inventory.flag(VARIABLE) else {}
