# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Upgrade to the next minor version without downtime. Unsafe upgrades are refused."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pytest

from lab.sources import DEFAULT_KUBERNETES, release_of
from tests.support.clients import balancers
from tests.support.clients.etcd import ASK, parse, views
from tests.support.clients.workload import Workload
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, node_name
from tests.support.inspection import snapshot
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.life import Life

TARGET = release_of(DEFAULT_KUBERNETES)
# True once the new manifests are in place. The host's etcd member and API server are down at that point.
NEW_API_SERVER = f"grep -q kube-apiserver:v{TARGET.kubernetes} /etc/kubernetes/manifests/kube-apiserver.yaml"
DOWNLOADED = {"kubeadm", "kubelet", "kubectl", "kube-proxy"}
SAVED = "/var/backups/kubernetes/upgrades"
CORDONED = (
    "kubectl --kubeconfig /etc/kubernetes/admin.conf get node {} -o jsonpath={{.spec.unschedulable}} | grep -q true"
)


@pytest.fixture
def silent_node(life: Life) -> Iterator[None]:
    """Stop the last worker's kubelet, and set its status without waiting for the 50 s grace period."""
    host = life.inventory.kubernetes_hosts[-1]
    remote.output(host, "systemctl stop kubelet")
    condition = {"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown", "message": "stopped by the check"}
    life.api.request(
        "PATCH",
        f"/api/v1/nodes/{node_name(host)}/status",
        {"status": {"conditions": [condition]}},
        content="application/strategic-merge-patch+json",
    )
    yield
    remote.output(host, "systemctl start kubelet")
    life.wait_healthy()


@pytest.mark.parametrize(
    ("code", "version"),
    [("E0504", f"1.{int(TARGET.minor.partition('.')[2]) + 1}.0"), ("E0505", "1.35.4")],
    ids=["two minors at once", "back to an older version"],
)
def test_an_unsupported_upgrade_path_is_refused(life: Life, figure: Figure, code: str, version: str) -> None:
    allowed = "--extra-vars=kube_allow_untested_version=true"
    seconds = life.refused(code, "upgrade.yml", f"--extra-vars=kube_version={version}", allowed)
    figure(f"{life.inventory.variable('kube_version')} to {version} is refused after {seconds:.0f} s")


@pytest.mark.usefixtures("silent_node")
def test_a_not_ready_node_blocks_the_upgrade(life: Life, figure: Figure) -> None:
    seconds = life.refused("E1010", "upgrade.yml", f"--extra-vars=kube_version={TARGET.kubernetes}")
    figure(f"a node that is not Ready stops the upgrade after {seconds:.0f} s")


def test_the_plan_names_every_step_and_changes_nothing(life: Life) -> None:
    now = release_of(str(life.inventory.variable("kube_version")))
    life.set_version(TARGET.kubernetes)
    before = life.versions()
    outcome, _errors = life.run("upgrade.yml", "--tags=plan")
    assert (outcome.rc, outcome.changed) == (0, {})
    text = life.last_log()
    assert f"etcd {now.etcd_image_tag} -> {TARGET.etcd_image_tag}" in text
    assert f"coredns {now.coredns} -> {TARGET.coredns}" in text
    for host in life.inventory.kubernetes_hosts:
        assert f"{host.name}  " in text
    assert life.versions() == before


def test_a_download_changes_nothing_that_runs_and_does_not_begin_the_upgrade(life: Life, figure: Figure) -> None:
    hosts = life.inventory.kubernetes_hosts
    before = snapshot.take_of(hosts)
    outcome = life.succeed("upgrade.yml", "--tags=download")
    figure(f"packages and images downloaded in {outcome.seconds:.0f} s")
    for name, text in remote.on_all(hosts, "ls /var/cache/apt/archives; crictl images").items():
        assert set(re.findall(rf"(kube[a-z-]+)(?:_| +v){TARGET.kubernetes}", text)) >= DOWNLOADED, name
    life.set_version(release_of("before").kubernetes)
    life.succeed("cluster.yml")
    life.set_version(TARGET.kubernetes)
    assert [line for line in snapshot.differences(before, snapshot.take_of(hosts)) if "/etc/apt/" not in line] == []


