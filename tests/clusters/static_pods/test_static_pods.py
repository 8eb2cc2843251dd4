# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An adopted cluster keeps its static pods, audit policy, endpoint and databases. The tests run in order."""

import contextlib
import json
import shutil
import time
from dataclasses import replace

import pytest

from tests.support.clients.probe import ApiProbe
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path
from tests.support.hosts.nodes import ROOT
from tests.support.sites import renewal
from tests.support.sites.restoring import passphrase
from tests.support.sites.rotation import CONFIRM
from tests.support.sites.static_pods import MANIFEST, NEXT, StaticPodSite
from tests.support.tenants.databases import REPLICATED, SINGLE, SINGLE_BUDGET, Databases, Observation

ACCEPTED = f"-e{json.dumps({'kube_drain_ignore_budgets': [SINGLE_BUDGET]})}"


@pytest.fixture(scope="module")
def original(lab, inventory):
    logs = ROOT / "build" / "static_pods"
    logs.mkdir(parents=True, exist_ok=True)
    with passphrase():
        yield StaticPodSite(lab, inventory, logs)


@pytest.fixture
def site(request, original):
    original.name = request.node.name
    original.use_new_inventory()
    return original


@pytest.fixture
def undisturbed(site, figure):
    """At most 1 request in 100 fails, no gap exceeds 5 s, and no insert is lost."""
    if not kubeconfig_path(site.inventory).exists():
        shutil.copy(site.machines.parent.with_name("admin.conf"), kubeconfig_path(site.inventory))
    databases = Databases(site.inventory)
    databases.install()

    @contextlib.contextmanager
    def observe(operation):
        with Observation(databases) as inserts, site.watch() as watch:
            begin = time.monotonic()
            yield
            seconds, seen = time.monotonic() - begin, watch.seen()
        figure(f"{operation}, {seconds:.0f} s: {seen.failed} of {seen.sent} failed; {seen}; {inserts}")
        assert (inserts.lost(REPLICATED), inserts.lost(SINGLE), inserts.crash_recoveries) == (set(), set(), [])
        assert seen.lost == ()
        assert seen.failed * 100 <= seen.sent
        assert seen.longest_gap <= 5

    return observe


def assert_failover(site, figure):
    assert site.stale_pods() == []
    if not site.kube_vip:
        return
    [holder] = site.holders()
    with ApiProbe(site.config.endpoint, site.config.trust()) as probe:
        remote.forget(site.host(holder))
        site.lab.node("kill", holder)
        try:
            figure(f"the address left {holder} within {probe.wait_stable(5, timeout=60):.0f} s of its power-off")
        finally:
            site.lab.node("start", holder)
    site.wait_healthy()


def test_01_a_list_of_machines_gives_an_inventory(original):
    original.name, original.inventory = "check", replace(original.inventory, path=original.machines)
    shutil.rmtree(original.new_directory, ignore_errors=True)  # it exists only in a rerun
    assert original.run_read_only("adopt.yml", "--check")[1] == ""


def test_02_adoption(site, undisturbed):
    with undisturbed("adoption"):
        site.succeed("adopt.yml")
    site.unchanged("cluster.yml")


def test_03_upgrade(site, undisturbed):
    site.set_version(NEXT)
    with undisturbed("upgrade"):
        site.succeed("upgrade.yml", "-ekube_adopt_containerd=true", ACCEPTED, minutes=35)
    site.wait_for_versions()
    assert site.stale_pods() == []


def test_04_renewal(site, undisturbed, figure):
    with undisturbed("renewal"):
        site.succeed("renew_certs.yml", "-ekube_renew_days=400")
    assert_failover(site, figure)


def test_05_renewal_by_the_timer(site):
    site.set_variables(**renewal.VARIABLES)
    site.succeed("cluster.yml")
    renewal.renew_in_turns(site)
    assert site.stale_pods() == []


def test_06_rotation(site, undisturbed, figure):
    with undisturbed("CA rotation until its pause"):
        site.rotate("-ekube_rotate=ca")
    assert site.printed(f"load balancer of {site.address}")
    with undisturbed("the rest of the CA rotation"):
        site.rotate(CONFIRM)
    assert_failover(site, figure)


def test_07_a_rejoin_keeps_the_static_pod(site):
    before = site.files()
    remote.output(site.host("cp1"), "rm /etc/kubernetes/pki/front-proxy-client.key")
    site.succeed("cluster.yml", "-ekube_confirm_rejoin=cp1")
    assert (site.files(), site.stale_pods()) == (before, [])


def test_08_check_names_a_missing_static_pod(site):
    assert "HostsAreNodes" not in site.warnings()
    remote.output(site.host("cp2"), f"mv {MANIFEST} /root")
    try:
        assert site.warnings()["HostsAreNodes"] == {"cp2"}
    finally:
        remote.output(site.host("cp2"), f"mv /root/kube-vip.yaml {MANIFEST}")


def test_09_a_machine_is_replaced(site):
    before = site.files()
    site.replace("cp2")
    site.succeed("cluster.yml")
    assert (site.files(), site.stale_pods()) == (before, [])


def test_10_all_machines_are_replaced(site):
    before, backup = site.files(), site.back_up()
    assert not site.printed("the backup lacks")
    site.write_since()
    site.replace(*site.every_control_plane)
    site.restore(backup, "-ekube_allow_workload_downtime=true")
    assert (site.files(), site.stale_pods()) == (before, [])


def test_11_a_removed_node_keeps_no_address(site):
    if not site.kube_vip:
        pytest.skip("LAB_ARTEFACTS has no kube-vip")
    for name in (REPLICATED, SINGLE):  # their volumes were on the replaced machines
        site.api.delete(f"/apis/postgresql.cnpg.io/v1/namespaces/databases/clusters/{name}")
    [holder] = site.holders()
    stranded = f"-ekube_confirm_stranded_data={holder}"
    arguments = f"-ekube_remove_hosts={holder}", stranded, "-ekube_allow_workload_downtime=true"
    assert site.run("remove_node.yml", *arguments)[1] == ""
    assert len(site.holders()) == 1
    assert holder not in site.holders()
    assert site.run("reset.yml", "-ekube_confirm_reset=kubernetes")[1] == ""
    assert site.holders() == []
