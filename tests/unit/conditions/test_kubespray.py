# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The report of check.yml for a kubespray cluster."""

from __future__ import annotations

import re
from dataclasses import replace

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis, kubespray, report
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases import CASES
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.kubespray import built_by_kubespray
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import CONTROL_PLANES, World, service


def test_a_healthy_cluster_gets_one_more_line() -> None:
    world = built_by_kubespray(World(), "10.0.0.99:6443").on_control_planes("missing", ["Service kube-system/kube-dns"])
    world.facts["cp1"]["addresses"].append("10.0.0.99")  # kube-vip
    cluster = kubespray.as_observed(world.cluster)
    assert report.lines(cluster, diagnosis.diagnose(cluster)) == [
        ("", kubespray.NOTE),
        ("ok", report.healthy_summary(cluster)),
    ]


def test_the_group_etcd_needs_no_service_if_kubeadm_runs_etcd() -> None:
    assert diagnosis.diagnose(kubespray.as_observed(replace(World().cluster, etcd_hosts=CONTROL_PLANES))) == []


def test_a_failed_member_is_traced_to_its_service() -> None:
    world = built_by_kubespray(World())
    world.facts["cp3"]["services"]["etcd"] = service(ready=False)
    for host in CONTROL_PLANES:
        world.members(host)[2].update(error="refused", version=None)
    (cause,) = world.look("EndpointIsRedundant")
    assert [(one.condition.name, one.fault.hosts, "crictl" in one.fix) for one in (cause, *cause.effects)] == [
        ("EtcdRuns", ("cp3",), False),
        ("EtcdMembersWork", ("cp3",), False),
    ]


def test_no_fix_names_a_playbook_that_would_refuse() -> None:
    for case in CASES:
        world = World()
        case.happens(world)
        for facts in world.facts.values():
            facts["kubespray"] = "managed"
        for problem in world.look():
            assert not re.search(r" (cluster|upgrade|patch|rotate|restore|remove_node)\.yml", problem.fix)
