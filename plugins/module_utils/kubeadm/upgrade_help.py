# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What is done on a control plane while kubeadm changes its static pods, so that it does not wait for minutes.

kubeadm changes one manifest, waits until the API shows the new pod as running, and then changes the next one. But each
new etcd or API server takes the API away.
"""

from __future__ import annotations

from collections.abc import Callable

from ..core import paths
from ..core.disk import Disk
from ..core.runner import Runner
from . import kubelet
from .static_pods import API_SERVER_GRACE, Containers


class UpgradeHelp:
    """Looks at the manifests in each call. Ends the old API server, and has the kubelet ask the new one at once."""

    def __init__(self, runner: Runner, disk: Disk, containers: Containers, serves_nodes: Callable[[], bool]) -> None:
        self._runner = runner
        self._disk = disk
        self._containers = containers
        self._serves_nodes = serves_nodes
        self._manifests = self._read()
        self._is_away = False

    def __call__(self) -> None:
        before, self._manifests = self._manifests, self._read()
        for name, text in self._manifests.items():
            if text and text != before[name]:
                self._containers.make_way(name)
                self._is_away = True
        if self._is_away and self._serves_nodes():
            self._is_away = False
            kubelet.restart(self._runner)

    def _read(self) -> dict[str, str]:
        return {name: self._disk.read(paths.manifest(name)) for name in API_SERVER_GRACE}
