# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/reachability.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, repaired, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, deployed

FLAG = [{"name": "event-ttl", "value": "2h"}]


def unreachable(host: str) -> Change:
    """The host is part of the run, and its facts could not be gathered."""
    return both(lambda made: made.facts.pop(host), lambda made: made.unreachable.add(host))


def limited_to_workers(made: World) -> None:
    """As with --limit kube_node."""
    made.delegates = frozenset(made.inventory.hosts).difference(made.inventory.workers)


WRONG = [
    Case("W1011", unreachable("w2"), "w2", "is unreachable", deployed, fix=repaired),
    Case("W1011", lambda w: w.facts.pop("w2"), "w2", "--limit", fix=repaired),
    Case("E1012", unreachable("cp2"), "cp2", "from the inventory", fix=repaired),
    Case("E1012", lambda w: w.facts.pop("cp2"), "cp2", "include it", fix=repaired),
    Case("E1015", unreachable("cp2"), "cp2", "--limit '!cp2'", deployed, fix=repaired),
    Case("E1015", unreachable("lb2"), "lb2", "--limit '!lb2'", deployed, fix=repaired),
    Case(
        "W1016",
        both(limited_to_workers, value("kube_apiserver_extra_args", FLAG)),
        "cluster configuration",
        "kubeadm-config",
        deployed,
        fix=unset("kube_apiserver_extra_args"),
    ),
]

RIGHT = {"--limit on workers": lambda: changed(deployed, limited_to_workers)}
