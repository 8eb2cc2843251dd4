# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An unchanged inventory does not change flannel's MTU, even if Backend.MTU equals kube_network_mtu."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import pod_network
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cni_takeover
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_cni_takeover import flannel
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

NAME = "kube_network_mtu"


def unannotated(size):
    return {"data": {"net-conf.json": json.dumps({"Backend": {"Type": "vxlan", "MTU": size}})}}


def backend_mtu(config_map):
    return json.loads(config_map["data"]["net-conf.json"])["Backend"].get("MTU")


def rendered(**given):
    objects = render(
        "network", "__network_flannel_objects", "flannel.yml", "policies.yml", __network_enforces=True, **given
    )
    return next(one for one in objects if one["kind"] == "ConfigMap")


def applied(config_map, size):
    """The ConfigMap after cluster.yml, and whether the run warned of the MTU."""
    runner = FakeRunner().on("get configmap", Result(0, json.dumps(config_map)))
    runner.on("get daemonset", Result(0, json.dumps({"metadata": {"namespace": "x"}, "spec": {"selector": {}}})))
    made = deployed().set(NAME, size)
    for cluster in clusters(made):
        cluster["flannel"] = {**vars(pod_network.flannel(kubectl_of(runner))), "namespace": "kube-flannel"}
    found = run(made, "build")
    assert not found.errors
    is_warned = ("W1025", NAME) in [(one.code, one.subject) for one in found.findings]
    return rendered(quorum_plan=made.plan(), kube_network_mtu=size), is_warned


@pytest.mark.parametrize(("running", "warns"), [(1400, True), (1450, False)])
def test_an_unchanged_inventory_keeps_the_mtu_in_every_run(running, warns):
    config_map = unannotated(running)
    for _run in range(2):
        config_map, is_warned = applied(config_map, 1400)
        assert (backend_mtu(config_map), is_warned) == (running, warns)


def test_the_advice_changes_no_mtu_and_then_it_can_be_raised_by_50():
    advised, is_warned = applied(unannotated(1400), 1350)
    assert (backend_mtu(advised), is_warned) == (1400, False)
    raised, is_warned = applied(advised, 1400)
    assert (backend_mtu(raised), is_warned) == (1450, False)


def test_without_the_variable_the_config_map_gets_no_annotation():
    assert "annotations" not in applied(unannotated(1400), 0)[0]["metadata"]


@pytest.mark.parametrize(("found", "expected"), [({"legacy_mtu": 1400}, 1400), ({}, 1450)])
def test_new_control_planes_query_the_flannel_that_they_may_have_restored(found, expected):
    plan, info = world().plan(), {"host": {"cluster": {"flannel": found}}}
    assert plan["flannel_legacy_mtu"] is None
    assert backend_mtu(rendered(quorum_plan=plan, kube_network_mtu=1400, __network_info=info)) == expected


def test_a_takeover_accepts_the_value_that_an_earlier_release_advised():
    assert cni_takeover.changes(world().set(NAME, 1400).inventory, flannel(MTU=1400)) == []
