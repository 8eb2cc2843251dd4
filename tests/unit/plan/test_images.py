# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The images that each host needs, with their registries."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world


def test_images_of_a_control_plane() -> None:
    plan = world().plan()
    assert plan["images"]["control_plane"] == [
        "registry.k8s.io/kube-apiserver:v1.37.1",
        "registry.k8s.io/kube-controller-manager:v1.37.1",
        "registry.k8s.io/kube-scheduler:v1.37.1",
        "registry.k8s.io/etcd:3.7.5-0",
        *plan["images"]["worker"],
    ]


def test_images_of_a_worker() -> None:
    assert world().plan()["images"]["worker"] == [
        "registry.k8s.io/kube-proxy:v1.37.1",
        "registry.k8s.io/pause:3.10.2",
        "registry.k8s.io/coredns/coredns:v1.14.6",
        "ghcr.io/flannel-io/flannel:v0.29.0",
        "ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1",
        "docker.io/cloudnativelabs/kube-router:v2.12.1",
    ]


def test_images_of_cilium_are_those_of_its_chart() -> None:
    made = world().set("kube_network_plugin", "cilium")
    assert made.plan()["images"]["worker"][3:] == [
        "quay.io/cilium/cilium:v1.20.6",
        "quay.io/cilium/operator-generic:v1.20.6",
        "quay.io/cilium/cilium-envoy:v1.39.6-1797429936-be3ad306cce229ce1db92133f22896ce20ebaae8",
    ]
    made.set("kube_cilium_version", "1.21.0").set("kube_cilium_values", {"image": {"repository": "example.com/agent"}})
    assert made.plan()["images"]["worker"][3:] == [
        "example.com/agent:v1.21.0",
        "quay.io/cilium/operator-generic:v1.21.0",
    ]
    made.set("kube_cilium_values", {"envoy": {"enabled": False}, "operator": {"image": {"override": "mine:1"}}})
    assert made.plan()["images"]["worker"][3:] == ["quay.io/cilium/cilium:v1.21.0", "mine:1"]


def test_images_of_calico() -> None:
    made = world().set("kube_network_plugin", "calico")
    assert made.plan()["images"]["worker"][3:] == ["quay.io/calico/node:v3.32.4", "quay.io/calico/cni:v3.32.4"]
    assert made.set("kube_calico_version", "3.33.0").plan()["images"]["worker"][3:] == [
        f"quay.io/calico/{name}:v3.33.0" for name in ("node", "calico", "third-party-cni-plugins")
    ]


def test_images_from_another_registry() -> None:
    images = world().set("kube_image_repository", "mirror.example.com/k8s").plan()["images"]["control_plane"]
    assert "mirror.example.com/k8s/coredns:v1.14.6" in images  # without the second coredns, as kubeadm has it
    assert "mirror.example.com/k8s/etcd:3.7.5-0" in images
    assert "mirror.example.com/k8s/pause:3.10.2" in images


def test_images_that_the_user_chose() -> None:
    made = world().set("kube_sandbox_image", "example.com/pause:1").set("kube_network_plugin", "none")
    made.set(
        "kube_cluster_configuration",
        {
            "imageRepository": "example.com",
            "dns": {"imageTag": "v9"},
            "etcd": {"local": {"imageRepository": "other.example.com", "imageTag": "3.6.11-0"}},
        },
    )
    images = made.plan()["images"]
    assert images["worker"] == ["example.com/kube-proxy:v1.37.1", "example.com/pause:1", "example.com/coredns:v9"]
    assert "other.example.com/etcd:3.6.11-0" in images["control_plane"]


def test_external_etcd_brings_no_image() -> None:
    assert not any("/etcd:" in image for image in external_etcd().plan()["images"]["control_plane"])


def test_nothing_is_guessed_about_a_version_that_is_not_in_the_table() -> None:
    assert world().set("kube_version", "1.99.0").plan()["images"] == {"control_plane": [], "worker": []}
