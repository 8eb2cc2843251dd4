# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The route of an upgrade across several minor versions: one step for each, and the nodes that it drains.

Every step upgrades the control plane components. A node keeps its kubelet for as long as the version skew policy
allows. No route is stored: each step derives the remaining ones from the cluster.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ...module_utils._core import versions
from ...module_utils._core.versions import Version
from .._inventory.model import Inventory
from . import stacked_etcd, state, upgrade
from .state import Facts

VIA, FROM = "kube_upgrade_via", "kube_upgrade_from"


class Step(NamedTuple):
    version: Version
    kubelets: tuple[str, ...]  # the hosts that are drained, and get this version's kubelet


def versions_after(inventory: Inventory, start: Version, installed: Iterable[Version] = ()) -> list[Version]:
    """One release of each later minor version, up to kube_version. A later `installed` patch release is kept."""
    goal = versions.parse(inventory.text("kube_version"))
    if goal is None or goal[:2] <= start[:2]:
        return []
    named = map(versions.parse, [*map(versions.example, versions.SUPPORTED), *inventory.strings(VIA)])
    by_line = {one.line: one for one in named if one}
    for one in installed:
        by_line[one.line] = max(one, by_line.get(one.line, one))
    return [*sorted(one for one in by_line.values() if start[:2] < one[:2] < goal[:2]), goal]


def at_step(inventory: Inventory, version: Version) -> Inventory:
    """The inventory of a plain upgrade to this version."""
    inventory = inventory.with_value(upgrade.CONFIRMATION, "")  # it would also confirm a downgrade
    if version == versions.parse(inventory.text("kube_version")):
        return inventory
    inventory = state.at_version(inventory, str(version))
    return inventory if stacked_etcd.pin(inventory).tag else inventory.with_value(stacked_etcd.VARIABLE, "")


def earlier_inventories(inventory: Inventory) -> list[Inventory]:
    """Those of the steps between kube_upgrade_from and kube_version, for playbooks that query no cluster."""
    start = versions.parse(inventory.text(FROM))
    return [at_step(inventory, one) for one in versions_after(inventory, start)[:-1]] if start else []


def kubelets(inventory: Inventory, facts: Facts) -> dict[str, Version]:
    """The kubelet of each node in this run. After an interruption, the running one is older than the installed one."""
    reported = {node["name"]: node["version"] for server in facts.values() for node in server.cluster_nodes}
    found = {}
    for host in filter(facts.__contains__, inventory.nodes):
        texts = ((facts[host].versions or {}).get("kubelet", ""), reported.get(inventory.node_name(host), ""))
        if oldest := min(filter(None, map(versions.parse, texts)), default=None):
            found[host] = oldest
    return found


def has_due_kubelets(inventory: Inventory, facts: Facts, current: Version) -> bool:
    """Whether a kubelet is too old for the next minor version."""
    following = current._replace(minor=current.minor + 1)
    return any(versions.kubelet_problem(following, one) for one in kubelets(inventory, facts).values())


def must_finish(inventory: Inventory, facts: Facts, current: Version) -> bool:
    """Whether a route starts at the cluster's own version, because its work or its health gates may be unfinished."""
    if has_due_kubelets(inventory, facts, current) or state.unfinished_control_planes(inventory, facts):
        return True
    started = state.upgrade_target(inventory, facts)
    return started is not None and started.line == current.line


def steps(inventory: Inventory, facts: Facts, path: Sequence[Version]) -> Iterator[Step]:
    """A step for each version. The last one leaves no kubelet behind."""
    running = kubelets(inventory, facts)
    for version, following in zip(path, [*path[1:], None], strict=False):
        due = tuple(
            host
            for host, kubelet in running.items()
            if kubelet < version and (following is None or versions.kubelet_problem(following, kubelet))
        )
        running.update(dict.fromkeys(due, version))
        yield Step(version, due)
