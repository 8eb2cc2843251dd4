# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/names.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

LONG = "n" + "a" * 61 + "z"

WRONG = [
    Case(
        "E0201",
        lambda w: w.rename("cp1", "CP1"),
        "CP1 node name",
        "Fix: change it to 'cp1'",
        fix=(lambda w: w.rename("CP1", "cp1"), value("kube_node_name", "cp1", "CP1")),
    ),
    Case("E0201", value("kube_node_name", "Node1", "w1"), "kube_node_name (host_vars/w1.yml)", "change it to 'node1'"),
    Case(
        "E0202",
        lambda w: w.rename("w1", "node_1"),
        "node_1 node name",
        "change it to 'node-1'",
        fix=(lambda w: w.rename("node_1", "node-1"), value("kube_node_name", "node-1", "node_1")),
    ),
    Case("E0202", value("kube_node_name", "node 1", "w1"), "kube_node_name", "a-z, 0-9, '-' and '.'"),
    Case(
        "E0203",
        lambda w: w.rename("w1", "-n1"),
        "-n1 node name",
        "1-63",
        fix=lambda w: w.rename("-n1", "n1"),
    ),
    Case(
        "E0203",
        lambda w: w.rename("w1", "n1-"),
        "n1- node name",
        "'n1-'",
        fix=lambda w: w.rename("n1-", "n1"),
    ),
    Case("E0203", value("kube_node_name", "a..b", "w1"), "kube_node_name", "change it to 'a.b'"),
    Case(
        "E0203",
        value("kube_node_name", "a" * 64, "w1"),
        "kube_node_name",
        "1-63",
        fix=value("kube_node_name", "other", "w1"),
    ),
    Case(
        "E0203",
        value("kube_node_name", ".".join(["a" * 60] * 5), "w1"),
        "kube_node_name",
        "253",
        fix=value("kube_node_name", "other", "w1"),
    ),
    Case(
        "E0204",
        value("kube_node_name", "w1", "w2"),
        "w2 kube_node_name",
        "host w1",
        fix=value("kube_node_name", "w2", "w2"),
    ),
    Case("E0206", value("kube_cluster_name", "my cluster"), "kube_cluster_name", "1-63 letters"),
    Case("E0206", value("kube_cluster_name", "../evil"), "kube_cluster_name", "'evil'"),
    Case(
        "E0208",
        value("kube_node_ip", "127.0.0.1", "cp1"),
        "cp1 kube_node_ip",
        "is a loopback address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0208",
        value("kube_node_ip", "0.0.0.0", "cp1"),
        "cp1 kube_node_ip",
        "is the unspecified address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0208",
        value("kube_node_ip", "169.254.1.1", "cp1"),
        "cp1 kube_node_ip",
        "is a link-local address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0208",
        value("kube_node_ip", "224.0.0.1", "cp1"),
        "cp1 kube_node_ip",
        "is a multicast address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0208",
        value("kube_node_ip", "fe80::1", "cp1"),
        "cp1 kube_node_ip",
        "is a link-local address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0209",
        value("kube_node_ip", "10.0.0.256", "cp1"),
        "cp1 kube_node_ip",
        "'10.0.0.256' is not an IP address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0209",
        value("kube_node_ip", "10.0.0.011", "cp1"),
        "cp1 kube_node_ip",
        "is not an IP address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0209",
        value("ansible_host", "10.0.0.256", "cp1"),
        "cp1 ansible_host",
        "is not an IP address",
        fix=value("ansible_host", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0209",
        value("kube_node_ip", "cp1.example.com", "cp1"),
        "cp1 kube_node_ip",
        "is not an IP address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case(
        "E0209",
        value("kube_node_ip", "fe80::1%eth0", "cp1"),
        "cp1 kube_node_ip",
        "is not an IP address",
        fix=value("kube_node_ip", "10.0.0.11", "cp1"),
    ),
    Case("E0920", value("ansible_host", "10.0.0.21/24", "w1"), "w1 ansible_host", "Fix: change it to '10.0.0.21'"),
    Case(
        "E0920",
        value("ansible_host", "ssh://w1.example.com:22", "w1"),
        "w1 ansible_host",
        "Fix: change it to 'w1.example.com'",
    ),
    Case(
        "E0211",
        value("kube_node_ip", "10.0.0.21", "w2"),
        "w2 kube_node_ip",
        "address of w1",
        fix=value("kube_node_ip", "10.0.0.22", "w2"),
    ),
    Case("E0212", value("kube_dns_domain", "cluster_local"), "kube_dns_domain", "DNS name"),
    Case("E0212", value("kube_dns_domain", "Cluster.Local"), "kube_dns_domain", "'cluster.local'"),
    Case("E0212", value("kube_dns_domain", ""), "kube_dns_domain", "DNS name"),
    Case(
        "E0213",
        value("kube_node_labels", {"a b": "c"}, "w1"),
        "w1 kube_node_labels",
        "'a b'",
        fix=value("kube_node_labels", {"example.com/gpu": "true"}, "w1"),
    ),
    Case(
        "E0213",
        value("kube_node_labels", {"Ex_ample/a": "c"}, "w1"),
        "kube_node_labels",
        "which is not a DNS name",
        fix=value("kube_node_labels", {"example.com/gpu": "true"}, "w1"),
    ),
    Case(
        "E0213",
        value("kube_node_labels", {"gpu": True}, "w1"),
        "kube_node_labels",
        "a value that is a boolean",
        fix=value("kube_node_labels", {"example.com/gpu": "true"}, "w1"),
    ),
    Case(
        "E0213",
        value("kube_node_labels", {"disk": "a" * 64}, "w1"),
        "kube_node_labels",
        "invalid value",
        fix=value("kube_node_labels", {"example.com/gpu": "true"}, "w1"),
    ),
    Case(
        "E0214",
        value("kube_node_taints", [{"key": "a b", "effect": "NoSchedule"}], "w1"),
        "w1 kube_node_taints",
        "name segment 'a b'",
        fix=value("kube_node_taints", [{"key": "a", "value": "b", "effect": "NoSchedule"}], "w1"),
    ),
    Case(
        "E0214",
        value("kube_node_taints", [{"key": "a", "value": "-", "effect": "NoSchedule"}], "w1"),
        "w1 kube_node_taints",
        "invalid value",
        fix=value("kube_node_taints", [{"key": "a", "value": "b", "effect": "NoSchedule"}], "w1"),
    ),
    Case(
        "E0215",
        value("kube_node_ip", "10.0.0.11,10.0.0.14", "cp1"),
        "cp1 kube_node_ip",
        "IP family",
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "an alias of ssh with a slash": lambda: world().set("ansible_host", "prod/w1", "w1"),
    "a link-local address with its zone": lambda: (
        world().set("ansible_host", "fe80::1%eth0", "w1").set("kube_node_ip", "10.0.0.21", "w1")
    ),
    "dual stack with both addresses named": lambda: changed(
        dual_stack, value("kube_node_ip", "10.0.0.11,fd00::1", "cp1")
    ),
    "a host by its name in ssh's configuration": lambda: world().set("ansible_host", "admin@node_1.lab", "w1"),
    "names of 63 characters": lambda: changed(world, lambda made: made.rename("w1", LONG)),
    "a name of one character": lambda: changed(world, lambda made: made.rename("w1", "w")),
    "a name that begins with a digit": lambda: changed(world, lambda made: made.rename("w1", "1w")),
    "fully qualified names": lambda: changed(world, lambda made: made.rename("w1", "w1.rack-2.example.com")),
    "an inventory name in upper case with a node name": lambda: changed(
        world, lambda made: made.rename("w1", "W_1"), value("kube_node_name", "w1", "W_1")
    ),
    "labels and taints of all forms": lambda: (
        world()
        .set(
            "kube_node_labels",
            {"example.com/gpu": "a100", "disk": "", "rack": 3, "node-role.kubernetes.io/edge": ""},
            "w1",
        )
        .set(
            "kube_node_taints",
            [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}, {"key": "a", "effect": "NoExecute"}],
        )
    ),
}
