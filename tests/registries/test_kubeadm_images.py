# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The real kubeadm accepts the bundle builder's configuration, and names the images that the plan expects."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import kubeadm
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import File, System
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.workspace import Workspace
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import images
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

from lab import build, sources
from tests.registries.node import RELEASE

OWN_IMAGES = {"dns": {"imageRepository": "a.io", "imageTag": "v9"}, "etcd": {"local": {"imageRepository": "b.io"}}}
CASES = {
    "defaults": world,
    "external etcd": external_etcd,
    "a private registry": lambda: world().set("kube_image_repository", "a.io:5000/k8s"),
    "a newer etcd": lambda: world().set("kube_stacked_etcd_version", "3.7.99"),
    "own images": lambda: world().set("kube_cluster_configuration", OWN_IMAGES),
    "no CoreDNS": lambda: world().set("kube_cluster_configuration", {"dns": {"disabled": True}}),
}


@pytest.mark.parametrize("name", CASES)
def test_kubeadm_and_the_plan_agree(tmp_path, monkeypatch, name):
    monkeypatch.setattr(kubeadm, "_extract", lambda *_paths: build.programs(sources.kubernetes(RELEASE)) / "kubeadm")
    inventory = CASES[name]().set("kube_version", RELEASE.kubernetes).set("kube_network_plugin", "none").inventory
    system = System("debian", "13", "amd64", (File("kubeadm", "", "", "kubeadm.deb"),))
    found = kubeadm.images(Workspace(tmp_path, tmp_path, print, print), inventory, [system])
    assert set(map(str, found)) == set(images.all_images(inventory))
