# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/name_servers.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    KUBELET,
    Case,
    both,
    changed,
    fact,
    joins,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed, world

OWN, SYSTEMD = "/etc/resolv.conf", "/run/systemd/resolve/resolv.conf"
MINE = "/etc/resolv-pods.conf"


def servers(host: str, path: str, *found: str) -> Change:
    """The name servers in a file of the host."""
    return fact(host, "resolver_files", path, list(found))


def with_systemd(*hosts: str) -> Change:
    """systemd-resolved runs on these hosts."""
    changes = [(fact(host, "resolver_file", SYSTEMD), servers(host, SYSTEMD, "10.0.0.2")) for host in hosts]
    return both(*(change for pair in changes for change in (*pair, servers(hosts[0], OWN, "127.0.0.53"))))


def stored(path: str) -> Change:
    """The file that kubeadm has stored in a running cluster for all kubelets."""
    return lambda made: [cluster["kubelet_configuration"].update(resolvConf=path) for cluster in clusters(made)]


WRONG = [
    Case(
        "E0306",
        fact("w1", "resolvers", ["10.96.0.53"]),
        "w1",
        "resolver 10.96.0.53 is inside kube_service_subnet 10.96.0.0/12",
    ),
    Case("E0306", fact("w1", "resolvers", ["10.244.3.1"]), "w1", "is inside kube_pod_subnet"),
    Case(
        "E0848",
        servers("w1", OWN, "127.0.0.1"),
        "w1 /etc/resolv.conf",
        "name server 127.0.0.1 is a loopback address",
    ),
    Case("E0848", servers("cp1", OWN, "10.0.0.2", "::1"), "cp1 /etc/resolv.conf", "name server ::1"),
    Case("E0848", servers("w2", OWN), "w2 /etc/resolv.conf", "lists no name server, so CoreDNS would not start"),
    Case("E0848", value(KUBELET, {"resolvConf": MINE}), f"cp1, cp2, cp3 and 2 more {MINE}", "does not exist"),
    # Older releases of kubeadm give all kubelets the file of the first one.
    *(
        Case(
            "E0848",
            both(with_systemd("cp1"), value("kube_version", old)),
            f"cp2, cp3, w1 and 1 more {SYSTEMD}",
            "does not exist",
        )
        for old in ("1.36.4", "1.37.0")
    ),
    Case("E0848", both(stored(SYSTEMD), joins("w3")), f"w3 {SYSTEMD}", "does not exist", deployed),
]

RIGHT: dict[str, Callable[[], World]] = {
    "systemd-resolved everywhere": lambda: changed(world, with_systemd("cp1", "cp2", "cp3", "w1", "w2")),
    "systemd-resolved on the first control plane": lambda: changed(world, with_systemd("cp1")),
    "systemd-resolved on a worker": lambda: changed(world, with_systemd("w1")),
    "a resolver on every host, and a file for pods": lambda: changed(
        world,
        value(KUBELET, {"resolvConf": MINE}),
        *(servers(host, OWN, "127.0.0.1") for host in ("cp1", "cp2", "cp3", "w1", "w2")),
        *(servers(host, MINE, "10.0.0.2") for host in ("cp1", "cp2", "cp3", "w1", "w2")),
    ),
    "a file of its own for one host": lambda: changed(
        world,
        servers("w1", OWN, "127.0.0.1"),
        value("kube_kubelet_extra_args", [{"name": "resolv-conf", "value": MINE}], "w1"),
    ),
    "a local resolver, allowed": lambda: changed(
        world, servers("w1", OWN, "127.0.0.1"), value("kube_allow_local_resolver", True)
    ),
    "a local resolver on a node that has joined": lambda: changed(deployed, servers("w1", OWN, "127.0.0.1")),
}