def test_the_upgrade_has_no_downtime_despite_killed_runs_and_a_blocked_drain(life: Life, figure: Figure) -> None:
    """Each run resumes the previous one.

    The first is killed during a control plane's upgrade. The second stops at the first worker, whose
    PodDisruptionBudget blocks the drain. The third is killed while that worker is drained.
    """
    first, *others = life.inventory.control_planes
    first_worker, second_worker = life.inventory.group("kube_node")
    workload = Workload(life.api)
    workload.start(may_miss=0)
    with life.watch() as watch:
        upgraded = kill_at(moment(first, NEW_API_SERVER), life, "upgrade.yml")
        running = {parse(text).version for text in remote.on_all(others, ASK).values()}
        assert running == {release_of("before").etcd}
        left_out = {host.name: [node_name(first)] for host in life.inventory.load_balancers}
        assert balancers.drained(life.inventory) == left_out
        blocked, _errors = life.run("upgrade.yml", minutes=20)
        assert blocked.rc != 0
        assert f"E2502 cannot drain {first_worker.name}: " in life.last_log()
        assert "PodDisruptionBudget quorum-workload/web requires 2 of 2 pods to stay ready" in life.last_log()
        assert not life.node(first_worker)["spec"].get("unschedulable")
        assert workload.serving() == 2
        workload.allow(may_miss=1)
        drained = kill_at(moment(first, CORDONED.format(node_name(first_worker))), life, "upgrade.yml")
        assert life.node(first_worker)["spec"]["unschedulable"]
        last = life.succeed("upgrade.yml")
        assert f"{second_worker.name}  will be drained:" in life.last_log()
        seen = watch.seen()
    figure(
        f"upgrade.yml killed in the first control plane after {upgraded:.0f} s, {blocked.seconds:.0f} s to the blocked "
        f"drain, killed at that worker after {drained:.0f} s, {last.seconds:.0f} s for the rest: {seen}"
    )
    assert seen.acknowledged
    assert seen.lost == ()
    assert seen.failed * 1000 <= seen.sent


def test_everything_has_the_new_version(life: Life) -> None:
    assert life.versions() == life.expected_versions()
    assert {view.version for view in views(life.inventory).values()} == {TARGET.etcd}
    assert all(not life.node(host)["spec"].get("unschedulable") for host in life.inventory.kubernetes_hosts)
    assert balancers.drained(life.inventory) == {}
    life.wait_healthy()


def test_the_pre_upgrade_snapshot_survives_a_later_run(life: Life, figure: Figure) -> None:
    """Two runs upgraded control planes, so the second snapshot is of a partly upgraded cluster."""
    hosts = life.inventory.control_planes
    found = {name: host for host in hosts for name in remote.output(host, f"ls {SAVED} || true").split()}
    assert len(found) == 2, found
    first = min(found)
    manifest = json.loads(remote.output(found[first], f"tar -xOf {SAVED}/{first} manifest.json"))
    figure(f"{first} is of etcd {manifest['snapshot']['etcd_version']}, {manifest['snapshot']['keys']} keys")
    assert manifest["snapshot"]["etcd_version"] != TARGET.etcd


@pytest.mark.parametrize("playbook", ["upgrade.yml", "cluster.yml"])
def test_a_run_after_it_changes_nothing(life: Life, playbook: str) -> None:
    life.unchanged(playbook)


def moment(host: Host, condition: str) -> Moment:
    """Wait for a condition that holds for seconds. It is polled rarely, so as not to disturb the clients."""
    return Moment(host, condition, every=0.5, timeout=900)
