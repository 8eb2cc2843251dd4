# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Trial, rollback, trial and commit on three control planes, under load.

The tests run in order. They keep their results in a file, so that `pytest --stepwise` can continue after a failure.
"""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

import pytest

from lab.sources import DEFAULT_KUBERNETES as NEW
from lab.sources import KUBERNETES_BEFORE as OLD
from lab.sources import release_of
from tests.support.clients import balancers, watch, workload
from tests.support.clients.etcd import views
from tests.support.clients.kube_api import KubeApi, KubeConfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.hosts.nodes import Lab
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.life import INTERVAL
from tests.support.sites.restoring import passphrase
from tests.support.sites.trial import COMMIT, RECORD, TRIAL, TrialSite, backup_version

HAPROXY_PORT = 8443
EMULATING = "grep -q emulated-version /etc/kubernetes/manifests/kube-apiserver.yaml"
MANIFESTS = "cat /etc/kubernetes/manifests/*.yaml"
ETCD_PODS = "/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd"
INTERMEDIATE_ETCD = "3.6.11-0"  # required by etcd's guide to upgrading to 3.7
COMMIT_TIMEOUT = 1200.0  # seconds


@dataclass
class Results:
    pods: dict[str, str] = field(default_factory=dict)
    manifests: dict[str, str] = field(default_factory=dict)
    written: list[str] = field(default_factory=list)
    etcd_tags: list[list[str]] = field(default_factory=list)  # each combination that the members had in the commit
    # By stage:
    seconds: dict[str, float] = field(default_factory=dict)
    sent: dict[str, int] = field(default_factory=dict)
    failed: dict[str, int] = field(default_factory=dict)


@pytest.fixture
def results(scenario_directory: Path) -> Iterator[Results]:
    path = scenario_directory / "trial.json"
    found = Results(**json.loads(path.read_text(encoding="utf-8"))) if path.exists() else Results()
    yield found
    path.write_text(json.dumps(asdict(found)), encoding="utf-8")


@pytest.fixture(scope="module")
def site(lab: Lab, inventory: Inventory, scenario_directory: Path) -> TrialSite:
    # Older than the default, so that the commit needs the intermediate release. The new version ignores the setting.
    setting = f"kube_stacked_etcd_version: {release_of(OLD).kubeadm_etcd}\n"
    (inventory.path.parent / "group_vars/all/etcd.yml").write_text(setting, encoding="utf-8")
    return TrialSite(lab, inventory, scenario_directory, OLD, NEW)


@contextmanager
def load(stage: str, site: TrialSite, results: Results, figure: Figure) -> Iterator[KubeConfig]:
    """Send requests through the worker's haproxy. No write of this or an earlier stage may be lost."""
    with remote.forwarded(site.inventory.group("kube_node")[0], HAPROXY_PORT) as port:
        config = replace(site.config, server=f"https://127.0.0.1:{port}")
        with prioritize_servers(site.lab.containers()), watch.Watch(config, INTERVAL) as clients:
            yield config
            seen = clients.seen()
    figure(f"{stage} took {results.seconds[stage]:.0f} s: {seen}")
    results.sent[stage], results.failed[stage] = seen.sent, seen.failed
    written = site.written(watch.NAMESPACE)
    assert seen.acknowledged
    assert seen.lost == ()
    assert set(results.written) - written == set()
    results.written = sorted(written)
    for host, text in remote.on_all(site.inventory.kubernetes_hosts, balancers.SCRIPT).items():
        assert set(balancers.parse(text).values()) == {balancers.NOTHING}, f"{host} still drains an API server"


def kill_and_resume(site: TrialSite, condition: str, *arguments: str) -> float:
    """Kill upgrade.yml and its module on the second control plane, run it again, and return the sum of both times."""
    host = site.inventory.control_planes[1]
    killed = kill_at(Moment(host, condition, every=0.5, timeout=600), site, "upgrade.yml", *arguments, modules_on=host)
    return killed + site.succeed("upgrade.yml", *arguments).seconds


def workload_pods(site: TrialSite) -> dict[str, str]:
    """The node of each running container of the workload, by container ID."""
    return {
        container["containerID"]: pod["spec"]["nodeName"]
        for pod in site.api.items(f"/api/v1/namespaces/{workload.NAMESPACE}/pods")
        for container in pod["status"]["containerStatuses"]
        if "running" in container["state"]
    }


def serves_new_api(site: TrialSite) -> bool:
    return any(
        one["name"] == "clustertrustbundles" for one in site.api.get("/apis/certificates.k8s.io/v1")["resources"]
    )


def assert_in_trial(site: TrialSite, results: Results) -> None:
    site.assert_in_trial()
    assert workload_pods(site) == results.pods
    assert not serves_new_api(site)


def test_the_old_version_runs_a_workload(site: TrialSite, results: Results) -> None:
    site.succeed("cluster.yml")
    workload.Workload(site.api).start(may_miss=1, served=True)
    site.assert_without_trial(OLD)
    first = Results(workload_pods(site), remote.on_all(site.inventory.control_planes, MANIFESTS))
    vars(results).update(vars(first))  # the file may be from an earlier cluster
    assert len(results.pods) == workload.REPLICAS


