# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restart the components of one host, and wait until they work with the keys that are on its disk."""

from __future__ import annotations

import http.client
import time
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass

from .._api import config_reload
from .._components import kubelet, static_pods
from .._components.restart import Restart, reported_as, restart_kubelet
from .._core import paths
from .._core.change import Failure
from .._core.disk import Disk
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._encryption import secret_encryption
from .._etcd import client as etcd_client
from .._etcd.options import LOCAL_ENDPOINT
from .._host_setup import probes
from .._kubeadm import cluster_facts, disk_facts, host_state
from .._kubeadm.control_plane_files import ENCRYPTION_FLAG
from .._lifecycle import renewal
from .._unmanaged import pods as unmanaged_pods
from . import layout
from .stages import API_SERVER, CA, ENCRYPTION, ETCD, ETCD_CA, KUBELET

_FIX = "read the component's log (crictl ps -a, then crictl logs ID; journalctl -u kubelet -u etcd), and run again"
UNHEALTHY = Failure("E2913", _FIX)


@dataclass(frozen=True)
class Components:
    """`timeout` limits each wait, in seconds."""

    runner: Runner
    disk: Disk
    timeout: float

    def restart(self, names: Sequence[str]) -> None:
        """Restart these components and the user's stale pods. The cluster must be able to do without them."""
        pods = [name for name in names if name in self._static_pods]
        restart = Restart(self.runner, self.disk, self.timeout)
        with reported_as(UNHEALTHY):
            if pods:
                restart.stop(pods)
            if ETCD in names and ETCD not in pods:
                run_checked(self.runner, ["systemctl", "restart", "etcd.service"], "E2913", _FIX, timeout=self.timeout)
            if pods:
                restart.wait([name for name in pods if name in static_pods.API_COMPONENTS], self._api_problems)
            if KUBELET in names:
                restart_kubelet(self.runner)
                node, restarted = disk_facts.read(self.disk).node_name, time.time()
                self._wait(lambda: _named(KUBELET, probes.lease(self.runner, node, restarted)))
            if pods:
                restart.wait(pods, self._static_pod_problems)
            unmanaged_pods.restart_stale(self.runner, self.disk, self.timeout)

    def wait_until_reloaded(self, keys: Collection[str]) -> None:
        """Wait for the files that components reload without a restart."""
        present = layout.components(self.disk)
        if ETCD_CA in keys and ETCD in present:
            self._wait(self._etcd_problems)
        if API_SERVER not in present:
            return
        if CA in keys:
            certs = renewal.Certs(self.runner, self.disk)
            self._wait(lambda: [] if certs.has_reloaded(API_SERVER) else [f"{API_SERVER} serves another certificate"])
        if ENCRYPTION in keys:
            kubectl, path = cluster_facts.own_api_server(self.runner, self.disk, 30), secret_encryption.PATH
            config_reload.wait(kubectl, ENCRYPTION_FLAG, self.disk.read(path), self.disk.modified(path), self.timeout)
        self._wait(self._api_problems)

    @property
    def _static_pods(self) -> list[str]:
        return host_state.static_pods(self.disk.has_content)

    def _api_problems(self) -> list[str]:
        address = disk_facts.read(self.disk).api or ("", "")
        return _named(API_SERVER, cluster_facts.readyz(*address, self.disk.path(paths.CA_CERTIFICATE)))

    def _etcd_problems(self) -> list[str]:
        found = layout.locations(self.disk)
        files = map(self.disk.path, (found[ETCD_CA].public, *found["etcd-client"]))
        gateway = etcd_client.HttpGateway(etcd_client.Credentials(*files))
        view = etcd_client.query_cluster(gateway, [LOCAL_ENDPOINT])
        unhealthy = [
            f"the etcd member {one.label} is unhealthy: {one.error}" for one in view.members if not one.healthy
        ]
        return unhealthy if view.members else [view.error]

    def _static_pod_problems(self) -> list[str]:
        try:
            pods = list(filter(kubelet.is_static, kubelet.pods(self.disk)))
        except (OSError, ValueError, http.client.HTTPException) as error:
            return [f"{KUBELET}: {error}"]
        pending = kubelet.pending_restarts(pods, static_pods.Containers(self.runner).running(), self._static_pods)
        return pending or [
            f"{name} fails its health check"
            for name in self._static_pods
            if not any(kubelet.passes_probe(pod, name) for pod in pods)
        ]

    def _wait(self, problems: Callable[[], list[str]]) -> None:
        wait_until(problems, list, self.timeout, "E2913", _FIX, 1.0, summary="the host did not become healthy")


def _named(component: str, error: str) -> list[str]:
    return [f"{component}: {error}"] if error else []
