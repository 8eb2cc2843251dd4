"""Single machines: disks, clocks, certificates, services."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import (
    DAY,
    NOW,
    Case,
    World,
    container,
    ended,
    fact,
    service,
    space,
    stop,
)


def stop_docker(world: World) -> None:
    world.facts["w2"]["kubeadm"]["runtime"] = "docker"
    world.facts["w2"]["services"].update({"docker": service(), "cri-docker": service()})
    for name in ("cri-docker", "docker"):
        stop("w2", name)(world)


def fill_etcd(world: World) -> None:
    """etcd's disk fills up, so the member and its API server crash."""
    world.facts["cp3"]["disk"]["/var/lib/etcd"] = space(300, 0)
    message = "write /var/lib/etcd/member/wal/0.tmp: no space left on device"
    world.facts["cp3"]["containers"] = ended(container("etcd", "kube-system", 3, message))
    world.facts["cp3"]["cluster"].update(api="connection refused", objects=None, etcd={"members": []})
    for host in ("cp1", "cp2"):
        world.members(host)[2].update(error="connection refused", version=None)


def expire(world: World) -> None:
    """An API server's certificate expires, so clients reject it."""
    world.facts["cp2"]["certificates"] = [{"name": "apiserver", "path": "a.crt", "not_after": NOW - 2 * DAY - 9}]
    world.facts["cp2"]["cluster"]["api"] = "certificate has expired"


def disable(world: World) -> None:
    """A running kubelet is disabled in systemd."""
    world.facts["w1"]["services"]["kubelet"] = service(enabled=False)


def late(world: World) -> None:
    """A host whose clock is ten minutes ahead."""
    for name in ("started", "epoch"):
        world.facts["w1"][name] += 600


def resign(world: World) -> None:
    """A control plane has a different service account key."""
    for host, signer in {"cp1": "a", "cp2": "b", "cp3": "a"}.items():
        world.facts[host]["signing_key"] = signer


def copy(world: World) -> None:
    """Two workers are clones of one virtual machine."""
    for host in ("w1", "w2"):
        world.facts[host]["machine"]["machine_id"] = "4e51"


CASES = (
    Case("CertificatesAreValid", "cp2", "signing key", resign),
    Case("CertificatesAreValid", "cp3", "signal 15", stop("cp3", "quorum-renew-certs"), WARNING),
    Case("HostsAreNodes", "w1 w2", "machine ID", copy, WARNING),
    Case(
        "KubeletRuns",
        "w1",
        "exited 3 minutes ago: signal 15",
        stop("w1", "kubelet", kubelet="refused"),
    ),
    Case("KubeletRuns", "w1", "would not start after a reboot", disable, WARNING),
    Case("KubeletRuns", "w1", "unhealthy: status 500", fact("w1", "kubelet", "status 500")),
    Case(
        "ContainerdRuns",
        "w2",
        "containerd is not running",
        stop("w2", "containerd", kubelet="status 500"),
        effects="KubeletRuns",
    ),
    Case("ContainerdRuns", "w2", "docker is not running", stop_docker),
    Case("HaproxyRuns", "lb1", "haproxy is not running", stop("lb1", "haproxy", haproxy_servers={})),
    Case("KeepalivedRuns", "lb2", "keepalived is not running", stop("lb2", "keepalived")),
    Case("SwapIsOff", "w2", "swap is on (/dev/sda2)", fact("w2", "machine", {"swap": ["/dev/sda2"]})),
    Case("MemoryIsLeft", "w2", "100 of 8000 MiB", fact("w2", "memory", {"total_mib": 8000, "available_mib": 100})),
    Case("DisksMounted", "cp1", "/var/lib/etcd is not mounted", fact("cp1", "unmounted", ["/var/lib/etcd"])),
    Case(
        "DisksHaveRoom",
        "cp3",
        "/var/lib/etcd is full: 0 of 300 MiB",
        fill_etcd,
        effects="EtcdRuns EtcdMembersWork ApiServersAreReady",
    ),
    Case(
        "DisksHaveRoom",
        "w1",
        "/, /var/log is full: 9 of 9000 inodes",
        fact("w1", "disk", {"/": space(free=9, inodes=9000), "/var/log": space(free=9, inodes=9000)}),
    ),
    Case("DisksHaveRoom", "w1", "/ is read-only", fact("w1", "disk", {"/": {**space(), "read_only": True}})),
    Case("ConnectionsHaveRoom", "w1", "9 of 9", fact("w1", "connections", {"count": 9, "max": 9})),
    Case("ClocksAgree", "w1", "the clock is 10 minutes ahead", late),
    Case("CertificatesAreValid", "cp2", "apiserver expired 2 days ago", expire, effects="ApiServersAreReady"),
    Case(
        "CertificatesAreValid",
        "w1",
        "will expire in 20 days",
        fact("w1", "certificates", [{"name": "a", "not_after": NOW + 20 * DAY}]),
        WARNING,
    ),
    Case(
        "CertificatesAreValid",
        "w1",
        "cannot be read: damaged",
        fact("w1", "certificates", [{"error": "damaged", "not_after": 0}]),
    ),
)
