# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Time the choice of batches for 500 nodes and 15,000 pods, from API objects in memory. Fail above the target."""

import random
import sys
import time
from collections.abc import Iterator, Sequence
from types import SimpleNamespace
from typing import Any, cast

from bench.large import objects
from bench.large.objects import Json
from tools.collection_link import ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import batch_plan

TARGET_SECONDS = 5
PODS_PER_NODE = 30


def choose(names: Sequence[str], cpus: float = 32) -> tuple[list[list[str]], float]:
    """The batches and the CPU time. Workloads have three replicas on random nodes, and request 0.3 CPUs on average."""
    nodes, pods = [objects.node(number, {}) for number in range(len(names))], []
    chance = random.Random(1)  # noqa: S311 - test data
    for name, node in zip(names, nodes, strict=True):
        node["metadata"]["name"] = name
        node["status"]["allocatable"] = {**node["status"]["capacity"], "cpu": str(cpus)}
    for number in range(len(names) * PODS_PER_NODE // 3):
        owner: Json = objects.deployment(number) | {"kind": "ReplicaSet"}
        owner["metadata"] |= {"uid": str(number), "namespace": "shop"}
        owner["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = f"{50 + number % 500}m"
        for replica, name in enumerate(chance.sample(names, 3)):
            pod = objects.pod(owner, replica, 0)
            pod["status"] = {"conditions": [{"type": "Ready", "status": "True"}]}
            pod["metadata"]["namespace"], pod["spec"]["nodeName"] = "shop", name
            pods.append(pod)

    def each(path: str) -> Iterator[Json]:
        return iter(pods if path.endswith("/pods") else ())

    started = time.process_time()
    plan = batch_plan.make(cast(Any, SimpleNamespace(each=each)), cast(Any, nodes), names, "auto")
    return plan.batches, time.process_time() - started


def main() -> int:
    slowest = 0.0
    for cpus in (32, 11, 9.1):
        batches, seconds = choose(list(map(objects.node_name, range(500))), cpus)
        print(f"figure: 500 nodes of {cpus} CPUs, 15,000 pods: {len(batches)} batches chosen in {seconds:.1f} s")
        slowest = max(slowest, seconds)
    return int(slowest >= TARGET_SECONDS)


if __name__ == "__main__":
    sys.exit(main())
