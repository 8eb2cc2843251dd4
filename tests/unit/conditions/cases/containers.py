"""Faults of containers."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import Case, World, container, ended, fact, stop


def loop(world: World) -> None:
    """CoreDNS forwards queries to itself."""
    message = 'plugin/loop: Loop (127.0.0.1:53 -> :53) detected for zone "."'
    world.facts["w1"]["containers"] = ended(container("coredns", "kube-system", 4, message))
    for host in ("cp1", "w1", "w2"):
        world.facts[host]["dns"] = "no answer"
    world.on_control_planes("objects", {"nodes": [], "coredns": ["CoreDNS has 0 of 2 replicas available"]})


def corrupt_manifest(world: World) -> None:
    """The scheduler manifest has a syntax error."""
    world.facts["cp2"]["manifests"] = ["kube-scheduler.yaml: couldn't parse as pod"]
    world.facts["cp2"]["containers"]["running"].remove("kube-scheduler")


def misname_image(world: World) -> None:
    """The scheduler manifest names an image that does not exist. The API reports its mirror pod too."""
    world.facts["cp2"]["containers"]["running"].remove("kube-scheduler")
    world.facts["cp2"]["cluster"]["static_pods"] = {
        "kube-scheduler": {"error": "ErrImagePull: not found", "settings": []}
    }
    pod = {"pod": "kube-system/kube-scheduler-cp2", "owned": False, "node": "cp2", "message": "ErrImagePull: not found"}
    world.facts["cp1"]["cluster"]["pod_problems"] = [pod]


def exposed(restricted: bool, stacked: int) -> Callable[[World], object]:
    """Give w1 a containerd with the old profile. w2 has one too, but is not affected."""

    def happens(world: World) -> None:
        world.facts["w1"]["apparmor"] = {"containerd": "2.3.6", "restricted": restricted, "stacked": stacked}
        world.facts["w2"]["apparmor"] = {"containerd": "2.3.6", "restricted": False, "stacked": 0}

    return happens


CASES = (
    Case("ManifestsAreRead", "cp2", "kube-scheduler.yaml: couldn't parse", corrupt_manifest, effects="ComponentsRun"),
    Case("ComponentsRun", "cp2", "is not running: ErrImagePull: not found", misname_image, effects="PodsStart"),
    Case(
        "ComponentsRun",
        "cp2",
        "kube-scheduler is not running: the kubelet",
        lambda world: world.facts["cp2"]["containers"]["running"].remove("kube-scheduler"),
    ),
    Case(
        "ContainerdRuns",
        "w1",
        "containerd is running but unhealthy: timed out",
        fact("w1", "containers", {"error": "timed out", "running": [], "exited": []}),
    ),
    Case("EtcdRuns", "w1", "etcd is not running", stop("w1", "etcd")),
    Case("DnsHasNoLoop", "w1", "forwarding loop", loop, effects="DnsAnswers"),
    Case(
        "ComponentsRun",
        "cp1",
        "kube-scheduler crashed",
        fact("cp1", "containers", ended(container("kube-scheduler", "kube-system", 1))),
    ),
    Case(
        "SystemPodsRun",
        "w1",
        "kube-flannel crashed: pod kube-flannel-1",
        fact("w1", "containers", ended(container("kube-flannel", "kube-flannel"))),
    ),
    Case(
        "SystemPodsRun",
        "w1",
        "calico-node crashed",
        fact("w1", "containers", ended(container("calico-node", "calico-system"))),
    ),
    Case(
        "ApplicationsRun",
        "w1",
        "shop crashed: pod web-1, exit code 1, restarted 4 times: no database",
        fact("w1", "containers", ended(container())),
        WARNING,
    ),
    Case(
        "ApplicationsRun",
        "w1",
        "(CrashLoopBackOff): pod web-1, exit code 0",
        fact("w1", "containers", ended({**container(), "exit_code": 0})),
        WARNING,
    ),
    Case("ContainersCanSignal", "w1", "containerd 2.3.6", exposed(True, 7)),
    Case("ContainersCanSignal", "w1", "2 processes", exposed(False, 2)),
    Case("ContainersCanSignal", "w1", "apparmor_restrict_unprivileged_unconfined is 1", exposed(True, 0), WARNING),
)
