# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Real PostgreSQL databases on local volumes survive every operation on three machines. The tests run in order.

No acknowledged insert may be lost, and no instance may need crash recovery. The replicated database must have two ready
instances, except during a switchover. The playbooks' logs are in build/database.
"""

import contextlib
import json
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from lab import build, reboots, sources
from tests.support.failures.losing import END_CONTAINER, STACKED
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path
from tests.support.hosts.nodes import ROOT
from tests.support.sites.in_use import UsedSite
from tests.support.sites.restoring import SAVE, RestoreSite, passphrase
from tests.support.sites.rotation import CONFIRM
from tests.support.tenants.databases import NAMESPACE, REPLICATED, SINGLE, SINGLE_BUDGET, Databases, Observation
from tests.support.tenants.tenants import WORKLOADS

NEXT = "1.34.3"
ACCEPTED = f"-e{json.dumps({'kube_drain_ignore_budgets': [SINGLE_BUDGET]})}"


@pytest.fixture(scope="module")
def databases(inventory):
    found = Databases(inventory)
    found.install()
    return found


@pytest.fixture
def site(request, inventory, lab, databases):
    logs = ROOT / "build" / "database"
    logs.mkdir(parents=True, exist_ok=True)
    used = UsedSite(lab, inventory, logs)
    used.name = request.node.name
    databases.wait_healthy()
    with passphrase():
        yield used


@pytest.fixture
def survived(databases, figure):
    @contextlib.contextmanager
    def observe(operation):
        with Observation(databases) as seen:
            yield seen
        figure(f"{operation}: {seen}")
        assert all(seen.acknowledged.values())
        assert (seen.lost(REPLICATED), seen.lost(SINGLE), seen.crash_recoveries) == (set(), set(), [])
        assert seen.below_two == []

    return observe


def test_a_single_instance_stops_the_drain_before_any_eviction(site, survived):
    with survived("refused maintenance") as seen:
        site.fail("E2502", "maintenance.yml", "-ekube_maintenance_hosts=cp3", "-ekube_allow_workload_downtime=true")
    assert site.printed("E2502", SINGLE_BUDGET, f"Cluster databases/{SINGLE}", "kube_drain_ignore_budgets")
    assert not site.printed("minAvailable")
    assert (site.cordoned(), seen.restarts, seen.switchovers) == (set(), [], 0)


def test_every_local_volume_stops_a_removal(site):
    site.refused("E2522", "remove_node.yml", "-ekube_remove_hosts=cp3")
    assert site.printed("E2522", f"databases/{SINGLE}-1", "kube_confirm_stranded_data=cp3")
    assert site.printed("E2522", f"databases/{REPLICATED}")


def test_upgrade(site, survived):
    site.set_version(NEXT)
    site.succeed("upgrade.yml", "--tags=plan", ACCEPTED)
    assert site.printed("ready to upgrade")
    assert site.printed("waits for", f"databases/{REPLICATED}-primary")
    assert site.printed(f"downtime: Cluster databases/{SINGLE}")
    with survived("upgrade"):
        site.succeed("upgrade.yml", ACCEPTED, minutes=25)
    site.wait_for_versions()


def test_every_etcd_member_knows_all_voters_after_two_more_restarts(site):
    """The upgrade has taken a young cluster from etcd 3.5 to 3.6."""
    for host in site.inventory.control_planes:
        for _ in range(2):
            remote.output(host, "crictl stop --timeout=30 $(crictl ps -q --name '^etcd$')")
            site.wait_healthy()
        log = remote.output(host, "crictl logs $(crictl ps -q --name '^etcd$') 2>&1")
        assert len(re.findall(r"voters=\(([\d ]*)\)", log)[-1].split()) == len(site.inventory.control_planes)
        assert "Validation on configuration change failed" not in log


def test_patch_with_reboots(site, survived):
    with reboots.enabled(site.lab.name, list(site.inventory.hosts)), survived("patch with reboots") as seen:
        site.succeed("patch.yml", "-ekube_reboot=always", ACCEPTED, minutes=20)
    assert len(set(seen.restarts)) == 4


def test_a_kubelet_setting(site, survived):
    site.set_variables(kube_node_kubelet_config={"maxPods": 100})
    fewest = 2
    with site.tenants.temporary(*WORKLOADS["pinned"]), survived("kubelet setting"):
        site.tenants.wait_ready("member", 2)
        with ThreadPoolExecutor() as pool:
            run = pool.submit(site.succeed, "cluster.yml")
            while wait([run], timeout=1).not_done:
                fewest = min(fewest, len(site.tenants.ready("member")))
        run.result()
        assert (fewest, len(site.tenants.ready("member"))) == (1, 2)
    assert {site.node(host)["status"]["capacity"]["pods"] for host in site.inventory.control_planes} == {"100"}


def test_ca_rotation(site, survived):
    ca = site.config.ca
    with survived("CA rotation"):
        site.rotate("-ekube_rotate=ca")
        site.rotate(CONFIRM)
    assert ca not in site.config.ca


def test_the_deleted_namespace_comes_back_with_its_rows_and_its_release(site, databases, tmp_path, figure):
    def helm(*arguments):
        login = [f"--kubeconfig={kubeconfig_path(site.inventory)}", f"--namespace={NAMESPACE}"]
        subprocess.run([build.programs(sources.helm()) / "helm", *login, *arguments], check=True, capture_output=True)

    def rows():
        return [databases.query(name, "select count(*) from inserts") for name in (REPLICATED, SINGLE)]

    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata:\n  color: {{ .Values.color }}"
    (tmp_path / "templates/settings.yaml").write_text(settings)
    helm("install", "shop", tmp_path, "--set=color=blue")
    before = rows()
    remote.output(site.host("cp2"), SAVE)
    RestoreSite(site.name, site.inventory, site.folder).delete_namespace(NAMESPACE)
    with site.writer("bystander") as writer:
        outcome = site.succeed("restore.yml", f"-ekube_restore_namespaces={NAMESPACE}")
    databases.wait_healthy()
    assert (rows(), writer.failed, writer.lost()) == (before, 0, [])
    helm("upgrade", "shop", tmp_path, "--set=color=red")
    figure(f"the namespace was restored in {outcome.seconds:.0f} s")


def test_the_repair_of_an_etcd_member_touches_no_other_pod(site, survived):
    host = site.host("cp3")
    untouched = "crictl ps -q --name '^(postgres|kube-proxy|kube-flannel)$' | sort"
    before = remote.output(host, untouched)
    with survived("repair of an etcd member") as seen:
        remote.output(host, f"rm -rf {STACKED}/*\n{END_CONTAINER}")
        site.succeed("cluster.yml")
    assert site.printed("W1033")
    assert (remote.output(host, untouched), seen.restarts) == (before, [])
    site.unchanged("cluster.yml")


def test_a_rejoin_shuts_the_databases_down(site, survived):
    with survived("rejoin without a drain") as seen:
        remote.output(site.host("cp3"), "rm /etc/kubernetes/pki/front-proxy-client.key")
        site.succeed("cluster.yml", "-ekube_confirm_rejoin=cp3")
    assert len(seen.restarts) == 2
