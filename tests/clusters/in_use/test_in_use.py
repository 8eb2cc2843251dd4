# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""On a cluster that is in use, each operation keeps the application available, or stops before harm and says why.

Each test can run by itself. Those about the upgrade need a cluster that has not been upgraded yet.

The playbooks' logs are in build/in_use. To run one test:

    . .venv/bin/activate
    export LAB_TOPOLOGY=workers LAB_NAME=used
    python -m lab up --topology workers --name used --kubernetes before
    inventory=$(python -m lab inventory --name used | tail -n 1)
    ansible-playbook -i "$inventory" playbooks/cluster.yml
    pytest tests/clusters/in_use --ansible-inventory="$inventory" -v -k rotation

While the cluster is reconfigured, hardened, patched, upgraded and rotated, a client sends ten requests a second to the
application's NodePort on the uncordoned nodes, without retries. At most 1 in 1,000 may fail. After a restore and a
power loss of all nodes, the applications must return by themselves. Five faults must stop a run, which must name them:
a Ready worker with an edited kubelet.conf, a webhook that is down, a pod whose replacement cannot start, a driver that
does not survive a reboot, and a policy that rejects kubeadm's Job.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import reboots
from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.in_use import TIMEOUTS, UsedSite
from tests.support.sites.patching import BOOT_ID
from tests.support.sites.restoring import CONFIRMED, passphrase
from tests.support.sites.rotation import ALL, CONFIRM, RESTART
from tests.support.tenants.tenants import SHOP, WEBHOOK, WORKLOADS
from tests.support.waiting import wait_until

REBOOT = "-ekube_reboot=always"
INSTALL_DRIVER = "mkdir -p /run/driver"
SYSTEM = "/api/v1/namespaces/kube-system"
COREDNS = "/apis/apps/v1/namespaces/kube-system/deployments/coredns"
KUBELET_CONF, ORIGINAL = "/etc/kubernetes/kubelet.conf", "/root/kubelet.conf"


@pytest.fixture
def site(request: pytest.FixtureRequest, inventory: Inventory, lab: Lab) -> Iterator[UsedSite]:
    logs = ROOT / "build" / "in_use"
    logs.mkdir(parents=True, exist_ok=True)
    used = UsedSite(lab, inventory, logs)
    used.name = request.node.name
    used.set_variables(**TIMEOUTS)
    used.tenants.install()
    with passphrase():
        yield used


@pytest.fixture
def can_reboot(site: UsedSite) -> Iterator[None]:
    with reboots.enabled(site.lab.name, list(site.inventory.hosts)):
        yield


@pytest.fixture
def newer_version(site: UsedSite) -> Iterator[None]:
    """Raise kube_version. Afterwards, it is that of the API server."""
    site.set_version(DEFAULT_KUBERNETES)
    assert site.version_mismatches(), "the cluster has been upgraded already"
    yield
    running = site.versions()["kube-apiserver-cp1"].removeprefix("v")
    if running != DEFAULT_KUBERNETES:
        site.lab.offer(running)


def test_a_ready_worker_is_not_reset(site: UsedSite) -> None:
    """A manual recovery from an expired certificate can leave the new one embedded in kubelet.conf."""
    embed = f"cp {KUBELET_CONF} {ORIGINAL}; kubectl --kubeconfig {ORIGINAL} config view --flatten >{KUBELET_CONF}"
    try:
        site.restart_kubelet(site.host("w1"), embed)
        with site.unharmed():
            site.refused("E1390", "cluster.yml")
    finally:
        site.restart_kubelet(site.host("w1"), f"mv {ORIGINAL} {KUBELET_CONF}")
    assert site.printed("E1390", "w1", "kubelet.conf")


