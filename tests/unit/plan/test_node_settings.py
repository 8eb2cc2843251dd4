# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Only the hosts whose own settings differ are selected."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import (
    defaults,
    kubelet_patch,
    kubelet_shutdown,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

VARIABLE = "kube_node_kubelet_config"


def written(plan, host):
    return {file["path"]: file["content"] for file in plan["hosts"][host]["files"]["files"]}


def test_only_a_new_node_gets_its_patch_from_the_node_role():
    new, running = (made.set(VARIABLE, {"maxPods": 7}, "w1").plan() for made in (world(), deployed()))
    assert "maxPods" in written(new, "w1")[kubelet_patch.PATH]
    assert kubelet_patch.PATH not in str(running["hosts"]["w1"]["files"])
    assert running["changes"] == {"w1": ["kubelet"]}


def test_thresholds_of_the_cluster_and_the_defaults_are_kept():
    made = (
        world()
        .set("kube_host_protections", [])
        .set("kube_kubelet_config", {"evictionHard": {"nodefs.available": "1Gi"}})
    )
    made.set(VARIABLE, {"evictionHard": {"memory.available": "2Gi"}, "kubeReserved": {"cpu": None}}, "w1")
    expected = {**defaults.EVICTION_HARD, "memory.available": "2Gi"}
    del expected["nodefs.available"]
    assert made.plan()["hosts"]["w1"]["kubelet_patch"] == {"evictionHard": expected}


def test_unattended_upgrades_is_masked_only_above_its_limit():
    made = world().set("kube_kubelet_config", {"shutdownGracePeriod": "31s"})
    plan = made.set(VARIABLE, {"shutdownGracePeriod": "30s"}, "w1").plan()
    assert [kubelet_shutdown.MASK in written(plan, host) for host in ("cp1", "w1")] == [True, False]
    assert plan["hosts"]["w1"]["files"]["absent"] == [kubelet_shutdown.MASK]
    assert kubelet_shutdown.MASK in written(world().plan(), "w1")


def test_only_a_node_that_delays_its_shutdown_needs_dbus():
    made = deployed().set("kube_host_protections", [], "w1")
    for host in ("lb1", "w1", "w2"):
        made.facts[host]["missing_baseline"] = ["dbus"]
    assert {host: one["baseline"] for host, one in made.plan()["hosts"].items() if one["baseline"]} == {"w2": ["dbus"]}


def test_the_baseline_selects_hosts_that_lack_it():
    made = deployed().set("kube_time_sync", False, "w1")
    for host in ("lb1", "w1"):
        made.facts[host]["missing_baseline"] = ["inotify", "time_sync"]
    selected = {
        host: one["baseline"] for host, one in made.plan()["hosts"].items() if "quorum_baseline" in one["groups"]
    }
    assert selected == {"lb1": ["time_sync"], "w1": ["inotify"]}


@pytest.mark.parametrize(
    ("code", "settings"),
    [
        ("E0813", {"kubeReserved": {"memory": "900Gi"}}),
        ("E0853", {"maxPods": -1}),
        ("E0837", {"registerNode": False}),
        ("W0838", {"cpuManagerPolicy": "static"}),
    ],
)
def test_the_checks_of_the_kubelet_see_the_settings_of_a_node(code, settings):
    lines = world().set(VARIABLE, settings, "w1").check().lines
    assert [line.replace(":", " ").split()[:3] for line in lines] == [[code, "w1", VARIABLE]]


@pytest.mark.parametrize(
    ("families", "cidrs"), [([4, 6], []), ([4], ["fd10:96::/112"]), ([], ["10.96.0.0/12", "fd10:96::/112"]), (None, [])]
)
def test_a_node_without_a_default_route_gets_a_route_to_the_service_cidr(families, cidrs):
    made = world(load_balancers=1).set("kube_service_subnet", "10.96.0.0/12,fd10:96::/112")
    for facts in made.facts.values():
        facts["default_routes"] = families and [{"interface": "eth0", "family": family} for family in families]
    hosts = made.plan()["hosts"]
    assert [line.split()[3] for line in hosts["w1"]["service_route"].splitlines() if "ip route" in line] == cidrs
    assert hosts["lb1"]["service_route"] == ""


@pytest.mark.parametrize(
    ("plugin", "families", "is_routed"),
    [("calico", [6], True), ("none", [], True), ("calico", [4], False), ("flannel", [], False), ("cilium", [], False)],
)
def test_without_a_default_route_the_gateway_of_calicos_pods_is_routed(plugin, families, is_routed):
    made = world().set("kube_network_plugin", plugin)
    made.facts["w1"]["default_routes"] = [{"interface": "eth0", "family": family} for family in families]
    route = "ip route replace 169.254.1.1/32 dev kube-services table default"
    assert (route in made.plan()["hosts"]["w1"]["service_route"]) == is_routed


@pytest.mark.parametrize(("addons", "expected"), [([], []), (["local-storage"], ["local_volumes"])])
def test_the_directory_of_local_volumes_is_protected_only_with_the_add_on(addons, expected):
    made = world().set("kube_addons", addons)
    made.facts["w1"]["missing_baseline"] = ["local_volumes"]
    assert made.plan()["hosts"]["w1"]["baseline"] == expected
