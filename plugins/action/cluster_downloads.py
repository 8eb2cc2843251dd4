# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prints what the hosts of the inventory download. Asks no host, only registries for the digests of images."""

from __future__ import annotations

import os
from contextlib import suppress
from datetime import date
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.core.errors import QuorumError
from ..module_utils.host import registry_mirrors
from ..module_utils.host.images import Image
from ..module_utils.inventory import reading
from ..module_utils.inventory.model import Inventory
from ..module_utils.plan import downloads, images
from ..plugin_utils import download_lists, inventory_reader, packages, registries, say

_display = Display()


class ActionModule(ActionBase):
    """The action `quorum.kubernetes.cluster_downloads`."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the lists, and write them for programs."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables = task_vars or {}
        _validation, arguments = self.validate_argument_spec({"directory": {"type": "path", "default": ""}})
        inventory = reading.inventory_of(inventory_reader.read(variables, self._templar, self._loader), date.today())
        found = download_lists.Downloads(
            packages.find(inventory, variables["hostvars"], self._templar, self._loader),
            with_digests(inventory, downloads.images(inventory, manifests(inventory))),
            downloads.files(inventory),
            images.unknown(inventory),
        )
        for line in download_lists.table(found):
            _display.display(line)
        folder = arguments["directory"]
        try:
            if folder:
                with suppress(OSError):  # the first file says why
                    os.makedirs(folder, exist_ok=True)
            for name, text in download_lists.texts(found).items() if folder else ():
                say.write(os.path.join(folder, name), text)
        except QuorumError as error:
            return {**result, "failed": True, "msg": str(error)}
        return {**result, "changed": False}


def manifests(inventory: Inventory) -> list[str]:
    """The texts of the user's own pod network. The check of the inventory reports a file that is missing."""
    if inventory.text("kube_network_plugin") != "manifests":
        return []
    found = []
    for path in inventory.strings("kube_network_manifests"):
        with open(path, encoding="utf-8") as stream:
            found.append(stream.read())
    return found


def with_digests(inventory: Inventory, found: list[Image]) -> dict[Image, str]:
    """The digest of each image, from the registry that the nodes will ask; "" if it does not say it."""
    mirrors: dict[str, list[str]] = {}
    for host in inventory.nodes:
        for registry, urls in inventory.mapping("kube_registry_mirrors", host).items():
            mirrors.setdefault(registry, []).extend(urls if isinstance(urls, list) else [str(urls)])
    unlike = {registry: list(dict.fromkeys(urls)) for registry, urls in mirrors.items()}
    places = [registry_mirrors.manifests(unlike, image.registry, image.path, image.tag) for image in found]
    return dict(zip(found, registries.digests(places), strict=True))
