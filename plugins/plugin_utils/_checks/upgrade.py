# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kube_version against a running cluster, and of what an upgrade requires."""

from collections.abc import Iterator

from ...module_utils._api.nodes import NodeSummary
from ...module_utils._core import versions
from ...module_utils._core.advice import HostAction, Route, Run, SetVariable, advise
from ...module_utils._kubeadm import drift
from ...module_utils._lifecycle.upgrade import PHASES_SINCE, managed_proxy_version
from ...module_utils._lifecycle.upgrade_plan import has_outdated_addons
from .._inventory.model import Inventory
from .._inventory.values import show
from .._plan import predicates, repair, route, state, upgrade
from .._plan.upgrade import Action
from . import stacked_etcd, unfinished
from .common import Rule, about
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import manual_route, target


def check_route_versions(inventory: Inventory) -> Iterator[Finding]:
    lines = set()
    start = [(route.FROM, text) for text in [inventory.text(route.FROM)] if text]
    for name, text in (*start, *((route.VIA, one) for one in inventory.strings(route.VIA))):
        version = versions.parse(text)
        if version is None:
            problem, fix = "is not a version of the form X.Y.Z", f"use a version such as '{versions.DEFAULT}'"
        elif (name, version.line) in lines:
            problem, fix = f"is the second release of {version.line}", "keep one for each minor version"
        else:
            lines.add((name, version.line))
            continue
        yield about(inventory, "E0515", name, problem, fix, observed=show(text))


def check_version_change(context: Context) -> Iterator[Finding]:
    """Check that cluster.yml keeps the version, and that upgrade.yml goes up at most one minor version."""
    desired, current = target(context.inventory), context.version
    if desired is None or current is None or context.repair_only:
        return
    if context.action == Action.DOWNGRADE:
        return
    kubelets = state.kubelet_versions(context.inventory, context.facts)
    newest = max([*kubelets.values(), current])
    lagging = predicates.lagging_nodes(kubelets, newest)
    if context.purpose == UPGRADE and (context.in_route or len(set(kubelets.values())) == 1):
        lagging = {host: kubelets[host] for host in state.unfinished_control_planes(context.inventory, context.facts)}
    if lagging and not (context.purpose == UPGRADE and desired == newest):
        hosts = ", ".join(f"{host} is at {one}" for host, one in lagging.items())
        is_route = desired[:2] > newest[:2] and min(lagging.values())[:2] < newest[:2] and not context.in_route
        fix = advise(
            *([Route(_confirmed_route(context), when=f"to continue to {desired}")] if is_route else []),
            Route(SetVariable("kube_version", str(newest)), Run("upgrade"), when="to finish it"),
            *unfinished.downgrade(context),
        )
        yield about(
            context.inventory,
            "E0507",
            "kube_version",
            f"cannot be applied during an unfinished upgrade: {hosts}",
            fix,
        )
    elif context.purpose == UPGRADE:
        yield from _check_upgrade(context, current, desired)
    elif desired != current:
        yield from _check_version_mismatch(context, current, desired)


def _kubelet_versions(context: Context) -> dict[str, versions.Version]:
    """Versions of the nodes' kubelets, by node name."""
    parsed = {node["name"]: versions.parse(node["version"]) for node in context.cluster_nodes()}
    return {name: found for name, found in parsed.items() if found is not None}


def _check_version_mismatch(
    context: Context, current: versions.Version, desired: versions.Version
) -> Iterator[Finding]:
    inventory, keep = context.inventory, SetVariable("kube_version", str(current))
    joining = [host for host, _facts in context.joining()]
    for host in joining:
        problem = f"would join with Kubernetes {desired}, but the cluster runs {current}"
        yield Finding("E0510", "", "", problem, advise(keep), host, inventory.origin("kube_version"))
    if joining:
        return
    if desired < current:
        yield _refuse_older(context, current)
    else:
        problem = f"is newer than the cluster ({current}), and cluster.yml does not perform upgrades"
        yield about(inventory, "E0511", "kube_version", problem, advise(Run("upgrade"), keep))


