# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies the table in _plan/state.py: what a playbook may do while another operation is unfinished."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._core.advice import Advice, Route, Run, SetVariable, advise
from ...module_utils._rotation import stages
from .._plan import cluster, state
from .._plan.state import Permission, State
from .common import Rule
from .context import BUILD, RESTORE, UPGRADE, Context
from .findings import Finding
from .releases import target
from .scope import AFTER_RESTORE

ROTATING = "E1222"
_PLAYBOOKS = {BUILD: "cluster", UPGRADE: "upgrade", RESTORE: "restore"}


def _permission(context: Context) -> Permission:
    """A user's own playbook is restricted like renew_certs.yml, because it may run kubeadm."""
    playbook = _PLAYBOOKS.get(context.purpose, context.operation)
    return state.permission(playbook if playbook in state.TABLE else "renew_certs", context.state)


def restrict(context: Context) -> Context:
    """The context of a run that only repairs, if changes have to wait and there is something to repair.

    A restore always repairs, even with the wrong kube_version, because it has already replaced the data.
    """
    if context.purpose != BUILD or context.version is None:
        return context
    is_restored = context.operation == AFTER_RESTORE
    if _permission(context) != Permission.REPAIR and not (is_restored and target(context.inventory) != context.version):
        return context
    repair = replace(context, inventory=state.with_running_versions(context.inventory, context.facts), repair_only=True)
    has_stale_objects = "quorum_repair" in repair.plan["hosts"][repair.plan["first_control_plane"]]["groups"]
    is_needed = is_restored or has_stale_objects or state.hosts_to_repair(context.inventory, context.facts)
    return repair if is_needed else context


def check_permitted(context: Context) -> Iterator[Finding]:
    """Refuse to run during a rotation. During an upgrade, the checks of versions and packages refuse."""
    if context.state == State.ROTATING and _permission(context) != Permission.RUN and not context.repair_only:
        status = stages.status(state.journals(context.inventory, context.facts))
        yield Finding(ROTATING, "cluster", "", status, finish(context))


def finish(context: Context) -> Advice:
    """How to finish the unfinished operation."""
    if context.state == State.ROTATING:
        confirm = Run("rotate", {"kube_confirm_rotate": context.inventory.text("kube_cluster_name")})
        abandon = Run("rotate", {"kube_rotate_abandon": "true"})
        return advise(Route(Run("rotate"), confirm, when="to finish it"), Route(abandon, when="to keep the old keys"))
    version = state.upgrade_target(context.inventory, context.facts) or context.version
    return advise(Route(SetVariable("kube_version", str(version)), Run("upgrade"), when="to finish the upgrade"))


def repair_steps(context: Context) -> list[SetVariable | Run]:
    """The steps with which cluster.yml repairs hosts in the cluster's current state."""
    needs_version = context.state == State.STEADY and context.version not in (None, target(context.inventory))
    return [*([SetVariable("kube_version", str(context.version))] if needs_version else []), Run("cluster")]


def repair_first(context: Context) -> Advice:
    return advise(Route(*repair_steps(context), when="first"))


def check_postponed_changes(context: Context) -> Iterator[Finding]:
    """Warn that this run repairs, but does not apply the inventory."""
    replaced = cluster.replaced_control_planes(context.inventory, context.facts) if context.purpose == BUILD else []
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


RULES = (Rule(ROTATING, check_permitted), Rule("W1034", check_postponed_changes))
