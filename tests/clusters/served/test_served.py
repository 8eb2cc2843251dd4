# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A Service stays available during a rolling upgrade."""

from __future__ import annotations

import itertools
import time
from pathlib import Path

import pytest

from lab.sources import DEFAULT_KUBERNETES
from tests.support.clients.kube_api import KubeApi
from tests.support.clients.probe import ApiProbe, Request
from tests.support.clients.watch import MAY_FAIL, STEADY
from tests.support.clients.workload import Workload
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site


@pytest.fixture
def service(api: KubeApi, inventory: Inventory) -> tuple[str, int]:
    """A NodePort on the first control plane, backed by two pods that the drains move between nodes."""
    return node_ip(inventory.control_planes[0]), Workload(api).serve()


def kubelets(api: KubeApi) -> set[str]:
    """The versions of all kubelets."""
    return {item["status"]["nodeInfo"]["kubeletVersion"] for item in api.items("/api/v1/nodes")}


def test_a_service_responds_while_kubernetes_is_upgraded(
    service: tuple[str, int], inventory: Inventory, lab: Lab, scenario_directory: Path, figure: Figure
) -> None:
    site = Site("served", inventory, scenario_directory)
    before = kubelets(site.api)
    lab.offer(DEFAULT_KUBERNETES)
    with ApiProbe(service, None, itertools.repeat(Request("/hostname"))) as client:
        client.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        outcome = site.succeed("upgrade.yml")
        seen = client.report(begin)
    figure(f"{before} upgraded in {outcome.seconds:.0f} s; a Service, polled every 100 ms: {seen}")
    assert kubelets(site.api) == {f"v{DEFAULT_KUBERNETES}"} != before
    assert 4000 * seen.failed / max(seen.sent, 4000) <= MAY_FAIL