def _refuse_older(context: Context, current: versions.Version) -> Finding:
    downgrade = unfinished.downgrade(context)
    reason = "a downgrade needs a confirmation" if downgrade else "only patch upgrades can be undone"
    fix = advise(SetVariable("kube_version", str(current)), *downgrade)
    return about(
        context.inventory, "E0505", "kube_version", f"is older than the cluster ({current}), and {reason}", fix
    )


def _confirmed_route(context: Context) -> Run:
    variables = {upgrade.TRIAL_VARIABLE: "false"} if context.inventory.flag(upgrade.TRIAL_VARIABLE) else {}
    return Run("upgrade", {**variables, upgrade.CONFIRMATION: context.inventory.text("kube_cluster_name")})


def _ways_across_minors(context: Context, current: versions.Version, desired: versions.Version) -> str:
    path = route.versions_after(context.inventory, current)
    if len(path) != desired.minor - current.minor:
        return f"upgrade to {current.major}.{current.minor + 1} first, or name a release of each minor in {route.VIA}"
    one_step = Route(SetVariable("kube_version", str(path[0])), Run("upgrade"), when="for one step")
    return advise(Route(_confirmed_route(context), when="for all steps, which --tags plan shows"), one_step)


def _too_old(context: Context, current: versions.Version, desired: versions.Version) -> Finding | None:
    if versions.is_before(str(current), versions.SUPPORTED[0]):
        problem = f"is older than {versions.SUPPORTED[0]}, the oldest version that upgrade.yml starts from"
        return Finding("E0503", "cluster", str(current), problem, manual_route(current))
    if versions.is_before(str(desired), PHASES_SINCE):
        problem = "cannot be installed by an upgrade, because its kubeadm would overwrite unmanaged add-ons"
        fix = advise(SetVariable("kube_version", versions.example(PHASES_SINCE)))
        return about(context.inventory, "E0503", "kube_version", problem, fix)
    return None


def _check_upgrade(context: Context, current: versions.Version, desired: versions.Version) -> Iterator[Finding]:
    if desired < current:
        yield _refuse_older(context, current)
        return
    if desired != current and (refusal := _too_old(context, current, desired)):
        yield refusal
        if not context.inventory.flag(refusal.override):
            return
    if reason := versions.upgrade_problem(current, desired):
        fix = _ways_across_minors(context, current, desired)
        yield about(context.inventory, "E0504", "kube_version", f"is not a valid upgrade from {current}: {reason}", fix)
        return
    for name, kubelet in _kubelet_versions(context).items():
        problem = versions.kubelet_problem(desired, kubelet) or ""
        if problem:
            fix = f"upgrade the node to {current} first"
            yield Finding(
                "E0513",
                f"node {name}",
                f"kubelet {kubelet} would violate the version skew policy with API server {desired}:",
                problem,
                fix,
            )
    if not context.inventory.etcd_hosts:
        yield from stacked_etcd.check_upgrade_path(context, desired)
        if not versions.rolls_back_etcd(desired):
            problem = "has a kubeadm bug that restores etcd's data to the wrong directory if the etcd upgrade fails"
            fix = "have a backup ready: docs/upgrade.md explains how to restore the data"
            if fixed := versions.ETCD_ROLLBACK_SINCE.get(desired.line):
                fix = f"use {fixed} or later, or {fix}"
            of_step = Finding("W0516", "Kubernetes", str(desired), problem, fix)
            yield of_step if context.in_route else about(context.inventory, "W0516", "kube_version", problem, fix)


def check_early_end(context: Context) -> Iterator[Finding]:
    """Check that a route does not end at a version that a control plane has begun to leave."""
    desired = target(context.inventory)
    has_work = any(desired and one < desired for one in route.kubelets(context.inventory, context.facts).values())
    for host in context.existing():
        started = versions.parse(context.facts[host].upgrading_to)
        if desired and started and desired == context.version and has_work and started[:2] > desired[:2]:
            problem = f"cannot be applied, because {host} has begun the upgrade to {started}"
            fix = advise(Route(SetVariable("kube_version", str(started)), Run("upgrade"), when="to finish it"))
            yield about(context.inventory, "E0507", "kube_version", problem, fix)


