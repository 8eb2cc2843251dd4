# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the installed packages do not conflict with those that the run installs."""

from collections.abc import Iterator

from ...module_utils._core import versions
from ...module_utils._core.advice import Route, Run, SetVariable, advise
from ...module_utils._facts.model import HostFacts
from ...module_utils._host import apparmor
from ...module_utils._host.runtime import RUNC_PACKAGES
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.variables import default_of
from .._plan import cluster, packages, runtime_ownership
from .._plan.packages import CONTAINERD, CONTAINERD_VARIABLE
from .._plan.upgrade import Action
from . import unfinished
from .common import about
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target

_KUBERNETES_PACKAGES = ("kubeadm", "kubelet", "kubectl")


def _nodes_to_install(context: Context) -> Iterator[tuple[str, HostFacts]]:
    """The nodes on which this playbook installs packages. upgrade.yml skips those that have the desired kubelet."""
    desired = str(target(context.inventory))
    for host, facts in context.found(context.inventory.nodes):
        kubelet = (facts.versions or {}).get("kubelet")
        if context.purpose == BUILD and not context.plan["hosts"][host]["sets_up_node"]:
            continue
        if context.purpose == BUILD or (context.purpose == UPGRADE and kubelet != desired):
            yield host, facts


def check_newer_kubernetes(context: Context) -> Iterator[Finding]:
    """Check that no node has a newer kubeadm, kubelet or kubectl than the run installs."""
    inventory, running = context.inventory, context.version
    desired = target(inventory)
    if desired is None or context.repair_only or (running and running > desired):  # E0505 reports that once
        return
    if context.action == Action.DOWNGRADE:
        return
    for host, facts in _nodes_to_install(context):
        older = versions.parse(cluster.older_kubelet(inventory, facts)) if context.purpose == BUILD else None
        planned = older or desired
        newer = {
            name: found
            for name in _KUBERNETES_PACKAGES
            if (found := packages.installed(facts, name)) and found > planned
        }
        if context.purpose == UPGRADE and desired == running and cluster.older_kubelet(inventory, facts):
            # A route that ends early takes back the kubeadm of its next step.
            newer = {name: one for name, one in newer.items() if name != "kubeadm" or one.line == desired.line}
        if not newer or context.plan["hosts"][host]["allow_downgrade"]:
            continue
        newest = max(newer.values())
        arguments = " ".join(f"'{name}{facts.family.version_separator}{planned}-*'" for name in newer)
        downgrade = f"{facts.family.downgrade_command} {arguments}"
        if newest <= desired:
            fix = advise(Route(Run("upgrade"), when="to finish the upgrade"))
        else:
            upgrade = [Run("upgrade")] if context.existing() else []
            when = f"unless you downgrade the node ({downgrade})"
            fix = advise(
                Route(SetVariable("kube_version", str(newest)), *upgrade, when=when), *unfinished.downgrade(context)
            )
        problem = f"is newer than the desired version {planned}, and packages are not downgraded"
        yield Finding("E0517", ", ".join(newer), str(newest), problem, fix, host)


def check_newer_containerd(context: Context) -> Iterator[Finding]:
    """Check that no node has a newer containerd than the inventory asks for."""
    inventory = context.inventory
    for host, facts in _nodes_to_install(context):
        found = packages.installed(facts, CONTAINERD)
        matched = versions.pattern_range(packages.containerd_pattern(inventory, context.facts, host))
        if found and matched and found > matched[1] and not packages.allows_downgrade(facts):
            problem = f"is older than the installed {CONTAINERD} {found}, and packages are not downgraded"
            fix = f"set it to '{found.line}.*', or remove it to keep the installed version"
            yield about(inventory, "E0517", CONTAINERD_VARIABLE, problem, fix, host)


def check_containerd_end_of_life(context: Context) -> Iterator[Finding]:
    """Check that an installed containerd that the run does not upgrade is still supported upstream."""
    for host, _facts in _nodes_to_install(context):
        found = packages.retained_containerd(context.inventory, context.facts, host)
        end_of_life = versions.containerd_end_of_life(found, context.inventory.today) if found else None
        if end_of_life:
            fix = f"set {CONTAINERD_VARIABLE} to '{default_of(CONTAINERD_VARIABLE)}'"
            yield Finding(
                "W0514",
                CONTAINERD,
                str(found),
                f"has been end-of-life since {end_of_life}; this run does not upgrade it",
                fix,
                host,
            )


def check_runc_conflict(context: Context) -> Iterator[Finding]:
    """Check for the runc package, which conflicts with containerd.io from Docker's repository."""
    for host, facts in _nodes_to_install(context):
        if runtime_ownership.unmanaged(context.inventory, host, facts):
            continue
        from_docker = not context.inventory.has(host, "kube_containerd_repository")
        runc = next((name for name in RUNC_PACKAGES if name in facts.packages), "")
        if from_docker and runc and not {CONTAINERD, "containerd"} & set(facts.packages):
            drain = "drain the node, " if facts.state == COMPLETE else ""
            fix = f"{drain}remove the package ({facts.family.remove_command} {runc}), and run again"
            problem = f"conflicts with {CONTAINERD}, which contains its own runc"
            yield Finding("E1054", runc, facts.packages[runc], problem, fix, host)


def check_apparmor_restriction(context: Context) -> Iterator[Finding]:
    """Warn that the run disables an AppArmor restriction of the distribution."""
    inventory = context.inventory
    for host, facts in context.found(inventory.nodes):
        is_needed = packages.disables_apparmor_restriction(inventory, context.facts, host)
        if is_needed and facts.machine and facts.machine["apparmor"] == apparmor.RESTRICTED:
            problem = (
                "will be changed from 1 to 0 (unless node_sysctls sets it), because it blocks signals inside "
                "containers with containerd older than 2.3.8 or 2.4.3"
            )
            fix = (
                "restart this host's pods; to keep the restriction on new hosts, "
                f"use {CONTAINERD_VARIABLE} '2.4.3*' or later"
            )
            yield Finding("W0890", apparmor.RESTRICTION, "", problem, fix, host)


HOST_RULES = (
    HostRule("E0517", check_newer_kubernetes, runs_for={BUILD, UPGRADE}),
    HostRule("E0517", check_newer_containerd, runs_for={BUILD, UPGRADE}),
    HostRule("W0514", check_containerd_end_of_life, runs_for={BUILD, UPGRADE}),
    HostRule("E1054", check_runc_conflict, runs_for={BUILD, UPGRADE}),
    HostRule("W0890", check_apparmor_restriction, runs_for={BUILD}),
)
