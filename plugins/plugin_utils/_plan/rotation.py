# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans how hosts join during a key rotation."""

from __future__ import annotations

from collections.abc import Mapping

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory


def unjoined(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The etcd hosts and nodes that cluster.yml would join."""
    data = {host: facts[host].etcd_data for host in inventory.etcd_hosts if host in facts}
    return [
        *(host for host, one in data.items() if one and not one["has_data"]),
        *(host for host in inventory.nodes if host in facts and facts[host].state != COMPLETE),
    ]
