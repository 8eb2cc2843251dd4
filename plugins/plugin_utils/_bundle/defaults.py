# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A bundle has the default versions of the collection that built it. They apply where the inventory selects none."""

import os
import re
from collections.abc import Iterable
from pathlib import Path

from ...module_utils._core.errors import QuorumError
from .._inventory.model import Inventory
from .._plan import addons
from .manifest import step_path
from .reader import Bundle

#: Each variable, and the pattern of the image or file whose name has its value.
_NAMES = {
    "kube_flannel_version": r".*/flannel:v(\d[\d.]*)",
    "kube_flannel_cni_plugin_image": r"(.*/flannel-cni-plugin:[\w.-]+)",
    "kube_calico_version": r"quay\.io/calico/node:v([\d.]+)",
    "kube_cilium_version": r"cilium-([\d.]+)\.tgz",
    "kube_helm_version": r"helm-v([\d.]+)-linux-.*",
    "kube_kustomize_version": r"kustomize_v([\d.]+)_linux_.*",
}


def apply(inventory: Inventory) -> tuple[Inventory, list[str]]:
    """The inventory with the versions in its bundle, and a warning if those are not today's defaults."""
    path = Path(os.path.expanduser(inventory.text("kube_bundle"))).resolve()
    try:
        last = Bundle(str(path)).manifest
        manifests = [last, *(Bundle(str(step)).manifest for step in _steps(path, last.steps))]
    except QuorumError:  # `Demand.check` reports it
        return inventory, []
    images = [image.name for manifest in manifests for image in manifest.images]
    digests = [manifest.members[file.path].sha256 for manifest in manifests for file in manifest.files]
    names = [*(image.name for image in last.images), *(file.name for file in last.files)]
    settings = {
        variable: value
        for variable, pattern in _NAMES.items()
        if not inventory.deciding_host(variable) and (value := _instead(inventory.text(variable), pattern, names))
    }
    selected = inventory.mapping(addons.IMAGES)
    replaced = {
        repository: name
        for repository, image in addons.images(inventory).items()
        if repository not in selected and (name := _instead(image, rf"({re.escape(repository)}:[\w.-]+)", names))
    }
    inventory = inventory.with_bundled([*images, *digests]).with_value(addons.IMAGES, selected | replaced)
    for variable, value in settings.items():
        inventory = inventory.with_value(variable, value)
    used = [*(f"{variable} {value}" for variable, value in settings.items()), *replaced.values()]
    problem = f"the bundle lacks this collection's default versions, so the run uses its own: {', '.join(used)}"
    return inventory, [str(QuorumError("W2469", problem, "build a new bundle"))] if used else []


def _steps(last: Path, versions: Iterable[str]) -> list[Path]:
    """The bundles of a route's earlier steps. They need not be there once the route is finished."""
    return [path for version in versions if (path := step_path(last, version)).exists()]


def _instead(default: str, pattern: str, names: Iterable[str]) -> str:
    """The value that the first matching name has. "" if none matches, or if one has the default."""
    values = [match[1] for name in names if (match := re.fullmatch(pattern, name))]
    return values[0] if values and default not in values else ""
