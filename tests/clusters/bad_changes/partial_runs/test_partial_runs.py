# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs on clusters as they are in the field: with --limit, with manual changes, and with hosts that are down."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.failures.bad_changes import CRI, arguments
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import parse_codes
from tests.support.runs.resume import Moment
from tests.support.sites.site import Site

UNREACHABLE = 4  # ansible-playbook's exit status
RUNTIME = f"""[plugins."{CRI}".containerd.runtimes.gpu]\nruntime_type = "io.containerd.runc.v2"\n"""
HAS_RUNTIME = "crictl info | grep -q '\"gpu\"'"
KEEPALIVE = "cat /proc/sys/net/ipv4/tcp_keepalive_time"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("partial-runs", inventory, scenario_directory)


def labels(site: Site, node: str) -> dict[str, str]:
    return dict(site.api.get(f"/api/v1/nodes/{node}")["metadata"]["labels"])


def test_a_runtime_in_a_drop_in_stays(site: Site) -> None:
    w1 = site.inventory.hosts["w1"]
    drop_in = f"cat > /etc/containerd/conf.d/99-gpu.toml <<'END'\nversion = 3\n{RUNTIME}END"
    remote.output(w1, f"mkdir -p /etc/containerd/conf.d\n{drop_in}\nsystemctl restart containerd")
    try:
        assert site.succeed("cluster.yml").changed == {}
        assert remote.run(w1, HAS_RUNTIME).rc == 0
    finally:
        remote.output(w1, "rm /etc/containerd/conf.d/99-gpu.toml; systemctl restart containerd")


def test_a_runtime_in_the_main_file_is_only_removed_on_request(site: Site) -> None:
    w1 = site.inventory.hosts["w1"]
    remote.output(w1, f"cat >> /etc/containerd/config.toml <<'END'\n{RUNTIME}END\nsystemctl restart containerd")
    outcome, _errors = site.run("cluster.yml")
    assert (outcome.rc, outcome.changed, "E1090" in parse_codes(site.last_log())) == (2, {}, True)
    assert remote.run(w1, HAS_RUNTIME).rc == 0
    assert list(site.succeed("cluster.yml", "-e", '{"kube_overwrite_manual_changes": true}').changed) == ["w1"]
    assert remote.run(w1, HAS_RUNTIME).rc != 0


def test_limit_changes_one_worker(site: Site) -> None:
    change = {"node_sysctls": {"net.ipv4.tcp_keepalive_time": 601}, "kube_node_labels": {"example.com/limited": "yes"}}
    outcome = site.succeed("cluster.yml", "--limit", "w1", *arguments(site, change))
    assert list(outcome.changed) == ["w1"]
    values = remote.on_all(site.inventory.kubernetes_hosts, KEEPALIVE)
    assert [name for name, value in values.items() if value.strip() == "601"] == ["w1"]
    assert [name for name in values if "example.com/limited" in labels(site, name)] == ["w1"]


def test_limit_adds_one_worker(site: Site, lab: Lab) -> None:
    lab.node("replace", "w2")
    site.api.delete("/api/v1/nodes/w2")
    remote.forget(site.inventory.hosts["w2"])
    assert list(site.succeed("cluster.yml", "--limit", "w2").changed) == ["w2"]


def test_a_dead_worker_stops_nothing(site: Site, lab: Lab) -> None:
    change = {"node_sysctls": {"net.ipv4.tcp_keepalive_time": 602}, "kube_node_labels": {"example.com/dead": "w2"}}
    lab.node("kill", "w2")
    try:
        outcome, _errors = site.run("cluster.yml", *arguments(site, change), minutes=4)
        assert (outcome.rc, "W1011" in parse_codes(site.last_log())) == (UNREACHABLE, True)
        others = [host for host in site.inventory.kubernetes_hosts if host.name != "w2"]
        assert {value.strip() for value in remote.on_all(others, KEEPALIVE).values()} == {"602"}
        assert all("example.com/dead" in labels(site, host.name) for host in others)
    finally:
        lab.node("start", "w2")
    site.succeed("cluster.yml", *arguments(site, change))


def test_a_canary_that_dies_stops_the_rollout(site: Site, lab: Lab) -> None:
    w1 = site.inventory.hosts["w1"]
    applied = Moment(w1, f"{KEEPALIVE} | grep -qx 603")
    with site.start("cluster.yml", *arguments(site, {"node_sysctls": {"net.ipv4.tcp_keepalive_time": 603}})) as run:
        applied.wait(run)
        remote.forget(w1)
        lab.node("kill", "w1")
        try:
            outcome = run.wait(300)
        finally:
            lab.node("start", "w1")
    assert (outcome.rc, "E2981 w1 " in site.last_log()) == (2, True)
    others = [host for host in site.inventory.kubernetes_hosts if host != w1]
    assert {value.strip() for value in remote.on_all(others, KEEPALIVE).values()} == {"602"}
    site.succeed("cluster.yml")


def test_the_last_load_balancer_is_not_changed(site: Site, lab: Lab) -> None:
    change = arguments(site, {"load_balancer_stats_port": 8405})
    lab.node("kill", "lb2")
    try:
        outcome, _errors = site.run("cluster.yml", *change)
        assert (outcome.changed, "E1015" in parse_codes(site.last_log())) == ({}, True)
        outcome, errors = site.run("cluster.yml", "--limit", "lb1,cp1", *change)
        assert (outcome.rc, "E2441" in errors) == (2, True)
        assert remote.run(site.inventory.hosts["lb1"], "grep -q 8405 /etc/haproxy/haproxy.cfg").rc == 1
    finally:
        lab.node("start", "lb2")
