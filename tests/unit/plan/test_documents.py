"""Each host gets the kubeadm configuration for its action: init, join or change."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

CLUSTER = ["ClusterConfiguration", "KubeletConfiguration", "KubeProxyConfiguration"]


def kinds(made: World) -> dict[str, list[str]]:
    return {host: [one["kind"] for one in own["documents"]] for host, own in made.plan()["hosts"].items()}


def test_the_first_control_plane_is_initialised_and_the_others_join() -> None:
    found = kinds(world())
    assert found["cp1"] == ["InitConfiguration", *CLUSTER]
    assert found["cp2"] == found["w1"] == ["JoinConfiguration"]


def test_running_hosts_get_them_only_for_a_change() -> None:
    made = deployed()
    assert set(map(tuple, kinds(made).values())) == {()}
    found = kinds(made.set("kube_apiserver_extra_args", [{"name": "v", "value": "3"}]))
    assert found["cp1"] == found["cp3"] == CLUSTER
    assert found["w1"] == []


def test_a_node_has_its_own_settings() -> None:
    made = world().set("kube_kubelet_extra_args", [{"name": "v", "value": "3"}], "w1")
    (join,) = made.plan()["hosts"]["w1"]["documents"]
    registration = join["nodeRegistration"]
    assert registration["name"] == "w1"
    assert [one["name"] for one in registration["kubeletExtraArgs"]] == ["hostname-override", "node-ip", "v"]
    assert "controlPlane" not in join
