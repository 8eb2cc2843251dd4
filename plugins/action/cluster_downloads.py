# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists everything that the hosts download. Connects only to registries, for image digests."""

import os
from collections.abc import Callable
from contextlib import suppress
from typing import ClassVar

from ansible.utils.display import Display

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._runtime import registry_mirrors
from ..module_utils._runtime.images import Image
from ..plugin_utils._actions import registries
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory
from ..plugin_utils._inventory.model import Inventory
from ..plugin_utils._output import download_lists, output
from ..plugin_utils._plan import downloads, images, route
from ..plugin_utils._sources import manifest_files, packages, play_variables
from ..plugin_utils._sources.ansible_types import TaskVars

_display = Display()


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {"directory": {"type": "path", "default": ""}}

    def execute(self, task_vars: TaskVars) -> Result:
        """Print the lists, and write them to files for mirroring tools."""
        inventory = read_inventory(self, task_vars)
        steps = [*route.earlier_inventories(inventory), inventory]
        all_downloads = download_lists.Downloads(
            packages.find(inventory, play_variables.of_task(self._task, task_vars), self._templar, self._loader),
            listed_images(inventory, manifest_files.contents(inventory)),
            _of_all(steps, downloads.files),
            _of_all(steps, images.lookup_hints),
            _of_all(steps, downloads.optional_images),
        )
        for line in download_lists.table(all_downloads):
            _display.display(line)
        directory = self.arguments["directory"]
        try:
            if directory:
                with suppress(OSError):  # writing the first file reports the error
                    os.makedirs(directory, exist_ok=True)
            for name, text in download_lists.texts(all_downloads).items() if directory else ():
                output.write(os.path.join(directory, name), text)
        except QuorumError as error:
            return {"failed": True, "msg": str(error)}
        return {"changed": False}


def _of_all[Item](steps: list[Inventory], find: Callable[[Inventory], list[Item]]) -> list[Item]:
    return list(dict.fromkeys(item for step in steps for item in find(step)))


def listed_images(inventory: Inventory, manifests: list[str]) -> dict[Image, str]:
    """skopeo sync stops at a name that is not an image, so an uncertain one needs a digest, unless none is known."""
    steps = [*route.earlier_inventories(inventory), inventory]
    digests = with_digests(inventory, _of_all(steps, lambda step: downloads.images(step, manifests)))
    unknown = [image for image in downloads.uncertain_images(inventory, manifests) if not digests[image]]
    omitted = unknown if any(digests.values()) else []
    for image in unknown:
        outcome = "so it is not listed" if omitted else "so it may not exist"
        _display.warning(downloads.uncertain_warning(f"no registry returned a digest for {image}, {outcome}"))
    return {image: digest for image, digest in digests.items() if image not in omitted}


def with_digests(inventory: Inventory, pulls: list[Image]) -> dict[Image, str]:
    """The digest of each image, from the registry or mirror that the nodes use; "" if it is unavailable."""
    mirrors, private = downloads.mirrors(inventory), downloads.private_registries(inventory)
    urls_by_image = [registry_mirrors.manifest_urls(mirrors, image.registry, image.path, image.tag) for image in pulls]
    return dict(zip(pulls, registries.digests(urls_by_image, private, _display.warning), strict=True))
