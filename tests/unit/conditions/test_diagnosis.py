"""The root cause is reported first, with its effects below it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.cluster_objects import COREDNS, KUBE_PROXY
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis, report
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases import CASES
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.control_plane import lose_quorum, save
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.settings import VERBOSE, want
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.unknown import ADDONS
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import (
    DAY,
    NODES,
    NOW,
    Case,
    World,
    container,
    ended,
    member,
    space,
    stop,
)


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.condition} {case.message[:30]}")
def test_the_cause_comes_first_and_alone(case: Case) -> None:
    world = World()
    case.happens(world)
    (first, *others) = world.look()
    assert others == []
    assert (first.condition.name, " ".join(first.fault.hosts), first.fault.state) == (
        case.condition,
        case.hosts,
        case.state,
    )
    assert case.message in report.sentence(first)
    assert list(dict.fromkeys(one.condition.name for one in first.effects)) == case.effects.split()


def test_a_healthy_cluster_has_no_problems() -> None:
    assert World().look() == []


def test_the_kubelet_of_a_control_plane_reports_to_its_own_api_server() -> None:
    world = World()
    world.facts["cp3"]["cluster"]["api"] = "connection refused"
    world.facts["cp1"]["cluster"]["objects"]["nodes"][2] |= {"ready": False, "reason": "stopped posting"}
    assert [one.condition.name for one in world.look()] == ["ApiServersAreReady"]


def test_skipped_hosts_are_not_reported_as_missing() -> None:
    world = World()
    for host in ("cp1", "cp2", "cp3", "lb1"):
        del world.facts[host]
    assert world.look() == []


def test_every_condition_has_a_case() -> None:
    named = {case.condition for case in CASES} | {name for case in CASES for name in case.effects.split()}
    assert named == {condition.name for condition in diagnosis.CONDITIONS} == set(diagnosis.ORDER)


def test_no_condition_is_its_own_cause() -> None:
    """Otherwise two faults could explain each other, and neither would be reported."""
    causes = {one.name: set(one.causes) for one in diagnosis.CONDITIONS}
    assert {cause for found in causes.values() for cause in found} <= set(causes)
    left = dict(causes)
    while left:
        ends = [name for name, found in left.items() if not found & set(left)]
        assert ends, f"a circle: {sorted(left)}"
        for name in ends:
            del left[name]


def test_an_accepted_condition_is_not_reported_and_explains_nothing() -> None:
    world = World()
    stop("w2", "containerd", kubelet="status 500")(world)
    assert [one.condition.name for one in world.look("ContainerdRuns")] == ["KubeletRuns"]
    assert world.look("ContainerdRuns", "KubeletRuns") == []


def test_a_warning_explains_no_error() -> None:
    world = World()
    world.facts["cp2"]["certificates"] = [{"name": "apiserver", "not_after": NOW + 20 * DAY}]
    world.facts["cp2"]["cluster"]["api"] = "connection refused"
    assert [one.condition.name for one in world.look()] == ["ApiServersAreReady", "CertificatesAreValid"]


@pytest.mark.parametrize("name", ["certificates", "unknown_manifests", "etcd"])
def test_a_condition_without_impact_explains_nothing(name: str) -> None:
    world = World()
    world.facts["cp2"]["containers"] = ended(container())
    waits = {"pod": "shop/web", "owned": True, "node": "", "message": "Unschedulable: too few processors"}
    world.facts["cp1"]["cluster"]["pod_problems"] = [waits]
    if name == "certificates":
        world.facts["cp2"]["certificates"] = [{"name": "apiserver", "not_after": NOW + DAY}]
    elif name == "etcd":
        world.on_control_planes("etcd", {"members": [{**member("cp2"), "db_size": 1900}]})
    else:
        want(VERBOSE, VERBOSE)(world)
        world.facts["cp2"]["kubeadm"]["unknown_manifests"] = ["proxy.yaml"]
    assert {one.effects for one in world.look()} == {()}


@pytest.mark.parametrize(
    ("name", "fix"),
    [
        ("apiserver", "run renew_certs.yml"),
        ("front-proxy-ca", "rotate.yml"),
        ("kubelet-client", "run renew_certs.yml"),
        ("etcd's peer.crt", "run cluster.yml"),
    ],
)
def test_each_certificate_has_the_advice_that_renews_it(name: str, fix: str) -> None:
    world = World()
    world.facts["cp2"]["certificates"] = [{"name": name, "not_after": NOW - DAY}]
    assert fix in report.lines(world.cluster, world.look())[-1][1]


@pytest.mark.parametrize(("used", "fix"), [(190, "90 %"), (1800, "apiserver_resource_objects")])
def test_etcd_is_defragmented_if_that_frees_much(used: int, fix: str) -> None:
    world = World()
    world.on_control_planes("etcd", {"members": [{**member("cp2"), "db_size": 1900, "db_size_in_use": used}]})
    assert fix in report.lines(world.cluster, world.look())[-2][1]


def test_cluster_wide_problems_precede_host_problems() -> None:
    world = World()
    stop("w1", "kubelet")(world)
    lose_quorum(world)
    assert [one.condition.name for one in world.look()] == ["HostsAnswer", "KubeletRuns"]


def test_a_disk_is_full_at_the_kubelets_threshold() -> None:
    world = World()
    for host in ("w1", "lb1"):
        world.facts[host]["disk"] = {"/var/lib/containerd": space(available=2000)}
    world.facts["w1"]["disk_limits"] = {"imagefs.available": "15%"}
    assert [one.condition.name for one in world.look()] == ["DisksHaveRoom"]
    world.facts["w1"]["disk_limits"] = {"imagefs.available": "1Gi"}
    assert world.look() == []


def test_an_exception_in_one_condition_hides_no_other_fault() -> None:
    world = World()
    world.facts["w1"]["snapshots"] = {"last": NOW}
    stop("w1", "kubelet")(world)
    assert [one.condition.name for one in world.look()] == ["KubeletRuns", "EtcdIsSaved"]


def test_host_output_has_no_terminal_escapes() -> None:
    world = World()
    world.facts["cp1"]["cluster"]["objects"]["nodes"][4] |= {"ready": False, "reason": "\x1b]0;x\x07 no \u202enetwork"}
    (only,) = world.look()
    assert report.sentence(only).isprintable()


def test_a_host_with_partial_facts_is_evaluated_on_those() -> None:
    world = World()
    world.facts["w1"] = {"epoch": NOW, "services": None, "kubelet": "refused"}
    assert world.look() == []


def test_the_network_is_not_blamed_for_a_missing_component() -> None:
    world = World()
    world.facts["w1"]["overlay"]["down"] = ["flannel.1"]
    world.on_control_planes("blocking_webhook", {"name": "a.b.c", "message": 'service "a" not found'})
    assert [one.condition.name for one in world.look()] == ["WebhooksAnswer", "PodRoutesExist"]
    world.on_control_planes("blocking_webhook", {"name": "a.b.c", "message": "context deadline exceeded"})
    assert [one.condition.name for one in world.look()] == ["PodRoutesExist"]


@pytest.mark.parametrize("hosts", ["cp1", "cp1 cp2 cp3", "cp1 cp2 cp3 lb1 lb2 w1 w2"])
def test_a_busy_host_is_not_reported_as_dead(hosts: str) -> None:
    world = World().delay(*hosts.split())
    (only,) = world.look()
    assert (only.condition.name, only.fault.hosts, only.effects) == ("HostsAnswer", tuple(hosts.split()), ())
    assert "timed out" in only.fault.message


@pytest.mark.parametrize("refused", [(), ("w1", "w2")], ids=["they work", "workers see that they do not"])
def test_the_api_is_reported_down_only_if_a_host_observed_it(refused: tuple[str, ...]) -> None:
    world = World().kill("cp1", "cp2", "cp3")
    for host in refused:
        world.facts[host]["endpoint"] = "connection refused"
    (only,) = world.look()
    assert [one.condition.name for one in only.effects] == (["ApiAnswers", "EndpointAnswers"] if refused else [])


def test_slow_etcd_members_with_a_leader_have_quorum() -> None:
    world = World()
    for host in ("cp1", "cp2", "cp3"):
        for one in world.members(host):
            one.update(error="timed out", leader="8e9e05c52164694d")
    assert [one.condition.name for one in world.look()] == ["EtcdMembersWork"]


def test_a_backup_or_a_scheduled_snapshot_counts_as_a_backup() -> None:
    world = World()
    save(8 * DAY)(world)
    world.facts["cp2"]["snapshots"] = {"last": NOW - DAY, "error": ""}
    assert world.look() == []
    save(begun=DAY)(world)
    world.facts["cp2"]["snapshots"] = {"last": 0.0, "error": ""}
    assert world.look() == [], "both are new"


def test_a_node_without_network_explains_failed_queries_to_its_dns_pod() -> None:
    world = World()
    world.facts["w1"]["overlay"]["down"] = ["flannel.1"]
    world.facts["cp1"]["pod"] = {"error": "", "dns": "no answer", "unreachable": []}
    (only,) = world.look()
    assert [one.condition.name for one in (only, *only.effects)] == ["PodRoutesExist", "PodsReachOthers"]
    world.facts["cp1"]["pod"]["unreachable"] = ["pods-cp2"]
    assert len(world.look()) == 2


def test_a_working_virtual_ip_is_attributed_to_the_unreachable_load_balancer() -> None:
    world = World().kill("lb1")
    assert [effect.condition.name for one in world.look() for effect in one.effects] == []
    for host in NODES:
        world.facts[host]["endpoint"] = "timed out"
    assert "AddressIsHeld" in [effect.condition.name for one in world.look() for effect in one.effects]


def test_a_load_balancer_that_has_not_noticed_yet_is_not_blamed_for_a_dead_control_plane() -> None:
    world = World().kill("cp3")
    world.facts["w1"]["endpoint"] = "connection closed"
    assert [one.condition.name for one in world.look()] == ["HostsAnswer"]


def test_an_expired_certificate_behind_a_load_balancer_is_the_cause_for_its_clients() -> None:
    world = World()
    world.facts["cp2"]["certificates"] = [{"name": "apiserver", "not_after": NOW - DAY}]
    world.facts["cp2"]["cluster"]["api"] = "certificate has expired"
    world.facts["w1"]["endpoint"] = "certificate verify failed: certificate has expired"
    assert [one.condition.name for one in world.look()] == ["CertificatesAreValid"]


def test_a_host_with_incomplete_facts_is_named() -> None:
    world = World()
    world.facts["w1"].update(timed_out=["containers"], containers=None)
    (only,) = world.look()
    assert (only.condition.name, only.fault.hosts, only.fault.detail) == ("HostsAnswer", ("w1",), "containers")


def test_upstream_servers_are_not_blamed_if_dns_does_not_respond() -> None:
    world = World()
    world.facts["w1"].update(
        dns="refused", external_dns={"cluster_dns_error": "refused", "failing_servers": [], "working_servers": 1}
    )
    assert [one.condition.name for found in world.look() for one in (found, *found.effects)] == ["DnsAnswers"]


def test_disabled_addons_are_not_reported_as_missing() -> None:
    world = World().on_control_planes("missing", ADDONS)
    world.facts["cp1"]["cluster"]["objects"]["coredns"] = ["the coredns Deployment does not exist"]
    assert diagnosis.diagnose(replace(world.cluster, disabled_addons=(COREDNS, KUBE_PROXY))) == []


def test_a_query_that_timed_out_on_all_control_planes_is_an_error() -> None:
    world = World()
    world.facts["cp1"].update(timed_out=["pod_problems"], failed={"pod_problems": "timed out after 20 s"})
    assert report.state(world.look()) == "error"
