# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What rotate.yml advises and what cluster.yml plans when hosts are lost, replaced or stale during a rotation."""

from dataclasses import asdict

import pytest
from ansible_collections.quorum.kubernetes.plugins.action.kube_rotation_plan import cluster_of
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, Run
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import Inspection
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.planner import THIRD_MEMBER, Order, next_step
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import KEYS, Journal
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import both, fact, grouped, reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world

REPAIR = Run("cluster")
MEMBERS = ("etcd1", "etcd2", "etcd3")
USERS = (*MEMBERS, "cp1", "cp2", "w1", "w2")


def at(stage, *hosts, names=KEYS, **fields):
    journal = asdict(Journal("1", list(names), stage, **fields)) if stage else None
    return both(*(fact(host, "rotation", journal) for host in hosts or USERS))


def members(*healthy, down=()):
    listed = [{"name": name, "version": "3.7.1", "healthy": name in healthy} for name in (*healthy, *down)]
    return lambda made: [cluster.update(etcd={"members": listed}) for cluster in clusters(made)]


def lost(host):
    return lambda made: made.facts.pop(host)


def paused(*changes):
    made = deployed(world(2, 2, 1).group("etcd", *MEMBERS))
    for host in MEMBERS:
        made.facts[host].update(etcd_data={"has_data": True, "copies": {}}, ports={"2379": {"process": "etcd"}})
    both(at("switch"), members(*MEMBERS), *changes)(made)
    return made.context


ETCD3_DOWN = members("etcd1", "etcd2", down=["etcd3"])
ETCD3_BLANK = both(ETCD3_DOWN, reset("etcd3"), fact("etcd3", "etcd_data", {"has_data": False, "copies": {}}))
ETCD3_UNLISTED = both(lost("etcd3"), grouped("etcd", "etcd1", "etcd2"))


def inspection(facts):
    runs = {"etcd": facts.etcd_data and facts.etcd_data["has_data"], "kubelet": facts.state == "complete"}
    return Inspection(facts.rotation or None, [name for name in runs if runs[name]])


@pytest.mark.parametrize(
    ("changes", "steps"),
    [
        ([ETCD3_DOWN, lost("etcd3")], [HostAction.REPLACE.of("etcd3"), REPAIR]),
        (
            [at("switch", names=["ca"]), at("", *MEMBERS), ETCD3_DOWN, lost("etcd3")],
            [HostAction.REPLACE.of("etcd3"), REPAIR],
        ),
        ([lost("lb1")], [HostAction.REPLACE.of("lb1"), REPAIR]),
        ([fact("lb1", "load_balancer", "binds", [])], [REPAIR]),
        ([ETCD3_BLANK], [REPAIR]),
        ([reset("cp2")], [REPAIR]),
        ([at("switch", "w1", joining=True)], [REPAIR]),
        ([ETCD3_DOWN, ETCD3_UNLISTED], [HostAction.ADD_TO_INVENTORY.of("etcd3")]),
        (
            [at("serve"), members("etcd1", "etcd2"), ETCD3_UNLISTED],
            [HostAction.ADD_TO_INVENTORY.of(THIRD_MEMBER), REPAIR],
        ),
        ([at(""), at("switch", "w1")], [Run("reset", limit="w1"), REPAIR]),
        ([at("prepare", "w1")], [Run("reset", limit="w1"), REPAIR]),
        ([at(""), at("switch", "cp2")], [HostAction.REPLACE.of("cp2"), REPAIR]),
        ([at("", "cp2")], [HostAction.REPLACE.of("cp2"), REPAIR]),
    ],
)
def test_the_last_resort_of_a_refusal(changes, steps):
    context = paused(*changes)
    hosts = {host: inspection(facts) for host, facts in context.facts.items()}
    with pytest.raises(QuorumError) as refusal:
        next_step(cluster_of(context.inventory, context.facts, hosts), Order(confirmed=True))
    assert list(refusal.value.routes[-1].steps) == steps


def planned(*changes):
    """The plan of cluster.yml, and the hosts that it admits and enrolls."""
    context = paused(*changes)
    accepted = report.check_hosts(context)
    assert not accepted.errors
    plan = report.plan(context, accepted)
    groups = ("quorum_rotation_admit", "quorum_rotation_enroll")
    return plan, *({host for host, one in plan["hosts"].items() if group in one["groups"]} for group in groups)


@pytest.mark.parametrize(
    ("changes", "progress"),
    [
        ([at("prepare")], None),
        ([at("prepare"), at("prepare", "etcd1", interrupted=True)], ("trust", False)),
        ([at("trust", "w2")], ("trust", False)),
        ([], ("switch", False)),
        ([at("trust"), at("serve", "etcd2", abandoned=True)], ("serve", True)),
        ([at("verify")], ("verify", False)),
        ([at("verify"), at("", "w2")], None),
    ],
)
def test_replacements_join_at_the_stage_of_the_slowest_peer(changes, progress):
    plan, admitted, enrolled = planned(*changes, ETCD3_BLANK, reset("cp2", "w1"))
    journal = plan["rotation"].get("journal")
    assert (journal and (journal["finished"], journal["abandoned"])) == progress
    assert admitted == enrolled == ({"etcd3", "cp2", "w1"} if progress else set())


def test_an_interrupted_join_is_finished():
    assert planned(at("switch", "w1", joining=True))[1:] == (set(), {"w1"})


def test_a_worker_needs_nothing_for_keys_that_it_does_not_use():
    assert planned(at("trust", names=["etcd-ca"]), at("", "w2"), reset("w1"))[1:] == (set(), set())


def test_a_control_plane_keeps_the_encryption_key_of_its_stage():
    keys = (fact(host, "encryption", {"key_name": host, "encrypts": True}) for host in ("cp1", "cp2"))
    encryption = planned(at("trust", "cp2", "w2"), *keys, reset("w1"))[0]["encryption"]
    assert (encryption["source"], encryption["copy_to"]) == ("cp1", [])