def test_settings_and_hardening_replace_no_application_pod(
    site: UsedSite, figure: Figure, subtests: pytest.Subtests
) -> None:
    variable = {"name": "CHANGED_AT", "value": f"t{time.time_ns()}"}
    site.set_variables(
        kube_hardening="cis",
        kube_cluster_configuration={"scheduler": {"extraEnvs": [variable]}},
        kube_proxy_config={**site.inventory.variable("kube_proxy_config"), "iptables": {"syncPeriod": "29s"}},
        kube_dns_hosts={"git.example.com": "192.0.2.1"},
        kube_manifests=[str(Path(__file__).with_name("manifests.yaml"))],
    )
    pods = site.tenants.ready("web", "db", "report", "webhook")
    with site.serving("settings and hardening", figure):
        site.succeed("cluster.yml")
        with subtests.test("extraEnvs is applied"):
            assert variable["value"] in remote.output(site.host("cp1"), "cat /proc/$(pidof kube-scheduler)/environ")
        with subtests.test("the token Secret of a new ServiceAccount is issued"):
            assert "token" in site.api.get(f"{SHOP}/secrets/ci")["data"]
        with subtests.test("an object of Argo CD is not overwritten"):
            assert site.api.get(f"{SHOP}/configmaps/settings")["data"] == {"source": "git"}
        with subtests.test("the warning of a policy is shown"):
            assert site.printed("[WARNING]", "team-label")
        with subtests.test("the other settings are applied"):
            assert "syncPeriod: 29s" in site.api.get(f"{SYSTEM}/configmaps/kube-proxy")["data"]["config.conf"]
            assert "git.example.com" in site.api.get(f"{SYSTEM}/configmaps/coredns")["data"]["Corefile"]
            assert "--profiling=false" in remote.output(site.host("cp1"), "cat /proc/$(pidof kube-apiserver)/cmdline")
    assert site.tenants.ready("web", "db", "report", "webhook") == pods


@pytest.mark.usefixtures("can_reboot")
def test_nothing_is_drained_while_the_webhook_is_down(site: UsedSite) -> None:
    with site.tenants.webhook_down(), site.unharmed():
        site.fail("E2507", "patch.yml", REBOOT)
    assert site.printed("E2507", WEBHOOK)


@pytest.mark.usefixtures("can_reboot")
def test_nothing_is_drained_while_a_pod_could_not_start_again(site: UsedSite) -> None:
    with site.tenants.temporary(*WORKLOADS["fragile"]):
        site.tenants.wait_ready("fragile", 1)
        site.api.delete(f"{SHOP}/configmaps/fragile")
        with site.unharmed():
            site.fail("E2507", "patch.yml", REBOOT)
    assert site.printed("E2507", "Deployment shop/fragile", "ConfigMap shop/fragile")


@pytest.mark.usefixtures("can_reboot")
def test_patch_stops_at_a_driver_that_does_not_return_and_resumes(
    site: UsedSite, figure: Figure, subtests: pytest.Subtests
) -> None:
    """The two members keep the workers in separate batches."""
    boots, arguments = site.on_all(BOOT_ID), ("patch.yml", REBOOT, "-ekube_upgrade_batch=2")
    site.on_all(f"{INSTALL_DRIVER}; rm -f /etc/tmpfiles.d/driver.conf")
    with site.tenants.temporary(*WORKLOADS["driver"], *WORKLOADS["pinned"]), site.serving("patch with reboots", figure):
        site.tenants.wait_ready("driver,member", 4)
        site.fail("E2508", *arguments)
        assert site.printed("E2508", "DaemonSet nodes/driver", "w1")
        assert site.rebooted_since(boots) == {"cp1", "w1"}
        with subtests.test("the plan names the workloads with downtime"):
            assert_downtime_in_plan(site)

        site.on_all(f"{INSTALL_DRIVER}; echo 'd /run/driver' >/etc/tmpfiles.d/driver.conf")
        site.kubectl("-n nodes delete pod -l app=driver --field-selector spec.nodeName=w1")  # ends its back-off
        boots = site.on_all(BOOT_ID)
        site.succeed(*arguments)
        assert site.rebooted_since(boots) == {"w2"}
        assert len(site.tenants.ready("driver", "member")) == 4


