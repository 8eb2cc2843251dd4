# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A running cluster gets the defaults that it lacks from a whole cluster.yml. Any other run keeps what it has."""

import re

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import new_defaults
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.encryption import OWN_FLAG, unlisted_control_plane
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.new_defaults import (
    POLICIES,
    PROTECTIONS,
    VERIFY,
    foreign_node,
    without_ca_key,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.pod_network import found
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import both, fact, joins, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    WITHOUT_DEFAULTS,
    behind_a_vip,
    clusters,
    deployed,
    lacking,
    without,
    world,
)

AUDIT, ENCRYPT = "kube_audit", "kube_encrypt_secrets"
ALL = set(WITHOUT_DEFAULTS)
UNENFORCED, FULL = found(unenforced="shop/deny-all"), fact("w1", "spare_memory_mib", 100)


def planned(made):
    """The defaults that the plan has."""
    plan = made.plan()
    flags = drift.component_settings(plan["configuration"][0], "kube-apiserver")
    present = {
        AUDIT: any(one.startswith("--audit-policy-file=/etc/kubernetes/quorum/") for one in flags),
        ENCRYPT: plan["encryption"]["encrypt"],
        VERIFY: "--kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt" in flags,
        POLICIES: True in plan["network_policies"],
        PROTECTIONS: "imageGCHighThresholdPercent" in plan["hosts"]["w1"]["kubelet_patch"],
    }
    return {name for name in present if present[name]}


def codes(made, operation="build"):
    return [one.code for one in run(made, operation).findings if one.code == "W1064" or one.severity == "E"]


def codes_without_defaults(change):
    change(made := deployed(without(*ALL)))
    return codes(without(*ALL, made=made))


def running_flannel(**settings):
    return lambda made: [one.update(flannel={"namespace": "kube-flannel", **settings}) for one in clusters(made)]


def unreachable(host):
    return lambda made: (made.facts.pop(host), made.unreachable.add(host))


def limited(made):
    made.delegates = frozenset(made.inventory.control_planes)


def not_ready(made):
    next(clusters(made))["nodes"][-1]["ready"] = False


def api_down(*hosts):
    return both(*(fact(host, "cluster", {"api_ready": False}) for host in hosts))


def test_a_new_cluster_has_all_defaults_and_a_second_run_changes_nothing():
    assert planned(world()) == planned(deployed()) == ALL
    assert (deployed().plan()["changes"], codes(world()), codes(deployed())) == ({}, [], [])


def test_a_cluster_without_the_defaults_gets_them():
    made = lacking()
    assert (planned(made), made.check().lines) == (ALL, [])
    changes = made.plan()["changes"]
    assert all("kubelet" in changes[host] for host in made.inventory.nodes)
    assert all("kube-apiserver" in changes[host] for host in made.inventory.control_planes)


@pytest.mark.parametrize("name", WITHOUT_DEFAULTS)
def test_one_line_turns_a_default_off(name):
    assert planned(without(name)) == planned(without(name, made=lacking())) == ALL - {name}


@pytest.mark.parametrize(("harm", "name"), [(UNENFORCED, POLICIES), (FULL, PROTECTIONS)], ids=["policy", "full node"])
def test_a_default_that_would_do_harm_stops_the_run_and_both_printed_lines_settle_it(harm, name):
    def harmed():
        harm(made := lacking())
        return made

    (error,) = harmed().check().errors
    assert (error.code, error.subject) == ("E1063", name)
    on, off = (harmed().set(name, yaml.safe_load(text)) for text in re.findall(f"`{name}: ([^`]+)`", error.fix))
    assert codes(on) == codes(off) == []
    assert [
        True in one["network_policies"] and "systemReserved" in one["hosts"]["w1"]["kubelet_patch"]
        for one in (on.plan(), off.plan())
    ] == [True, False]


@pytest.mark.parametrize(("spare", "expected"), [(512, []), (511, ["E1063"]), (-5, ["E1063"]), (None, ["E1063"])])
def test_the_reservation_must_fit(spare, expected):
    made = lacking()
    made.facts["w1"]["spare_memory_mib"] = spare
    assert codes(made) == expected


