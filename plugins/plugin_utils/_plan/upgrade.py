# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What upgrade.yml does: an upgrade, a step of a trial, or a downgrade. The checks decide whether it may."""

from dataclasses import asdict
from enum import Enum

from ...module_utils._core import versions
from ...module_utils._kubeadm.trial import FLAG
from .._inventory.model import Inventory
from . import state, unmanaged
from .model import Upgrade
from .state import Facts

TRIAL_VARIABLE = "kube_upgrade_trial"
CONFIRMATION = "kube_confirm_upgrade"


class Action(Enum):
    UPGRADE = "upgrade"
    TRIAL = "trial"
    ROLLBACK = "rollback"
    COMMIT = "commit"
    DOWNGRADE = "downgrade"


def is_confirmed(inventory: Inventory) -> bool:
    return inventory.text(CONFIRMATION) == inventory.text("kube_cluster_name")


def action(inventory: Inventory, facts: Facts) -> Action:
    """What the variables ask for. kube_upgrade_trial may stay in the inventory, so the confirmation overrides it."""
    desired, wants_trial = versions.parse(inventory.text("kube_version")), inventory.flag(TRIAL_VARIABLE)
    if trial := state.trial(inventory, facts):
        if trial.committed:
            return Action.COMMIT
        if desired and desired.line == trial.emulated:
            return Action.ROLLBACK
        return Action.TRIAL if wants_trial and not is_confirmed(inventory) else Action.COMMIT
    if is_confirmed(inventory) and can_downgrade(inventory, facts):
        return Action.DOWNGRADE
    current = state.version(inventory, facts)
    return Action.TRIAL if wants_trial and desired and current and desired > current else Action.UPGRADE


def can_downgrade(inventory: Inventory, facts: Facts) -> bool:
    """Whether any part of the cluster is newer than kube_version, but only by patch releases."""
    desired, current = versions.parse(inventory.text("kube_version")), state.version(inventory, facts)
    if desired is None or current is None or state.trial(inventory, facts):
        return False
    newest = max([current, *state.installed_versions(inventory, facts)])
    lines = {one.line for one in (newest, current, *state.kubelet_versions(inventory, facts).values())}
    return newest > desired and lines == {desired.line}


def pending_hosts(inventory: Inventory, facts: Facts, step: Action) -> list[str]:
    """The control planes that a trial or a rollback has yet to change: broken ones first, then interrupted ones."""
    records = state.trial_records(inventory, facts)
    interrupted = {host for host, one in records.items() if one and not one.applied}
    if step == Action.TRIAL:
        version = inventory.text("kube_version")
        hosts = [host for host, one in records.items() if not (one and one.applied and one.version == version)]
    else:
        # A host whose trial files were deleted is recognized only while another one has a record, so it goes early.
        flags = {f"--{FLAG}={one.emulated}" for one in records.values() if one}
        unrecorded = {host: facts[host].running_config.components for host, one in records.items() if not one}
        emulating = [host for host, found in unrecorded.items() if any(map(flags.intersection, found.values()))]
        interrupted.update(emulating)
        hosts = [*emulating, *(host for host, one in records.items() if one)] if step == Action.ROLLBACK else []
    last = unmanaged.holders(inventory, facts)
    return sorted(hosts, key=lambda host: (facts[host].api_ready, host not in interrupted, host in last))


def starts_minor(inventory: Inventory, facts: Facts) -> bool:
    """Whether kube_version is a later minor version, to which no upgrade has begun."""
    desired = versions.parse(inventory.text("kube_version"))
    begun = state.upgrade_target(inventory, facts) or state.version(inventory, facts)
    return bool(desired and begun and desired.minor > begun.minor)


def plan(inventory: Inventory, facts: Facts, step: Action = Action.UPGRADE) -> Upgrade:
    trial, version = state.trial(inventory, facts), str(versions.parse(inventory.text("kube_version")))
    only_warns = step == Action.TRIAL or inventory.flag("kube_allow_removed_apis")
    return {
        "action": step.value,
        "current": trial.previous if trial else str(state.version(inventory, facts) or ""),
        "trial": asdict(trial) if trial else {},
        "refuses_removed_apis": not only_warns and starts_minor(inventory, facts),
        "hosts": pending_hosts(inventory, facts, step),
        "interrupted": [one for one in inventory.control_planes if one in facts and facts[one].upgrading_to == version],
    }
