# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An old, manually built cluster reaches a later version with one command. The tests run in order on one cluster."""

import json
import os
import re
import signal
from collections import Counter
from dataclasses import replace

import pytest

from lab import mirror, sources
from lab.cache import write_file
from tests.support.hosts import remote
from tests.support.runs.killing import kill_at, kill_before
from tests.support.runs.resume import Moment
from tests.support.sites.outdated import OutdatedSite
from tests.support.sites.restoring import passphrase
from tests.support.waiting import wait_until

START, GOAL = os.environ.get("LAB_KUBERNETES", ""), os.environ.get("ROUTE_TO", "1.34.3")
VIA = sorted(version for version in sources.RELEASES if START[:4] < version[:4] < GOAL[:4])
HAND_OVER = "--extra-vars=kube_adopt_containerd=true"
UPGRADE = ("upgrade.yml", "--extra-vars=kube_confirm_upgrade=kubernetes", HAND_OVER)
# It must concern a later step: after an error in the first one, the plan does not try the downloads.
GATE, REMOVED_IN = ("AppArmor", "1.33") if START < "1.32" else ("DevicePluginCDIDevices", "1.34")
# The kubelet reads its flags only when it starts, and ignores a manifest of an unknown kind.
PLANT = f"""
cp /etc/default/kubelet /root/kubelet || touch /root/kubelet
flags='--feature-gates={GATE}=true --pod-infra-container-image=pause --containerd=/run/c.sock'
echo "KUBELET_EXTRA_ARGS=$flags" >/etc/default/kubelet
mkdir -p /etc/kubernetes/manifests
printf 'kind: Draft\nspec:\n  serviceAccountName: agent\n' >/etc/kubernetes/manifests/agent.yaml
"""
HAS_NO_CONTAINERD = "[ ! -e /usr/bin/containerd ]"
CLEAR = "mv /root/kubelet /etc/default/kubelet; rm /etc/kubernetes/manifests/agent.yaml"


@pytest.fixture(scope="module")
def site(lab, inventory, scenario_directory):
    with passphrase():
        site = OutdatedSite(lab, inventory, scenario_directory)
        if not site.new_directory.exists():
            adopt(site)
        for version in VIA:
            mirror.ensure(sources.release_of(version))
        write_file(site.new_directory / "group_vars/all/route.json", json.dumps({"kube_upgrade_via": VIA}))
        site.set_version(GOAL)
        yield site


def adopt(site):
    site.inventory = replace(site.inventory, path=site.machines)
    assert site.run("adopt.yml", "--check")[1] == ""
    site.use_new_inventory()
    site.succeed("adopt.yml", minutes=20)
    for host in site.inventory.control_planes[2:]:  # etcd 3.6 may bring back a member that 3.5 has removed
        remote.forget(host)
        site.lab.node("replace", host.name)
        site.succeed("cluster.yml")


def interrupt_swap_without_pipelining(site, host):
    """After Ctrl-C, the module gets SIGHUP. It must finish without another run, which would need the API."""
    moment = Moment(host, HAS_NO_CONTAINERD, every=0.2, timeout=3000)
    with site.start(*UPGRADE, "--extra-vars=ansible_pipelining=false") as run:
        seconds = moment.wait(run)
        run.end(signal.SIGINT)
    assert " -tt " in site.last_log()
    stopped = "curl -fsko /dev/null https://localhost:6443/readyz && systemctl -q is-active kubelet || echo stopped"
    wait_until(lambda: remote.output(host, stopped).strip(), timeout=300, what="the end of the swap")
    return seconds


def test_1_the_route_needs_a_confirmation(site):
    site.refused("E0504", "upgrade.yml", HAND_OVER)


def test_2_one_plan_names_the_obstacles_of_all_later_steps(site):
    variables = {"kube_version": sources.DEFAULT_KUBERNETES, "kube_upgrade_via": [*VIA[:2], "1.34.3", "1.36.99"]}
    images = site.on_all("crictl images --quiet | sort")
    remote.output(site.host("w1"), PLANT)
    try:
        outcome, _errors = site.run_read_only(*UPGRADE, f"--extra-vars={json.dumps(variables)}")
    finally:
        remote.output(site.host("w1"), CLEAR)
    assert (outcome.rc, outcome.changed, site.on_all("crictl images --quiet | sort")) == (2, {}, images)
    for obstacle in (
        f"E0830 .*{GATE}.* {REMOVED_IN}",
        "E0534 .*agent.yaml.* 1.34",
        "E0816 .*pod-infra-container-image.* 1.35",
        "E2416 step 1.36.99",
        "E2422 step 1.36.99",
        "E0816 .*containerd.* 1.37",
    ):
        assert re.search(obstacle, site.last_log()), obstacle


def test_3_the_route_is_killed_and_resumed(site, figure):
    server, worker = site.host("cp1"), site.host("w1")
    with site.watch() as watch:
        seconds = kill_before(
            "Verify the step", "quorum.kubernetes.handover : Wait until the cluster is healthy", site, *UPGRADE
        )
        has_etcd_3_6 = Moment(server, "grep etcd:3.6 /etc/kubernetes/manifests/etcd.yaml", every=0.5, timeout=3000)
        seconds += kill_at(has_etcd_3_6, site, *UPGRADE)
        seconds += interrupt_swap_without_pipelining(site, server)
        has_no_containerd = Moment(worker, HAS_NO_CONTAINERD, every=0.2, timeout=3000)
        seconds += kill_at(has_no_containerd, site, *UPGRADE, modules_on=worker)
        seconds += site.succeed(*UPGRADE, minutes=60).seconds
        seen = watch.seen()
    figure(f"{START} to {GOAL} in {seconds:.0f} s; {seen}")
    assert seen.lost == ()
    if len(site.inventory.control_planes) > 1:
        failed = seen.refused + sum(report.failed for report in seen.reports.values())
        assert failed * 1000 <= seen.acknowledged + seen.refused + sum(report.sent for report in seen.reports.values())
    drains = re.findall(r"Drain the node\].*\n(?:(?!TASK).*\n)*?changed: \[(\w+)", "".join(site.log_texts().values()))
    assert Counter(drains) == dict.fromkeys(site.inventory.hosts, len(VIA) // 3 + 1)


def test_4_the_cluster_has_arrived(site):
    site.wait_for_versions()
    assert all(found.startswith("/usr/bin/containerd v2.") for found in site.runtimes().values())
    assert site.cordoned() == set()
    site.tenants.wait_working()
    site.unchanged("cluster.yml")
