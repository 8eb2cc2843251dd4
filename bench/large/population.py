# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Creates the simulated objects through the API. Every step skips what exists, so an interrupted run can resume."""

import contextlib
import http.client
import json
import queue
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from urllib.parse import urlencode

from bench.large import objects
from bench.large.objects import LABEL, Json
from lab import build, sources
from lab.errors import LabError
from lab.process import bound
from tests.support.clients.kube_api import TRANSIENT, ApiError, KubeApi, read_kubeconfig
from tests.support.waiting import wait_until

CONNECTIONS, ATTEMPTS = 6, 30
TIMEOUT = 900  # seconds for kwok or the controllers to catch up
NODES, PODS, SECRETS = "/api/v1/nodes", "/api/v1/pods", "/api/v1/secrets"
_STAGES = ("node/fast/node-initialize.yaml", "pod/fast/pod-ready.yaml")
_SECRET_BATCHES, _MIN_SECRET_BYTES = 20, 256


class Population:
    """The simulated objects of the cluster in `kubeconfig`. Sizes are numbers of Nodes."""

    def __init__(self, kubeconfig: Path) -> None:
        config = read_kubeconfig(kubeconfig)
        self._kubeconfig, self._api = kubeconfig, KubeApi(config)
        self._idle: queue.SimpleQueue[http.client.HTTPSConnection] = queue.SimpleQueue()
        for _ in range(CONNECTIONS):
            self._idle.put(http.client.HTTPSConnection(*config.endpoint, context=config.login(), timeout=60))

    def add_nodes(self, size: int, info: Json) -> None:
        """Create the Nodes with this nodeInfo, and their Leases."""

        def add(number: int) -> None:
            self._create("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases", objects.lease(number))
            self._create(NODES, objects.node(number, info))

        _in_parallel(add, range(size))

    def remove_nodes(self) -> None:
        """Delete the Nodes, but not their pods."""
        _in_parallel(self._api.delete, [f"{NODES}/{one['metadata']['name']}" for one in self._each(NODES)])

    def add_workloads(self, nodes: range, log: Path) -> None:
        """Create the workloads of these nodes, and let kwok start their pods. The controllers must not be running."""
        for name in map(objects.namespace, nodes[:: objects.GROUP]):
            self._create("/api/v1/namespaces", {"metadata": {"name": name}})
            self._create(f"/api/v1/namespaces/{name}/serviceaccounts", {"metadata": {"name": "default"}})
        with self._kwok(log) as kwok:
            numbers = range(nodes.start * objects.WORKLOADS_PER_NODE, nodes.stop * objects.WORKLOADS_PER_NODE)
            _in_parallel(partial(self._add_workload, nodes), numbers)

            def pending() -> str:
                if kwok.poll() is not None:
                    raise LabError(f"kwok exited with status {kwok.returncode}", f"Read {log}")
                found = self._api.items(f"{PODS}?limit=1&labelSelector={LABEL}&fieldSelector=status.phase=Pending")
                return f"{found[0]['metadata']['name']} is Pending" if found else ""

            wait_until(pending, timeout=TIMEOUT, what="kwok", interval=3)

    def wait_for_controllers(self) -> None:
        """Wait until every Deployment and PodDisruptionBudget counts all of its pods."""

        def outdated(path: str, field: str) -> str:
            found = (one for one in self._each(path) if one["status"].get(field) != objects.REPLICAS)
            return next((f"{one['metadata']['name']}: {one['status']}" for one in found), "")

        for path, field in (
            ("apps/v1/deployments", "readyReplicas"),
            ("policy/v1/poddisruptionbudgets", "currentHealthy"),
        ):
            wait_until(partial(outdated, f"/apis/{path}", field), timeout=TIMEOUT, what=path, interval=5)

    def add_secrets(self, nodes: range, goal: int, used: Callable[[], int]) -> None:
        """Create Secrets of the size that brings the database to `goal` bytes. Each batch measures etcd's overhead."""
        numbers = range(nodes.start * objects.SECRETS_PER_NODE, nodes.stop * objects.SECRETS_PER_NODE)
        count, overhead, after = len(numbers) // _SECRET_BATCHES, 0, used()
        for first in numbers[::count]:
            size = max(_MIN_SECRET_BYTES, (goal - after) // (numbers.stop - first) - overhead)
            _in_parallel(partial(self._add_secret, size), range(first, first + count))
            before, after = after, used()
            overhead = max(0, (after - before) // count - size)

    def intact_secrets(self) -> int:
        """Read all Secrets, and count those that have their original value."""
        return sum(map(objects.is_intact, self._each(SECRETS)))

    def total(self, path: str) -> int:
        """Count the objects of a resource, simulated or not."""
        page = self._api.get(f"{path}?limit=1")
        return len(page["items"]) + int(page["metadata"].get("remainingItemCount", 0))

    def _add_workload(self, nodes: range, number: int) -> None:
        place = f"namespaces/{objects.namespace(number // objects.WORKLOADS_PER_NODE)}"
        deployment = self._create(f"/apis/apps/v1/{place}/deployments", objects.deployment(number))
        replica_set = self._create(f"/apis/apps/v1/{place}/replicasets", objects.replica_set(deployment))
        self._create(f"/apis/policy/v1/{place}/poddisruptionbudgets", objects.budget(deployment))
        for replica in range(objects.REPLICAS):
            node = nodes[(number * objects.REPLICAS + replica) % len(nodes)]
            self._create(f"/api/v1/{place}/pods", objects.pod(replica_set, replica, node))

    def _add_secret(self, size: int, number: int) -> None:
        namespace = objects.namespace(number // objects.SECRETS_PER_NODE)
        self._create(f"/api/v1/namespaces/{namespace}/secrets", objects.secret(number, size))

    @contextlib.contextmanager
    def _kwok(self, log: Path) -> Iterator[subprocess.Popen[bytes]]:
        stages = build.source(sources.kwok(), "sigs.k8s.io/kwok") / "kustomize" / "stage"
        argv = [str(build.programs(sources.kwok()) / "kwok"), f"--kubeconfig={self._kubeconfig}"]
        argv += [f"--manage-nodes-with-label-selector={LABEL}", "--node-lease-duration-seconds=0"]
        argv += [f"--config={stages / name}" for name in _STAGES]
        with log.open("w") as output, subprocess.Popen(bound(argv), stdout=output, stderr=output) as process:
            try:
                yield process
            finally:
                process.kill()

    def _each(self, path: str) -> Iterator[Json]:
        query = {"labelSelector": LABEL, "limit": "500"}
        while query.get("continue") != "":
            page = self._api.get(f"{path}?{urlencode(query)}", retry_for=120)
            yield from page["items"]
            query["continue"] = page["metadata"].get("continue", "")

    def _create(self, path: str, document: Json) -> Json:
        for attempt in range(ATTEMPTS):
            status, text = self._post(path, document)
            if status == http.client.CREATED:
                return dict(json.loads(text))
            if status == http.client.CONFLICT:
                return dict(self._api.get(f"{path}/{document['metadata']['name']}"))
            if status not in TRANSIENT | {0}:
                break
            time.sleep(attempt / 10)
        raise ApiError(status, f"POST {path}: {status}: {text[:300]}")

    def _post(self, path: str, document: Json) -> tuple[int, str]:
        """Use a persistent connection, because a TLS handshake costs more than the request."""
        connection, headers = self._idle.get(), {"Content-Type": "application/json", "User-Agent": "bench"}
        try:
            connection.request("POST", f"{path}?fieldValidation=Ignore", json.dumps(document).encode(), headers)
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return 0, repr(error)
        finally:
            self._idle.put(connection)


def _in_parallel(work: Callable[..., None], items: Iterable[object]) -> None:
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(work, items))
