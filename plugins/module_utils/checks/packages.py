# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The installed packages allow what the run would install."""

from __future__ import annotations

from collections.abc import Iterator

from ..core import versions
from ..host import apparmor
from ..inventory.variables import default_of
from ..kubeadm.host_state import COMPLETE
from ..plan import cluster, packages
from ..plan.facts import Facts, text
from ..plan.packages import CONTAINERD, CONTAINERD_VARIABLE
from .common import Rule, about
from .context import BUILD, UPGRADE, Context
from .findings import Finding
from .releases import target

_KUBERNETES = ("kubeadm", "kubelet", "kubectl")


def _installing(context: Context) -> Iterator[tuple[str, Facts]]:
    """The nodes on which this playbook installs packages. upgrade.yml skips those that have the desired kubelet."""
    desired = str(target(context.inventory))
    for host, own in context.found(context.inventory.nodes):
        if context.purpose == BUILD or (context.purpose == UPGRADE and own.versions.get("kubelet") != desired):
            yield host, own


def newer_kubernetes(context: Context) -> Iterator[Finding]:
    """No node has a newer kubeadm, kubelet or kubectl than the run installs: apt would refuse the downgrade."""
    inventory, first = context.inventory, context.first_control_plane()
    desired = target(inventory)
    running = versions.parse(text(first.cluster_configuration, "kubernetesVersion")) if first else None
    if desired is None or (running and running > desired):  # E0505 reports that once
        return
    for host, own in _installing(context):
        older = versions.parse(cluster.older_kubelet(inventory, own)) if context.purpose == BUILD else None
        planned = older or desired
        newer = {name: found for name in _KUBERNETES if (found := packages.installed(own, name)) and found > planned}
        if not newer or packages.allows_downgrade(own):
            continue
        newest = max(newer.values())
        arguments = " ".join(f"'{name}={planned}-*'" for name in newer)
        downgrade = f"apt-get install --allow-downgrades --allow-change-held-packages {arguments}"
        if newest <= desired:
            fix = "finish the upgrade with upgrade.yml"
        else:
            fix = f"run upgrade.yml with kube_version {newest}, or downgrade on the node: {downgrade}"
        wrong = f"is installed, and the run would have to downgrade it to {planned}"
        yield Finding("0517", ", ".join(newer), str(newest), wrong, fix, host)


def newer_containerd(context: Context) -> Iterator[Finding]:
    """No node has a newer containerd than the inventory asks for."""
    inventory = context.inventory
    for host, own in _installing(context):
        found = packages.installed(own, CONTAINERD)
        matched = versions.pattern_range(packages.containerd_pattern(inventory, context.facts, host))
        if found and matched and found > matched[1] and not packages.allows_downgrade(own):
            wrong = f"is older than the installed {CONTAINERD} {found}, which is not downgraded on a node"
            fix = f"write '{found.line}.*', or remove it to keep the installed version"
            yield about(inventory, "0517", CONTAINERD_VARIABLE, wrong, fix, host)


def kept_containerd(context: Context) -> Iterator[Finding]:
    """A containerd that is kept still gets fixes."""
    for host, _own in _installing(context):
        found = packages.kept_containerd(context.inventory, context.facts, host)
        ended = versions.containerd_ended(found, context.inventory.today) if found else None
        if ended:
            fix = f"set {CONTAINERD_VARIABLE} to '{default_of(CONTAINERD_VARIABLE)}'"
            yield Finding("0514", CONTAINERD, str(found), f"is kept, and gets no fixes since {ended}", fix, host)


def runc(context: Context) -> Iterator[Finding]:
    """Docker's containerd.io contains runc and conflicts with that package. One from another repository may not."""
    for host, own in _installing(context):
        from_docker = not context.inventory.has(host, "kube_containerd_repository")
        if from_docker and "runc" in own.packages and not {CONTAINERD, "containerd"} & set(own.packages):
            drain = "drain the node, " if own.state == COMPLETE else ""
            fix = f"{drain}remove the package there (apt-get remove runc), and run again"
            wrong = f"conflicts with {CONTAINERD}, which contains its own runc"
            yield Finding("1054", "runc", own.packages["runc"], wrong, fix, host)


def apparmor_restriction(context: Context) -> Iterator[Finding]:
    """The administrator learns that the run gives up a hardening of the distribution."""
    inventory = context.inventory
    for host, own in context.found(inventory.nodes if context.purpose == BUILD else ()):
        is_needed = packages.disables_apparmor_restriction(inventory, context.facts, host)
        if is_needed and own.apparmor == apparmor.RESTRICTED:
            wrong = (
                "is 1 and will be set to 0, unless node_sysctls sets it: with it, containerd before 2.3.8 and 2.4.3 "
                "denies signals inside containers"
            )
            fix = (
                f"restart pods that already run there; new hosts keep it with {CONTAINERD_VARIABLE}: '2.4.3*' or later"
            )
            yield Finding("0890", apparmor.RESTRICTION, "", wrong, fix, host)


RULES = (
    Rule("0517", newer_kubernetes),
    Rule("0517", newer_containerd),
    Rule("0514", kept_containerd),
    Rule("1054", runc),
    Rule("0890", apparmor_restriction),
)
