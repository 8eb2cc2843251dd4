"""Faults of etcd, the API servers and the API endpoint."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import (
    DAY,
    NODES,
    NOW,
    VIP,
    Case,
    World,
    container,
    ended,
    fact,
    member,
    node,
)


def lose_quorum(world: World) -> None:
    """Two control planes fail. The third has no etcd leader, so its API server fails too."""
    world.kill("cp2", "cp3").on_control_planes("api", "status 500: etcd failed")
    world.members("cp1")[0].update(error="no leader")
    world.facts["cp1"]["cluster"]["objects"] = None
    for host in ("cp1", "w1", "w2"):
        world.facts[host]["endpoint"] = "connection refused"


def lose_one(world: World) -> None:
    """One control plane fails, and its node is NotReady."""
    world.kill("cp2")
    for host in ("cp1", "cp3"):
        view = world.facts[host]["cluster"]["objects"]
        view["nodes"][1] = {**node("cp2"), "ready": False, "reason": "Kubelet stopped posting node status."}
        view["coredns"] = ["CoreDNS has 1 of 2 replicas available"]
    world.facts["lb1"]["haproxy_servers"]["cp2"] = False


def fill_etcd(world: World) -> None:
    """etcd has reached its quota. No kubelet can report, and no controller keeps its lease."""
    world.on_control_planes("etcd", {"members": [member("cp1"), {**member("cp2"), "alarms": ["NOSPACE"]}]})
    nodes = [{**node(name), "ready": False, "reason": "Kubelet stopped posting node status."} for name in NODES]
    world.on_control_planes("objects", {"nodes": nodes})
    world.facts["cp3"]["containers"] = ended(container("kube-scheduler", "kube-system", 2, "lease lost"))


def cut_off(world: World) -> None:
    """A firewall partitions cp2. Its etcd member responds only locally, and has no leader."""
    for host, others in {"cp1": [1], "cp2": [0, 2], "cp3": [1]}.items():
        for other in others:
            world.members(host)[other].update(error="timed out", version=None)
    world.members("cp2")[1].update(error="no leader")
    world.facts["cp2"]["cluster"].update(api="status 500: etcd failed", objects=None)


def forget(world: World) -> None:
    """A run that was killed has left a learner."""
    left = {**member(""), "is_learner": True, "peer_urls": ["https://10.0.0.9:2380"], "error": "", "version": None}
    for host in ("cp1", "cp2", "cp3"):
        world.members(host).append(left)


def save(last: float = 0.0, begun: float = 90 * DAY, wrong: str = "") -> Callable[[World], object]:
    """Set the age of the cluster and of the backup on cp1, if it has one."""

    def happens(world: World) -> None:
        world.on_control_planes("objects", {"nodes": [node(name) for name in NODES], "created": NOW - begun})
        world.facts["cp1"]["backup"] = {"path": "/b/c.tar", "last": NOW - last, "error": wrong} if last else {}

    return happens


def snapshots(world: World) -> None:
    """An old cluster has scheduled snapshots but no backup."""
    save()(world)
    world.facts["cp2"]["snapshots"] = {"last": NOW - DAY, "error": ""}


def corrupt(world: World) -> None:
    """The etcd container on cp3 crashes on its database."""
    world.facts["cp3"]["kubeadm"].update(state="partial", data_loss="has a corrupt database")
    world.facts["cp3"]["containers"] = ended(container("etcd", "kube-system", 2, "slow fdatasync"))


def raise_corrupt_alarm(world: World) -> None:
    for host in ("cp1", "cp2", "cp3"):
        world.members(host)[2].update(alarms=["CORRUPT"])


CASES = (
    Case("EtcdDataIsIntact", "cp3", "has a corrupt database", corrupt, effects="EtcdRuns HostsAreNodes"),
    Case("EtcdDataIsIntact", "cp3", "CORRUPT alarm", raise_corrupt_alarm, effects="EtcdMembersWork"),
    Case(
        "HostsAnswer",
        "cp2",
        "No route to host",
        lose_one,
        effects="EtcdMembersWork NodesAreReady DnsAnswers",
    ),
    Case(
        "HostsAnswer",
        "cp2 cp3",
        "no quorum: 1 of 3",
        lose_quorum,
        effects="EtcdHasQuorum ApiAnswers EndpointAnswers EtcdMembersWork ApiServersAreReady",
    ),
    Case("AddressIsHeld", "", f"no load balancer holds the virtual IP {VIP}", fact("lb1", "addresses", [])),
    Case("AddressIsHeld", "lb1 lb2", "several", fact("lb2", "addresses", [VIP])),
    Case("AddressIsHeld", "w1", f"{VIP} is on a host", fact("w1", "addresses", [VIP])),
    Case(
        "EndpointAnswers",
        "w1",
        f"https://{VIP}:6443: timed out",
        fact("w1", "endpoint", "timed out"),
    ),
    Case(
        "BalancersServeAll",
        "lb2",
        "cp1, cp3",
        fact("lb2", "haproxy_servers", {"cp1": False, "cp2": True}),
        WARNING,
    ),
    Case(
        "ApiServersAreReady",
        "cp3",
        "not ready: status 500",
        lambda world: world.facts["cp3"]["cluster"].update(api="status 500"),
    ),
    Case(
        "EtcdMembersWork",
        "cp2",
        "NOSPACE",
        fill_etcd,
        effects="ComponentsRun NodesAreReady",
    ),
    Case(
        "EtcdIsSaved",
        "cp1",
        "3 days old: no space",
        fact("cp1", "snapshots", {"last": NOW - 3 * DAY, "error": "no space"}),
        WARNING,
    ),
    Case("EtcdIsSaved", "", "no backup was found, and the cluster is 90 days old", save(), WARNING),
    Case("EtcdIsSaved", "", "the newest backup is 8 days old", save(8 * DAY), WARNING),
    Case("EtcdIsSaved", "", "PKI", snapshots, WARNING),
    Case("EtcdIsSaved", "cp1", "the backup /b/c.tar is corrupt: cut", save(DAY, DAY, "cut"), WARNING),
    Case("EtcdIsSaved", "", "3 days old", fact("cp1", "upload", {"last": NOW - 3 * DAY, "error": ""}), WARNING),
    Case("EtcdIsSaved", "", "no upload", fact("cp1", "upload", {}), WARNING),
    Case("EtcdIsSaved", "cp1", "refused", fact("cp1", "upload", {"last": 0, "error": "refused"}), WARNING),
    Case("EtcdWritesFast", "cp1", "2 % of its writes took more", fact("cp1", "slow_writes", 0.02), WARNING),
    Case("EtcdMembersWork", "", "https://10.0.0.9:2380 has never started", forget, WARNING),
    Case(
        "EtcdMembersConnect",
        "cp2",
        "unreachable from other control planes",
        cut_off,
        effects="EtcdMembersWork ApiServersAreReady",
    ),
    Case(
        "EtcdMembersWork",
        "cp2",
        "95 %",
        lambda world: world.on_control_planes("etcd", {"members": [{**member("cp2"), "db_size": 1900}]}),
        WARNING,
    ),
    Case(
        "EtcdHasQuorum",
        "",
        "no leader, although 1 of 1",
        lambda world: world.on_control_planes("etcd", {"members": [{**member("cp2"), "error": "timed out"}]}),
    ),
)
