# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write to a cluster through any API server that responds, and record which writes must survive."""

from __future__ import annotations

import contextlib
import itertools
import threading
import time
from collections.abc import Iterator
from dataclasses import replace

from tests.support.clients.kube_api import API_PORT, ApiError, KubeApi, read_kubeconfig
from tests.support.hosts.inventory import Inventory, kubeconfig_path

PATH = "/api/v1/namespaces/default/secrets"


class Ledger:
    """The writes are Secrets, so that a lost encryption key counts as lost data."""

    def __init__(self, inventory: Inventory) -> None:
        self._inventory = inventory
        self._addresses = itertools.cycle(host.address for host in inventory.control_planes)
        self._stop = threading.Event()
        self.acknowledged: dict[str, float] = {}
        self.rolled_back: set[str] = set()

    @contextlib.contextmanager
    def writing(self) -> Iterator[None]:
        thread = threading.Thread(target=self._write, daemon=True)
        thread.start()
        try:
            yield
        finally:
            self._stop.set()
            thread.join()

    def roll_back(self, since: float, until: float) -> None:
        """A restore has discarded the writes of this period."""
        self.rolled_back |= {name for name, at in self.acknowledged.copy().items() if since <= at <= until}

    def lost(self, api: KubeApi) -> set[str]:
        expected = set(self.acknowledged) - self.rolled_back
        return expected - {item["metadata"]["name"] for item in api.items(PATH)}

    def _write(self) -> None:
        while not self._stop.wait(1):
            name = f"write-{time.time_ns()}"
            config = read_kubeconfig(kubeconfig_path(self._inventory))  # rotations and restores replace it
            api = KubeApi(replace(config, server=f"https://{next(self._addresses)}:{API_PORT}"))
            with contextlib.suppress(ApiError):
                api.request("POST", PATH, {"metadata": {"name": name}, "stringData": {"key": name}}, retry_for=0)
                self.acknowledged[name] = time.time()
