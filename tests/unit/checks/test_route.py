# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of an upgrade across several minor versions, and what stops it."""

from dataclasses import replace
from itertools import combinations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.members import DIFFERENT_LISTS
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import pod_manifest
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade, upgrade_plan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import upgrade_route
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, route
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT

NODES = ("cp1", "cp2", "cp3", "w1", "w2")


def cluster(current="1.31.4", target="1.37.3", kubelets=""):
    etcd = versions.components(versions.parse(current)).etcd.removesuffix("-0")
    made = upgrading(target, current, etcd).set("kube_confirm_upgrade", "kubernetes")
    for found in clusters(made):
        found["running_configuration"] = {"kubernetesVersion": f"v{current}"}
    for node in made.facts["cp1"]["cluster"]["nodes"]:
        node["version"] = made.facts[node["name"]]["versions"]["kubelet"] = kubelets or current
        node["roles"] = ["control-plane"] * node["name"].startswith("cp")
    return made


def with_containerd(made, version):
    for name in NODES:
        made.facts[name]["versions"]["containerd"] = version
        made.facts[name]["packages"] = {"containerd": {"status": "ii", "version": version}}
    return made


def decide(made, is_first=True):
    made.raw.deferred = report.postpone_removed_settings(report.check_inventory(made.raw, made.today, "build")).deferred
    return route.decide(made.context, is_first)


def drains(decision):
    assert (decision.report.errors, list(decision.obstacles)) == ((), [])
    return {step.version.minor: step.kubelets for step in decision.steps}


def codes(findings):
    return sorted(one.code for one in findings)


def test_from_1_31_each_node_is_drained_twice():
    made = with_containerd(cluster(), "1.6.20").set("kube_adopt_containerd", True).set("kube_upgrade_via", ["1.33.4"])
    decision = decide(made)
    assert drains(decision) == {32: (), 33: (), 34: NODES, 35: (), 36: (), 37: NODES}
    sources = upgrade_route.describe(made.inventory, decision, {upgrade_route.ROUND: 0, "ansible_run_tags": ["plan"]})[
        "sources"
    ]
    assert [(step["packages"], step["containerd"]) for step in sources["w2"]] == [([], ["1.7.*", "2.3.*", "2.4.*"])]
    assert [step["etcdutl"] for step in sources["cp1"]] == ["3.5.37", "", "3.6.18", "", "", "3.7.5"]
    assert sources["cp1"][1]["version"] == "1.33.4"
    assert [step["containerd"] for step in sources["cp1"]] == [[], [], ["1.7.*", "2.3.*", "2.4.*"], [], [], []]
    etcd = [image.rpartition(":")[2] for step in sources["cp1"] for image in step["images"] if "/etcd:" in image]
    assert etcd == ["3.5.37-0", "3.6.18-0", "3.7.5-0"]


@pytest.mark.parametrize(("start", "goal"), list(combinations(versions.SUPPORTED, 2)))
def test_every_route_keeps_the_skew_policy_with_the_fewest_drains(start, goal):
    steps = drains(decide(cluster(versions.example(start), versions.example(goal)), is_first=False))
    first, last = map(versions.minor_number, (start, goal))
    assert list(steps) == list(range(first + 1, last + 1))
    assert [minor for minor in steps if steps[minor]] == [*range(first + 3, last, 3), last]


def test_the_playbook_has_a_round_for_every_minor_version():
    rounds = [
        one.get("vars", {}).get(upgrade_route.ROUND, 0) for one in load(ROOT / "playbooks/steps/upgrade_route.yml")
    ]
    assert rounds == list(range(len(versions.SUPPORTED)))


def test_one_minor_version_is_a_plain_upgrade():
    assert drains(decide(cluster("1.36.3"))) == {}


def test_a_resumed_route_first_passes_the_gates_of_its_last_step():
    made = cluster("1.36.3", kubelets="1.34.4")
    assert drains(decide(made)) == {36: (), 37: NODES}
    assert drains(decide(made, is_first=False)) == {37: NODES}


def test_a_kubelet_that_is_installed_but_not_running_is_still_due():
    made = cluster("1.34.4")
    made.facts["cp1"]["cluster"]["nodes"][-1]["version"] = "1.31.4"
    assert drains(decide(made))[34] == ("w2",)


