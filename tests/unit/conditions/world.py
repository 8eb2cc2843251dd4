"""The facts of a healthy cluster with two load balancers, into which each test injects a fault."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import HealthFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.diagnosis import Problem
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import Cluster

NOW = 1_800_000_000.0
DAY = 86400.0
VIP = "10.0.0.10"
CONTROL_PLANES, WORKERS, BALANCERS = ("cp1", "cp2", "cp3"), ("w1", "w2"), ("lb1", "lb2")
COMPONENTS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
NODES = CONTROL_PLANES + WORKERS

Facts = dict[str, Any]


def service(ready: bool = True, enabled: bool = True, message: str = "") -> Facts:
    """A service that changed its state three minutes ago."""
    return {"ready": ready, "enabled": enabled, "since": NOW - 180, "last_log": message}


def space(total: int = 50000, available: int = 40000, inodes: int = 1000, free: int = 900) -> Facts:
    """A file system."""
    sizes = {"free_mib": available, "available_mib": available, "total_mib": total}
    return {**sizes, "inodes": inodes, "free_inodes": free}


def member(name: str) -> Facts:
    """An etcd member."""
    return {
        "name": name,
        "peer_urls": [],
        "is_learner": False,
        "is_leader": name == "cp1",
        "error": "",
        "alarms": [],
        "version": "3.7.0",
        "db_size": 20,
        "db_size_in_use": 20,
        "db_size_quota": 2000,
    }


def node(name: str) -> Facts:
    """A Node as the API server reports it."""
    return {"name": name, "ready": True, "reason": "", "pressure": [], "unschedulable": False, "version": "1.37.1"}


def container(name: str = "web", namespace: str = "shop", restarts: int = 4, message: str = "no database") -> Facts:
    """An exited container."""
    pod = {"pod": f"{name}-1", "namespace": namespace, "name": name}
    return {**pod, "id": "1", "restarts": restarts, "exit_code": 1, "message": message}


def ended(*containers: Facts) -> Facts:
    """A node's running containers, plus these crashed ones."""
    names = {one["name"] for one in containers}
    return {"running": [name for name in COMPONENTS if name not in names], "exited": list(containers)}


def overlay(host: str) -> Facts:
    """A node's flannel state, with routes to all other nodes."""
    routes = [f"pods-{name}" for name in NODES if name != host]
    return {
        "address": f"pods-{host}",
        "mtu": 1450,
        "down": [],
        "routes": routes,
        "unreachable": [],
        "mtu_too_large": [],
        "only_ping": [],
        "has_lease": True,
    }


def facts(host: str) -> Facts:
    """The facts of a healthy host."""
    units = ("haproxy", "keepalived") if host in BALANCERS else ("containerd", "kubelet")
    told: Facts = {
        "sent": NOW - 5,
        "started": NOW - 4,
        "epoch": NOW - 1,
        "received": NOW,
        "machine": {"swap": []},
        "memory": {"total_mib": 8000, "available_mib": 5000},
        "addresses": [VIP] if host == "lb1" else [],
        "disk": {path: space() for path in ("/", "/var/lib/etcd", "/var/lib/containerd", "/var/lib/kubelet")},
        "unmounted": [],
        "services": {unit: service() for unit in units},
        "certificates": [],
        "haproxy_servers": dict.fromkeys(CONTROL_PLANES, True) if host in BALANCERS else {},
        "swap_allowed": False,
        "kubeadm": {"server": f"https://{VIP}:6443", "state": "complete", "reasons": [], "unknown_manifests": []},
    }
    if host in NODES:
        told |= {"kubelet": "", "dns": "", "endpoint": "", "containers": ended(), "manifests": []}
        told["overlay"] = overlay(host)
        told["connections"] = {"count": 900, "max": 131072}
        told["external_dns"] = {"cluster_dns_error": "", "failing_servers": [], "working_servers": 1}
        told["forwarding"] = {"ipv4/ip_forward": "1", "bridge/bridge-nf-call-iptables": "1"}
        told["certificates"] = [{"name": "kubelet-client", "path": "k.pem", "not_after": NOW + 300 * DAY}]
    if host in CONTROL_PLANES:
        told["kubeadm"]["manifests"] = [f"{name}.yaml" for name in COMPONENTS]
        objects = {"nodes": [node(name) for name in NODES], "coredns": []}
        told["cluster"] = {
            "api": "",
            "etcd": {"members": [member(name) for name in CONTROL_PLANES]},
            "objects": objects,
        }
    return told


class World:
    """The facts of all hosts."""

    def __init__(self) -> None:
        self.facts = {host: facts(host) for host in NODES + BALANCERS}
        self.silent: dict[str, str] = {}
        self.late: frozenset[str] = frozenset()
        self.kept = self.wanted = Configuration()
        self.inventory: object = None

    def kill(self, *hosts: str) -> World:
        """Make hosts unreachable."""
        for host in hosts:
            self.silent[host] = "No route to host"
            del self.facts[host]
        for name in CONTROL_PLANES:
            if name in self.facts:
                for one in self.members(name):
                    if one["name"] in hosts:
                        one.update(error="timed out", version=None)
        return self

    def delay(self, *hosts: str) -> World:
        """Make hosts time out."""
        self.late = self.late.union(hosts)
        for host in hosts:
            self.silent[host] = "no result after 25 s"
            del self.facts[host]
        return self

    def members(self, host: str) -> list[Facts]:
        """The etcd members as this control plane reports them."""
        found: list[Facts] = self.facts[host]["cluster"]["etcd"]["members"]
        return found

    def on_control_planes(self, name: str, value: object) -> World:
        """Set a fact on all reachable control planes."""
        for host in CONTROL_PLANES:
            if host in self.facts:
                self.facts[host]["cluster"][name] = value
        return self

    @property
    def cluster(self) -> Cluster:
        """The cluster as conditions see it."""
        groups = {"control_planes": CONTROL_PLANES, "nodes": NODES, "load_balancers": BALANCERS}
        more = {"vip": VIP, "now": NOW, "inventory": self.inventory}
        more |= {"stored_config": self.kept, "desired_config": self.wanted}
        facts = {host: HealthFacts.from_json(one) for host, one in self.facts.items()}
        return Cluster(facts, self.silent, self.late, **groups, **more)  # type: ignore[arg-type]  # as named

    def look(self, *accepted: str) -> list[Problem]:
        """The diagnosed problems."""
        return diagnosis.diagnose(self.cluster, accepted)


class Case(NamedTuple):
    """An injected fault, and the expected condition, hosts and message of the first problem."""

    condition: str
    hosts: str
    message: str
    happens: Callable[[World], object]
    state: str = "error"
    effects: str = ""


def stop(host: str, unit: str, **more: object) -> Callable[[World], object]:
    """Stop a service, and update the facts that depend on it."""

    def happens(world: World) -> None:
        world.facts[host]["services"][unit] = service(ready=False, message="signal 15")
        world.facts[host].update(more)

    return happens


def fact(host: str, name: str, value: object) -> Callable[[World], object]:
    """Override a fact of one host."""
    return lambda world: world.facts[host].update({name: value})
