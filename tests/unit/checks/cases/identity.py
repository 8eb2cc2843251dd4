# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/identity.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, cloned, joins, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed


def forget_cp3(made: World) -> None:
    """remove_node.yml also deletes the Node and the etcd member."""
    for cluster in clusters(made):
        for listed in (cluster["nodes"], cluster["etcd"]["members"]):
            listed[:] = [one for one in listed if one["name"] != "cp3"]


WRONG = [
    Case(
        "E1008",
        lambda w: w.group("kube_control_plane", "cp1", "cp2", "cp3", "w1", "w2"),
        "w1",
        "is already a worker",
        deployed,
        fix=reset("w1", "w2"),
    ),
    Case(
        "E1008",
        lambda w: [w.group("kube_control_plane", "cp1", "cp2"), w.group("kube_node", "w1", "cp3")],
        "cp3",
        "is already a control plane",
        deployed,
        fix=both(reset("cp3"), forget_cp3),
    ),
    Case("E1024", value("kube_node_name", "worker1", "w1"), "w1 node name", "kube_node_name to 'w1'", deployed),
    Case("E1098", cloned("w1", "w3"), "w3", "run reset.yml --limit w3", deployed, fix=reset("w3")),
    Case(
        "E0204",
        both(lambda w: w.rename("w1", "old"), joins("w1")),
        "w1 node name",
        "host old has joined with",
        deployed,
    ),
]

RIGHT = {"a node whose host has a new inventory name": lambda: deployed().rename("cp2", "server2")}
