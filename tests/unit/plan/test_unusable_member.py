# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kube_confirm_rejoin replaces an etcd member only if it serves no reads, while the others have quorum."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import state
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed


def stacked() -> World:
    made = deployed()
    for host in made.inventory.control_planes:
        made.facts[host]["kubeadm"]["manifests"] = ["etcd.yaml"]
    return made


def external() -> World:
    made = deployed(external_etcd())
    for host in made.inventory.etcd_hosts:
        made.facts[host]["etcd_member"] = {"address": made.address(host), "directory": "/var/lib/etcd"}
        made.facts[host]["ports"] = {"2379": {"process": "etcd", "pid": 1, "unit": "etcd.service"}}
    return made


def report(made: World, errors: dict[str, str], by: tuple[str, ...] = ("cp1", "cp2", "cp3")) -> World:
    members = [
        {"name": name, "version": "3.7.1", "leader": "1", "error": error, "healthy": not error}
        for name, error in errors.items()
    ]
    for host in by:
        made.facts[host]["cluster"]["etcd"] = {"members": members}
    return made


def replaced(made: World) -> list[str]:
    return [host for host, one in made.plan()["hosts"].items() if one["unusable_member"]]


@pytest.mark.parametrize(("site", "prefix"), [(stacked, "cp"), (external, "etcd")])
@pytest.mark.parametrize(
    ("errors", "confirmed", "is_replaced"),
    [
        pytest.param(("", "", "timed out"), 3, True, id="unusable"),
        pytest.param(("", ""), 3, True, id="removed by an interrupted run"),
        pytest.param(("", "", "timed out"), 2, False, id="another host is confirmed"),
        pytest.param(("", "", ""), 3, False, id="healthy"),
        pytest.param(("", "timed out", "timed out"), 3, False, id="no majority serves"),
        pytest.param((), 3, False, id="unknown"),
    ],
)
def test_only_a_confirmed_unusable_member_is_replaced(site, prefix, errors, confirmed, is_replaced):
    made = report(site(), {f"{prefix}{number}": error for number, error in enumerate(errors, 1)})
    made.set("kube_confirm_rejoin", f"{prefix}{confirmed}")
    assert replaced(made) == ([f"{prefix}3"] if is_replaced else [])
    assert state.hosts_to_repair(made.context.inventory, made.context.facts) == replaced(made)
    if is_replaced:
        findings = made.check()
        assert not findings.errors
        assert [one.host for one in findings.findings if one.code == "W1033"] == [f"{prefix}3"]


def test_a_stacked_member_is_replaced_without_a_reset_of_its_node():
    made = report(stacked(), {"cp1": "timed out", "cp2": "", "cp3": ""}).set("kube_confirm_rejoin", "cp1")
    plan = made.plan()
    own = plan["hosts"]["cp1"]
    assert (own["action"], own["forget_member"], own["keeps_node"]) == ("join_control_plane", True, True)
    assert plan["first_control_plane"] == "cp2"


def test_a_member_that_serves_one_control_plane_stays():
    made = report(stacked(), {"cp1": "", "cp2": "", "cp3": "timed out"}).set("kube_confirm_rejoin", "cp3")
    assert replaced(report(made, {"cp1": "", "cp2": "", "cp3": ""}, by=("cp3",))) == []


def test_a_host_without_a_member_has_none_to_replace():
    made = report(external(), {"etcd1": "", "etcd2": "", "etcd3": ""})
    assert replaced(made.set("kube_confirm_rejoin", "cp3,w1,lb1")) == []