def check_nodes_ready(context: Context) -> Iterator[Finding]:
    """Check that every node is Ready before an upgrade, except workers without facts and the hosts of E1030."""
    inventory = context.inventory
    hosts = {inventory.node_name(host): host for host in inventory.nodes}
    skipped = {*(set(inventory.workers) - context.facts.keys()), *state.hosts_to_repair(inventory, context.facts)}
    for name, node in ((node["name"], node) for node in context.cluster_nodes() if not node["ready"]):
        host = hosts.get(name, name)
        if host not in skipped and not _was_interrupted(context, host, node):
            listed = [] if name in hosts else [HostAction.ADD_TO_INVENTORY.of(name)]
            replace = Route(
                *listed, HostAction.REPLACE.of(host), *unfinished.repair_steps(context), when="if it is lost"
            )
            remove = Route(*listed, Run("remove_node", {"kube_remove_hosts": host}))
            fix = advise(Route(Run("check"), when="to find the cause"), replace, remove)
            yield Finding("E1010", f"node {name}", "", "is NotReady", fix)


def _was_interrupted(context: Context, host: str, node: NodeSummary) -> bool:
    """Whether an earlier run stopped in the middle of this node, so that only this run can make it Ready again."""
    facts, desired = context.facts.get(host), target(context.inventory)
    if facts is None or desired is None:
        return False
    if context.action == Action.TRIAL:
        return bool(facts.trial and not facts.trial.applied)
    kubeadm, kubelet = (versions.parse((facts.versions or {}).get(name, "")) for name in ("kubeadm", "kubelet"))
    return bool(kubeadm and kubeadm >= desired) and (
        node["unschedulable"] or bool(facts.upgrading_to) or kubelet != versions.parse(node["version"])
    )


def check_hosts_joined(context: Context) -> Iterator[Finding]:
    """Check that no host needs a repair, which upgrade.yml does not do. One working load balancer is enough."""
    if not context.cluster_nodes():
        return
    inventory = context.inventory
    hosts = state.hosts_to_repair(inventory, context.facts)
    has_endpoint = not set(inventory.load_balancers) <= {*hosts, *context.lost}
    for host in hosts:
        if host in inventory.nodes or host in inventory.etcd_hosts or not has_endpoint:
            problem = "has not joined the cluster, and upgrade.yml does not set up hosts"
            yield Finding("E1030", "", "", problem, unfinished.repair_first(context), host)


def check_stored_settings(context: Context) -> Iterator[Finding]:
    """Check that kubeadm-config has the settings that cluster.yml applied. kubeadm upgrade drops all others."""
    first = context.first_control_plane()
    if first is None:
        return
    stored, current = first.stored_config.cluster, repair.refreshed(first, context.plan["configuration"])
    corrected = drift.desired_configuration(context.plan["corrections"]["documents"]).cluster
    for name, applied in first.running_config.applied.items():
        missing = set(drift.component_settings(current, name)).difference(drift.component_settings(stored, name))
        if missing.intersection(applied).difference(drift.component_settings(corrected, name)):
            problem = f"lacks settings that {name} runs with, as after a restore; the upgrade would remove them"
            yield Finding("E1081", "kubeadm-config", "", problem, unfinished.repair_first(context))


def check_addons(context: Context) -> Iterator[Finding]:
    """Warn if an upgrade has missed kube-proxy and CoreDNS."""
    first = context.first_control_plane()
    if not (first and first.cluster) or context.plan["repair"]["upgrade_addons"]:
        return
    proxy = managed_proxy_version(first.cluster.proxy_image or "", first.stored_config)
    kubelets = map(str, state.kubelet_versions(context.inventory, context.facts).values())
    if has_outdated_addons(proxy, kubelets, str(context.version)):
        yield Finding(
            "W1057", "kube-proxy", proxy, f"differs from the cluster ({context.version})", advise(Run("upgrade"))
        )


INVENTORY_RULES = (Rule("E0515", check_route_versions),)
HOST_RULES = (
    HostRule("E0507", check_early_end, runs_for={UPGRADE}),
    HostRule("W1057", check_addons, runs_for={BUILD}),
    HostRule("E0511", check_version_change, runs_for={BUILD, UPGRADE}),
    HostRule("E1010", check_nodes_ready, runs_for={UPGRADE}),
    HostRule("E1030", check_hosts_joined, runs_for={UPGRADE}),
    HostRule("E1081", check_stored_settings, runs_for={UPGRADE}),
)
