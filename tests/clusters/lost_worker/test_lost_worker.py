# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""With node-local haproxy, a worker is also a load balancer. Its loss blocks nothing. The tests run in order."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.clients import balancers
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

RENEW = ("renew_certs.yml", "-e", "kube_renew_days=400")
ANSIBLE_UNREACHABLE = 4


@pytest.fixture(scope="module")
def site(inventory: Inventory, lab: Lab, scenario_directory: Path) -> Iterator[Site]:
    site = Site("lost-worker", inventory, scenario_directory)
    site.wait_healthy()
    yield site
    lab.node("start", "w1")
    site.succeed("maintenance.yml", "-e", "kube_maintenance_hosts=w1", "--tags", "end")


def drained_on(site: Site, *hosts: str) -> dict[str, list[str]]:
    groups = {**site.inventory.groups, "load_balancer": hosts}
    return balancers.drained(replace(site.inventory, groups=groups))


def test_a_rollout_uses_an_excluded_load_balancer_until_it_dies(site: Site, lab: Lab) -> None:
    with site.start(*RENEW, "--limit", "cp1") as run:
        wait_until(
            lambda: "" if drained_on(site, "w1") else run.tail(300),
            timeout=60,
            what="a drained API server on w1",
            interval=2,
        )
        lab.node("kill", "w1")
        assert run.wait(300).rc == 0, run.tail()
    assert "W2980" in site.last_log()
    assert drained_on(site, "cp1", "cp2", "cp3") == {}


def test_a_rollout_does_not_contact_a_load_balancer_that_was_unreachable(site: Site) -> None:
    outcome, errors = site.run(*RENEW, "--limit", "cp3,w1")
    assert [host for host, counts in outcome.recap.items() if counts["failed"] or counts["unreachable"]] == ["w1"]
    assert (outcome.rc, list(outcome.changed)) == (ANSIBLE_UNREACHABLE, ["cp3"]), errors
    assert "W2980" not in site.last_log()
    assert drained_on(site, "cp1", "cp2", "cp3") == {}


def test_maintenance_does_not_wait_for_the_pods_of_a_dead_node(site: Site) -> None:
    pod = {"nodeName": "w1", "containers": [{"name": "main", "image": "never-pulled", "imagePullPolicy": "Never"}]}
    document = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stranded"}, "spec": pod}
    site.api.apply("/api/v1/namespaces/kube-system/pods/stranded", document)
    variables = {"kube_maintenance_hosts": "w1", "kube_drain_unmanaged": True, "kube_drain_timeout": 60}
    assert site.run("maintenance.yml", "-e", json.dumps(variables))[1] == ""
    assert "W2982" in site.last_log()
