# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cluster.yml adopts a cluster under load, and --check predicts the changes.

The tests run in order on one cluster.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from lab.sources import DEFAULT_KUBERNETES
from tests.support.clients.kube_api import KubeConfig, read_kubeconfig
from tests.support.clients.watch import MAY_FAIL, Watch
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import changed_tasks, parse_changes, parse_codes
from tests.support.sites import foreign
from tests.support.sites.restoring import RestoreSite, passphrase
from tests.support.sites.site import MINUTE

AWAY = MINUTE  # the longest acceptable API outage with a single control plane
INTERVAL = 0.25  # seconds between requests; faster clients and three control planes can saturate two cores
RUNNING = (
    "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system get pods --selector tier=control-plane"
    " --output jsonpath='{range .items[*]}{.metadata.name}={.status.containerStatuses[*].containerID} {end}'"
)


@pytest.fixture(scope="module")
def theirs(inventory: Inventory) -> Inventory:
    """The machines of the cluster."""
    return foreign.taken(inventory)


@pytest.fixture(scope="module")
def administrator(theirs: Inventory, scenario_directory: Path) -> KubeConfig:
    """The kubeconfig of the manually built cluster."""
    return read_kubeconfig(foreign.build(theirs, scenario_directory))


@pytest.fixture(scope="module")
def site(administrator: KubeConfig, theirs: Inventory, scenario_directory: Path) -> RestoreSite:
    """The cluster, on which playbooks run."""
    assert administrator.endpoint
    return RestoreSite("take-over", theirs, scenario_directory)


def containers(inventory: Inventory) -> set[str]:
    """The name and container ID of every static pod."""
    return set(remote.output(inventory.control_planes[0], RUNNING).split())


def test_check_mode_predicts_the_changes_and_makes_none(site: RestoreSite, figure: Figure) -> None:
    """Runs without clients, so that an overloaded lab cannot be the cause of a restart."""
    before = containers(site.inventory)
    outcome, errors = site.run("cluster.yml", "--check", "--diff")
    found = parse_codes(site.last_log())
    changes = len(parse_changes(site.last_log()))
    figure(f"--check --diff: {outcome.seconds:.0f} s, {changes} changes, {sorted(found)}")
    assert errors == ""
    assert {code for code in found if code.startswith("E")} == set()
    is_alone = len(site.inventory.control_planes) == 1 and not site.inventory.group("etcd")
    assert ("W1051" in found) == is_alone
    assert containers(site.inventory) == before


def test_clients_hardly_notice_it(site: RestoreSite, administrator: KubeConfig, lab: Lab, figure: Figure) -> None:
    before = containers(site.inventory)
    with prioritize_servers(lab.containers()), Watch(administrator, INTERVAL) as watch:
        outcome = site.succeed("cluster.yml")
        seen = watch.seen()
    restarted = len(before - containers(site.inventory))
    figure(f"adopted in {outcome.seconds:.0f} s, {restarted} static pods restarted; {seen}")
    assert seen.lost == ()
    if len(site.inventory.control_planes) == 1:
        assert seen.longest_gap <= AWAY
    else:
        assert seen.failed_of_4000 <= MAY_FAIL
    remote.on_all(site.inventory.kubernetes_hosts, "apt-get update 2>&1 | grep '^[EW]:' && exit 1 || true")


def test_a_second_run_changes_nothing(site: RestoreSite) -> None:
    assert site.succeed("cluster.yml").changed == {}, changed_tasks(site.last_log())


def test_it_is_backed_up_upgraded_and_scaled_down_like_any_other(site: RestoreSite, lab: Lab, figure: Figure) -> None:
    if site.inventory.variable("kube_version") == DEFAULT_KUBERNETES:
        # The scenario take_over begins with an earlier version, so that this runs there.
        pytest.skip("this cluster is of the newest version already")
    with passphrase():
        assert site.back_up().exists()
        lab.offer(DEFAULT_KUBERNETES)
        outcome = site.succeed("upgrade.yml")
    worker = site.inventory.group("kube_node")[-1]
    _removal, errors = site.run("remove_node.yml", f"--extra-vars=kube_remove_hosts={worker.name}")
    assert errors == ""
    nodes = {
        item["metadata"]["name"]: item["status"]["nodeInfo"]["kubeletVersion"]
        for item in site.api.items("/api/v1/nodes")
    }
    assert node_name(worker) not in nodes
    assert set(nodes.values()) == {f"v{DEFAULT_KUBERNETES}"}
    figure(f"upgraded to {DEFAULT_KUBERNETES} in {outcome.seconds:.0f} s")
