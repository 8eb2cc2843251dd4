# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The address that Calico uses between nodes."""

from __future__ import annotations

from ..facts.model import HostFacts
from ..inventory.model import Inventory

NODE_ADDRESS = "kubernetes-internal-ip"


def autodetection(inventory: Inventory, first: HostFacts | None) -> str:
    """Calico's IP_AUTODETECTION_METHOD, "" for Calico's default. `first` is the first control plane.

    That default takes the last interface, which may be a storage network or a VPN. But a running Calico keeps its
    method, because a change may move its traffic to another network.
    """
    current = first.pod_network.autodetection if first and first.pod_network.calico else NODE_ADDRESS
    return inventory.text("kube_calico_ip_autodetection") or current
