# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/restore.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.etcd_data import healthy, purpose
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.reachability import unreachable
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    repaired,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    Change,
    World,
    behind_a_vip,
    clusters,
    deployed,
)

ETCD_HOSTS = ("etcd1", "etcd2", "etcd3")


def restoring() -> World:
    return changed(healthy, purpose("restore"))


def knows(host: str, name: str, address: str, responds: bool) -> Change:
    """The host's files name this etcd member."""
    return fact(host, "peers", [{"name": name, "address": address, "is_etcd": True, "responds": responds}])


def external_members(*hosts: str) -> Change:
    def change(made: World) -> None:
        members = [{"name": host, "peer_urls": [f"https://{made.address(host)}:2380"]} for host in hosts]
        for cluster in clusters(made):
            cluster["etcd"] = {"members": members}

    return change


def external() -> World:
    made = deployed(behind_a_vip().group("etcd", *ETCD_HOSTS))
    for host in ETCD_HOSTS:
        made.facts[host]["etcd_data"] = {"has_data": True, "copies": {}}
        made.facts[host]["ports"] = {port: {"process": "etcd", "unit": "etcd.service"} for port in ("2379", "2380")}
    external_members(*ETCD_HOSTS)(made)
    return made


def keeping() -> World:
    return changed(external, purpose("restore"), value("kube_restore_keep_etcd", True))


LOST = "kube_confirm_lost"
WRONG = [
    Case("E1362", both(fact("etcd1", "ports", {}), fact("etcd2", "ports", {})), "etcd", "majority", keeping, repaired),
    Case("E1350", knows("cp1", "cp4", "10.0.0.14", True), "inventory", "add cp4 to", restoring, fix=repaired),
    Case("E1351", value(LOST, "cp2"), LOST, "cp2 is reachable", restoring, fix=unset(LOST)),
    Case("E1351", value(LOST, "cp9"), LOST, "cp9 is not in the inventory", restoring, fix=unset(LOST)),
    Case("W1352", knows("cp1", "cp4", "10.0.0.14", False), "cp4", "old data", restoring, fix=repaired),
    Case("E1353", external_members("etcd1"), "etcd data", "replace etcd2, etcd3", external, fix=repaired),
    Case("E1015", both(unreachable("lb1"), unreachable("lb2")), "cluster", "lb1, lb2", restoring, fix=repaired),
    Case("E2364", unreachable("cp2"), "cluster", "-e kube_confirm_lost=cp2", restoring, fix=repaired),
]

OTHER_NAMES = {"members": [{"name": f"infra{n}", "peer_urls": [f"https://infra{n}:2380"]} for n in (1, 2, 3)]}
RIGHT: dict[str, Callable[[], World]] = {
    "etcd members with names of their own": lambda: changed(external, fact("cp1", "cluster", "etcd", OTHER_NAMES))
}
