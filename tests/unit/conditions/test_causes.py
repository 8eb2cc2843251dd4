# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A fault explains another only if that one depends on it, and never hides a component's own error."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.action.kube_health import cause_of
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.nodes import PENDING_TAINT
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis, report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import ERROR, WARNING
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import check_page
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases import CASES
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.nodes import known, waiting
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import (
    BALANCERS,
    DAY,
    NODES,
    NOW,
    Case,
    Facts,
    World,
    container,
    ended,
    fact,
    facts,
    service,
    space,
    stop,
)

Change = Callable[[World], object]
HOUR = 3600.0
ROUNDS = 6


def shift(host: Facts, seconds: float) -> None:
    host.update(started=host["started"] + seconds, epoch=host["epoch"] + seconds)


def valid(name: str, start: float = -65 * DAY, end: float = 300 * DAY) -> Facts:
    return {"name": name, "not_before": NOW + start, "not_after": NOW + end}


def add(name: str, value: object) -> Callable[[Facts], object]:
    return lambda host: host.update({name: [*(host.get(name) or ()), value]})


def objects(host: Facts) -> Facts:
    found: Facts = (host.get("cluster") or {}).get("objects") or {}
    return found


def cordon(host: Facts) -> None:
    for node in objects(host).get("nodes", ()):
        node["unschedulable"] |= node["name"] == "w1"


def misname_image(host: Facts) -> None:
    pod = {"pod": "blog/app", "owned": True, "node": "w1", "message": "ErrImagePull: not found"}
    add("pod_problems", pod)(host.get("cluster", {}))


#: Changes to a host's facts that break nothing else.
HARMLESS: dict[str, Callable[[Facts], object]] = {
    "an absent USB disk": add("unmounted", "/media/usb"),
    "an absent disk below /run": add("unmounted", "/run/media/usb"),
    "a clock that is 8 s ahead": lambda host: shift(host, 8),
    "a clock that is 8 s behind": lambda host: shift(host, -8),
    "a probe that timed out": add("timed_out", "reboot_reason"),
    "a probe that failed": lambda host: host.setdefault("failed", {}).update(apparmor="OSError"),
    "a pending reboot": lambda host: host.update(reboot_reason="requested by dbus"),
    "a disk that is almost full": lambda host: host["disk"].update({"/var/spool": space(70000, 2500)}),
    "a certificate that expires soon": add("certificates", valid("front-proxy-client", -360 * DAY, 5 * DAY)),
    "an expired certificate that nothing uses": add("certificates", valid("super-admin.conf", -400 * DAY, -35 * DAY)),
    "a cordon": cordon,
    "an application with a wrong image": misname_image,
}


def causes(world: World) -> set[tuple[str, str, str, str]]:
    """Each root cause of each host, with its fix."""
    return {
        (one.condition.name, host, one.fault.state, one.fix)
        for one in world.look()
        for host in one.fault.hosts or ("",)
    }


