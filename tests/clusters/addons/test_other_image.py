# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kube_addon_images replaces an add-on's image on a running cluster."""

import json
from dataclasses import replace

from lab import addons, images, mirror, sources
from lab.debian import architecture
from lab.oci import Registry
from tests.support.sites.site import Site

TRAEFIK, FIXED = "docker.io/library/traefik", "quay.io/lab/traefik:fixed"


def running(api):
    pods = api.items("/api/v1/namespaces/kube-system/pods?labelSelector=app%3Dtraefik")
    return {pod["spec"]["containers"][0]["image"] for pod in pods if "deletionTimestamp" not in pod["metadata"]}


def test_the_selected_image_is_rolled_out(inventory, api, scenario_directory):
    registry = Registry("127.0.0.1", mirror.ensure(sources.release_of(sources.DEFAULT_KUBERNETES)).registry_port)
    [recipe] = addons.recipes(["gateway"])
    images.publish([replace(recipe, repository="lab/traefik", tag="fixed")], registry, architecture())
    site = Site("other-image", inventory, scenario_directory)
    site.succeed("cluster.yml", f"--extra-vars={json.dumps({'kube_addon_images': {TRAEFIK: FIXED}})}")
    assert running(api) == {FIXED}
    site.succeed("cluster.yml")
    assert running(api) == set(sources.ADDONS["gateway"]["images"])