def test_a_killed_trial_is_resumed(site: TrialSite, results: Results, figure: Figure) -> None:
    site.set_version(NEW)
    with load("trial", site, results, figure):
        results.seconds["trial"] = kill_and_resume(site, EMULATING, TRIAL)
    assert_in_trial(site, results)


def test_a_killed_rollback_is_resumed(site: TrialSite, results: Results, figure: Figure) -> None:
    site.set_version(OLD)
    with load("rollback", site, results, figure):
        results.seconds["rollback"] = kill_and_resume(site, f"! {EMULATING}")
    site.assert_without_trial(OLD)
    assert workload_pods(site) == results.pods
    assert remote.on_all(site.inventory.control_planes, MANIFESTS) == results.manifests


def test_the_old_api_servers_list_every_resource(site: TrialSite, figure: Figure) -> None:
    lists = {host.name: site.list_everything(host) for host in site.inventory.control_planes}
    figure(f"resources listed after the rollback: {lists}")


def test_cluster_changes_nothing_after_the_rollback(site: TrialSite) -> None:
    site.unchanged("cluster.yml")


def test_a_second_trial(site: TrialSite, results: Results, figure: Figure) -> None:
    site.set_version(NEW)
    with load("second trial", site, results, figure):
        results.seconds["second trial"] = site.succeed("upgrade.yml", TRIAL).seconds
    assert_in_trial(site, results)


def test_a_replaced_control_plane_joins_the_trial(site: TrialSite, results: Results, figure: Figure) -> None:
    site.reinstall([one for one in site.inventory.control_planes if node_name(one) not in results.pods.values()][-1])
    with load("replacement", site, results, figure):
        results.seconds["replacement"] = site.succeed("cluster.yml").seconds
    assert_in_trial(site, results)
    assert len({view.version for view in views(site.inventory).values()}) == 1


def test_check_shows_the_trial(site: TrialSite) -> None:
    report = site.folder / "check.json"
    site.succeed("check.yml", f"--extra-vars=kube_check_json={report}")
    assert json.loads(report.read_text(encoding="utf-8"))["trial"]["version"] == NEW
    assert f"Upgrade trial: {NEW}" in site.last_log()


def test_a_backup_has_the_old_version(site: TrialSite) -> None:
    with passphrase():
        assert backup_version(site.back_up()) == OLD


def test_the_commit_needs_a_confirmation(site: TrialSite, results: Results) -> None:
    site.refused("E0519", "upgrade.yml")
    assert_in_trial(site, results)


def test_the_rollback_is_refused_as_soon_as_the_commit_has_started(site: TrialSite) -> None:
    committed = Moment(
        site.inventory.control_planes[0], f"""grep -q '"committed": true' {RECORD}""", every=0.5, timeout=600
    )
    kill_at(committed, site, "upgrade.yml", COMMIT)
    site.refused("E0520", "upgrade.yml", f"--extra-vars=kube_version={OLD}")


def test_the_commit_upgrades_everything(site: TrialSite, results: Results, figure: Figure) -> None:
    with load("commit", site, results, figure) as config, site.start("upgrade.yml", COMMIT) as run:
        api, deadline = KubeApi(config), time.monotonic() + COMMIT_TIMEOUT
        while run.running and time.monotonic() < deadline:
            tags = [pod["spec"]["containers"][0]["image"].rpartition(":")[2] for pod in api.items(ETCD_PODS)]
            if tags not in results.etcd_tags:
                results.etcd_tags.append(tags)
            time.sleep(1)
        outcome = run.wait(0)
        assert outcome.rc == 0, run.tail()
        results.seconds["commit"] = outcome.seconds
    site.wait_healthy()
    site.assert_without_trial(NEW)
    assert serves_new_api(site)


def test_the_rollback_is_refused_after_the_commit(site: TrialSite) -> None:
    site.refused("E0505", "upgrade.yml", f"--extra-vars=kube_version={OLD}")


def test_all_etcd_members_passed_through_the_required_patch(site: TrialSite, results: Results, figure: Figure) -> None:
    figure(f"etcd in the commit: {' -> '.join(map('/'.join, results.etcd_tags))}")
    assert [INTERMEDIATE_ETCD] * len(site.inventory.control_planes) in results.etcd_tags
    assert {view.version.rpartition(".")[0] for view in views(site.inventory).values()} == {"3.7"}


def test_at_most_one_request_in_a_thousand_failed(results: Results, figure: Figure) -> None:
    sent, failed = sum(results.sent.values()), sum(results.failed.values())
    figure(f"{failed} of {sent} requests failed {results.failed}; all {len(results.written)} writes are present")
    assert results.sent.keys() == {"trial", "rollback", "second trial", "replacement", "commit"}
    assert failed * 1000 <= sent


def test_the_rollback_takes_at_most_half_as_long_as_the_upgrade(results: Results, figure: Figure) -> None:
    rollback, commit = results.seconds["rollback"], results.seconds["commit"]
    figure(f"rollback {rollback:.0f} s (killed and resumed), full upgrade {commit:.0f} s: {rollback / commit:.0%}")
    assert rollback <= commit / 2
