# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Replaces a static pod so that the new one starts as soon as the old one is gone.

A changed manifest makes the kubelet end the old pod. It finds that the new one cannot start yet, and looks again only
10 to 15 s later (allowPodStart in the kubelet). So a stand-in does this waiting: the old manifest with one more line,
which has no effect on the pod. The real manifest replaces it when the old pod is gone. After an interruption the
stand-in runs as the old pod did, whereas a manifest that was moved away would stay missing.
"""

from __future__ import annotations

import contextlib
import os
import re
import time
from collections.abc import Callable, Iterator

from ..core import paths
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.waiter import wait_until
from ..host import files
from .drift import ETCD
from .static_pods import Containers

WAIT_SECONDS, INTERVAL = 15.0, 0.2
# The kubelet looks at containers once a second, and then unmounts the pod's volumes. It tells nobody when it is done.
CLEANUP_SECONDS = 2.0

# Kubernetes ignores this field of an object that has a name. For the kubelet it makes another pod all the same.
_LINE = "generateName: quorum-{}-  # for a moment; if it is left, the next change of this pod removes it"
_LEFT = re.compile(r"^ +generateName: quorum-\d+-.*\n", re.MULTILINE)
_METADATA = re.compile(r"^metadata: *\n(?=( +)\w)", re.MULTILINE)


def stand_in_of(manifest: str, number: int) -> str:
    """The manifest of another pod that does the same. A manifest that is not laid out as kubeadm's stays as it is."""
    return _METADATA.sub(lambda found: f"{found[0]}{found[1]}{_LINE.format(number)}\n", manifest, count=1)


class Manifests:
    """The static pods of this host. Whatever fails here only makes a change slower."""

    def __init__(
        self, disk: Disk, containers: Containers, sleep: Callable[[float], None], clock: Callable[[], float]
    ) -> None:
        self._disk = disk
        self._containers = containers
        self._sleep = sleep
        self._clock = clock

    def replace(self, name: str, write: Callable[[], None]) -> None:
        """End the pod of a component, and `write` its new manifest. If that writes nothing, the old one is back.

        The API server goes before etcd and comes back after it. It would hold all requests meanwhile, also the one that
        the kubelet makes before it starts etcd.
        """
        if not all(map(self._takes_stand_in, [name, paths.API_SERVER] if name == ETCD else [name])):
            write()
            self._containers.make_way(name)
        elif name == ETCD:
            with self._stand_in(paths.API_SERVER):
                self._replace(name, write)
                self._await(lambda: self._runs_alone(name))
        else:
            self._replace(name, write)

    def _takes_stand_in(self, name: str) -> bool:
        """A link does not, because the kubelet does not watch its target."""
        path = paths.manifest(name)
        return not os.path.islink(self._disk.path(path)) and bool(_METADATA.search(self._disk.read(path)))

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
        path = self._disk.path(paths.manifest(name))
        own = _LEFT.sub("", self._disk.read(paths.manifest(name)))
        stand_in = stand_in_of(own, time.time_ns())
        _rewrite(path, stand_in)
        try:
            if name == paths.API_SERVER:
                self._containers.close_connections()
            yield
        finally:
            if self._disk.read(paths.manifest(name)) == stand_in:
                _rewrite(path, own)

    def _await(self, condition: Callable[[], bool]) -> None:
        def lacks(holds: bool) -> list[str]:
            return [] if holds else ["the kubelet is slow"]

        with contextlib.suppress(QuorumError):
            wait_until(condition, lacks, WAIT_SECONDS, "E2572", "", INTERVAL, self._clock, self._sleep)


def _rewrite(path: str, text: str) -> None:
    """Give a file another text in one step. Owner and mode stay."""
    with contextlib.suppress(OSError, QuorumError):
        seen = files.read(path)
        if seen.content:
            files.put(files.WantedFile(path, text, seen.mode, seen.owner, seen.group), seen)
