# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The memory use and startup time of each add-on. This runs before the tests that stop nodes."""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any

from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.sites.addons import workloads
from tests.support.waiting import wait_until

MEASURED = 60.0  # seconds; metrics-server scrapes every 15


def start_seconds(pod: dict[str, Any]) -> float:
    """Seconds from the pod's creation until it was ready."""
    ready = next(one["lastTransitionTime"] for one in pod["status"]["conditions"] if one["type"] == "Ready")
    begin, end = (datetime.fromisoformat(text) for text in (pod["metadata"]["creationTimestamp"], ready))
    return (end - begin).total_seconds()


def test_every_pod_of_an_add_on_is_measured(api: KubeApi, figure: Figure) -> None:
    """Its memory is what `kubectl top pods` shows."""
    for namespace, workload in workloads(api):
        pods = {
            pod["metadata"]["name"]: pod
            for pod in api.items(f"/api/v1/namespaces/{namespace}/pods")
            if re.fullmatch(rf"{workload}(-[a-z0-9]+){{1,2}}", pod["metadata"]["name"])
        }
        assert pods
        used: dict[str, list[str]] = {}

        def missing(namespace: str = namespace, pods: Any = pods, used: Any = used) -> str:
            found = api.items(f"/apis/metrics.k8s.io/v1beta1/namespaces/{namespace}/pods")
            used.update(
                {one["metadata"]["name"]: [box["usage"]["memory"] for box in one["containers"]] for one in found}
            )
            return ", ".join(pods.keys() - used.keys())

        wait_until(missing, timeout=MEASURED, what="metrics for all pods", interval=2)
        for name, pod in pods.items():
            figure(f"{namespace}/{name}: memory {' + '.join(used[name])}, ready after {start_seconds(pod):.0f} s")
