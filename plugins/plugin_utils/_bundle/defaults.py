# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A bundle has the default versions of the collection that built it. They apply where the inventory selects none."""

import os
from pathlib import Path

from ...module_utils._core.errors import QuorumError
from .._inventory.model import Inventory
from .._plan import addons, downloads
from .manifest import step_path
from .reader import Bundle

#: The earlier defaults that users' bundles may have. Add an entry whenever a default changes.
_SETTINGS = (
    ("kube_flannel_version", "0.28.10"),
    ("kube_flannel_cni_plugin_image", "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3"),
    ("kube_calico_version", "3.32.1"),
    ("kube_cilium_version", "1.20.5"),
    ("kube_helm_version", "4.3.0"),
    ("kube_kustomize_version", "5.8.1"),
)
_ADDON_IMAGES = (
    "docker.io/library/traefik:v3.7.13",
    "registry.k8s.io/metrics-server/metrics-server:v0.9.1",
    *(f"quay.io/jetstack/cert-manager-{one}:v1.21.3" for one in ("controller", "webhook", "cainjector", "acmesolver")),
)


def apply(inventory: Inventory) -> tuple[Inventory, list[str]]:
    """The inventory with each earlier default of which its bundle has more, and a warning if there is one."""
    try:
        inventory = inventory.with_bundled(_content(Path(os.path.expanduser(inventory.text("kube_bundle"))).resolve()))
    except QuorumError:  # `Demand.check` reports it
        return inventory, []
    used = []
    for name, value in _SETTINGS:
        if not inventory.deciding_host(name) and _has_more(earlier := inventory.with_value(name, value), inventory):
            inventory = earlier
            used.append(f"{name} {value}")
    for image in _ADDON_IMAGES:
        images = {image.rpartition(":")[0]: image, **inventory.mapping(addons.IMAGES)}
        if _has_more(earlier := inventory.with_value(addons.IMAGES, images), inventory):
            inventory = earlier
            used.append(image)
    problem = f"the bundle lacks the current default versions, so these older ones apply: {', '.join(used)}"
    return inventory, [str(QuorumError("W2469", problem, "build a new bundle"))] if used else []


def _content(path: Path) -> list[str]:
    """The image names and file digests. The bundles of a route's earlier steps count while they are there."""
    last = Bundle(str(path)).manifest
    steps = (step_path(path, version) for version in last.steps)
    manifests = [last, *(Bundle(str(step)).manifest for step in steps if step.exists())]
    digests = [manifest.members[file.path].sha256 for manifest in manifests for file in manifest.files]
    return [*digests, *(image.name for manifest in manifests for image in manifest.images)]


def _has_more(earlier: Inventory, current: Inventory) -> bool:
    """Whether the bundle has more of what the first inventory downloads."""

    def bundled(inventory: Inventory) -> int:
        images, files = downloads.required_images(inventory, ()), downloads.files(inventory)
        return len(inventory.bundled & {*map(str, images), *(file.sha256 for file in files)})

    return bundled(earlier) > bundled(current)