def test_a_full_node_is_no_obstacle_if_no_more_is_reserved():
    own = lacking(made=behind_a_vip().set("kube_kubelet_config", {"kubeReserved": {"memory": "1Gi"}}))
    partly = deployed(behind_a_vip().set(PROTECTIONS, ["reserved-memory"])).unset(PROTECTIONS)
    for made in (deployed(), own, partly):
        FULL(made)
        assert (codes(made), planned(made)) == ([], ALL)


def test_reserved_cpu_does_not_hide_that_memory_is_not_reserved_yet():
    config = {"systemReserved": {"cpu": "100m"}, "imageGCHighThresholdPercent": 85, "shutdownGracePeriod": "10s"}
    made = lacking(made=behind_a_vip().set("kube_node_kubelet_config", config, "w1"))
    FULL(made)
    assert codes(made) == ["E1063"]


DELAYS = {
    "--limit": limited,
    "unreachable worker": unreachable("w2"),
    "unreachable control plane": unreachable("cp3"),
    "unreachable load balancer": unreachable("lb2"),
    "join": joins("w3"),
    "reset worker": reset("w2"),
    "NotReady node": not_ready,
    "takeover": fact("w2", "theirs", "managed", False),
    "API server down": api_down("cp1"),
    "unfinished upgrade": both(value("kube_version", "1.37.3"), fact("w2", "versions", "kubeadm", "1.37.3")),
}


@pytest.mark.parametrize("delay", DELAYS.values(), ids=DELAYS)
def test_a_default_waits_for_a_healthy_cluster_and_blocks_nothing(delay):
    made = lacking()
    both(UNENFORCED, FULL, delay)(made)
    assert (planned(made), made.plan()["changes"]) == (set(), {})
    assert [code for code in codes(made) if code != "W1064"] == codes_without_defaults(delay)


@pytest.mark.parametrize("delay", DELAYS.values(), ids=DELAYS)
def test_a_cluster_keeps_the_defaults_that_it_has(delay):
    delay(made := deployed())
    assert (planned(made), made.plan()["changes"], codes(made)) == (ALL, {}, codes_without_defaults(delay))


def test_one_warning_names_what_waits_and_why():
    unreachable("w2")(made := lacking())
    (warning,) = (str(one) for one in made.check().findings if one.code == "W1064")
    assert all(name in warning for name in (*ALL, "w2"))


def test_a_variable_that_is_set_does_not_wait():
    made = lacking().set(AUDIT, True).set(POLICIES, True)
    unreachable("w2")(made)
    assert planned(made) == {AUDIT, POLICIES}


def test_an_interrupted_rollout_goes_on():
    made = lacking()
    made.facts["cp1"] = deployed().facts["cp1"]
    not_ready(made)
    assert planned(made) >= {AUDIT, ENCRYPT, VERIFY}


@pytest.mark.parametrize(
    "operation", ["backup", "restore", "after_restore", "upgrade", "renew_certs", "remove_node", "patch"]
)
def test_other_playbooks_keep_what_runs_and_are_not_blocked(operation):
    for made, expected in ((lacking(), set()), (deployed(), ALL)):
        both(UNENFORCED, FULL)(made)
        assert (codes(made, operation), planned(made), made.plan()["changes"]) == ([], expected, {})


@pytest.mark.parametrize(
    "unknown",
    [api_down("cp1", "cp2", "cp3"), reset("cp1", "cp2", "cp3")],
    ids=["no API server", "new control planes"],
)
def test_a_restore_leaves_enforcement_to_the_restored_cluster(unknown):
    unknown(made := deployed())
    made.raw.deferred = {"operation": "after_restore"}
    assert made.plan()["network_policies"] == []
    assert made.set(POLICIES, True).plan()["network_policies"] == [True]


def test_a_failed_query_does_not_end_the_enforcement():
    for change in (both(), limited):
        made = deployed()
        both(found(enforcer="kube-flannel/kube-flannel-ds"), change)(made)
        del made.facts["cp1"]["cluster"]["flannel"]
        assert made.plan()["network_policies"] == []


@pytest.mark.parametrize(("start", "verifies"), [(deployed, True), (lacking, False)])
def test_restored_control_planes_verify_only_kubelets_that_have_a_certificate(start, verifies):
    reset("cp1", "cp2", "cp3")(made := start())
    made.raw.deferred = {"operation": "after_restore"}
    assert (VERIFY in planned(made)) == verifies


