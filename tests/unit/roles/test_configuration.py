# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubeadm's configuration is built in one place, and a manual join leaks no secrets."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import Settings, kubeadm_documents
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import without, world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

CONFIGURATION = "kube_cluster_configuration"
FLAGS = [{"name": "v", "value": "3"}]
SETTINGS: dict[str, Any] = {
    "kube_apiserver_extra_args": FLAGS,
    "kube_controller_manager_extra_args": FLAGS,
    "kube_scheduler_extra_args": FLAGS,
    "kube_leader_election": {"leaseDuration": "60s", "renewDeadline": "40s"},
    "kube_kubelet_config": {"maxPods": 50},
    "kube_node_cidr_mask": 25,
    "kube_proxy_mode": "nftables",
    "kube_proxy_config": {"conntrack": {"min": 0}},
    "kube_cluster_configuration": {"etcd": {"local": {"extraArgs": FLAGS}}},
}
WRITE = "quorum.kubernetes.host_config"
SECRET_TASKS = {"quorum.kubernetes.kubeadm_token", "quorum.kubernetes.kubeadm_certificate_key", WRITE}


@pytest.mark.parametrize("settings", [{}, SETTINGS], ids=["defaults", "everything set"])
@pytest.mark.parametrize(("host", "kind"), [("cp1", "init"), ("cp2", "join")])
def test_a_role_without_a_plan_builds_the_same_configuration_as_the_plan(
    settings: dict[str, Any], host: str, kind: str
) -> None:
    # Only the plan selects a later etcd than kubeadm's, unless the user selects the image.
    local = {**settings.get(CONFIGURATION, {}).get("etcd", {}).get("local", {}), "imageTag": "3.7.5-0"}
    # Only the plan adds the controls that need files or the approver of kubelet certificates.
    made = without("kube_audit", "kube_encrypt_secrets", "kube_verify_kubelets", made=world())
    settings = {**settings, CONFIGURATION: {"etcd": {"local": local}}}
    for name, value in settings.items():
        made.set(name, value)
    plan: Any = cluster.make(made.inventory, made.context.facts)
    own = plan["hosts"][host]
    given = {
        "control_plane_node_name": host,
        "control_plane_node_ip": own["node_ip"],
        "control_plane_endpoint": plan["endpoint"],
        "control_plane_sans": plan["api_server_sans"],
        "kube_version": "1.37.1",
    }
    written = render("control_plane", "__control_plane_settings", **given, **settings)
    assert kubeadm_documents(written, kind) == own["documents"]


def test_secrets_of_a_manual_join_are_never_logged() -> None:
    files = [ROOT / "roles/control_plane/tasks" / name for name in ("secrets.yml", "join_secrets.yml")]
    tasks = [task for file in files for task in tasks_in(load(file))]
    secret = [task for task in tasks if SECRET_TASKS & task.keys()]
    assert {key for task in secret for key in SECRET_TASKS & task.keys()} == SECRET_TASKS
    assert [task["name"] for task in secret if task.get("no_log") is not True] == []
    assert [file["mode"] for task in secret if WRITE in task for file in task[WRITE]["files"]] == ["0600"]


def test_a_manual_join_ignores_the_preflight_errors_of_the_inventory() -> None:
    given = {"kube_version": "1.37.1", "kube_ignore_preflight_errors": ["Swap", "NumCPU"]}
    fields = render("control_plane", "__control_plane_manual_join_fields", **given)
    assert fields["nodeRegistration"] == {"ignorePreflightErrors": ["Swap", "NumCPU"]}
    variables = load(ROOT / "roles/control_plane/vars/main.yml")
    assert "__control_plane_manual_join_fields" in variables["__control_plane_manual_join"]


def test_the_role_passes_every_setting_of_the_builder() -> None:
    passed = load(ROOT / "roles/control_plane/vars/main.yml")["__control_plane_settings"]
    assert set(passed) == {*Settings._fields, "node"} - {"additions", "etcd_flags"}  # only the plan computes these


def test_control_planes_that_join_manually_together_share_one_key() -> None:
    tasks = tasks_in(load(ROOT / "roles/control_plane/tasks/secrets.yml"))
    (upload,) = [task for task in tasks if "quorum.kubernetes.kubeadm_certificate_key" in task]
    assert upload["run_once"] is True


@pytest.mark.parametrize(("host", "after"), [("cp3", []), ("cp2", ["10.0.0.11", "10.0.0.13"])])
def test_control_planes_take_turns_in_the_order_of_the_play(host, after):
    given = {"quorum_plan": world().plan(), "ansible_play_batch": ["w1", "cp3", "cp2"], "inventory_hostname": host}
    assert render("control_plane", "__control_plane_join_options_by_type.control_plane.after", **given) == after
