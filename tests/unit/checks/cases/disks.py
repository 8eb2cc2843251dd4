# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/disks.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, fact, repaired, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, deployed, world

KUBELET, CONTAINERD = "/var/lib/kubelet", "/var/lib/containerd"


def space(host: str, path: str, available: int, total: int = 50000, **more: object) -> Change:
    """The file system of a directory."""
    return fact(host, "disk", path, {"free_mib": available, "available_mib": available, "total_mib": total, **more})


def unmounted(path: str) -> Change:
    return fact("w1", "unmounted", [path])


def patching() -> World:
    made = deployed()
    made.purpose, made.raw.deferred = "maintain", {"operation": "patch"}
    return made


def trying() -> World:
    return upgrading("1.37.3").set("kube_upgrade_trial", True)


def refused(code: str, place: str, text: str, right, *changes: Change) -> Case:
    return Case(code, both(*changes), place, text, right, fix=repaired)


PARTIAL = both(fact("w1", "kubeadm", "state", "partial"), fact("w1", "configuration", None))
STOPPED = fact("w1", "ports", {})
ON_DATA = space("w1", CONTAINERD, 40000, real_path="/data/containerd")

WRONG = [
    refused("E1032", f"w1 {KUBELET}", f"mount {KUBELET}", deployed, unmounted(KUBELET), PARTIAL),
    refused("E1032", f"w1 {CONTAINERD}", "not mounted", deployed, unmounted(CONTAINERD), STOPPED),
    refused("E1032", f"w1 {CONTAINERD}", "not mounted", upgrading, unmounted(CONTAINERD), STOPPED),
    refused("E1032", "w1 /var/lib:", f"{KUBELET}, {CONTAINERD}", world, unmounted("/var/lib")),
    refused("E1032", "w1 /data", "/data/containerd", deployed, unmounted("/data"), ON_DATA, STOPPED),
    refused(
        "E1032",
        "w1 /srv",
        "/srv/containerd",
        world,
        unmounted("/srv"),
        value("kube_containerd_config", {"root": "/srv/containerd"}),
    ),
    refused("W0894", f"w1 {CONTAINERD}", "drain", deployed, unmounted(CONTAINERD)),
    refused("W0894", f"w1 {KUBELET}", "drain", patching, unmounted(KUBELET)),
    refused("E0821", f"w1 {CONTAINERD}", "has 0 MiB available", upgrading, space("w1", CONTAINERD, 0)),
    refused("E0821", f"w1 {CONTAINERD}", "evicts pods below 7500", upgrading, space("w1", CONTAINERD, 7600)),
    refused("E0821", "w1 /var/cache", "has 50 MiB", upgrading, space("w1", "/var/cache", 50, device=2)),
    refused(
        "E0821",
        "w1 /data/containerd",
        "has 10 MiB",
        upgrading,
        space("w1", CONTAINERD, 10, real_path="/data/containerd"),
    ),
    refused("E0821", f"cp2 {CONTAINERD}", "has 300 MiB", trying, space("cp2", CONTAINERD, 300, 1000)),
    refused("E0821", "lb1 /var/cache", "has 0 MiB", patching, space("lb1", "/var/cache", 0)),
    refused("E0821", "w1 /usr", "has 100 MiB", world, space("w1", "/usr", 100, device=2)),
    refused(
        "E0821",
        "w1 /var/cache, /usr",
        "has 400 MiB",
        patching,
        space("w1", "/var/cache", 400, device=2),
        space("w1", "/usr", 400, device=2),
    ),
    refused("W0895", "w1 /boot", "has 20 MiB", patching, space("w1", "/boot", 20, 500, device=2)),
    refused(
        "W0895",
        f"w1 {CONTAINERD}",
        "has 5 MiB",
        deployed,
        space("w1", CONTAINERD, 5),
        fact("w1", "images", ["example.com/app:1"]),
    ),
]

RIGHT = {
    "an unmounted disk that Kubernetes does not use": lambda: changed(world, unmounted("/var/lib/kube")),
    "an unmounted disk that containerd has left": lambda: changed(deployed, unmounted(CONTAINERD), ON_DATA),
    "a full disk in a run that downloads nothing": lambda: changed(deployed, space("w1", CONTAINERD, 0)),
    "a full worker in a trial": lambda: changed(trying, space("w1", CONTAINERD, 0)),
    "small file systems that each hold their part": lambda: changed(
        patching, space("w1", "/var/cache", 400, device=2), space("w1", "/usr", 400, device=3)
    ),
    "a small root disk beside containerd's": lambda: changed(
        world,
        value("kube_containerd_config", {"root": "/srv/containerd"}),
        space("w1", CONTAINERD, 100),
        space("w1", "/srv/containerd", 40000),
    ),
}
