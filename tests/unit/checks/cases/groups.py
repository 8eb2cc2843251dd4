# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/groups.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    changed,
    grouped,
    moved_group,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import through_nat
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world


def behind_one(name: str) -> World:
    """A load balancer with this name, in a group of its own."""
    made = world(load_balancers=1).rename("lb1", name)
    made.raw.groups[name] = [name]
    return made


WRONG = [
    Case("E0902", value("kube_rebuild_hosts", "w1,w9"), "kube_rebuild_hosts", "'w9'", fix=unset("kube_rebuild_hosts")),
    Case(
        "E0101",
        lambda w: w.raw.groups.pop("kube_control_plane"),
        "inventory",
        "group 'kube_control_plane' is missing",
        fix=grouped("kube_control_plane", "cp1", "cp2", "cp3"),
    ),
    Case(
        "E0101",
        lambda w: w.group("kube_control_plane"),
        "inventory",
        "group 'kube_control_plane' is empty",
        fix=grouped("kube_control_plane", "cp1", "cp2", "cp3"),
    ),
    Case(
        "W0102",
        lambda w: w.group("kube_control_plane", "cp1", "cp2"),
        "kube_control_plane",
        "2 hosts",
        fix=(grouped("kube_control_plane", "cp1"), grouped("kube_control_plane", "cp1", "cp2", "cp3")),
    ),
    Case(
        "W0102",
        lambda w: w.group("kube_control_plane", "cp1", "cp2", "cp3", "cp4"),
        "kube_control_plane",
        "for 5 control planes",
        fix=(
            grouped("kube_control_plane", "cp1", "cp2", "cp3"),
            grouped("kube_control_plane", "cp1", "cp2", "cp3", "cp4", "cp5"),
        ),
    ),
    Case(
        "E0103",
        lambda w: w.group("kube_control_plane", *(f"m{number}" for number in range(9))),
        "kube_control_plane",
        "9 hosts",
    ),
    Case(
        "W0104",
        lambda w: w.raw.groups.pop("kube_node"),
        "inventory",
        "has no host",
        fix=(grouped("kube_node", "w1"), grouped("kube_node", "cp1", "cp2", "cp3")),
    ),
    Case(
        "E0110",
        lambda w: w.group("load_balancer", "cp1"),
        "cp1",
        "both listen on port 6443",
    ),
    Case("E0111", value("kube_local_load_balancer_port", 6443), "kube_local_load_balancer_port", "API server's port"),
    Case(
        "E0112",
        lambda w: w.unset("kube_api_vip"),
        "kube_api_vip",
        "2 load balancers need a virtual IP",
        behind_a_vip,
        fix=value("kube_api_vip", "10.0.0.100"),
    ),
    Case(
        "E0113",
        lambda w: w.rename("w1", "localhost"),
        "localhost",
        "loopback",
        fix=lambda w: w.rename("localhost", "w1"),
    ),
    Case(
        "E0113",
        lambda w: w.rename("w1", "127.0.0.1"),
        "127.0.0.1",
        "which other nodes cannot reach",
        fix=lambda w: w.rename("127.0.0.1", "10.0.0.21"),
    ),
    Case(
        "E0113",
        value("ansible_host", "127.0.0.1", "w1"),
        "w1",
        "set kube_node_ip",
        fix=value("kube_node_ip", "10.0.0.21", "w1"),
    ),
    Case(
        "E0116",
        moved_group("kube_control_plane", "kube-control-plane"),
        "inventory",
        "did you mean 'kube_control_plane'",
        fix=moved_group("kube-control-plane", "kube_control_plane"),
    ),
    Case(
        "E0116",
        moved_group("kube_control_plane", "controlplane"),
        "inventory",
        "unknown group 'controlplane'",
        fix=moved_group("controlplane", "kube_control_plane"),
    ),
    Case(
        "E0116",
        moved_group("kube_control_plane", "control-plane"),
        "inventory",
        "did you mean 'kube_control_plane'",
        fix=moved_group("control-plane", "kube_control_plane"),
    ),
    Case(
        "E0116",
        moved_group("kube_node", "kube_nodes"),
        "inventory",
        "did you mean 'kube_node'",
        fix=(moved_group("kube_nodes", "kube_node"), grouped("kube_node", "w1", "w2")),
    ),
    Case(
        "E0116",
        moved_group("kube_node", "worker-nodes"),
        "inventory",
        "did you mean 'kube_node'",
        fix=moved_group("worker-nodes", "kube_node"),
    ),
    Case(
        "E0116",
        moved_group("load_balancer", "loadbalancer"),
        "inventory",
        "'load_balancer'",
        behind_a_vip,
        fix=moved_group("loadbalancer", "load_balancer"),
    ),
    Case(
        "E0116",
        moved_group("load_balancer", "load_blancer"),
        "inventory",
        "'load_balancer'",
        behind_a_vip,
        fix=moved_group("load_blancer", "load_balancer"),
    ),
    Case(
        "E0116",
        moved_group("kube_control_plane", "k3s_servers"),
        "inventory",
        "did you mean 'kube_control_plane'",
        fix=moved_group("k3s_servers", "kube_control_plane"),
    ),
    Case(
        "E0116",
        moved_group("kube_node", "agent"),
        "inventory",
        "did you mean 'kube_node'",
        fix=moved_group("agent", "kube_node"),
    ),
    Case(
        "E0116",
        moved_group("kube_node", "nodes"),
        "inventory",
        "did you mean 'kube_node'",
        fix=moved_group("nodes", "kube_node"),
    ),
    Case(
        "W0123",
        lambda w: w.group("kube_workers", "w3"),
        "w3",
        "add kube_workers to kube_own_groups",
        fix=grouped("kube_node", "w1", "w2", "w3"),
    ),
    Case(
        "W0123",
        lambda w: w.add("w3", "10.0.0.23"),
        "w3",
        "add w3 to kube_own_groups",
        fix=grouped("kube_node", "w1", "w2", "w3"),
    ),
    Case(
        "W0123",
        lambda w: w.group("db", "db1", "db2").group("web", "web1").group("site", "db1", "db2", "web1", "web2"),
        "db1, db2, web1 and 1 more:",
        "add site to kube_own_groups",
    ),
    Case(
        "E0124",
        lambda w: w.group("gpu", "w1", "w2").raw.groups.update(kube_node=["gpu"]),
        "inventory",
        "[kube_node:children]",
        fix=grouped("kube_node", "w1", "w2"),
    ),
    Case(
        "E0128",
        lambda w: setattr(w.raw, "reserved", ("quorum_etcd",)),
        "inventory",
        "quorum_etcd",
        fix=lambda w: setattr(w.raw, "reserved", ()),
    ),
    Case(
        "E0117",
        value("ansible_host", "10.0.0.11", "cp2"),
        "cp1 and cp2",
        "both have ansible_host 10.0.0.11",
        fix=value("ansible_host", "10.0.0.12", "cp2"),
    ),
    Case(
        "E0117",
        value("ansible_connection", "local", "cp1", "w1"),
        "cp1 and w1",
        "both have ansible_connection local",
        fix=unset("ansible_connection", "w1"),
    ),
    Case(
        "E0117", value("ansible_ssh_host", "10.0.0.21", "w2"), "w1 and w2", "10.0.0.21", fix=unset("ansible_ssh_host")
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a machine to jump over, and the controller itself": lambda: changed(
        world,
        lambda made: [made.add(host, "192.0.2.9") for host in ("jump", "localhost")],
        value("kube_own_groups", ["jump"]),
    ),
    "a host with the name of its group": lambda: behind_one("balancer"),
    "all nodes in a group of this name": lambda: changed(
        lambda: world(3, 0).group("kube_node", "cp1"), lambda made: made.group("nodes", "cp1", "cp2", "cp3")
    ),
    "seven control planes": lambda: world(7, 2),
    "nine control planes, allowed": lambda: world(9, 2).set("kube_allow_many_control_planes", True),
    "load balancer on a control plane with another port": lambda: (
        world().group("load_balancer", "cp1").set("kube_load_balancer_port", 8443)
    ),
    "load balancer on a worker with the same port": lambda: world().group("load_balancer", "w1"),
    "machines behind one forwarding address": through_nat,
    "a host run locally": lambda: world().set("ansible_connection", "local", "cp1"),
    "a group of hosts that are none of ours": lambda: changed(
        world, lambda made: made.group("databases", "db1", "db2"), value("kube_own_groups", ["databases"])
    ),
    "a child group with a name like ours": lambda: changed(
        world, lambda made: made.raw.groups.update(kube_nodes=["w1"])
    ),
    "workers as a group of its own beside kube_node": lambda: changed(
        world, lambda made: made.group("workers", "celery1"), value("kube_own_groups", ["workers"])
    ),
    "a group that looks like ours, named as the user's own": lambda: changed(
        world, lambda made: made.group("kube_nodes", "x1"), value("kube_own_groups", ["kube_nodes"])
    ),
}