def world_with(*changes: Change) -> World:
    world = World()
    for change in changes:
        change(world)
    world.facts = json.loads(json.dumps(world.facts))  # cases share their values
    return world


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.condition} {case.message[:30]}")
def test_a_harmless_fault_changes_neither_the_cause_nor_the_fix(case: Case) -> None:
    rng, real = random.Random(case.message), world_with(case.happens)
    expected, (first,) = causes(real), real.look()
    for names in (rng.sample(sorted(HARMLESS), len(HARMLESS) // 2) for _round in range(ROUNDS)):
        world = world_with(case.happens)
        if world.facts["w2"] == facts("w2") and rng.random() < 0.5:
            world.delay("w2")
        for name in names:  # cp1 reports the cluster's objects
            for host in world.facts.keys() & {*case.hosts.split()[:1], "cp1", rng.choice(NODES + BALANCERS)}:
                HARMLESS[name](world.facts[host])
        assert expected <= causes(world), names
        if first.fault.state == ERROR and not first.fault.harmless:
            assert f"Fix: {first.fault.fix or first.condition.fix};" in cause_of(world.cluster), names
            assert world.look()[0].fix == first.fix, names


def disk(host: str, path: str, available: int, **more: object) -> Change:
    def change(world: World) -> None:
        world.facts[host]["disk_limits"] = {"imagefs.available": "15%"}
        world.facts[host]["disk"][path] = {**space(9000, available), **more}

    return change


def unmounted(host: str, path: str) -> Change:
    return fact(host, "unmounted", [path])


def expired(host: str, name: str) -> Change:
    return fact(host, "certificates", [valid(name, -400 * DAY, -DAY)])


def crashed(host: str, name: str) -> Change:
    return fact(host, "containers", ended(container(name, "kube-system")))


def skewed(seconds: float, *hosts: str) -> Change:
    return lambda world: [shift(world.facts[host], seconds) for host in hosts or world.facts]


def stale_lease(seconds: int) -> Change:
    return lambda world: objects(world.facts["cp1"]).update(stale_leases=[{"name": "a", "seconds": seconds}])


def unschedulable(message: str) -> Change:
    return waiting("shop/web", "", message=f"Unschedulable: 0/5 nodes are available: {message}")


KUBELET, CONTAINERD, ETCD = stop("cp2", "kubelet"), stop("cp2", "containerd"), crashed("cp2", "etcd")
NO_DNS, NO_API = fact("w1", "dns", "no answer"), fact("w1", "endpoint", "timed out")
PAIRS: dict[str, tuple[Change, Change, Change]] = {  # a fault, one that it can cause, and one that it cannot
    "etcd's disk is not mounted": (unmounted("cp2", "/var/lib/etcd"), ETCD, KUBELET),
    "the disk of etcd's WAL is not mounted": (unmounted("cp2", "/var/lib/etcd/member/wal"), ETCD, CONTAINERD),
    "the kubelet's disk is not mounted": (unmounted("cp2", "/var/lib/kubelet"), KUBELET, NO_DNS),
    "etcd's disk is full": (disk("cp2", "/var/lib/etcd", 0), ETCD, KUBELET),
    "containerd's disk is full": (disk("cp2", "/var/lib/containerd", 0), CONTAINERD, NO_DNS),
    "pods are evicted": (disk("w1", "/var/lib/containerd", 1200), known(pressure=["Disk"]), stop("w1", "containerd")),
    "/tmp is full": (disk("cp2", "/tmp", 0), fact("cp2", "failed", {"containers": "OSError"}), KUBELET),
    "memory is low": (fact("cp2", "memory", {"total_mib": 8000, "available_mib": 9}), KUBELET, NO_DNS),
    "the conntrack table is full": (fact("cp2", "connections", {"count": 9, "max": 9}), NO_DNS, CONTAINERD),
    "the kubelet's certificate has expired": (expired("cp2", "kubelet-client"), KUBELET, NO_API),
    "the scheduler's certificate has expired": (expired("cp2", "scheduler.conf"), stale_lease(300), KUBELET),
    "etcd's certificate has expired": (expired("cp2", "etcd-peer"), ETCD, KUBELET),
    "a clock is past an expiry": (skewed(400 * DAY, "w1"), lambda _world: None, stop("w1", "containerd")),
    "a clock makes a lease look old": (skewed(600, "cp1"), stale_lease(600), stale_lease(900)),
    "a load balancer is down": (lambda world: world.kill("lb1"), NO_API, NO_DNS),
    "a node is cordoned": (known(unschedulable=True), unschedulable("1 node(s) were unschedulable"), waiting("a/b")),
    "metrics-server crashes": (crashed("w1", "metrics-server"), waiting("kube-system/metrics-server"), NO_DNS),
    "kube-proxy crashes": (crashed("w1", "kube-proxy"), NO_DNS, KUBELET),
}


@pytest.mark.parametrize("name", PAIRS)
def test_a_fault_explains_only_what_depends_on_it(name: str) -> None:
    cause, dependent, independent = PAIRS[name]
    (alone,), (explained,) = world_with(cause).look(), world_with(cause, dependent).look()
    assert (explained.condition, bool(explained.effects)) == (alone.condition, True)
    assert causes(world_with(cause, independent)) == causes(world_with(cause)) | causes(world_with(independent))


@pytest.mark.parametrize(
    ("host", "path", "state"),
    [
        ("w1", "/media/usb", WARNING),
        ("w1", "/var/lib/etcd", WARNING),
        ("w1", "/var/lib/containerd", WARNING),  # containerd has moved
        ("lb1", "/var/lib/kubelet", WARNING),
        ("w1", "/data", ERROR),
        ("w1", "/var/lib", ERROR),
        ("w1", "/etc/kubernetes", ERROR),
        ("cp1", "/var/lib/etcd", ERROR),
    ],
)
def test_a_missing_mount_is_an_error_only_if_kubernetes_uses_it(host: str, path: str, state: str) -> None:
    world = world_with(unmounted(host, path), disk(host, "/var/lib/containerd", 8000, real_path="/data/containerd"))
    (only,) = world.look()
    assert (only.fault.state, "noauto" in only.fix) == (state, state == WARNING)


def test_the_missing_mount_of_external_etcd_is_an_error() -> None:
    world = world_with(unmounted("lb2", "/data"), disk("lb2", "/var/lib/etcd", 8000, real_path="/data/etcd"))
    world.facts["lb2"]["services"]["etcd"] = service(ready=False)
    (only,) = diagnosis.diagnose(replace(world.cluster, etcd_hosts=("lb2",)))
    assert [one.condition.name for one in (only, *only.effects)] == ["DisksMounted", "EtcdRuns"]


def test_a_latent_fault_is_not_the_effect_of_another() -> None:
    world = world_with(disk("w1", "/", 0), fact("w1", "services", {"containerd": service(enabled=False)}))
    world.facts["w1"]["services"]["kubelet"] = service()
    assert [one.condition.name for one in world.look()] == ["DisksHaveRoom", "ContainerdRuns"]


def test_every_report_quotes_the_errors_of_components() -> None:
    world = World()
    logs = {("w1", "containerd"): "panic in bbolt", ("w1", "kubelet"): "no CRI", ("w2", "containerd"): "bad TOML"}
    for (host, unit), log in logs.items():
        disk(host, "/var/lib/containerd", 0)(world)
        world.facts[host]["services"][unit] = service(ready=False, message=log)
    for accepted in ((), ("DisksHaveRoom",)):
        cluster, problems = world.cluster, world.look(*accepted)
        assert len(problems) == 1
        terminal = str(report.lines(cluster, problems))
        assert [terminal.count(log) for log in logs.values()] == [1, 1, 1]
        for text in (report.document(cluster, problems, []), check_page.render(cluster, problems, [], "a")):
            assert all(log in str(text) for log in logs.values())
    assert all(log in cause_of(world.cluster) for log in logs.values())


@pytest.mark.parametrize(
    ("seconds", "issued", "states"),
    [
        (30, -DAY, []),
        (2 * HOUR, -DAY, [WARNING]),
        (-40 * DAY, -50 * DAY, [WARNING]),
        (2 * HOUR, 2 * HOUR - 300, [ERROR]),  # the controller rejects the certificate
        (-40 * DAY, -DAY, [ERROR]),  # the hosts reject it
    ],
)
def test_clocks_that_are_all_wrong(seconds: float, issued: float, states: list[str]) -> None:
    world = world_with(skewed(seconds), fact("cp1", "certificates", [valid("apiserver", issued)]))
    assert [(one.condition.name, one.fault.state) for one in world.look()] == [("ClocksAgree", one) for one in states]


def test_a_single_host_is_not_compared_with_other_hosts() -> None:
    world = world_with(skewed(-8))
    world.facts = {"w1": world.facts["w1"]}
    assert world.look() == []


@pytest.mark.parametrize(
    ("names", "fix"),
    [
        (["apiserver", "kubelet-client"], "run renew_certs.yml"),
        (["apiserver", "ca"], "until 2027-01-15 10:00 UTC"),
        (["etcd's peer.crt"], "until 2027-01-15 10:00 UTC"),
    ],
)
def test_a_certificate_that_is_not_yet_valid_is_a_cause(names: list[str], fix: str) -> None:
    world = world_with(fact("cp2", "certificates", [valid(name, 2 * HOUR) for name in names]))
    world.facts["cp2"]["cluster"]["api"] = "certificate is not yet valid"
    (only,) = world.look()
    assert (only.condition.name, only.fault.state) == ("CertificatesAreValid", ERROR)
    assert fix in only.fix


@pytest.mark.parametrize("node", [{"unschedulable": True, "drained_for": "run"}, {"taints": [PENDING_TAINT]}])
def test_an_unfinished_run_is_resumed_and_not_uncordoned(node: Facts) -> None:
    (only,) = world_with(known(**node)).look()
    assert (only.condition.name, only.fault.hosts, only.fault.state) == ("NodesTakePods", ("w1",), WARNING)
    assert "patch.yml" in only.fix


def test_a_node_that_is_back_is_told_to_lose_its_out_of_service_taint() -> None:
    taint = {"key": "node.kubernetes.io/out-of-service", "value": "quorum", "effect": "NoExecute"}
    (only,) = world_with(known(taints=[taint])).look()
    assert only.fix.endswith("kube_maintenance_hosts=w1 --tags end")


def test_a_crashed_containerd_explains_that_flannel_has_no_interface_after_a_boot() -> None:
    world = World()
    world.facts["w1"]["services"]["containerd"] = service(ready=False, message="panic")
    world.facts["w1"]["overlay"].update(address="", routes=[])
    assert [one.condition.name for one in world.look()] == ["ContainerdRuns"]


def test_one_command_rebuilds_all_damaged_hosts() -> None:
    world = World()
    for host in ("w1", "w2"):
        world.facts[host]["services"]["containerd"] = service(ready=False, message=f"panic on {host}")
    (only,) = world.look()
    assert only.fix.endswith("kube_rebuild_hosts=w1,w2")
    assert "kube_rebuild_hosts=w1,w2;" in cause_of(world.cluster)


def test_a_shared_machine_id_is_removed_from_d_bus_too() -> None:
    world = world_with(*(fact(host, "machine", {"swap": [], "machine_id": "4e51"}) for host in ("w1", "w2")))
    assert "/var/lib/dbus/machine-id" in world.look()[0].fix


@pytest.mark.parametrize("node", ["w1", ""])
def test_a_rebuild_is_advised_only_for_a_pod_that_has_a_node(node):
    world = World()
    waiting("shop/web", node)(world)
    (problem,) = world.look()
    assert ("kube_rebuild_hosts" in (problem.fault.fix or problem.condition.fix)) == bool(node)
