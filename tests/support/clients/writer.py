# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create small API objects sequentially, and record which writes were acknowledged.

Every acknowledged object must exist afterwards, whatever failed in between.
"""

from __future__ import annotations

import threading
import time
from types import TracebackType

from tests.support.clients.kube_api import ApiError, KubeApi, KubeConfig

PAUSE = 0.2  # seconds between two writes


class Writer:
    """Creates ConfigMaps in a namespace from a background thread during the `with` block."""

    def __init__(self, config: KubeConfig, namespace: str) -> None:
        self._api = KubeApi(config)
        self._folder = f"/api/v1/namespaces/{namespace}/configmaps"
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._work, daemon=True)
        self._begin = time.time_ns()  # keeps names distinct from those of earlier writers
        self.acknowledged: list[str] = []
        self.failed = 0

    def __enter__(self) -> Writer:
        self._thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stop.set()
        self._thread.join(timeout=60)

    def lost(self) -> list[str]:
        """The acknowledged names that are missing."""
        acknowledged = list(self.acknowledged)  # first, so that none is added after the list was read
        present = {item["metadata"]["name"] for item in self._api.items(self._folder)}
        return [name for name in acknowledged if name not in present]

    def _work(self) -> None:
        number = 0
        while not self._stop.wait(PAUSE):
            number += 1
            name = f"write-{self._begin}-{number}"
            document = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}}
            try:
                self._api.request("POST", self._folder, document, retry_for=0)
            except ApiError:
                self.failed += 1
            else:
                self.acknowledged.append(name)
