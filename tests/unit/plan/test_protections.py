# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The protections of a host fit its size, and give way to the user's own settings."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import os_family
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import line
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, deployed, world

VARIABLE, CLUSTER, NODE = "kube_host_protections", "kube_kubelet_config", "kube_node_kubelet_config"
SETTINGS = {
    "reserved-memory": {"systemReserved": {"memory": "512Mi"}},
    "image-gc": {"imageGCHighThresholdPercent": 80, "imageGCLowThresholdPercent": 70},
    "graceful-shutdown": {"shutdownGracePeriod": "1m0s", "shutdownGracePeriodCriticalPods": "20s"},
    "no-automatic-restarts": {},
}
EXCLUSIONS = set(os_family.DEBIAN.update_exclusions)


def patch(made, host="w1"):
    return made.plan()["hosts"][host]["kubelet_patch"]


def all_but(name):
    return {key: one for other, settings in SETTINGS.items() if other != name for key, one in settings.items()}


@pytest.mark.parametrize("name", SETTINGS)
def test_each_protection_can_be_selected_for_a_host(name):
    made = world().set(VARIABLE, [name], "w1")
    assert (patch(made), patch(made, "w2")) == (SETTINGS[name], all_but(""))


@pytest.mark.parametrize(
    ("mib", "worker", "control_plane"),
    [(1900, 320, 512), (7700, 512, 704), (8192, 512, 704), (8193, 544, 736), (57344, 2048, 2240), (10**6, 2048, 2240)],
)
def test_the_reservation_grows_in_steps_up_to_a_limit(mib, worker, control_plane):
    made = world()
    made.facts["w1"]["memory_mib"] = made.facts["cp1"]["memory_mib"] = mib
    reserved = [patch(made, host)["systemReserved"]["memory"] for host in ("w1", "cp1")]
    assert reserved == [f"{worker}Mi", f"{control_plane}Mi"]


@pytest.mark.parametrize(
    ("change", "replaced"),
    [
        (value(CLUSTER, {"systemReserved": {"memory": "1Gi"}}), "reserved-memory"),
        (value(CLUSTER, {"kubeReserved": {"memory": "1Gi"}}), "reserved-memory"),
        (value(CLUSTER, {"reservedMemory": [{"numaNode": 0, "limits": {"memory": "1Gi"}}]}), "reserved-memory"),
        (value(CLUSTER, {"systemReservedCgroup": "/system.slice"}), "reserved-memory"),
        (value("kube_kubelet_extra_args", line("kube-reserved=memory=1Gi"), "w1"), "reserved-memory"),
        (fact("w1", "kubelet_extra_args", ["--system-reserved=memory=1Gi"]), "reserved-memory"),
        (value(CLUSTER, {"imageGCLowThresholdPercent": 82}), "image-gc"),
        (value("kube_kubelet_extra_args", line("image-gc-high-threshold=60"), "w1"), "image-gc"),
        (value(CLUSTER, {"shutdownGracePeriod": "0s"}), "graceful-shutdown"),
        (
            value(CLUSTER, {"shutdownGracePeriodByPodPriority": [{"priority": 0, "shutdownGracePeriodSeconds": 9}]}),
            "graceful-shutdown",
        ),
        (value(CLUSTER, {"featureGates": {"GracefulNodeShutdown": False}}), "graceful-shutdown"),
        (value(CLUSTER, {"kubeReserved": {"cpu": "1"}}), ""),
    ],
)
def test_a_protection_gives_way_to_a_field_or_flag_for_the_same(change, replaced):
    change(made := world())
    assert patch(made) == all_but(replaced)


def test_a_nodes_own_settings_are_merged():
    made = world().set(NODE, {"systemReserved": {"cpu": "1"}, "shutdownGracePeriod": "10s"}, "w1")
    own = {"systemReserved": {"cpu": "1", "memory": "512Mi"}, "shutdownGracePeriod": "10s"}
    assert patch(made) == {**SETTINGS["image-gc"], **own}


def test_turning_them_off_changes_only_that_kubelet():
    assert deployed().set(VARIABLE, [], "w1").plan()["changes"] == {"w1": ["kubelet"]}


def test_a_node_of_unknown_size_keeps_its_reservation():
    made = deployed()
    made.facts["w1"]["failed"] = {"machine": "timed out"}
    for key in ("arch", "kernel", "cpus", "memory_mib", "swap", "cgroup_version", "python", "machine_id"):
        del made.facts["w1"][key]
    assert not made.context.facts["w1"].machine
    assert made.check().errors or made.plan()["changes"] == {}


def test_automatic_updates_are_restrained_on_every_debian_host():
    made = behind_a_vip().set(VARIABLE, [], "w1")
    made.facts["w2"]["os"] |= {"id": "rocky", "version_id": "9.6"}
    hosts = {host: one["files"] for host, one in made.plan()["hosts"].items()}
    written = {host: EXCLUSIONS & {file["path"] for file in one["files"]} for host, one in hosts.items()}
    assert [written[host] for host in ("cp1", "lb1", "w1", "w2")] == [EXCLUSIONS, EXCLUSIONS, set(), set()]
    assert len(EXCLUSIONS.intersection(hosts["w1"]["absent"])) == 2