@pytest.mark.parametrize("has_begun", [False, True])
def test_no_control_plane_skips_a_minor_version(has_begun):
    made = cluster("1.36.3", kubelets="1.34.4")
    if has_begun:
        made.facts["cp3"]["upgrading_to"] = "1.36.3"
    else:
        made.facts["cp3"]["cluster"]["running_configuration"] = {"kubernetesVersion": "v1.35.12"}
    assert list(drains(decide(made))) == [36, 37]
    assert codes(decide(made, is_first=False).report.errors) == ["E0507"]
    assert codes(made.unset("kube_confirm_upgrade").check().errors) == ["E0507"]


def test_a_route_ends_early_unless_the_next_step_has_begun():
    made = cluster("1.35.12", "1.35.12", kubelets="1.34.4")
    made.facts["cp1"]["versions"]["kubeadm"] = "1.36.3"
    made.facts["cp1"]["packages"] = {"kubeadm": {"status": "hi", "version": "1.36.3-1.1"}}
    assert drains(decide(made)) == {}
    made.facts["cp1"]["upgrading_to"] = "1.36.3"
    assert codes(decide(made).report.errors) == ["E0507"]


def test_one_plan_names_the_obstacles_of_all_steps():
    made = cluster().set("kube_kubelet_extra_args", [{"name": "containerd", "value": "/run/c.sock"}], "w2")
    made.facts["w1"].update(cgroup_version=1, static_pod_references={"agent.yaml": "serviceAccountName"})
    for found in clusters(made):
        found["etcd"]["reasons"] = [DIFFERENT_LISTS]
    made.facts["w1"]["kubelet_extra_args"] = ["--feature-gates=AppArmor=true"]
    decision = decide(made)
    assert decision.report.errors == ()
    assert codes(decision.obstacles) == ["E0508", "E0534", "E0816", "E0817", "E0830"]


def test_a_pinned_etcd_3_5_stops_the_step_to_1_36():
    made = cluster().set("kube_cluster_configuration", {"etcd": {"local": {"imageTag": "3.5.32-0"}}})
    assert codes(decide(made).obstacles) == ["E0508"]
    assert decide(made.set("kube_version", "1.35.12")).obstacles == []


def test_an_etcd_that_is_too_new_for_the_last_step_is_an_obstacle():
    assert codes(decide(cluster(target="1.36.3").set("kube_stacked_etcd_version", "3.7.3")).obstacles) == ["E0508"]


def test_an_external_etcd_that_is_too_old_is_an_obstacle():
    made = cluster()
    made.facts["cp1"]["cluster"]["cluster_configuration"]["etcd"] = {"external": {"endpoints": ["https://e:2379"]}}
    decision = decide(made)
    assert "E0508" in codes([*decision.obstacles, *decision.report.errors])


@pytest.mark.parametrize(("image", "expected"), [("kube-proxy:v1.31.4", ["E0830"]), ("", [])])
def test_only_a_running_kube_proxy_has_gates_in_use(image, expected):
    made = cluster()
    made.facts["cp1"]["cluster"]["proxy_image"] = image
    made.facts["cp1"]["cluster"]["proxy_configuration"]["featureGates"] = {"AppArmor": True}
    assert codes(decide(made).obstacles) == expected


def test_in_a_route_a_setting_can_only_be_removed_after_the_kubelets_have_caught_up():
    made = cluster("1.32.13", kubelets="1.31.4")
    made.facts["w1"]["kubelet_extra_args"] = ["--feature-gates=AppArmor=true"]
    (obstacle,) = decide(made).obstacles
    assert 0 < obstacle.fix.find("upgrade.yml") < obstacle.fix.find("cluster.yml")


def test_the_newest_cni_plugin_gets_only_a_warning():
    made = cluster()
    made.facts["cp1"]["cluster"]["network"] = {"cilium": "1.20.5"}
    assert max(drains(decide(made))) == 37
    assert "W0531" in codes(decide(made).report.findings)


def test_the_route_pauses_for_an_unmanaged_runtime():
    decision = decide(with_containerd(cluster(), "1.7.32"))
    assert (drains(decision), codes(decision.pause)) == ({32: (), 33: (), 34: NODES, 35: NODES}, ["E0512"])
    assert codes(decide(with_containerd(cluster("1.35.12"), "1.7.32")).report.errors) == ["E0512"]


def test_the_route_pauses_for_a_cni_plugin():
    before, at_pause = cluster(), cluster("1.33.13")
    for found in (*clusters(before), *clusters(at_pause)):
        found["network"] = {"cilium": "1.18.2"}
    assert (drains(decide(before)), codes(decide(before).pause)) == ({32: (), 33: NODES}, ["E0535"])
    assert codes(decide(at_pause).obstacles) == ["E0535"]
    assert drains(decide(at_pause.set("kube_version", "1.34.4"))) == {}


