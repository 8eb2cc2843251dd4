# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects how Calico detects the IP address for traffic between nodes."""

from ...module_utils._facts.model import HostFacts
from .._inventory.model import Inventory

NODE_ADDRESS = "kubernetes-internal-ip"
DEFAULT_METHOD = "first-found"


def autodetection(inventory: Inventory, first_cp: HostFacts | None) -> str:
    """Calico's IP_AUTODETECTION_METHOD, "" for Calico's default.

    New clusters use the node IP, because Calico's default may pick a storage or VPN interface. An installed Calico
    keeps its current method, because a change could move pod traffic to another network.
    """
    default_method = first_cp.pod_network.autodetection if first_cp and first_cp.pod_network.calico else NODE_ADDRESS
    return inventory.text("kube_calico_ip_autodetection") or default_method


def ipv6_autodetection(ipv4_method: str) -> str:
    """The IP6_AUTODETECTION_METHOD that the network role sets next to this IP_AUTODETECTION_METHOD."""
    return NODE_ADDRESS if ipv4_method.startswith(("cidr=", "can-reach=")) else ipv4_method or DEFAULT_METHOD
