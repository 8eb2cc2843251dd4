# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Shorten the API downtime on a control plane while kubeadm upgrade replaces its static pods.

kubeadm changes one manifest, waits until the API reports the new pod as running, and moves on to the next. Replacing
etcd or the API server interrupts the API, which would otherwise keep kubeadm waiting for minutes.
"""

from __future__ import annotations

from collections.abc import Callable

from .._api import pods, workloads
from .._components import kubelet
from .._components.static_pods import API_COMPONENTS, NAMESPACE, Containers
from .._core import paths, versions
from .._core.disk import Disk
from .._core.runner import Runner
from .._distro import system
from .._host import web


def restart_disturbs_applications(runner: Runner, disk: Disk) -> bool:
    """Whether a kubelet restart would make pods unready that a drain would have moved. False if that is unknown."""
    if not versions.is_before(system.version(runner, "kubelet"), versions.KUBELET_KEEPS_READINESS):
        return False
    try:
        found = [pod for pod in kubelet.pods(disk) if not pods.is_finished(pod) and pods.has_probe(pod)]
    except (ValueError, *web.ERRORS):
        return False
    owners = filter(None, map(workloads.controller, found))
    return any(one.kind != "DaemonSet" and one.namespace != NAMESPACE for one in owners)


class UpgradeWatcher:
    """Called repeatedly. Stops the old API server, and restarts the kubelet once the new one is serving.

    With `spares_kubelet`, kubeadm waits for the kubelet's back-off instead.
    """

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        containers: Containers,
        serves_nodes: Callable[[], bool],
        spares_kubelet: bool = False,
    ) -> None:
        self._spares_kubelet = spares_kubelet
        self._runner = runner
        self._disk = disk
        self._containers = containers
        self._serves_nodes = serves_nodes
        self._manifests = self._read()
        self._api_is_down = False

    def __call__(self) -> None:
        previous_manifests, self._manifests = self._manifests, self._read()
        for name, text in self._manifests.items():
            if text and text != previous_manifests[name]:
                self._containers.stop_api_server_for(name)
                self._api_is_down = True
        if self._api_is_down and not self._spares_kubelet and self._serves_nodes():
            self._api_is_down = False
            kubelet.restart(self._runner)

    def _read(self) -> dict[str, str]:
        return {name: self._disk.read(paths.manifest(name)) for name in API_COMPONENTS}
