# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One command removes a worker, a dead control plane and a healthy one. Its first run is killed.

Of the first three control planes, only the replaced one remains. The worker rejoins.
"""

from __future__ import annotations

import re

import pytest

from tests.support.clients import balancers, etcd
from tests.support.clients.kube_api import node_ready
from tests.support.clients.watch import MAY_FAIL
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, node_name
from tests.support.inspection import snapshot, traces
from tests.support.runs.killing import kill_before
from tests.support.sites.life import Life
from tests.support.waiting import wait_until

MISSED = 120.0  # seconds until a node must be NotReady; the grace period is 50


@pytest.fixture(scope="module")
def powerless(life: Life) -> Host:
    """A control plane that has just lost power."""
    host = life.host(life.every_control_plane[2])
    remote.forget(host)
    life.lab.node("kill", host.name)
    return host


@pytest.fixture(scope="module")
def dead(life: Life, powerless: Host) -> Host:
    """The same host, once the cluster has detected its failure. Until then, requests can fail."""
    wait_until(
        lambda: f"{powerless.name} is Ready" if node_ready(life.node(powerless)) else "",
        timeout=MISSED,
        what="the powered-off node to be NotReady",
        interval=1,
    )
    return powerless


def test_the_last_control_plane_cannot_be_removed(life: Life, figure: Figure) -> None:
    hosts = ",".join(life.every_control_plane)
    seconds = life.refused("E1002", "remove_node.yml", f"--extra-vars=kube_remove_hosts={hosts}")
    figure(f"removing all control planes is refused after {seconds:.0f} s")


def test_a_control_plane_that_has_just_died_would_not_be_drained(life: Life, powerless: Host, figure: Figure) -> None:
    """Its node may still be Ready, but its pods would never terminate."""
    remove = f"--extra-vars=kube_remove_hosts={powerless.name}"
    outcome, errors = life.run("remove_node.yml", remove, "--check")
    assert errors == ""
    assert re.findall(rf'"drain": (\w+),\s+"host": "{powerless.name}"', life.last_log())[:1] == ["false"]
    figure(f"the failure of {powerless.name} was detected after {outcome.seconds:.0f} s")


def test_an_interrupted_removal_is_resumed_and_the_hosts_are_clean(
    life: Life, dead: Host, bare: dict[str, frozenset[str]], figure: Figure
) -> None:
    """The run is killed right after the healthy control plane, which is removed last, has left etcd."""
    first, second, _dead, *others = life.every_control_plane
    leaving = [life.host(second), life.inventory.group("kube_node")[-1]]
    staying = [host for host in life.inventory.kubernetes_hosts if host not in (*leaving, dead)]
    remove = f"--extra-vars=kube_remove_hosts={','.join(host.name for host in (*leaving, dead))}"
    before = snapshot.take_of(staying)
    with life.watch() as watch:
        killed = kill_before("Remove the control planes", "Reset the host", life, "remove_node.yml", remove)
        known = {item["metadata"]["name"] for item in life.api.items("/api/v1/nodes")}
        assert known == {node_name(host) for host in (*staying, leaving[0])}
        wait_until(
            lambda: other_members(life.host(first), {first, *others}), timeout=30, what="the remaining etcd members"
        )
        assert remote.run(leaving[0], "test -e /etc/kubernetes/manifests/etcd.yaml").rc == 0
        outcome, errors = life.run("remove_node.yml", remove)
        assert errors == ""
        assert f"wipe {dead.name} before it is powered on again" in life.last_log()
        left = traces.differences(bare, traces.take(leaving))
        assert left == {}, left
        assert remote.output(leaving[0], "find /var/backups -name '*.snapshot.tar'").strip() == ""
        life.unchanged("remove_node.yml", remove)
        life.set_control_planes(first, *others)
        life.succeed("cluster.yml")
        seen = watch.seen()
    figure(
        f"removal of a worker and two control planes killed after {killed:.0f} s, "
        f"the next run took {outcome.seconds:.0f} s: {seen}"
    )
    life.wait_for_versions()
    life.assert_only_the_node_list_changed(before)
    assert balancers.drained(life.inventory) == {}
    assert seen.lost == ()
    assert seen.failed_of_4000 <= MAY_FAIL


def test_a_run_after_it_changes_nothing(life: Life) -> None:
    life.unchanged("cluster.yml")


def other_members(host: Host, wanted: set[str]) -> str:
    """The member list that a host's etcd reports, if it differs from the expected one."""
    found = {member.name for member in etcd.parse(remote.output(host, etcd.ASK)).members}
    return "" if found == wanted else f"etcd has the members {sorted(found)}"
