# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies the table in _plan/state.py: what a playbook may do while another operation is unfinished."""

from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._core.advice import Advice, Route, Run, SetVariable, advise
from ...module_utils._core.paths import API_SERVER
from ...module_utils._kubeadm.trial import Trial
from ...module_utils._rotation import stages
from .._plan import cluster, state, upgrade
from .._plan.state import Permission, State
from . import lost_quorum
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding
from .releases import target
from .restore import rebuild, restore_run
from .scope import AFTER_RESTORE

#: During an upgrade, the checks of versions and packages refuse instead.
CODES = {State.TRIAL: "E0519", State.ROTATING: "E1222", State.RESTORING: "E1360"}


def _permission(context: Context) -> Permission:
    """A user's own playbook is restricted like renew_certs.yml, because it may run kubeadm."""
    if context.action == upgrade.Action.ROLLBACK and _is_down_in_trial(context):
        return Permission.RUN  # no other operation could finish
    is_restoring = context.operation == AFTER_RESTORE and context.state == State.RESTORING
    playbook = "restore" if is_restoring else context.playbook
    return state.permission(playbook if playbook in state.TABLE else "renew_certs", context.state)


def _is_down_in_trial(context: Context) -> bool:
    """Whether no API server of a trial is ready, although etcd has quorum and no restore has stopped them."""
    if context.trial is None or context.trial.committed or context.version is not None:
        return False
    is_started = all(f"{API_SERVER}.yaml" in context.facts[host].manifests for host in context.existing())
    return is_started and lost_quorum.has_quorum(context)


def restrict(context: Context) -> Context:
    """The context of a run that only repairs, if changes have to wait and there is something to repair.

    A restore always repairs, even with the wrong kube_version, because it has already replaced the data.
    During a trial, kube_version may be either version, so all playbooks but upgrade.yml get the cluster's.
    """
    if context.maintains and (version := state.version_in_trial(context.inventory, context.facts)):
        return replace(context, inventory=state.at_version(context.inventory, version))
    if context.purpose != BUILD or context.repair_only or context.version is None:
        return context
    is_restored = context.operation == AFTER_RESTORE
    if _permission(context) != Permission.REPAIR and not (is_restored and target(context.inventory) != context.version):
        return context
    repair = replace(context, inventory=state.for_repair(context.inventory, context.facts), repair_only=True)
    # A trial may last for weeks, in which scheduled runs should not fail.
    is_healthy_trial = context.state == State.TRIAL and all(context.facts[one].api_ready for one in context.existing())
    if is_restored or is_healthy_trial or state.hosts_to_repair(context.inventory, context.facts):
        return repair
    has_stale_objects = "quorum_repair" in repair.plan["hosts"][repair.plan["first_control_plane"]]["groups"]
    return repair if has_stale_objects else context


def check_permitted(context: Context) -> Iterator[Finding]:
    if context.state in (State.ROTATING, State.TRIAL) and not context.maintains and _needs_recovery(context):
        return  # other checks refuse, and say how to recover
    if context.state in CODES and _permission(context) != Permission.RUN and not context.repair_only:
        journals = state.journals(context.inventory, context.facts)
        problem = (
            stages.status(journals) if context.state == State.ROTATING else f"has an unfinished {context.state.value}"
        )
        yield Finding(CODES[context.state], "cluster", "", problem, finish(context))


def _needs_recovery(context: Context) -> bool:
    """Whether the API is down and servers are lost. rotate.yml only restarts what it has stopped itself."""
    if _is_down_in_trial(context):
        return False
    inventory = context.inventory
    lost = {*context.lost, *state.hosts_to_repair(inventory, context.facts)}
    return context.version is None and not lost.isdisjoint((*inventory.control_planes, *inventory.etcd_hosts))


