# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nine workers with six applications of three replicas and budgets, and what a rollout does to them."""

from __future__ import annotations

import contextlib
import itertools
import json
import re
import time
from collections.abc import Iterator, Mapping
from types import MappingProxyType

from tests.support.clients import workload
from tests.support.clients.probe import ApiProbe, Report, Request
from tests.support.hosts.inventory import node_ip
from tests.support.sites.patching import PatchSite
from tests.support.sites.site import MINUTE
from tests.support.waiting import wait_until

APPLICATIONS, REPLICAS = [f"app{number}" for number in range(6)], 3
NAMESPACE, FIRST_PORT = "fleet", 30100
WORKERS_PLAY = "PLAY [Upgrade the workers]"


class Client(ApiProbe):
    """Requests the applications in turn, through the control plane node's NodePorts."""

    def __init__(self, address: str) -> None:
        super().__init__((address, 0), None, itertools.repeat(Request("/hostname")))
        self._endpoints = itertools.cycle((address, FIRST_PORT + number) for number in range(len(APPLICATIONS)))

    async def _status(self) -> str:
        self._endpoint = next(self._endpoints)
        return await super()._status()


class Fleet(PatchSite):
    def deploy(self) -> None:
        self.make_namespace(NAMESPACE)
        for number, name in enumerate(APPLICATIONS):
            labels = {"app": name}
            text = json.dumps(workload.deployment(served=True)).replace(f'"{workload.NAME}"', f'"{name}"')
            spec = json.loads(text)["spec"] | {"replicas": REPLICAS}
            spec["template"]["spec"]["tolerations"] = []
            self._apply("apis/apps/v1", "Deployment", name, spec)
            budget = {"maxUnavailable": 1, "selector": {"matchLabels": labels}}
            self._apply("apis/policy/v1", "PodDisruptionBudget", name, budget)
            ports = [{"port": workload.PORT, "nodePort": FIRST_PORT + number}]
            self._apply("api/v1", "Service", name, {"type": "NodePort", "selector": labels, "ports": ports})
        wait_until(self._unready, timeout=5 * MINUTE, what="the applications", interval=2)

    def _apply(self, api: str, kind: str, name: str, spec: object) -> None:
        document = {"apiVersion": api.partition("/")[2], "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.api.apply(f"/{api}/namespaces/{NAMESPACE}/{kind.lower()}s/{name}", document)

    def _unready(self) -> str:
        found = self.api.items(f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments")
        return " ".join(one["metadata"]["name"] for one in found if one["status"].get("readyReplicas") != REPLICAS)

    def tainted(self) -> set[str]:
        nodes = self.api.items("/api/v1/nodes")
        return {one["metadata"]["name"] for one in nodes if "pending-drain" in str(one["spec"].get("taints"))}

    @contextlib.contextmanager
    def requests(self) -> Iterator[list[Report]]:
        """The list has the client's report after the block."""
        reports: list[Report] = []
        with Client(node_ip(self.inventory.control_planes[0])) as client:
            begin = time.monotonic()
            yield reports
            reports.append(client.report(begin))

    def upgrade(
        self, playbook: str, *arguments: str, more: Mapping[str, str] = MappingProxyType({})
    ) -> tuple[float, float, Report]:
        """Return the seconds of the workers' phase, its evictions per pod, and the requests during it."""
        with self.start(playbook, *arguments, more=more) as run, run.log.open() as log:

            def wait_for(is_wanted) -> float:
                while not is_wanted(line := log.readline()):
                    assert line or run.running, run.tail()
                    time.sleep(0 if line else 0.1)
                return time.monotonic()

            begin = wait_for(lambda line: line.startswith(WORKERS_PLAY))
            with self.requests() as reports:
                end = wait_for(lambda line: line.startswith("PLAY ") and not line.startswith(WORKERS_PLAY))
            assert run.wait(10 * MINUTE).rc == 0, run.tail()
        evicted = set(re.findall(rf"evict {NAMESPACE}/[\w-]+", self.last_log()))
        return end - begin, len(evicted) / (len(APPLICATIONS) * REPLICAS), reports[0]
