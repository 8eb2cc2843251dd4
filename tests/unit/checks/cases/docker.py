"""Cases of _checks/docker.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, fact, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

DOCKER = value("kube_container_runtime", "docker", "w1")
RUNS_DOCKER = both(DOCKER, fact("w1", "kubeadm", "cri_socket", "unix:///run/cri-dockerd.sock"))
CHECKSUM = "kube_cri_dockerd_archive_checksum"
PINNED = value(CHECKSUM, f"sha256:{'a' * 64}")


def mixed() -> World:
    return changed(world, DOCKER)


WRONG = [
    Case(
        "E1230",
        value("kube_runtimes", {"crun": {}}),
        "w1 kube_runtimes",
        "Docker",
        mixed,
        fix=unset("kube_runtimes", "w1"),
    ),
    Case(
        "E1231", value("kube_cri_dockerd_version", "0.4.4"), "w1 kube_cri_dockerd_version", CHECKSUM, mixed, fix=PINNED
    ),
    Case(
        "W1232",
        value("kube_docker_config", {"log-driver": "journald"}),
        "w1 kube_docker_config",
        "json-file",
        mixed,
        fix=value("kube_docker_config", {}, "w1"),
    ),
    Case(
        "W1233",
        value("kube_pod_subnet", "172.16.0.0/14"),
        "w1 kube_pod_subnet",
        "172.17.0.0/16",
        mixed,
        fix=value("kube_docker_config", {"bip": "192.168.200.1/24"}),
    ),
    Case(
        "W1234",
        RUNS_DOCKER,
        "w1 feature gate",
        "ExtendWebSocketsToKubelet",
        lambda: upgrading("1.36.8", "1.35.4"),
        fix="the advice applies after the upgrade",
    ),
]

RIGHT = {
    "a new cluster with both runtimes": mixed,
    "a running node with cri-dockerd": lambda: changed(deployed, RUNS_DOCKER),
    "an upgrade of a node with cri-dockerd": lambda: changed(upgrading, RUNS_DOCKER),
}