def test_maintenance_evicts_once_and_keeps_a_member_ready(site: UsedSite) -> None:
    with site.tenants.temporary(*WORKLOADS["bound"], *WORKLOADS["pinned"]):
        site.tenants.wait_ready("usb,member", 3)
        usb = site.tenants.ready("usb")
        site.succeed("maintenance.yml", "-ekube_maintenance_hosts=w1", "-ekube_drain_timeout=20")
        assert len(site.tenants.ready("usb").keys() - usb.keys()) == 1
        site.refused("E2508", "maintenance.yml", "-ekube_maintenance_hosts=w2")
        site.succeed("maintenance.yml", "-ekube_maintenance_hosts=w1", "--tags=end")
        assert len(site.tenants.ready("member")) == 2


def assert_downtime_in_plan(site: UsedSite) -> None:
    assert site.printed("downtime: StatefulSet data/db", "w1", "volume data-db-0")
    assert not site.printed("downtime: Deployment shop/web")
    assert not site.printed("downtime: Deployment shop/broken")
    assert site.printed("shop/stuck", "finalizer")


@pytest.mark.usefixtures("newer_version")
def test_a_policy_against_kubeadms_job_is_named_before_any_restart(site: UsedSite) -> None:
    with site.tenants.temporary(*WORKLOADS["strict"]), site.unharmed():
        site.fail("E2507", "upgrade.yml")
    assert site.printed("E2507", "batch-limits")


@pytest.mark.usefixtures("newer_version")
def test_upgrade_leaves_coredns_to_argo_cd(site: UsedSite, figure: Figure, subtests: pytest.Subtests) -> None:
    owner = "argocd.argoproj.io/tracking-id=dns:apps/Deployment:kube-system/coredns"
    site.kubectl(f"-n kube-system annotate --overwrite deployment coredns {owner}")
    coredns = site.api.get(COREDNS)["spec"]
    with site.serving("upgrade", figure):
        site.succeed("upgrade.yml")
        with subtests.test("the plan names the workloads with downtime"):
            assert_downtime_in_plan(site)
        assert site.api.get(COREDNS)["spec"] == coredns
        wait_until(site.version_mismatches, timeout=90, what="the new versions")


def test_a_node_survives_a_new_host_name(site: UsedSite) -> None:
    try:
        site.restart_kubelet(site.host("w2"), before="hostname renamed", after="hostname w2")
    finally:
        remote.output(site.host("w2"), "systemctl restart kubelet")


def test_rotation_restarts_the_applications_but_not_the_job(site: UsedSite, figure: Figure) -> None:
    ca, job, pods = site.config.ca, site.tenants.ready("report"), site.tenants.ready("web", "db", "webhook")
    with site.serving("rotation of all keys", figure):
        site.rotate(ALL)
        site.rotate(CONFIRM, RESTART)
    assert ca not in site.config.ca
    assert site.tenants.ready("report") == job
    assert pods.keys().isdisjoint(site.tenants.ready("web", "db", "webhook"))


def test_restore_brings_back_an_application_and_its_webhook(site: UsedSite, figure: Figure) -> None:
    """The restored webhook is fail-closed, and its endpoints are pods that no longer run."""
    site.succeed("backup.yml")
    backup = max(site.inventory.path.parent.glob("backups/*.tar"), key=lambda file: file.stat().st_mtime)
    site.api.delete("/apis/apps/v1/namespaces/shop/deployments/web")
    with site.tenants.webhook_down():
        outcome = site.succeed("restore.yml", f"-ekube_restore_backup={backup}", CONFIRMED)
        figure(f"restore, {outcome.seconds:.0f} s: the applications work {site.tenants.wait_working():.0f} s later")


def test_cold_start_needs_no_playbook(site: UsedSite, figure: Figure) -> None:
    for host in site.inventory.hosts.values():
        remote.forget(host)
        site.lab.node("kill", host.name)
    for name in site.inventory.hosts:
        site.lab.node("start", name)
    figure(f"cold start: the applications work after {site.wait_healthy() + site.tenants.wait_working():.0f} s")
