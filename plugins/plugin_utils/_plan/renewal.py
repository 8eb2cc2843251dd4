# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans certificate renewals: the timer, and those that cluster.yml does itself."""

from collections.abc import Mapping

from ...module_utils._core import paths
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._lifecycle import renewal_timer
from ...module_utils._lifecycle.renewal import ALGORITHM, VALIDITY, lifetime
from ...module_utils._pki import certificates
from .._inventory.model import Inventory
from . import timers
from .model import Renewal


def settings(inventory: Inventory, stored: Mapping[str, object]) -> Renewal:
    """`stored` is the cluster's ClusterConfiguration. The defaults are spelled as kubeadm stores them."""
    desired = inventory.mapping("kube_cluster_configuration")
    return {
        "schedule": inventory.text("kube_renew_schedule"),
        "days": inventory.number("kube_renew_days"),
        "validity": str(desired.get(VALIDITY) or stored.get(VALIDITY) or "8760h0m0s"),
        "algorithm": str(desired.get(ALGORITHM) or stored.get(ALGORITHM) or "RSA-2048"),
    }


def timer_differs(inventory: Inventory, host: str, facts: HostFacts | None, desired: Renewal) -> bool:
    # restore.yml tolerates invalid values and treats them as unset. That must not cause the timer to be removed.
    is_invalid = inventory.invalid & {"kube_renew_schedule", "kube_renew_days"}
    if facts is None or is_invalid or not (inventory.is_control_plane(host) or host in inventory.etcd_hosts):
        return False
    return timers.differs(facts, paths.RENEWAL_UNIT, renewal_timer.build(**desired) if desired["schedule"] else None)


def due_hosts(inventory: Inventory, facts: Mapping[str, HostFacts], desired: Renewal) -> list[str]:
    """The control planes that cluster.yml renews. That restarts them, so the others must be available."""
    is_other_operation = inventory.is_for_restore or inventory.deferred.get("operation") == "adopt"
    if is_other_operation or not facts.keys() >= set(inventory.control_planes):
        return []
    window = certificates.renewal_days(desired["days"], lifetime(desired["validity"])) * certificates.DAY
    remaining = {
        host: facts[host].next_expiry - facts[host].epoch
        for host in inventory.control_planes
        if facts[host].state == COMPLETE and facts[host].next_expiry
    }
    expired = [host for host, seconds in remaining.items() if seconds <= 0]
    return expired or [host for host, seconds in remaining.items() if seconds < window]
