# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An upgrade trial in the report of check.yml. It may last for weeks, so only an interrupted step is a fault."""

from collections.abc import Iterator
from dataclasses import asdict

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.trial import Trial
from .._inventory.model import Inventory
from .._plan import state
from .machines import DAY
from .model import WARNING, Cluster, Fault


def of(cluster: Cluster) -> Trial | None:
    facts = {
        host: HostFacts(state=one.kubeadm.state, trial=one.trial)
        for host, one in cluster.facts_of(cluster.control_planes)
        if one.kubeadm
    }
    return state.trial(Inventory({"kube_control_plane": cluster.control_planes}, {}), facts)


def record(cluster: Cluster) -> dict[str, object]:
    return asdict(trial) if (trial := of(cluster)) else {}


def note(cluster: Cluster) -> str:
    """The versions and the age of the trial, and how to end it. Empty unless it can be rolled back."""
    trial = of(cluster)
    if trial is None or trial.committed:
        return ""
    seconds = max(0.0, cluster.now - trial.started)
    age = f"{seconds / DAY:.0f} days" if seconds >= 2 * DAY else f"{seconds / 3600:.1f} hours"
    name = cluster.inventory.text("kube_cluster_name") if cluster.inventory else "CLUSTER"
    return (
        f"Upgrade trial: {trial.version} has been emulating {trial.emulated} for {age}. "
        f"To roll back, run upgrade.yml with kube_version {trial.previous or 'as before the trial'}; "
        f"to commit, with {trial.version} and -e kube_confirm_upgrade={name}."
    )


def interrupted(cluster: Cluster) -> Iterator[Fault]:
    trial = of(cluster)
    if trial and trial.committed:
        message = f"the trial of {trial.version} is committed, but the upgrade is unfinished"
        yield Fault(message, state=WARNING, fix=f"run upgrade.yml with kube_version {trial.version}", harmless=True)
    elif trial and not trial.applied:
        message = f"the trial of {trial.version} covers only part of the control plane"
        fix = "run upgrade.yml -e kube_upgrade_trial=true to resume it, or roll it back"
        yield Fault(message, state=WARNING, fix=fix, harmless=True)
