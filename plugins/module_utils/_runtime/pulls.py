# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pulls missing container images with crictl."""

from __future__ import annotations

import re
import time
from concurrent.futures import ThreadPoolExecutor

from .._core.advice import rebuild_node
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.paths import BUNDLE_CATALOG
from .._core.runner import Result, Runner
from .._host import writeback
from .._host.options import ImageOptions
from .._host.runtime import by_socket
from . import directories, registry_credentials
from . import images as host_images

PAUSE = 5.0
"""Seconds before the first retry of a pull. The pause grows by this much with every retry."""


def pull_all(runner: Runner, references: list[str], options: ImageOptions) -> None:
    """Pull images in parallel, with retries. QuorumError names those that failed."""
    timeout = options["timeout"]
    command = [*host_images.crictl(options["cri_socket"]), f"--timeout={timeout}s", "pull"]

    def pull(reference: str) -> Result:
        result = Result(0)
        login = registry_credentials.environment(Disk(), by_socket(options["cri_socket"]), reference)
        for attempt in range(options["attempts"]):
            time.sleep(attempt * PAUSE)
            result = runner.run([*command, reference], env=login, timeout=timeout + 10.0)
            if result.ok:
                break
        return result

    with ThreadPoolExecutor(max_workers=max(1, options["parallel"])) as pool:
        results = dict(zip(references, pool.map(pull, references)))
    failed: dict[str, list[str]] = {}
    for reference, result in results.items():
        if not result.ok:
            # The text before the cause only repeats the image and its URL.
            failed.setdefault(result.reason().rpartition('": ')[2], []).append(reference)
    if failed:
        causes = "; ".join(f"{', '.join(images)} ({cause})" for cause, images in failed.items())
        fix = (
            "check kube_image_repository, kube_registry_mirrors, kube_registries and the network of this host; "
            "apply new credentials and CAs in a run before the one that changes kube_image_repository"
        )
        if re.search("toomanyrequests|429 Too Many", causes):
            fix = "the registry limits pulls: run again later, or set kube_registry_mirrors or kube_registries"
        raise QuorumError("E2422", f"failed to pull images: {causes}", fix)


def pull_missing(runner: Runner, options: ImageOptions, check_mode: bool) -> list[str]:
    """Pull the images that the host lacks. Return the references that were pulled, or would be in check mode."""
    runtime = by_socket(options["cri_socket"])
    present = host_images.present(runner, options["cri_socket"])
    if present is None and not check_mode:
        fix = f"read {runtime.log_command}; {rebuild_node()}"
        raise QuorumError("E2421", f"crictl cannot list the images at {options['cri_socket']}", fix)
    missing = remote = host_images.missing_images(options["images"], present or [])
    if not check_mode and Disk().exists(BUNDLE_CATALOG):
        from .._host.bundle_store import Store  # other hosts need not compile these
        from .image_import import Importer

        remote, others = Importer(runner, Store(Disk()), options["cri_socket"]).provide(missing, options["parallel"])
        missing = [*missing, *others]
    if remote and not check_mode:
        with writeback.batched_sync(runner, Disk(), directories.images(Disk())):
            pull_all(runner, remote, options)
    return missing
