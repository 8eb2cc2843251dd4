# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster on Docker Engine. w1 already runs Docker for something else. Each test builds on the one before."""

from __future__ import annotations

from pathlib import Path

import pytest

from lab.docker import SETTINGS
from tests.support.clients import pods
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.runs.playbook import changed_tasks
from tests.support.servers import registries
from tests.support.sites import docker, foreign
from tests.support.sites.restoring import RestoreSite
from tests.support.sites.site import Site


@pytest.fixture
def site(restore_site: RestoreSite) -> RestoreSite:
    return restore_site


def on(site: Site, host: str, script: str) -> str:
    return remote.output(site.inventory.hosts[host], script, timeout=foreign.STEP).strip()


def assert_bystander_serves(site: Site) -> None:
    """It has no restart policy, so it serves only if it was never stopped."""
    assert on(site, "cp1", f"curl -fsS -m 10 http://{site.inventory.hosts['w1'].address}:8099/hostname") == "bystander"


def test_the_worker_runs_docker_for_something_else(site: Site) -> None:
    on(site, "w1", docker.install_engine(site.inventory))
    on(site, "w1", f"docker run --detach --name=bystander --hostname=bystander -p 8099:8080 {pods.IMAGE} netexec")


def test_the_cluster_is_built(site: Site, figure: Figure) -> None:
    for host in ("cp1", "w1"):
        docker.configure(site.inventory, host, "docker")
    figure(f"built on Docker Engine in {site.succeed('cluster.yml').seconds:.0f} s")
    assert docker.runtimes(site) == {"cp1": "docker", "w1": "docker"}
    assert_bystander_serves(site)


def test_a_second_run_changes_nothing(site: Site, figure: Figure) -> None:
    outcome = site.succeed("cluster.yml")
    assert outcome.changed == {}, changed_tasks(site.last_log())
    figure(f"second run in {outcome.seconds:.0f} s")


def test_pods_and_streams_work(site: Site) -> None:
    docker.assert_pods_work(site)


def test_check_names_a_stopped_docker(site: Site) -> None:
    assert site.run("check.yml")[1] == ""
    on(site, "cp1", "systemctl stop docker.socket docker.service")
    outcome, _errors = site.run("check.yml")
    on(site, "cp1", "systemctl start docker.service")
    site.wait_healthy()
    assert outcome.rc != 0
    assert "systemctl start docker" in site.last_log()


def test_settings_and_private_registries_are_rolled_out(site: Site) -> None:
    etcd = on(site, "cp1", "pgrep -x etcd")
    docker.configure(site.inventory, "cp1", "docker", kube_docker_config={**SETTINGS, "labels": ["site=lab"]})
    with registries.running(site.inventory) as variables:
        docker.configure(site.inventory, "w1", "docker", **variables)
        site.succeed("cluster.yml")
        basic, _token, certificate = variables["kube_registries"]  # Docker would not trust the token service's CA
        for name in (basic, certificate):
            on(site, "w1", f"crictl pull {name}/{registries.IMAGE}")
    assert on(site, "cp1", "docker info --format '{{.Labels}}'") == "[site=lab]"
    assert on(site, "cp1", "pgrep -x etcd") == etcd


def test_the_runtime_of_a_node_is_not_changed_in_place(site: Site) -> None:
    docker.configure(site.inventory, "w1", "containerd")
    assert site.run("cluster.yml")[0].rc != 0
    assert "E1028" in site.last_log()


def test_the_worker_moves_to_containerd(site: Site, figure: Figure) -> None:
    removal, errors = site.run("remove_node.yml", "--extra-vars=kube_remove_hosts=w1")
    assert errors == ""
    figure(f"moved to containerd in {removal.seconds + site.succeed('cluster.yml').seconds:.0f} s")
    assert docker.runtimes(site) == {"cp1": "docker", "w1": "containerd"}
    assert on(site, "w1", "docker ps --all --format '{{.Names}}'") == "bystander"
    assert on(site, "w1", "ls /etc/docker/certs.d") == "_default"
    docker.assert_pods_work(site)
    assert_bystander_serves(site)


def test_a_backup_is_restored(site: RestoreSite, backup: Path) -> None:
    site.write_since()
    site.restore(backup)


def test_a_reset_leaves_docker_and_its_other_containers(site: Site) -> None:
    assert site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes kube_reset_packages=true")[1] == ""
    assert on(site, "cp1", "docker ps --all --quiet") == ""
    find = "find /etc /opt /usr/bin -name '*cri-docker*' -o -name kubeadm"
    assert [on(site, host, find) for host in ("cp1", "w1")] == ["", ""]
    assert_bystander_serves(site)
