# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A kubeadm cluster on cri-dockerd is adopted, patched and upgraded. Each test builds on the one before."""

from __future__ import annotations

import shlex

import pytest

from lab.docker import NEW
from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import changed_tasks
from tests.support.sites import docker, foreign
from tests.support.sites.restoring import RestoreSite
from tests.support.sites.site import Site

WITH_SOCKET = """
kubeadm() {
  case $1 in init | join) set -- "$@" --cri-socket=unix:///var/run/cri-dockerd.sock ;; esac
  command kubeadm "$@"
}
"""


@pytest.fixture
def site(restore_site: RestoreSite) -> RestoreSite:
    return restore_site


def on(site: Site, host: str, script: str) -> str:
    return remote.output(site.inventory.hosts[host], script, timeout=foreign.STEP).strip()


def test_an_administrator_builds_the_cluster(site: Site) -> None:
    inventory = site.inventory
    script = foreign.settings(inventory) + foreign.SCRIPT.read_text(encoding="utf-8") + WITH_SOCKET
    install = docker.install_engine(inventory) + docker.install_adapter(inventory, foreign.SANDBOX_IMAGE)
    remote.on_all(inventory.kubernetes_hosts, f"{script}prepare\n{install}", timeout=foreign.STEP)
    on(site, "cp1", f"{script}init")
    join = on(site, "cp1", "kubeadm token create --print-join-command")
    on(site, "w1", f"{script}join {shlex.quote(join)}")
    on(site, "cp1", f"{docker.KUBECTL} wait --for=condition=Ready --timeout=180s nodes --all")


def test_it_is_adopted_without_a_restart_of_docker(site: Site, figure: Figure) -> None:
    hosts, state = site.inventory.kubernetes_hosts, "pgrep -x dockerd && cat /etc/docker/daemon.json"
    before = remote.on_all(hosts, state)
    for host in hosts:
        docker.configure(site.inventory, host.name, "docker")
    figure(f"adopted in {site.succeed('cluster.yml').seconds:.0f} s")
    assert remote.on_all(hosts, state) == before
    assert docker.runtimes(site) == {"cp1": "docker", "w1": "docker"}


def test_patch_updates_docker(site: Site) -> None:
    site.succeed("patch.yml", "--limit=w1", "--extra-vars=kube_reboot=never")
    assert on(site, "w1", "dpkg-query --show docker-ce").split()[1] == NEW


def test_it_is_upgraded(site: Site, lab: Lab, figure: Figure) -> None:
    lab.offer(DEFAULT_KUBERNETES)
    figure(f"upgraded in {site.succeed('upgrade.yml').seconds:.0f} s")
    versions = {node["status"]["nodeInfo"]["kubeletVersion"] for node in site.api.items("/api/v1/nodes")}
    assert versions == {f"v{DEFAULT_KUBERNETES}"}


def test_pods_and_streams_work(site: Site) -> None:
    docker.assert_pods_work(site)


def test_a_second_run_changes_nothing(site: Site) -> None:
    assert site.succeed("cluster.yml").changed == {}, changed_tasks(site.last_log())
