# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plans the certificate renewal timer."""

from ...module_utils._core import paths
from ...module_utils._facts.model import HostFacts
from ...module_utils._lifecycle import renewal_timer
from .._inventory.model import Inventory
from . import timers
from .model import Renewal


def settings(inventory: Inventory) -> Renewal:
    configuration = inventory.mapping("kube_cluster_configuration")
    return {
        "schedule": inventory.text("kube_renew_schedule"),
        "days": inventory.number("kube_renew_days"),
        "validity": str(configuration.get("certificateValidityPeriod") or ""),
        "algorithm": str(configuration.get("encryptionAlgorithm") or ""),
    }


def timer_differs(inventory: Inventory, host: str, facts: HostFacts | None) -> bool:
    # restore.yml tolerates invalid values and treats them as unset. That must not cause the timer to be removed.
    is_invalid = inventory.invalid & {"kube_renew_schedule", "kube_renew_days"}
    if facts is None or is_invalid or not inventory.is_control_plane(host):
        return False
    desired = settings(inventory)
    return timers.differs(facts, paths.RENEWAL_UNIT, renewal_timer.build(**desired) if desired["schedule"] else None)