@pytest.mark.parametrize(
    ("plugin", "current", "target", "stops"),
    [
        ("cilium 1.16.5", "1.31.4", "1.37.3", {"1.31.4": "1.17, then 1.18", "1.33.13": "1.19, then 1.20"}),
        ("cilium 1.17.2", "1.31.4", "1.37.3", {"1.32.13": "1.18, then 1.19", "1.35.12": "1.20"}),
        ("cilium 1.17.2", "1.31.4", "1.35.12", {"1.32.13": "1.18, then 1.19"}),
        ("cilium 1.20.5", "1.33.13", "1.37.3", {}),
        ("calico 3.26.1", "1.31.4", "1.37.3", {"1.31.4": "3.30", "1.35.12": "3.32"}),
        ("calico 3.29.1", "1.31.4", "1.37.3", {"1.32.13": "3.31", "1.35.12": "3.32"}),
        ("calico 3.30.3", "1.31.4", "1.37.3", {"1.35.12": "3.32"}),
        ("calico 3.30.3", "1.31.4", "1.35.12", {}),
    ],
)
def test_the_plan_lists_every_stop_for_a_cni_plugin(plugin, current, target, stops):
    made, (name, version) = cluster(current, target), plugin.split()
    for found in clusters(made):
        unmanaged = {"plugin": name, "helm": False, "version": version, "settings": {}}
        found["network"] = {"cilium": version * (name == "cilium"), "unmanaged": unmanaged}
    decision = decide(made.set("kube_network_plugin", "none"))
    lines = upgrade_route.describe(made.inventory, decision, {upgrade_route.ROUND: 0})["lines"]
    expected = [f"stop at {at}: upgrade {name.title()} to {releases}" for at, releases in stops.items()]
    assert [line for line in lines if line.startswith("stop at")] == expected
    reasons = [*decision.pause, *decision.obstacles]
    assert codes(reasons) == ["E0535"] * bool(stops)
    assert all(one.fix.startswith(expected[0].partition(": ")[2]) for one in reasons)
    assert str(decision.steps[-1].version) == (target if current in stops else next(iter(stops), target))


@pytest.mark.parametrize(
    ("host", "target", "expected"), [("cp3", "1.34.4", ["E1042"]), ("w2", "1.34.4", []), ("w2", "1.35.12", ["E0513"])]
)
def test_nodes_outside_the_run(host, target, expected):
    made = cluster(target=target)
    del made.facts[host]
    decision = decide(made)
    assert codes([*decision.report.errors, *decision.obstacles]) == expected


@pytest.mark.parametrize("via", [["1.33"], ["1.33.4", "1.33.5"]])
def test_invalid_patch_releases_are_refused(via):
    assert codes(cluster().set("kube_upgrade_via", via).check().errors) == ["E0515"]


def test_a_node_that_keeps_its_kubelet_is_not_drained():
    step = upgrade_plan.HostStep("cp1", "cp1", "control_plane", True, ("kubelet 1.31.4 -> 1.32.3",))
    behind = replace(step, changes=("kube-scheduler 1.31.4 -> 1.32.3", *step.changes))
    cordoned = replace(step, changes=(*step.changes, "uncordon"))
    cases = [(step, False), (step, True), (behind, False), (replace(step, kind="worker"), True), (cordoned, False)]
    kept = [upgrade_plan.keep_kubelet(*case) for case in cases]
    assert [one.kind != "done" for one in kept] == [False, True, True, False, True]
    assert [one for one in kept if one.drain or not one.keeps_kubelet] == [cordoned]


@pytest.mark.parametrize(
    ("image", "stored", "subcommand"),
    [("1.31.4", "1.31.4", "apply"), ("1.32.3", "1.32.3", "apply"), ("1.31.4", "1.32.3", "node")],
)
def test_apply_is_repeated_only_where_it_may_have_failed(image, stored, subcommand):
    found = upgrade.Versions({"kube-apiserver": image}, "1.31.4", stored, ("1.31.4",))
    assert upgrade.command(found, "1.32.3", "config", keeps_kubelet=True)[2] == subcommand


@pytest.mark.parametrize(
    ("manifest", "field"),
    [
        ("spec:\n  serviceAccountName: kube-vip\n", "serviceAccountName"),
        ("  volumes:\n  - configMap:\n      name: a\n", "configMap"),
        ('{"secret": {"secretName": "a"}}', "secretName"),
        ("  # serviceAccountName: a\n  imagePullSecrets: []\n  automountServiceAccountToken: false\n", ""),
    ],
)
def test_references_of_static_pods(manifest, field):
    assert pod_manifest.api_reference(manifest) == field
