# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An old, manually built cluster is adopted and operated. The tests run in order on one cluster."""

import json
import shutil
from dataclasses import replace

import pytest

from lab.sources import CONTAINERD
from tests.support.hosts import remote
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.outdated import DATA_DIRECTORY, OutdatedSite
from tests.support.sites.restoring import passphrase

HAND_OVER = "--extra-vars=kube_adopt_containerd=true"
RUNTIME_FILES = "cat /etc/containerd/config.toml /etc/containerd/certs.d/*/*; dpkg -l 'containerd*' | grep ^.i | xargs"
SERIAL = "openssl x509 -noout -serial -in /etc/kubernetes/pki/apiserver.crt"


@pytest.fixture(scope="module")
def original(lab, inventory, scenario_directory):
    with passphrase():
        yield OutdatedSite(lab, inventory, scenario_directory)


@pytest.fixture
def site(original):
    original.use_new_inventory()
    return original


def application_containers(site):
    pods = site.api.items(
        "/api/v1/pods?labelSelector=tier!%3Dcontrol-plane,k8s-app!%3Dkube-proxy&fieldSelector=status.phase%3DRunning"
    )
    pods = [pod for pod in pods if not pod["metadata"]["name"].startswith("broken-")]  # in CrashLoopBackOff by design
    return {status["containerID"] for pod in pods for status in pod["status"]["containerStatuses"]}


def test_01_a_list_of_machines_gives_an_inventory(original):
    before = original.inventory = replace(original.inventory, path=original.machines)
    shutil.rmtree(original.new_directory, ignore_errors=True)  # it exists only in a rerun
    assert original.run_read_only("adopt.yml", "--check")[1] == ""
    original.use_new_inventory()
    assert list(original.inventory.hosts) == [host.name for host in before.kubernetes_hosts]
    assert original.inventory.variable("kube_network_plugin") == "none"


def test_02_the_adoption_restarts_no_application_and_no_runtime(site, figure):
    def state():
        return application_containers(site), site.on_all(f"pidof containerd; {RUNTIME_FILES}")

    before = state()
    outcome, seen = site.watched("adopt.yml")
    figure(f"adopted in {outcome.seconds:.0f} s; {seen}")
    assert (state(), seen.lost) == (before, ())
    failed = seen.refused + sum(report.failed for report in seen.reports.values())
    assert failed * 1000 <= seen.acknowledged + seen.refused + sum(report.sent for report in seen.reports.values())


def test_03_cluster_changes_nothing(site):
    site.unchanged("cluster.yml")


def test_04_an_old_runtime_stops_an_upgrade(site):
    site.refused("E0512", "upgrade.yml", "--extra-vars=kube_version=1.32.3")


@pytest.mark.parametrize(
    ("fault", "repair"),
    [
        ("echo [broken >>/etc/containerd/config.toml", "sed -i '$d' /etc/containerd/config.toml"),
        ("systemctl stop containerd", "systemctl start containerd"),
    ],
)
def test_04_a_broken_containerd_is_not_handed_over(site, fault, repair):
    remote.output(site.host("w1"), fault)
    try:
        site.fail("E2970", "patch.yml", "--limit=w1", HAND_OVER)
    finally:
        remote.output(site.host("w1"), repair)
    assert site.cordoned() == set()
    site.wait_healthy()


def test_05_a_swap_that_fails_is_rolled_back(site):
    before = site.runtimes(), site.on_all(RUNTIME_FILES)
    wrong = {"container_runtime_sandbox_image": "registry.k8s.io/pause:missing", "host_rollout_timeout": 30}
    site.fail("E2440", "patch.yml", "--limit=w1", HAND_OVER, f"--extra-vars={json.dumps(wrong)}")
    assert (site.runtimes(), site.on_all(RUNTIME_FILES)) == before
    site.wait_healthy()


def test_06_containerd_is_handed_over_although_the_run_is_killed(site, figure):
    victim = site.host("cp1")
    has_no_containerd = Moment(victim, "[ ! -e /usr/bin/containerd ]", every=0.2, timeout=1500)
    kill_at(has_no_containerd, site, "patch.yml", HAND_OVER, modules_on=victim)
    figure(f"the resumed hand-over took {site.succeed('patch.yml', HAND_OVER, minutes=35).seconds:.0f} s")
    assert set(site.runtimes().values()) == {f"/usr/bin/containerd v{CONTAINERD}"}
    assert DATA_DIRECTORY in remote.output(site.host("w1"), "crictl imagefsinfo")
    assert site.cordoned() == set()
    site.tenants.wait_working()
    site.unchanged("cluster.yml")


def test_07_certificates_are_renewed(site):
    before = remote.on_all(site.inventory.control_planes, SERIAL)
    site.succeed("renew_certs.yml", "--extra-vars=kube_renew_days=400")
    assert not before.items() & remote.on_all(site.inventory.control_planes, SERIAL).items()


def test_08_a_control_plane_is_replaced(site, lab):
    remote.forget(site.host("cp3"))
    lab.node("replace", "cp3")
    site.succeed("cluster.yml")
    assert site.runtimes()["cp3"].rpartition(" v")[2] == CONTAINERD
    site.wait_for_versions()


def test_09_a_backup_is_restored(site):
    backup = site.back_up()
    site.write_since()
    site.restore(backup)
    site.tenants.wait_working()


def test_10_encryption_and_the_audit_log_work(site):
    site.succeed("cluster.yml", '--extra-vars={"kube_encrypt_secrets": true, "kube_audit": true}', minutes=25)
    remote.output(
        site.host("cp1"), "grep -aq k8s:enc: /var/lib/etcd/member/snap/db && grep -rq auditID /var/log/kubernetes"
    )
