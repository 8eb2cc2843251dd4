# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Destroy an etcd member's data while clients read, write and run pods, and report the impact on them.

Lost etcd data must be repaired within two minutes. The limit scales with the speed of Ansible's ping on the machine,
and the result says so. The clients share the machine's cores with both, so they also run during the ping.
"""

from __future__ import annotations

import asyncio
import contextlib
import http.client
import itertools
import math
import time
from dataclasses import dataclass

from tests.support.clients.kube_api import KubeConfig
from tests.support.clients.probe import ApiProbe, Request
from tests.support.clients.workload import NAMESPACE, Workload
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host
from tests.support.runs import pace
from tests.support.sites.site import Site, wait_acknowledged
from tests.support.waiting import PATIENCE

NOTICE = 20.0  # seconds for which clients and kubelets are exposed to the empty member
REPAIR = 120.0  # seconds for cluster.yml to repair it, on a machine of reference speed

STACKED = "/var/lib/etcd"
# As after a power loss, no container is running when the kubelet starts.
POWER_OFF = """
systemctl stop kubelet
crictl pods --quiet | xargs --no-run-if-empty crictl rmp --force >/dev/null 2>&1
"""
POWER_ON = "systemctl start kubelet\n"
# Stops the etcd container but keeps its sandbox, so that the kubelet restarts it in place.
END_CONTAINER = "crictl ps --name etcd --quiet | xargs --no-run-if-empty crictl stop --timeout 0 >/dev/null\n"

CONTAINERS = f"crictl ps --quiet --label io.kubernetes.pod.namespace={NAMESPACE}"


class ConsistencyProbe(ApiProbe):
    """Reads one object, and records responses that could only come from a different cluster."""

    def __init__(self, config: KubeConfig, path: str, uid: str) -> None:
        super().__init__(config.endpoint, config.login(), itertools.repeat(Request(path)))
        self._uid = uid.encode()
        self.wrong: list[str] = []

    async def _judge(self, status: int, reader: asyncio.StreamReader) -> str:
        body = await reader.read()
        if status == http.client.OK and self._uid in body:
            return ""
        if status in (http.client.OK, http.client.UNAUTHORIZED, http.client.FORBIDDEN, http.client.NOT_FOUND):
            self.wrong.append(f"HTTP {status}")
        return f"HTTP {status}"


@dataclass(frozen=True)
class ClientImpact:
    """The impact of the data loss on clients, and the duration of the repair."""

    inconsistent_responses: int
    lost_writes: int
    killed_pods: int
    repair: float
    errors: str = ""
    slowness: float = 1.0

    def __str__(self) -> str:
        repair = f"not repaired: {self.errors}" if self.errors else f"repaired after {self.repair:.0f} s"
        if self.slowness > 1:
            repair += f" on a machine where Ansible alone takes {self.slowness:.1f} times as long as usual"
        return (
            f"{self.inconsistent_responses} answers from a wrong cluster, {self.lost_writes} acknowledged writes lost, "
            f"{self.killed_pods} pods killed, {repair}"
        )


def notice(site: Site, host: Host, loss: str, *, cut: bool = False) -> ClientImpact:
    """Destroy a host's data with a script, restart the workers' kubelets, then run cluster.yml."""
    # Partition the host from the other members. Load balancers and workers still reach it.
    others = [one.address for one in site.inventory.etcd_hosts if one != host and cut]
    cut_off, reconnect = (
        "".join(f"ip route {verb} blackhole {address}/32\n" for address in others) for verb in ("add", "del")
    )
    workers = [one for one in site.inventory.kubernetes_hosts if one not in site.inventory.control_planes]
    Workload(site.api).start(may_miss=1)
    folder = f"/api/v1/namespaces/{NAMESPACE}"
    probe = ConsistencyProbe(site.config, folder, site.api.get(folder)["metadata"]["uid"])
    with probe, site.writer("quorum-loss") as writer:
        wait_acknowledged(writer, 10)
        pods = remote.on_all(workers, CONTAINERS)
        remote.output(host, cut_off + loss)
        with contextlib.ExitStack() as cleanup:
            cleanup.callback(remote.output, host, reconnect)
            time.sleep(NOTICE / 2 * PATIENCE)
            remote.on_all(workers, "systemctl restart kubelet")
            time.sleep(NOTICE / 2 * PATIENCE)
        outcome, errors = site.run("cluster.yml")
        if not errors:
            site.wait_healthy()
        killed = _gone(pods, remote.on_all(workers, CONTAINERS))
        repair = math.inf if errors else outcome.seconds
        slowness = pace.slowness(site.inventory, site.folder) if REPAIR < repair < math.inf else 1.0
    return ClientImpact(len(probe.wrong), len(writer.lost()), killed, repair, errors, slowness)


def _gone(before: dict[str, str], after: dict[str, str]) -> int:
    return sum(len(set(before[host].split()) - set(after[host].split())) for host in before)


def assert_clients_unaffected(noticed: ClientImpact) -> None:
    """Assert that clients were unaffected, and that the repair finished in time."""
    assert (noticed.inconsistent_responses, noticed.lost_writes, noticed.killed_pods) == (0, 0, 0), str(noticed)
    assert noticed.repair <= REPAIR * max(PATIENCE, noticed.slowness), str(noticed)
