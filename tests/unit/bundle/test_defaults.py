# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A bundle with earlier default versions has all that a run then needs."""

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import defaults
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import File, Member
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster, downloads
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_bundle import make_bundle

TRAEFIK = "docker.io/library/traefik"
EARLIER = {
    "kube_flannel_version": "0.28.10",
    "kube_flannel_cni_plugin_image": "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3",
    "kube_calico_version": "3.32.1",
    "kube_cilium_version": "1.20.5",
    "kube_helm_version": "4.3.0",
    "kube_kustomize_version": "5.8.1",
    "kube_addon_images": {TRAEFIK: f"{TRAEFIK}:v3.7.13"},
    "kube_stacked_etcd_version": "3.7.3",
}


def site(plugin="flannel", **settings):
    made = world().set("kube_network_plugin", plugin).set("kube_addons", ["gateway"])
    for name, value in {"kube_tools": ["helm", "kustomize"], **settings}.items():
        made.set(name, value)
    return made


def bundle_for(made, directory, monkeypatch, more_images=()):
    inventory = made.inventory
    images = [*downloads.required_images(inventory, ()), *downloads.optional_images(inventory), *more_images]
    bundle = make_bundle(directory, "1.37.1", images=[(str(image), str(image)) for image in images])
    # The pinned digests belong to files that a test cannot have, so only the manifest lists them.
    digests = [file.sha256 for file in downloads.files(inventory, ["amd64"])]
    files = tuple(File("", "", "", digest) for digest in digests)
    bundle.manifest = replace(bundle.manifest, files=files, members={one: Member(0, one) for one in digests})
    monkeypatch.setattr(defaults, "Bundle", lambda _path: bundle)
    return bundle


@pytest.mark.parametrize("plugin", ["flannel", "calico", "cilium"])
def test_an_earlier_bundle_has_every_image_and_file_of_the_plan(plugin, tmp_path, monkeypatch):
    renamed = {"kube_flannel_image": "example.com/copy-of-flannel:{version}"}
    bundle = bundle_for(site(plugin, **EARLIER, **renamed), tmp_path, monkeypatch, [f"{TRAEFIK}:v2.11.0"])
    made = site(plugin, kube_bundle=bundle.path, **renamed)
    inventory, [warning] = defaults.apply(made.inventory)
    plan = cluster.make(inventory, made.context.facts, True)
    assert set(plan["images"]["control_plane"]) <= {image.name for image in bundle.manifest.images}
    assert {file.sha256 for file in downloads.files(inventory, ["amd64"])} == bundle.manifest.members.keys()
    assert plan["versions"]["addon_images"] == EARLIER["kube_addon_images"]
    assert warning.startswith("W2469 ")
    assert f"{TRAEFIK}:v3.7.13" in warning


def test_the_defaults_stay_if_the_bundle_also_has_other_versions(tmp_path, monkeypatch):
    others = ["ghcr.io/flannel-io/flannel:v0.28.10", f"{TRAEFIK}:v3.7.13"]
    made = site(kube_bundle=bundle_for(site(), tmp_path, monkeypatch, others).path)
    inventory, warnings = defaults.apply(made.inventory)
    assert (cluster.make(inventory, made.context.facts, True)["images"], warnings) == (made.plan()["images"], [])


def test_a_version_in_the_inventory_is_never_replaced(tmp_path, monkeypatch):
    selected = {"kube_flannel_version": "0.29.0", "kube_addon_images": {TRAEFIK: f"{TRAEFIK}:v3.7.23"}}
    made = site(kube_bundle=bundle_for(site(**EARLIER), tmp_path, monkeypatch).path, **selected)
    inventory, _warnings = defaults.apply(made.inventory)
    assert {name: inventory.value(name) for name in selected} == selected


def test_a_missing_bundle_is_left_to_its_own_check(tmp_path):
    inventory = site(kube_bundle=str(tmp_path / "missing.tar")).inventory
    assert defaults.apply(inventory) == (inventory, [])
