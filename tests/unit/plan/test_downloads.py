# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a mirror must have follows from the inventory."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import cluster_downloads
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.release import KNOWN_DIGESTS
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads, images
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world


def names(made: World, *manifests: str) -> set[str]:
    """Return the images."""
    return set(map(str, downloads.images(made.inventory, manifests)))


def files(made: World) -> dict[str, str]:
    """Return the files by the end of their URL, with the prefix of their digest."""
    return {file.url.rpartition("/")[2]: file.sha256[:4] for file in downloads.files(made.inventory)}


def test_images_of_some_nodes_are_there_too() -> None:
    calico = names(world().set("kube_network_plugin", "calico"))
    assert "quay.io/calico/kube-controllers:v3.32.4" in calico
    made = world().set("kube_network_plugin", "cilium")
    hubble = {"quay.io/cilium/hubble-relay:v1.20.6", "quay.io/cilium/certgen:v0.4.15"}
    assert names(made.set("kube_cilium_hubble", True)) - names(made.set("kube_cilium_hubble", False)) == hubble


def test_images_of_add_ons_and_of_a_custom_cni() -> None:
    made = world()
    before = names(made)
    manifest = 'containers:\n- name: a\n  image: "example.com/a:1"  # new\n- image: b\n  imagePullPolicy: Always\n'
    added = names(made.set("kube_addons", ["metrics-server"]), manifest) - before
    addon = "registry.k8s.io/metrics-server/metrics-server:v0.9.2"
    assert added == {addon, "example.com/a:1", "docker.io/library/b:latest"}


@pytest.mark.parametrize(("digest", "expected"), [("sha256:0a", {"real", "pod"}), ("", {"real", "pod", "absent"})])
def test_an_uncertain_image_is_omitted_only_if_registries_respond(monkeypatch, digest, expected) -> None:
    def digests(inventory, pulls):
        return {image: digest if image.path == "real" else "" for image in pulls}

    warnings = []
    monkeypatch.setattr(cluster_downloads, "with_digests", digests)
    monkeypatch.setattr(cluster_downloads._display, "warning", warnings.append)
    manifests = ["image: a.io/real", "image: a.io/absent", "kind: Pod\nspec: {containers: [image: a.io/pod]}"]
    listed = cluster_downloads.listed_images(world().inventory, manifests)
    assert {image.path for image in listed if image.registry == "a.io"} == expected
    assert [warning[:5] for warning in warnings if "a.io/absent" in warning] == ["W2467"]


@pytest.mark.parametrize(
    ("name", "read"),
    [
        ("rancher/tool:v1", "docker.io/rancher/tool:v1"),
        ("localhost/tool", "localhost/tool:latest"),
        ("example.com:5000/tool", "example.com:5000/tool:latest"),
        ("example.com/a/tool:v1@sha256:0a", "example.com/a/tool@sha256:0a"),
    ],
)
def test_names_are_normalized_as_in_containerd(name: str, read: str) -> None:
    assert str(downloads.parse_reference(name)) == read


def test_only_hosts_know_their_architecture() -> None:
    etcd = {
        f"etcd-v{version}-linux-{arch}.tar.gz": KNOWN_DIGESTS[version, arch][:4]
        for version in ("3.7.1", "3.7.5")
        for arch in ("amd64", "arm64")
    }
    assert files(world()) == etcd
    assert files(world().set("kube_tools", ["helm"])).keys() - etcd.keys() == {
        "helm-v4.3.3-linux-amd64.tar.gz",
        "helm-v4.3.3-linux-arm64.tar.gz",
    }


def test_a_checksum_of_the_inventory_is_that_of_one_archive() -> None:
    made = world().set("kube_etcd_archive_checksum", f"sha256:{KNOWN_DIGESTS['3.7.1', 'arm64'].upper()}")
    assert files(made) == {"etcd-v3.7.1-linux-arm64.tar.gz": KNOWN_DIGESTS["3.7.1", "arm64"][:4]}
    made.set("kube_etcd_archive_checksum", f"sha256:{'12ab' * 16}")
    assert files(made) == {"etcd-v3.7.1-linux-amd64.tar.gz": "12ab"}
    made.unset("kube_etcd_archive_checksum").set("kube_etcd_archive_url", "https://example.com/etcd.tgz")
    assert files(made) == {"etcd.tgz": ""}


def test_the_pod_network_brings_its_manifest_or_chart() -> None:
    assert files(world().set("kube_network_plugin", "calico"))["calico-vxlan.yaml"] == "42c6"
    cilium = files(world().set("kube_network_plugin", "cilium").set("kube_cilium_version", "1.21.0"))
    assert cilium["cilium-1.21.0.tgz"] == ""
    assert "helm-v4.3.3-linux-amd64.tar.gz" in cilium


def test_unknown_downloads_are_reported() -> None:
    made = world()
    assert images.lookup_hints(made.inventory) == []
    made.set("kube_version", "1.99.1").set("kube_network_plugin", "calico").set("kube_calico_version", "3.40.0")
    assert images.lookup_hints(made.inventory) == [
        "Kubernetes 1.99.1: kubeadm config images list --kubernetes-version 1.99.1",
        "Calico 3.40.0: see the images in its manifest",
    ]
    assert "quay.io/calico/node:v3.40.0" in names(made)
    assert "quay.io/calico/kube-controllers:v3.40.0" not in names(made)
    made.set("kube_network_plugin", "cilium").set("kube_cilium_version", "1.21.0")
    assert "Cilium 1.21.0: see the images in the default values of its chart" in images.lookup_hints(made.inventory)


@pytest.mark.parametrize(("name", "value"), [("kube_version", "1.37.99"), ("kube_sandbox_image", "a.io/pause:1")])
def test_kubeadm_may_have_images_that_are_not_listed(name: str, value: str) -> None:
    (hint,) = images.lookup_hints(world().set(name, value).inventory)
    assert "kubeadm config images list" in hint


def test_manifests_of_add_ons_come_from_their_mirror() -> None:
    made = world().set("kube_addons", ["load-balancer"]).set("kube_addons_mirror", "https://mirror.example.com")
    found = {file.url: file.sha256 for file in downloads.files(made.inventory)}
    addon = made.inventory.addons["load-balancer"]
    assert f"sha256:{found['https://mirror.example.com/' + str(addon['manifest'])]}" == addon["checksum"]
    assert f"https://{addon['manifest']}" in {
        file.url for file in downloads.files(made.unset("kube_addons_mirror").inventory)
    }


def test_the_default_releases_of_kompose_and_kustomize_are_pinned() -> None:
    found = files(world().set("kube_tools", ["kompose", "kustomize"]))
    assert {found[url] for url in found.keys() - files(world()).keys()} == {"65a6", "24fa", "cb9e", "9867"}
