# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Variables of the roles reach kubeadm's configuration and drift detection."""

from __future__ import annotations

from typing import Any

import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import own_variables, role_variables
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import documents
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

from tools.collection_link import ROOT

ECDSA = {"encryptionAlgorithm": "ECDSA-P256"}
MAX_PODS = {"name": "max-pods", "value": "50"}


def read(made: World) -> World:
    role_variables.apply(made.raw)
    own_variables.remove_listed(made.raw)
    return made


def first_document(made: World, host: str) -> Any:
    return made.plan()["hosts"][host]["documents"][0]


def test_a_variable_of_the_control_planes_is_for_the_whole_cluster() -> None:
    made = read(world().set("control_plane_cluster_configuration", ECDSA, "cp1", "cp2", "cp3"))
    assert made.plan()["hosts"]["cp1"]["documents"][1]["encryptionAlgorithm"] == "ECDSA-P256"
    assert made.check().lines == []


def test_a_role_variable_applies_only_to_its_hosts() -> None:
    made = world().set("worker_kubelet_extra_args", [MAX_PODS]).set("worker_timeouts", {"discovery": "9m"})
    read(made.set("kube_timeouts", {"discovery": "1m"}))
    worker, control_plane = first_document(made, "w1"), first_document(made, "cp2")
    assert MAX_PODS in worker["nodeRegistration"]["kubeletExtraArgs"]
    assert MAX_PODS not in control_plane["nodeRegistration"]["kubeletExtraArgs"]
    assert (worker["timeouts"], control_plane["timeouts"]) == ({"discovery": "9m"}, {"discovery": "1m"})


def test_a_running_cluster_is_changed_by_them() -> None:
    made = deployed().set("control_plane_scheduler_extra_args", [{"name": "v", "value": "3"}])
    changes = read(made.set("worker_kubelet_extra_args", [MAX_PODS], "w2")).plan()["changes"]
    assert sorted(changes) == ["cp1", "cp2", "cp3", "w2"]


def test_they_are_checked_like_the_variable_that_they_replace() -> None:
    report = read(deployed().set("control_plane_pod_subnet", "10.8.0.0/16")).check()
    assert [one.code for one in report.findings] == ["W0947", "E1020"]
    assert "control_plane_pod_subnet" in report.errors[0].file


def test_every_variable_of_the_roles_for_kubeadms_configuration_is_read() -> None:
    settings = {f"kube_{name}" for name in (*documents.SETTINGS, "kubelet_extra_args")}
    found = {}
    for role in ("control_plane", "worker"):
        defaults = yaml.safe_load((ROOT / "roles" / role / "defaults" / "main.yml").read_text(encoding="utf-8"))
        found.update({name: ours for name in defaults if (ours := name.replace(role, "kube", 1)) in settings})
    assert found == role_variables.NAMES


def test_a_role_variable_that_contradicts_the_cluster_is_reported() -> None:
    assert world().set("network_pod_subnet", "10.244.0.0/16").check().lines == []
    [finding] = world().set("network_pod_subnet", "172.20.0.0/16").check().findings
    assert (finding.code, finding.subject) == ("W0947", "network_pod_subnet")
