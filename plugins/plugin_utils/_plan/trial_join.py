# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How a control plane joins a cluster that is in an upgrade trial."""

from dataclasses import asdict

from ...module_utils._kubeadm.trial import images
from .._inventory.model import Inventory
from . import state
from .images import repository
from .model import TrialJoin


def options(inventory: Inventory, facts: state.Facts) -> TrialJoin:
    """The option `trial` of kubeadm_join.

    It is empty while a trial is being started, rolled back or committed. The new binaries may be why that stopped, so
    the host joins with the cluster's version, and the next upgrade.yml includes it.
    """
    trial = state.trial(inventory, facts)
    if trial is None or trial.committed or not trial.applied:
        return {}
    return {"record": asdict(trial), "images": images(repository(inventory), trial.version)}
