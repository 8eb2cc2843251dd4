"""What the plan gives a Docker node, and that the other nodes get none of it."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import DOCKER
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

GATE = "ExtendWebSocketsToKubelet"


def mixed():
    return world().set("kube_container_runtime", "docker", "w1")


def patch(made):
    return made.plan()["hosts"]["w1"]["kubelet_patch"]


def test_only_the_docker_node_differs():
    hosts, plain = mixed().plan()["hosts"], world().plan()["hosts"]
    assert [name for name in hosts if hosts[name] != plain[name]] == ["w1"]
    assert hosts["w1"]["documents"][0]["nodeRegistration"]["criSocket"] == DOCKER.cri_socket
    assert {"docker-ce", "socat"} <= {package["name"] for package in hosts["w1"]["packages"]}
    assert hosts["w1"]["kubelet_patch"] == {**plain["w1"]["kubelet_patch"], "featureGates": {GATE: False}}


def test_an_older_kubelet_does_not_get_the_gate():
    made = deployed(mixed())
    made.facts["w1"]["versions"]["kubelet"] = "1.35.4"
    assert patch(made) == patch(world())


def test_the_inventory_can_turn_the_gate_on():
    assert patch(mixed().set("kube_kubelet_config", {"featureGates": {GATE: True}})) == patch(world())


@pytest.mark.parametrize(("runtime", "pulls"), [("containerd", True), ("docker", False)])
def test_the_images_of_another_runtime_do_not_count(runtime, pulls):
    made = mixed()
    made.facts["w1"]["images"] = made.plan()["hosts"]["w1"]["images"]
    made.facts["w1"]["kubeadm"]["runtime"] = runtime
    assert bool(made.plan()["hosts"]["w1"]["missing_images"]) == pulls


def test_the_archives_are_listed_once_with_their_checksums():
    values = {"kube_version": "1.37.1", "kube_container_runtime": "docker"}
    inventory = Inventory({"kube_control_plane": ["a"], "kube_node": ["b"]}, {"a": values, "b": values})
    found = [(file.url[-9:], len(file.sha256)) for file in downloads.files(inventory) if "cri-dockerd" in file.url]
    assert found == [("amd64.tgz", 64), ("arm64.tgz", 64)]
