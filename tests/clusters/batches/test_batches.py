# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nine workers are patched and upgraded with kube_upgrade_batch: auto. The tests run in order."""

import json
import re

import pytest

from lab import reboots
from lab.sources import DEFAULT_KUBERNETES
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.fleet import Fleet
from tests.support.sites.patching import BOOT_ID
from tests.support.tenants.tenants import WORKLOADS, Tenants

AUTO = "-ekube_upgrade_batch=auto"
PATCH = ("patch.yml", AUTO, "-ekube_reboot=always", "--limit=kube_node")
WORKERS = {f"w{number}" for number in range(1, 10)}


@pytest.fixture(scope="module")
def site(lab, inventory, scenario_directory):
    site = Fleet(lab, inventory, scenario_directory)
    site.succeed("cluster.yml", minutes=20)
    site.deploy()
    with reboots.enabled(lab.name, list(inventory.hosts)):
        site.boots = site.on_all(BOOT_ID)
        yield site


def test_1_a_driver_that_breaks_stops_the_run_at_the_canary(site):
    site.on_all("mkdir -p /run/driver")
    tenants = Tenants(site.api)
    with tenants.temporary(*WORKLOADS["driver"]):
        tenants.wait_ready("driver", len(WORKERS))
        patience = json.dumps({"__quorum_recovery_timeout": 30, "kube_drain_timeout": 60})
        assert re.search("E2508 .*DaemonSet nodes/driver", site.run(*PATCH, f"-e{patience}")[1])
    assert (site.rebooted_since(site.boots), site.tainted(), site.cordoned()) == ({"w1"}, set(), set())


def test_2_the_deadline_ends_the_run_with_all_nodes_in_service(site):
    outcome, errors = site.run(*PATCH, "-ekube_stop_after=45s")
    remaining = WORKERS - site.rebooted_since(site.boots)
    assert (outcome.rc, site.tainted(), site.cordoned()) == (2, set(), set())
    assert 0 < len(remaining) < len(WORKERS) - 1
    assert set(re.findall(r"w\d", re.search("E0536 .*", errors)[0])) <= remaining


def test_3_a_run_that_was_killed_in_a_batch_is_resumed(site, figure):
    kubectl = "kubectl --kubeconfig=/etc/kubernetes/admin.conf"
    in_a_batch = Moment(site.host("cp1"), f"[ $({kubectl} get nodes | grep -c Disabled) -gt 1 ]", every=1)
    with site.requests() as reports:
        kill_at(in_a_batch, site, *PATCH)
        assert site.tainted()
        boots = site.on_all(BOOT_ID)
        done = site.rebooted_since(site.boots)
        seconds = site.succeed(*PATCH, minutes=20).seconds
    figure(f"resumed with {len(WORKERS - done)} workers in {seconds:.0f} s; {reports[0]}")
    assert (site.rebooted_since(boots), site.tainted(), site.cordoned()) == (WORKERS - done, set(), set())
    assert reports[0].failed == 0


def test_4_an_upgrade_moves_each_pod_about_once(site, figure):
    site.set_version(DEFAULT_KUBERNETES)
    seconds, evictions, report = site.upgrade("upgrade.yml", AUTO)
    figure(f"the workers took {seconds:.0f} s, with {evictions:.2f} evictions per pod; {report}")
    site.wait_for_versions()
    assert 1 <= evictions <= 1.3
    assert (report.failed, site.tainted(), site.cordoned()) == (0, set(), set())