def finish(context: Context) -> Advice:
    """How to finish the unfinished operation."""
    if context.trial and (context.state == State.TRIAL or _is_down_in_trial(context)):
        return _finish_trial(context, context.trial)
    if context.state == State.RESTORING:
        return advise(Route(restore_run(context), when="to finish it") if context.existing() else rebuild(context))
    if context.state == State.ROTATING:
        return _finish_rotation(context)
    version = state.upgrade_target(context.inventory, context.facts) or context.version
    return advise(
        Route(SetVariable("kube_version", str(version)), Run("upgrade"), when="to finish the upgrade"),
        *downgrade(context),
    )


def _confirmed_upgrade(context: Context) -> Run:
    return Run("upgrade", {upgrade.CONFIRMATION: context.inventory.text("kube_cluster_name")})


def downgrade(context: Context) -> list[Route]:
    """The way back to kube_version, if it is an older patch release. A repair has the cluster's version instead."""
    if not upgrade.can_downgrade(context.inventory, context.facts):
        return []
    version = context.inventory.text("kube_version")
    set_version = [SetVariable("kube_version", version)] if context.repair_only else []
    return [Route(*set_version, _confirmed_upgrade(context), when=f"to downgrade to {version}")]


def _finish_trial(context: Context, trial: Trial) -> Advice:
    rollback = Route(SetVariable("kube_version", trial.previous), Run("upgrade"), when="to roll back")
    if context.version is None:
        return advise(Route(Run("check"), when="to find out why no API server is ready"), rollback)
    new_version = SetVariable("kube_version", trial.version)
    resume = Route(new_version, Run("upgrade", {upgrade.TRIAL_VARIABLE: "true"}), when="to resume the trial")
    commit = Route(new_version, _confirmed_upgrade(context), when="to commit")
    return advise(rollback, *([] if trial.applied else [resume]), commit)


def _finish_rotation(context: Context) -> Advice:
    journals = state.journals(context.inventory, context.facts)
    steps = [Run("rotate")]
    if stages.affects_pods(journals[0].names) and not any(one.has_started(stages.SERVE) for one in journals):
        confirm = Run("rotate", {"kube_confirm_rotate": context.inventory.text("kube_cluster_name")})
        steps = [confirm] if all(one.has_finished(stages.SWITCH) for one in journals) else [*steps, confirm]
    is_final = any(one.abandoned or one.has_started(stages.DISTRUST) for one in journals)
    abandon = Route(Run("rotate", {"kube_rotate_abandon": "true"}), when="to return to the old keys")
    return advise(Route(*steps, when="to finish it"), *([] if is_final else [abandon]))


def repair_steps(context: Context) -> list[SetVariable | Run]:
    """The steps with which cluster.yml repairs hosts in the cluster's current state."""
    needs_version = context.state == State.STEADY and context.version not in (None, target(context.inventory))
    return [*([SetVariable("kube_version", str(context.version))] if needs_version else []), Run("cluster")]


def repair_first(context: Context) -> Advice:
    return advise(Route(*repair_steps(context), when="first"))


def check_postponed_changes(context: Context) -> Iterator[Finding]:
    """Warn that this run repairs, but does not apply the inventory."""
    replaced = cluster.replaced_control_planes(context.inventory, context.facts)
    if context.repair_only and context.state == State.STEADY:
        problem = f"runs Kubernetes {context.version}, which differs from kube_version, so changes are postponed"
        fix = advise(Route(SetVariable("kube_version", str(context.version)), Run("cluster"), when="after this run"))
    elif context.repair_only:
        hosts = ", ".join(state.hosts_to_repair(context.inventory, context.facts)) or "kubeadm's objects"
        problem = f"has an unfinished {context.state.value}, so this run only repairs {hosts} and postpones changes"
        fix = finish(context)
    elif replaced and context.plan["postponed"]:
        hosts = ", ".join(context.plan["postponed"])
        problem = f"configuration changes on {hosts} are postponed until {', '.join(replaced)} has rejoined"
        fix = advise(Route(Run("cluster"), when="after this run"))
    else:
        return
    yield Finding("W1034", "cluster", "", problem, fix)


HOST_RULES = (
    HostRule("E1222", check_permitted, runs_for=ALL),
    HostRule("W1034", check_postponed_changes, runs_for={BUILD}),
)
