# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""reset.yml asks the hosts for their cluster."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site

CA = "/etc/kubernetes/pki/ca.crt"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("wrong-cluster", inventory, scenario_directory)


def refusal(site: Site, variables: str) -> str:
    outcome, _errors = site.run("reset.yml", f"--extra-vars={variables}")
    assert (outcome.rc, outcome.changed) == (2, {})
    return site.last_log()


def test_a_cluster_of_another_name_is_not_reset(site: Site) -> None:
    assert "E1023" in refusal(site, "kube_cluster_name=staging kube_confirm_reset=staging")


def test_the_cluster_is_described_before_the_confirmation(site: Site) -> None:
    shown = r"Cluster: kubernetes.*API endpoint: \S+:\d+.*Age of its CA: 0\.\d days.*Hosts to reset: .*E2430"
    assert re.search(shown, refusal(site, "kube_confirm_reset=staging"), re.DOTALL)


def test_a_worker_with_another_ca_stops_the_reset_of_all_hosts(site: Site) -> None:
    worker = site.inventory.group("kube_node")[-1]
    other = remote.output(site.inventory.control_planes[0], "cat /etc/kubernetes/pki/front-proxy-ca.crt")
    remote.output(worker, f"cp -p {CA} /run/ca.crt && echo '{other}' > {CA}")
    try:
        assert f"E1007 {worker.name}" in refusal(site, "kube_confirm_reset=kubernetes")
    finally:
        remote.output(worker, f"mv /run/ca.crt {CA}")