@pytest.mark.parametrize(
    ("policies", "desired", "expected"),
    [
        (None, True, [False, True]),
        (False, True, [True]),
        (True, True, [True]),
        (None, False, [False]),
        (True, False, [False]),
    ],
)
def test_a_flannel_that_cannot_remove_the_rules_learns_that_first(policies, desired, expected):
    running_flannel(policies=policies)(made := deployed())
    assert made.set(POLICIES, desired).plan()["network_policies"] == expected
    assert world().set(POLICIES, desired).plan()["network_policies"] == [desired]


@pytest.mark.parametrize(
    ("obstacle", "names"),
    [(foreign_node, {VERIFY}), (without_ca_key, {VERIFY}), (unlisted_control_plane, {VERIFY, ENCRYPT})],
    ids=["foreign node", "CA without key", "foreign control plane"],
)
def test_a_default_that_cannot_work_is_left_out_with_a_warning(obstacle, names):
    obstacle(made := lacking())
    assert (planned(made), codes(made)) == (ALL - names, ["W1064"])


OWN_CERTIFICATE = {"tlsCertFile": "/etc/kubelet.crt", "tlsPrivateKeyFile": "/etc/kubelet.key"}
REPLACEMENTS = {
    "own encryption": (OWN_FLAG, ENCRYPT),
    "own audit webhook": (value(API, line("audit-webhook-config-file=/etc/kubernetes/pki/audit.yaml")), AUDIT),
    "own kubelet CA": (value(API, line("kubelet-certificate-authority=/etc/kubernetes/pki/other.crt")), VERIFY),
    "cloud provider": (value("kube_cloud_provider", "external"), VERIFY),
    "own certificate of one kubelet": (value("kube_node_kubelet_config", OWN_CERTIFICATE, "w2"), VERIFY),
    "no serverTLSBootstrap": (value("kube_kubelet_config", {"serverTLSBootstrap": False}), VERIFY),
    "no signer": (value("kube_controller_manager_extra_args", line("controllers=*,-csrsigning")), VERIFY),
    "another CNI plugin": (value("kube_network_plugin", "none"), POLICIES),
}


@pytest.mark.parametrize(("change", "name"), REPLACEMENTS.values(), ids=REPLACEMENTS)
def test_a_default_gives_way_to_the_users_own_solution(change, name):
    change(new := behind_a_vip())
    has_it = "kube-router" in str(new.plan()["images"]) if name == POLICIES else name in planned(new)
    assert not has_it
    made = lacking(made=new)
    assert planned(made) | {POLICIES} == ALL - {name} | {POLICIES}
    assert "W1064" not in codes(made)


def test_another_enforcer_stays_the_only_one():
    found(enforcer="kube-system/kube-network-policies")(made := lacking())
    assert (planned(made), made.check().lines) == (ALL - {POLICIES}, [])


@pytest.mark.parametrize("start", [lacking, world])
def test_a_bundle_without_the_enforcer_only_postpones_it(start):
    context = start().context
    for has_image in (True, False):
        inventory = start().inventory
        inventory.bundled = frozenset(
            one for one in world().plan()["images"]["worker"] if has_image or "kube-router" not in one
        )
        settled = new_defaults.settle(inventory, context.facts, True)
        assert (settled.flag(POLICIES), list(settled.kept)) == (has_image, [] if has_image else [POLICIES])


def test_a_node_that_gives_up_its_own_reservation_is_not_stopped():
    made = deployed(world().set("kube_node_kubelet_config", {"kubeReserved": {"memory": "1Gi"}}, "w1"))
    fact("w1", "spare_memory_mib", None)(made)
    assert codes(made.unset("kube_node_kubelet_config")) == []


def test_a_flag_that_contradicts_encryption_leaves_the_default_off():
    made = world().set(API, line("encryption-provider-config-automatic-reload=false"))
    assert (ENCRYPT in planned(made), codes(made)) == (False, [])


def test_an_interrupted_build_installs_flannel_with_the_enforcer():
    made = deployed()
    reset("cp2", "cp3", "w1", "w2")(made)
    for one in clusters(made):
        one.update(flannel=None, pod_network={}, nodes=[{**one["nodes"][0], "ready": False}])
    assert (codes(made), made.plan()["network_policies"]) == ([], [True])
