# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Ends a static pod, so that the pod of its next manifest starts at once.

A changed manifest makes the kubelet end the old pod. It finds that the new one cannot start yet, and looks again only
10 to 15 s later (allowPodStart in the kubelet). So a stand-in does this waiting: the old manifest with one more
annotation. The real manifest replaces it when the old pod is gone. After an interruption the stand-in runs as the old
pod did, whereas a manifest that was moved away would stay missing.
"""

from __future__ import annotations

import contextlib
import shutil
import time
from collections.abc import Callable, Iterator
from datetime import datetime, timezone

from ..api.kubectl import Kubectl
from ..core import paths
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..host import files
from . import static_pods
from .drift import ETCD

ANNOTATION = "kubectl.kubernetes.io/restartedAt"
TRIES, INTERVAL = 60, 0.2
# The kubelet looks at containers once a second, and then unmounts the pod's volumes. It tells nobody when it is done.
CLEANUP_SECONDS = 2.0


def path_of(name: str) -> str:
    """The manifest of a component."""
    return f"{paths.MANIFESTS}/{name}.yaml"


class Manifests:
    """The static pods of this host."""

    def __init__(
        self,
        disk: Disk,
        kubectl: Kubectl,
        containers: static_pods.Containers,
        sleep: Callable[[float], None] = time.sleep,
    ) -> None:
        self._disk = disk
        self._kubectl = kubectl
        self._containers = containers
        self._sleep = sleep

    def replace(self, name: str, write: Callable[[], None]) -> None:
        """End the pod of a component, and `write` its new manifest. If that fails, the old one is back.

        The API server goes before etcd and comes back after it. It would hold all requests meanwhile, also the one that
        the kubelet makes before it starts etcd.
        """
        if name != ETCD:
            self._replace(name, write)
            return
        with self._stand_in(paths.API_SERVER):
            self._replace(name, write)
            self._await(lambda: self._runs_alone(name))

    def _replace(self, name: str, write: Callable[[], None]) -> None:
        with self._stand_in(name):
            self._await(lambda: not self._containers.runs(name))
            self._sleep(CLEANUP_SECONDS)
            write()

    def _runs_alone(self, name: str) -> bool:
        """Whether it runs. On a slow host the stand-in of the API server may have started, and has to go."""
        if self._containers.runs(name):
            return True
        self._containers.stop([paths.API_SERVER], 1)
        return False

    @contextlib.contextmanager
    def _stand_in(self, name: str) -> Iterator[None]:
        path = path_of(name)
        before, now = self._disk.read(path), datetime.now(timezone.utc).isoformat()
        annotate = ["annotate", "--local", "--overwrite", "-f", "-", "-o", "yaml", f"{ANNOTATION}={now}"]
        stand_in = self._kubectl.checked(annotate, stdin=before).stdout
        rewrite(self._disk, path, stand_in)
        try:
            if name == paths.API_SERVER:
                self._containers.close_connections()
            yield
        finally:
            if self._disk.read(path) == stand_in:
                rewrite(self._disk, path, before)

    def _await(self, condition: Callable[[], bool]) -> None:
        """Wait for some seconds at most. After them, or without the container runtime, the change is only slower."""
        with contextlib.suppress(QuorumError):
            for _try in range(TRIES):
                if condition():
                    return
                self._sleep(INTERVAL)


def rewrite(disk: Disk, path: str, text: str) -> None:
    """Give a file another text in one step. Its mode stays."""
    real = disk.path(path)
    files.replace(real, text.encode(), lambda new: shutil.copymode(real, new))
