# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/lost_quorum.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.etcd_data import ALL, healthy, stopped
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    fact,
    repaired,
    reset,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import ADDRESSES, Change, World

FROM = "kube_backup_from_member"


def backing_up() -> World:
    made = healthy()
    made.purpose, made.raw.deferred = "maintain", {"operation": "backup"}
    return made


def lose(*hosts: str) -> Change:
    def change(made: World) -> None:
        made.unreachable.update(hosts)
        for host in hosts:
            del made.facts[host]

    return change


def sees(witness: str, host: str) -> Change:
    return fact(witness, "peers", [{"name": host, "address": ADDRESSES[host], "is_etcd": False, "responds": True}])


def raise_alarms(made: World) -> None:
    for member in made.facts["cp1"]["cluster"]["etcd"]["members"]:
        member.update(alarms=["CORRUPT"], healthy=False)


def reinstalled() -> World:
    return changed(backing_up, stopped("cp1"), reset("cp2", "cp3"), value(FROM, "cp1"), sees("w1", "cp1"))


def partition(host: str) -> Change:
    """This control plane and the others do not reach each other."""

    def status(witness: str, name: str) -> dict[str, object]:
        if host not in (witness, name):
            return {"healthy": True, "error": "", "version": "3.7.0", "leader": "a1"}
        return {"healthy": False, "error": "timed out", "version": "3.7.0" if witness == name else None, "leader": None}

    def change(made: World) -> None:
        for witness in ALL:
            members = [
                {**one, **status(witness, one["name"])} for one in made.facts[witness]["cluster"]["etcd"]["members"]
            ]
            made.facts[witness]["cluster"] = {
                **({"api_ready": False, "nodes": []} if witness == host else made.facts[witness]["cluster"]),
                "etcd": {"members": members, "agreement": False},
            }

    return change


new_flag = value("kube_scheduler_extra_args", [{"name": "v", "value": "3"}])
confirm = value("kube_confirm_lost", "cp2,cp3")

WRONG = [
    Case("E1345", value(FROM, "cp1"), FROM, "etcd has quorum", backing_up, fix=unset(FROM)),
    Case("E1345", value(FROM, "cp2"), FROM, f"{FROM}=cp1, then", reinstalled, fix=value(FROM, "cp1")),
    Case("E1345", value(FROM, "all"), FROM, "not a reachable etcd member", reinstalled, fix=value(FROM, "cp1")),
    Case("E1346", lose("cp2", "cp3"), "cp2, cp3", "kube_confirm_lost=cp2,cp3", reinstalled, fix=(confirm, repaired)),
    Case(
        "E1346",
        both(lose("cp2", "cp3"), confirm, sees("w1", "cp2")),
        FROM,
        "w1 still reaches cp2",
        reinstalled,
        fix=repaired,
    ),
    Case("E1347", raise_alarms, "etcd", "restore.yml", healthy, fix=repaired),
    Case("E1348", both(partition("cp3"), new_flag), "cp3", "quorum of cp1, cp2", healthy, fix=repaired),
    Case("W1349", partition("cp1"), "cp1", "quorum of cp2, cp3", healthy, fix=repaired),
]

RIGHT: dict[str, Callable[[], World]] = {"a backup from the member whose peers were reinstalled": reinstalled}
