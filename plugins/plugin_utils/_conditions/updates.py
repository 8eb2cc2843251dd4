# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Conditions that patch.yml restores: no pending reboot, and a current containerd."""

from collections.abc import Iterator

from ...module_utils._core import versions
from .._plan.packages import CONTAINERD_VARIABLE
from .model import WARNING, Cluster, Condition, Fault


def pending_reboots(cluster: Cluster) -> Iterator[Fault]:
    for host, facts in cluster.facts_of(cluster.hosts):
        if facts.reboot_reason:
            yield Fault("a reboot is pending", (host,), WARNING, facts.reboot_reason, harmless=True)


def outdated_containerd(cluster: Cluster) -> Iterator[Fault]:
    """Nodes whose containerd has an update in the host's package index, or has reached its end of life."""
    inventory = cluster.inventory
    for host, facts in cluster.facts_of(cluster.nodes):
        found = facts.runtime_versions
        if not found or not (installed := versions.parse_package(found.installed)):
            continue
        pattern = line = f"{installed.line}.*"
        if inventory and inventory.has(host, CONTAINERD_VARIABLE):
            pattern = inventory.text(CONTAINERD_VARIABLE, host)
        change_version = f"raise {CONTAINERD_VARIABLE}, and run patch.yml"
        if installed.major < versions.CONTAINERD_CONFIG_MAJOR:
            change_version = "set kube_adopt_containerd: true, and run patch.yml"
        if (newest := found.newest(pattern)) in found.newer:
            problem, fix = f"{newest} is available", ""
        elif (newest := found.newest(line)) in found.newer:
            problem, fix = f"{newest} is available, but does not match '{pattern}'", change_version
        elif inventory and (day := versions.containerd_end_of_life(installed, inventory.today)):
            problem, fix = f"it has been end-of-life since {day}", change_version
        elif found.newer:  # Docker packages one release line at a time
            problem, fix = f"the repository has no newer {line}, and continues with {found.newer[0]}", change_version
        else:
            continue
        yield Fault(f"containerd {installed} is outdated: {problem}", (host,), WARNING, fix=fix, harmless=True)


CONDITIONS = (
    Condition(
        "NoRebootPending",
        "Installed updates, such as security fixes of the kernel, take effect only after a reboot.",
        "run patch.yml",
        pending_reboots,
    ),
    Condition(
        "ContainerdIsCurrent",
        "The containerd package is held, so the operating system's own updates never fix its vulnerabilities.",
        "run patch.yml",
        outdated_containerd,
    ),
)
