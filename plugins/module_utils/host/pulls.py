# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pulls missing container images with crictl."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor

from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.runner import Result, Runner
from . import images as host_images
from . import writeback
from .options import ImageOptions
from .runtime import CONTAINERD

PAUSE = 5.0
"""Seconds before the first retry of a pull. The pause grows by this much with every retry."""


class Images:
    """The images of one container runtime."""

    def __init__(self, runner: Runner, cri_socket: str, attempts: int, timeout: int) -> None:
        self._runner = runner
        self._crictl = host_images.crictl(cri_socket)
        self._attempts = attempts
        self._timeout = timeout

    def pull(self, reference: str) -> Result:
        """Pull one image, with retries. Returns the last result."""
        result = Result(0)
        for attempt in range(self._attempts):
            time.sleep(attempt * PAUSE)
            argv = [*self._crictl, f"--timeout={self._timeout}s", "pull", reference]
            result = self._runner.run(argv, timeout=self._timeout + 10.0)
            if result.ok:
                break
        return result

    def pull_all(self, references: list[str], parallel: int) -> None:
        """Pull images in parallel. QuorumError names those that failed."""
        with ThreadPoolExecutor(max_workers=max(1, parallel)) as pool:
            results = dict(zip(references, pool.map(self.pull, references)))
        failed: dict[str, list[str]] = {}
        for reference, result in results.items():
            if not result.ok:
                # The text before the cause only repeats the image and its URL.
                failed.setdefault(result.reason().rpartition('": ')[2], []).append(reference)
        if failed:
            causes = (f"{', '.join(references)} ({cause})" for cause, references in failed.items())
            raise QuorumError(
                "E2422",
                f"failed to pull images: {'; '.join(causes)}",
                "check kube_image_repository, kube_registry_mirrors and the network of this host",
            )


def pull_missing(runner: Runner, options: ImageOptions, check_mode: bool) -> list[str]:
    """Apply a task's options. Return the references that were pulled, or would be in check mode."""
    present = host_images.present(runner, options["cri_socket"])
    if present is None and not check_mode:
        fix = f"read the container runtime's log: {CONTAINERD.log_command}"
        raise QuorumError("E2421", f"crictl cannot list the images at {options['cri_socket']}", fix)
    missing = host_images.missing_images(options["images"], present or [])
    if missing and not check_mode:
        images = Images(runner, options["cri_socket"], options["attempts"], options["timeout"])
        with writeback.in_portions(runner, Disk(), CONTAINERD.data_directory):
            images.pull_all(missing, options["parallel"])
    return missing
