# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the start, the rollback and the commit of an upgrade trial."""

from collections.abc import Iterator

from ...module_utils._api.nodes import CONTROL_PLANE_ROLE
from ...module_utils._core import versions
from ...module_utils._core.advice import HostAction, Route, Run, SetVariable, advise
from .._inventory.model import Inventory
from .._plan import state, upgrade
from .._plan.upgrade import CONFIRMATION, TRIAL_VARIABLE, Action
from . import existing_cluster, unfinished
from .common import Rule, about
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target

WITHOUT_TRIAL = Run("upgrade", {TRIAL_VARIABLE: "false"})


def check_confirmation(inventory: Inventory) -> Iterator[Finding]:
    if inventory.text(CONFIRMATION) and not upgrade.is_confirmed(inventory):
        fix = f"check the inventory, and pass -e {CONFIRMATION}={inventory.text('kube_cluster_name')}"
        yield about(inventory, "E1221", CONFIRMATION, "is not the name of this cluster", fix)


def check_start(context: Context) -> Iterator[Finding]:
    """Check that a trial is possible. A run that asks for one must not start a full upgrade instead."""
    inventory, desired, current = context.inventory, target(context.inventory), context.version
    if context.action != Action.TRIAL or context.trial or desired is None or current is None:
        return
    if started := state.upgrade_target(inventory, context.facts):
        problem = f"cannot be used, because the upgrade to {started} has already started"
        fix = advise(Route(SetVariable("kube_version", str(started)), WITHOUT_TRIAL, when="to finish it"))
    elif desired.line == current.line:
        problem = f"needs a new minor version, but {desired} is a patch release of the cluster's {current.line}"
        fix = advise(Route(WITHOUT_TRIAL, when="for an upgrade that a downgrade can undo"))
    elif versions.is_before(str(desired), "1.34"):
        problem = "needs Kubernetes 1.34 or later as the new version"
        fix = advise(Route(WITHOUT_TRIAL, when="to upgrade without one"))
    elif upgrade.is_confirmed(inventory):
        problem = f"contradicts {CONFIRMATION}: there is no trial to commit yet"
        start = Route(Run("upgrade", {TRIAL_VARIABLE: "true"}), when="to start one")
        fix = advise(start, Route(WITHOUT_TRIAL, when="to upgrade without one"))
    else:
        return
    yield about(inventory, "E0521", TRIAL_VARIABLE, problem, fix, observed="")


def check_next_step(context: Context) -> Iterator[Finding]:
    """Check that kube_version and the confirmation select a possible next step of the cluster's trial."""
    inventory, trial, desired = context.inventory, context.trial, target(context.inventory)
    tried = versions.parse(trial.version) if trial else None
    if trial is None or tried is None or desired is None or context.repair_only:
        return
    fix, is_commit_target = unfinished.finish(context), desired.line == tried.line and desired >= tried
    if trial.committed and context.purpose == UPGRADE and desired.line == trial.emulated:
        problem = (
            f"would roll back the trial of {tried}, which is committed: "
            f"etcd may already have data that {trial.emulated} cannot read"
        )
        yield about(inventory, "E0520", "kube_version", problem, fix)
    elif trial.committed and context.version and not (context.purpose == UPGRADE and is_commit_target):
        problem = f"cannot be applied during an unfinished upgrade: the trial of {tried} is committed"
        yield about(inventory, "E0507", "kube_version", problem, fix)
    elif trial.committed or context.action is None:
        return
    elif not (is_commit_target or str(desired) == trial.previous or _changes_patch(context, desired, tried)):
        problem = f"is neither the cluster's version ({trial.previous}) nor that of its trial ({tried})"
        yield about(inventory, "E0519", "kube_version", problem, fix)
    elif context.action == Action.COMMIT and not upgrade.is_confirmed(inventory):
        problem = f"is in a trial of {tried}; the full upgrade cannot be rolled back, so it needs a confirmation"
        yield Finding("E0519", "cluster", "", problem, fix)
    elif context.action != Action.ROLLBACK and context.version is None:
        problem = f"is in a trial of {tried}; no API server is ready, so only a rollback is possible"
        yield Finding("E0519", "cluster", "", problem, fix)


def _changes_patch(context: Context, desired: versions.Version, tried: versions.Version) -> bool:
    return context.action == Action.TRIAL and desired.line == tried.line


def check_all_control_planes(context: Context) -> Iterator[Finding]:
    """Check that every control plane records a trial and its commit. A rollback may be able to reach only one."""
    if context.action not in (Action.TRIAL, Action.COMMIT):
        return
    inventory, problem = context.inventory, f"but the {context.action.value} must be recorded on every control plane"
    for host in inventory.control_planes:
        if host not in context.facts and host not in context.lost:  # E1015 reports those
            yield Finding("E1042", "", "", f"is excluded by --limit, {problem}", "include it in this run", host)
    unlisted = existing_cluster.nodes_not_in_inventory(context)
    for node in context.cluster_nodes():
        if node["name"] in unlisted and CONTROL_PLANE_ROLE in node["roles"]:
            fix = advise(HostAction.ADD_TO_INVENTORY.of(node["name"]))
            yield Finding("E1042", f"node {node['name']}", "", f"is not in the inventory, {problem}", fix)


def check_rollback_hosts(context: Context) -> Iterator[Finding]:
    """Check that the hosts of a rollback belong to this cluster, and warn of the control planes that it skips."""
    inventory = context.inventory
    hosts = upgrade.pending_hosts(inventory, context.facts, Action.ROLLBACK)
    yield from (one for one in existing_cluster.check_cluster_ca(context) if one.host in hosts)
    reachable = [host for host in inventory.control_planes if host not in context.lost]
    must_wait = len(hosts) == 1 and reachable == hosts and context.facts[hosts[0]].api_ready
    for host in inventory.control_planes:
        if host not in context.facts:
            problem = f"{context.lost.get(host, 'is excluded by --limit')}, so it stays in the trial"
            if must_wait:
                problem += f"; {hosts[0]} has the last ready API server, so its rollback waits for a second one"
            start = [HostAction.START.of()] if host in context.lost else []
            replace = Route(HostAction.REPLACE.of(), Run("cluster"), when="if it is lost for good")
            yield Finding("W1011", "", "", problem, advise(Route(*start, Run("upgrade")), replace), host)
        elif context.facts[host].trial and host not in hosts:
            problem = f"is only partly set up ({'; '.join(context.facts[host].reasons)}), so it stays in the trial"
            rejoin = Route(Run("cluster"), when="to join it again after this run")
            yield Finding(
                "W1011", "", "", problem, advise(rejoin, Route(Run("upgrade"), when="if you repair it")), host
            )


INVENTORY_RULES = (Rule("E1221", check_confirmation),)
#: If one of these refuses the run, no other check is run: their advice would lead away from the trial.
STEP_RULES = (
    HostRule("E0521", check_start, runs_for={UPGRADE}),
    HostRule("E0519", check_next_step, runs_for={BUILD, UPGRADE}),
)
HOST_RULES = (*STEP_RULES, HostRule("E1042", check_all_control_planes, runs_for={UPGRADE}))
#: A rollback may be what repairs the cluster, so these replace all checks of its health and settings.
ROLLBACK_RULES = (HostRule("E1007", check_rollback_hosts, runs_for={UPGRADE}),)
