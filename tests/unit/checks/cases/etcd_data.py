# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/etcd_data.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    moved,
    repaired,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import ADDRESSES, Change, World, deployed

ALL = ("cp1", "cp2", "cp3")


def etcd_of(*hosts: str, members: tuple[str, ...] = (), down: tuple[str, ...] = (), cluster_id: str = "c1") -> Change:
    """These control planes see an etcd cluster with a quorum. By default they are its members."""

    def change(made: World) -> None:
        listed = [
            {"name": name, "peer_urls": [f"https://{ADDRESSES[name]}:2380"], "healthy": name not in down}
            for name in members or hosts
        ]
        for host in hosts:
            made.facts[host]["cluster"]["etcd"] = {"members": listed, "agreement": not down, "cluster_id": cluster_id}
            made.facts[host]["etcd_data"] = {"has_data": True, "copies": {}}

    return change


def stopped(*hosts: str) -> Change:
    """etcd is stopped on these control planes, and its data is there."""

    def change(made: World) -> None:
        for host in hosts:
            made.facts[host]["cluster"] = {"api_ready": False, "nodes": [], "etcd": {"members": []}}
            made.facts[host]["etcd_data"] = {"has_data": True, "copies": {}}

    return change


def healthy() -> World:
    """A cluster with three healthy etcd members."""
    return changed(deployed, etcd_of(*ALL))


def purpose(name: str) -> Change:
    """Another playbook runs."""
    return lambda made: setattr(made, "purpose", name)


cp1_alone = both(etcd_of("cp1"), stopped("cp2", "cp3"))
two_halves = both(etcd_of("cp1"), etcd_of("cp2", "cp3", members=ALL, down=("cp1",)))

WRONG = [
    Case("E1031", two_halves, "control planes", "separate etcd clusters: cp1; cp2 and cp3", healthy, fix=repaired),
    Case(
        "E1031",
        etcd_of("cp3", members=ALL, cluster_id="c2"),
        "control planes",
        "separate etcd clusters: cp1 and cp2; cp3",
        healthy,
        fix=repaired,
    ),
    Case("W1037", both(etcd_of("cp1", "cp2"), stopped("cp3")), "cp3", "member.before-", healthy, fix=repaired),
    Case(
        "E1038",
        cp1_alone,
        "cp2, cp3",
        "-e kube_confirm_rejoin=cp2,cp3",
        healthy,
        fix=(value("kube_confirm_rejoin", "cp2,cp3"), repaired),
    ),
    Case("E1038", both(cp1_alone, value("kube_confirm_rejoin", "cp2")), "cp2, cp3", "cp1", healthy, fix=repaired),
    Case(
        "W1039",
        fact("cp2", "etcd_data", "copies", {"/var/lib/etcd/member.before-20261129T013000Z-a": 310}),
        "cp2",
        "310 MiB",
        healthy,
        fix=repaired,
    ),
    Case(
        "W1043",
        fact("etcd1", "etcd_member", {"address": "", "directory": "/data/etcd"}),
        "etcd1 kube_etcd_data_directory",
        "has its data in /data/etcd",
        external_etcd,
        fix=value("kube_etcd_data_directory", "/data/etcd"),
    ),
    Case("W1040", both(two_halves, purpose("maintain")), "control planes", "cp1; cp2 and cp3", healthy, fix=repaired),
    Case(
        "E1041",
        both(reset("cp2"), moved("cp2", "10.0.0.42")),
        "cp2",
        "https://10.0.0.12:2380",
        healthy,
        fix=etcd_of("cp1", "cp3", members=ALL, down=("cp2",)),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a dead control plane that is replaced at another address": lambda: changed(
        healthy, reset("cp2"), moved("cp2", "10.0.0.42"), etcd_of("cp1", "cp3", members=ALL, down=("cp2",))
    ),
    "a join that finished after the other control planes were queried": lambda: changed(
        healthy, etcd_of("cp1", "cp2"), fact("cp3", "waited", True)
    ),
}
