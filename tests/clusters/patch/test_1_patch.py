# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""patch.yml updates and reboots all hosts of an HA cluster, and its clients hardly notice."""

from __future__ import annotations

import signal
import time

from lab import mirror, updates
from lab.sources import CONTAINERD, CONTAINERD_BEFORE, DEFAULT_KUBERNETES, release_of
from tests.support.clients import balancers
from tests.support.clients.shared_address import holders
from tests.support.clients.watch import STEADY
from tests.support.clients.workload import Workload
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.sites.patching import AROUND_A_DRAIN, BOOT_ID, PatchSite, ServiceClient
from tests.support.waiting import wait_until

NODES = ["cp1", "cp2", "cp3", "w1", "w2"]
LOCK = "/run/quorum/lock.json"
PACKAGE_STATE = f"{BOOT_ID}; ls -l --full-time /var/lib/dpkg/status /var/lib/apt/lists /var/cache/apt/archives"


def test_a_build_runs_the_join_hook_once_on_each_node(site: PatchSite) -> None:
    mirror.ensure(release_of(DEFAULT_KUBERNETES), CONTAINERD_BEFORE)
    site.configure(CONTAINERD_BEFORE)
    site.succeed("cluster.yml")
    assert site.hook_calls("cluster") == {node: ["after_join schedulable"] for node in NODES}


def test_check_reports_a_pending_reboot_and_an_outdated_containerd(site: PatchSite) -> None:
    site.outdate()
    site.configure(CONTAINERD)
    remote.output(site.host("lb1"), "touch /run/reboot-required")
    warnings = site.warnings()
    assert warnings["NoRebootPending"] == {"lb1"}
    assert warnings["ContainerdIsCurrent"] == set(NODES)


def test_check_mode_lists_updates_and_reboots_in_order_and_changes_nothing(site: PatchSite) -> None:
    before = site.on_all(PACKAGE_STATE)
    (holder,) = holders(site.inventory.load_balancers, site.inventory.variable("kube_api_vip"))
    outcome = site.succeed("patch.yml", "--check", "--diff")
    plan = site.plan()
    assert list(plan)[1:] == [holder, *NODES]
    for host, lines in plan.items():
        assert f"update {updates.NAME} {updates.OLD} -> {updates.NEW}" in lines
        assert any(f"-> {CONTAINERD}" in line for line in lines) == (host in NODES)
        assert lines[-1].startswith("reboot") == (host == "lb1")
    assert outcome.changed.keys() == before.keys()
    assert site.on_all(PACKAGE_STATE) == before
    assert site.hook_calls("patch") == {}


def kill_after_the_reboot_of_the_lock_holder(site: PatchSite) -> None:
    with site.start("patch.yml") as run:

        def missing() -> str:
            assert run.running, run.tail()
            after_reboot = run.text().partition("changed: [cp1]")[2].partition("Acquire the cluster lock again")[2]
            return "" if "ok: [cp1]" in after_reboot else "cp1 has not rebooted"

        wait_until(missing, timeout=900, what="the reboot of cp1")
        remote.on_all(site.inventory.control_planes, f"test -s {LOCK}")
        run.end(signal.SIGKILL)


def test_all_hosts_are_patched_under_load_although_the_run_is_killed(site: PatchSite, figure: Figure) -> None:
    site.kubectl("cordon cp3")
    remote.output(site.host("w1"), "apt-mark unhold kubelet")
    port, boots = Workload(site.api).serve(), site.on_all(BOOT_ID)
    with site.watch() as watch, ServiceClient(site, port) as client:
        client.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        kill_after_the_reboot_of_the_lock_holder(site)
        assert site.rebooted_since(boots) == {"lb1", "lb2", "cp1"}
        assert site.cordoned() == {"cp1", "cp3"}
        boots = site.on_all(BOOT_ID)
        assert site.run("patch.yml", minutes=20)[1] == ""
        seconds, service, api = time.monotonic() - begin, client.report(begin), watch.seen()
    figure(f"seven hosts patched and rebooted in {seconds:.0f} s. API: {api}. Service: {service}")
    assert site.rebooted_since(boots) == {"cp2", "cp3", "w1", "w2"}
    calls = site.hook_calls("patch")
    assert list(calls) == NODES
    assert calls["cp2"] == calls["w1"] == calls["w2"] == AROUND_A_DRAIN
    assert api.lost == ()
    assert api.failed * 1000 <= api.sent
    assert service.failed * 1000 <= service.sent


def test_all_hosts_are_current_and_only_the_manual_cordon_remains(site: PatchSite) -> None:
    assert site.cordoned() == {"cp3"}
    site.kubectl("uncordon cp3")
    assert balancers.drained(site.inventory) == {}
    script = (
        f"dpkg-query -Wf '${{Version}} ' {updates.NAME}; cat {updates.CONFIGURATION}; ! ls -d {LOCK} /var/lib/quorum"
    )
    assert set(site.on_all(script).values()) == {f"{updates.NEW} edited"}
    boots, holds = site.on_all(BOOT_ID), site.on_all("apt-mark showhold")
    for name in NODES:
        info = site.node(site.host(name))["status"]["nodeInfo"]
        assert info["containerRuntimeVersion"].endswith(CONTAINERD)
        assert info["bootID"] == boots[name]
        assert {"containerd.io", "kubelet"} <= set(holds[name].split())
    assert not site.warnings().keys() & {"NoRebootPending", "ContainerdIsCurrent", "ProbesSucceed"}


def test_a_second_run_changes_nothing(site: PatchSite) -> None:
    site.unchanged("patch.yml")
    assert site.plan() == {host: ["up to date"] for host in site.inventory.hosts}


def test_a_host_that_does_not_come_back_stops_this_run_and_the_next(site: PatchSite, stay_off: set[str]) -> None:
    boots, always = site.on_all(BOOT_ID), ("--limit=kube_node", "--extra-vars=kube_reboot=always")
    stay_off.add("w1")
    site.fail("E2803 w1", "patch.yml", *always, "--extra-vars=kube_reboot_timeout=10")
    site.refused("E1015", "patch.yml", *always)
    assert site.cordoned() == {"w1"}
    stay_off.clear()
    wait_until(lambda: "".join(remote.unreachable([site.host("w1")])), timeout=120, what="the boot of w1")
    assert site.rebooted_since(boots) == {"w1"}
    boots = site.on_all(BOOT_ID)
    site.succeed("patch.yml", "--limit=w1", always[1])
    assert site.rebooted_since(boots) == site.cordoned() == set()
