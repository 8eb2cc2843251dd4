# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of hosts that are unreachable or excluded by --limit."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._core.advice import HostAction, Route, Run, advise
from ...module_utils._core.module import Json
from .._inventory.model import split_list
from .._plan import cluster
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding
from .restore import rebuild

_LOGIN_REJECTED = "rejects the SSH login"
_START = HostAction.START.of()
_REMOVE = Route(Run("remove_node", {"kube_remove_hosts": "HOST"}), when="for a node that is not needed")
_REPLACE = Route(HostAction.REPLACE.of(), Run("cluster"), when="if it is lost for good")


def failure_reason(result: Json) -> str:
    """Why a host has no facts, given the result of the task that gathers them."""
    if not result.get("unreachable"):
        return "failed to report its facts"
    return _LOGIN_REJECTED if "Permission denied (" in str(result.get("msg")) else "is unreachable"


def check_missing_hosts(context: Context) -> Iterator[Finding]:
    """Report hosts without facts. Unreachable workers are skipped; any other host must be excluded with --limit."""
    inventory, exists = context.inventory, bool(context.existing())
    for host in (host for host in inventory.hosts if host not in context.facts and host not in context.skipped):
        is_server = inventory.is_control_plane(host) or host in inventory.etcd_hosts
        if inventory.is_for_restore and (host in inventory.confirmed_lost or (is_server and context.maintains)):
            continue  # see restore.py
        if context.operation == "backup" and host in inventory.confirmed_lost:
            continue  # see lost_quorum.py
        if context.operation == "remove_node" and host in split_list(inventory.text("kube_remove_hosts")):
            continue  # the removal's report says what to do with it
        if inventory.is_control_plane(host) and not exists:
            if not context.maintains:
                lost = Route(
                    HostAction.REPLACE.of(), *rebuild(context).steps, when="if it had a cluster and is lost for good"
                )
                reason = context.lost.get(host, "is excluded by --limit")
                fix = (
                    "check ansible_user and the SSH key"
                    if reason == _LOGIN_REJECTED
                    else advise(_START, lost, HostAction.REMOVE_FROM_INVENTORY.of())
                )
                yield Finding("E1012", "", "", f"{reason}, and may already belong to a cluster", fix, host)
        elif host not in context.lost:
            yield Finding(
                "W1011", "", "", "is excluded by --limit and will be skipped", "include it in a later run", host
            )
        elif not context.patches and (
            context.maintains
            or (inventory.is_for_restore and not is_server)
            or (host in inventory.workers and host not in inventory.load_balancers)
        ):
            fix = advise(_START, _REPLACE, _REMOVE)
            yield Finding("W1011", "", "", f"{context.lost[host]}; the playbook can continue without it", fix, host)
        else:
            fix = advise(_START, _REPLACE, Route(Run(context.playbook, limit=f"!{host}"), when="to skip it"))
            yield Finding("E1015", "", "", f"{context.lost[host]}; the playbook cannot continue without it", fix, host)


def check_cluster_wide_changes(context: Context) -> Iterator[Finding]:
    """Warn if cluster-wide changes are postponed because --limit excludes all control planes."""
    existing = context.existing()
    if not existing or existing[0] not in context.delegates:
        return
    parts = cluster.stored_changes(context.facts[existing[0]], context.plan["configuration"])
    if parts:
        problem = f"differs from the inventory ({', '.join(parts)}), and --limit excludes all control planes"
        yield Finding("W1016", "cluster configuration", "", problem, "run cluster.yml without --limit to apply it")


HOST_RULES = (
    HostRule("E1012", check_missing_hosts, runs_for=ALL),
    HostRule("W1016", check_cluster_wide_changes, runs_for={BUILD}),
)
