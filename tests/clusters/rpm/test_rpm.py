# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster from rpms is built, upgraded and reset. Each test continues from the previous one."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import pytest

from lab.redhat import KUBERNETES_RELEASE, os_release
from lab.sources import DEFAULT_KUBERNETES
from tests.support.clients.pods import SERVICE_NAME, NetworkPods
from tests.support.clients.shared_address import holders
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.hosts.remote import on_all
from tests.support.inspection import snapshot
from tests.support.runs.playbook import changed_tasks
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

# Without the distribution's packages that a reset keeps.
STATE = """
rpm -qa | grep -vE '^(iptables-nft|nftables|openssl)-' | sort
find /etc/yum.repos.d /etc/pki /etc/sysconfig /etc/containerd /etc/haproxy /etc/keepalived /usr/libexec/keepalived \
  -type f 2>/dev/null | sort
"""


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("rpm", inventory, scenario_directory)


def on_hosts(site: Site, script: str) -> dict[str, str]:
    return on_all(list(site.inventory.hosts.values()), script)


def on_nodes(site: Site, script: str) -> set[str]:
    return {line for text in on_all(site.inventory.kubernetes_hosts, script).values() for line in text.splitlines()}


def test_the_cluster_is_built_without_apt_and_with_one_warning(site: Site, figure: Figure) -> None:
    on_hosts(site, "! command -v apt-get && ! command -v dpkg-query")
    on_all(site.inventory.group("kube_node"), f"printf %s {shlex.quote(os_release(10))} > /etc/os-release")
    bare = site.inventory.path.parent / "bare.json"
    if not bare.exists():
        bare.write_text(json.dumps(on_hosts(site, STATE)), encoding="utf-8")
    figure(f"built from rpms in {site.succeed('cluster.yml').seconds:.0f} s")
    assert on_nodes(site, r"rpm -q --qf '%{RELEASE}\n' containerd.io") == {"1.el9", "1.el10"}
    assert len(holders(site.inventory.load_balancers, site.inventory.variable("kube_api_vip"))) == 1
    assert len(re.findall("^W1250 ", site.last_log(), re.MULTILINE)) == 1


def test_a_second_run_changes_nothing_and_does_not_start_dnf(site: Site, figure: Figure) -> None:
    before, log = snapshot.take(site.inventory.path), on_hosts(site, "wc /var/log/dnf.log")
    figure(f"second run in {site.succeed('cluster.yml').seconds:.0f} s")
    assert changed_tasks(site.last_log()) == []
    assert snapshot.differences(before, snapshot.take(site.inventory.path)) == []
    assert on_hosts(site, "wc /var/log/dnf.log") == log


def test_the_upgrade_installs_and_holds_the_next_minor_version(site: Site, lab: Lab, figure: Figure) -> None:
    lab.offer(DEFAULT_KUBERNETES, "redhat")
    figure(f"upgraded in {site.succeed('upgrade.yml').seconds:.0f} s")
    running = {node["status"]["nodeInfo"]["kubeletVersion"] for node in site.api.items("/api/v1/nodes")}
    assert running == {f"v{DEFAULT_KUBERNETES}"}
    installed = on_nodes(site, r"rpm -q --qf '%{EVR}\n' kubeadm kubelet kubectl")
    assert installed == {f"{DEFAULT_KUBERNETES}-{KUBERNETES_RELEASE}"}
    assert on_nodes(site, "dnf -q repoquery --qf '%{name}' 'kube*' containerd.io tzdata") == {"tzdata"}


def test_pods_communicate_and_network_manager_ignores_their_interfaces(site: Site) -> None:
    with NetworkPods(site.api, len(site.inventory.kubernetes_hosts)) as pods:
        first, second = pods.pods
        service = f"{SERVICE_NAME}.svc.cluster.local"
        wait_until(lambda: pods.dial(first, second.address, pods.port), timeout=60, what="the other node's pod")
        wait_until(lambda: pods.dial(second, service, pods.service_port), timeout=60, what="the Service")
        assert {"cni0:unmanaged", "flannel.1:unmanaged"} == on_nodes(
            site, "nmcli -t -f DEVICE,STATE device | grep -E '^(cni|flannel)'"
        )


def test_a_reset_removes_packages_repositories_and_keys(site: Site, figure: Figure) -> None:
    outcome, errors = site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes kube_reset_packages=true")
    assert errors == ""
    figure(f"reset with packages in {outcome.seconds:.0f} s")
    assert on_hosts(site, STATE) == json.loads((site.inventory.path.parent / "bare.json").read_text(encoding="utf-8"))
