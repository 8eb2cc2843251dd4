# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an upgrade takes from the inventory after it has failed."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import UPGRADE
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, lacking, world

FLAGS = "kube_apiserver_extra_args"
NOTHING = {"documents": [], "kubelets": {}, "names": []}


def flags(**values):
    return [{"name": name.replace("_", "-"), "value": value} for name, value in values.items()]


def failed(**variables):
    made = world()
    for name, value in variables.items():
        made.set(name, value)
    made = deployed(made)
    made.facts["w2"].update(upgrading_to="1.37.3", upgrade_failed=True)
    return made.set("kube_version", "1.37.3")


def test_flags_are_removed_changed_and_added_and_only_their_names_are_shown():
    made = failed(**{FLAGS: flags(runtime_config="a/v1=true", v="2", cloud_config="/etc/cloud")})
    found = made.set(FLAGS, flags(v="4", oidc_client_id="secret")).plan()["corrections"]
    names = {f"kube-apiserver --{name}" for name in ("runtime-config", "v", "cloud-config", "oidc-client-id")}
    assert set(found["names"]) == names
    cluster = drift.desired_configuration(found["documents"]).cluster
    settings = drift.component_settings(cluster, "kube-apiserver")
    assert [one for one in settings if f"kube-apiserver --{drift.flag_name(one)}" in names] == [
        "--v=4",
        "--oidc-client-id=secret",
    ]
    assert cluster["kubernetesVersion"] == "v1.37.1"


def test_kubelet_settings_of_the_cluster_and_of_a_node_are_corrected():
    made = failed().set("kube_kubelet_config", {"maxPods": 50}).set("kube_kubelet_extra_args", flags(v="4"), "w1")
    found = made.plan()["corrections"]
    assert drift.desired_configuration(found["documents"]).kubelet["maxPods"] == 50
    assert list(found["kubelets"]) == ["w1"]
    assert flags(v="4")[0] in found["kubelets"]["w1"]["flags"]


@pytest.mark.parametrize(
    ("name", "before", "after"),
    [
        ("kube_encrypt_secrets", True, False),
        ("kube_encrypt_secrets", False, True),
        ("kube_audit", False, True),
        ("kube_verify_kubelets", False, True),
        (FLAGS, [], flags(audit_policy_file="/etc/kubernetes/audit.yaml")),
        (FLAGS, flags(cloud_config="/a"), flags(cloud_config="/b")),
        (FLAGS, flags(etcd_prefix="old"), []),
        (FLAGS, [], flags(enable_admission_plugins="EventRateLimit", admission_control_config_file="/a")),
        (FLAGS, [], flags(authorization_mode="Node,RBAC,Webhook", authorization_webhook_config_file="/a")),
        (FLAGS, flags(authorization_mode="Node,RBAC,Webhook"), flags(authorization_config="/a")),
        (FLAGS, flags(oidc_client_id="id", anonymous_auth="false"), flags(authentication_config="/a")),
        ("kube_kubelet_config", {}, {"serverTLSBootstrap": True, "evictionHard": {"nodefs.available": "90%"}}),
        ("kube_proxy_config", {}, {"mode": "nftables"}),
        ("kube_cert_extra_sans", [], ["api.example.org"]),
    ],
)
def test_what_needs_other_steps_waits_for_cluster_yml(name, before, after):
    assert failed(**{name: before}).set(name, after).plan()["corrections"] == NOTHING


def test_an_interrupted_upgrade_applies_no_setting():
    made = failed().set(FLAGS, flags(v="4"))
    made.facts["w2"]["upgrade_failed"] = False
    assert made.plan()["corrections"] == NOTHING


def test_a_cluster_that_was_never_adopted_keeps_its_settings():
    made = failed(**{FLAGS: flags(oidc_client_id="own")}).unset(FLAGS)
    made.facts["w1"]["theirs"]["managed"] = False
    assert made.plan()["corrections"] == NOTHING


def test_a_node_keeps_its_own_settings_that_wait_for_cluster_yml():
    made = failed().set("kube_node_kubelet_config", {"clusterDNS": ["10.0.0.53"]}, "w1")
    assert made.plan()["corrections"] == NOTHING
    kept = {**made.facts["w1"]["configuration"]["kubelet_patch"], "clusterDNS": ["10.96.0.11"]}
    made.facts["w1"]["configuration"]["kubelet_patch"] = {**kept, "maxPods": 5}
    assert made.plan()["corrections"]["kubelets"]["w1"]["patch"] == kept


def test_a_default_that_the_cluster_lacks_is_no_correction():
    made = lacking().set("kube_version", "1.37.3")
    made.purpose = UPGRADE
    made.facts["w2"].update(upgrading_to="1.37.3", upgrade_failed=True)
    assert made.plan()["corrections"] == NOTHING


@pytest.mark.parametrize(("flag", "value", "is_refused"), [("v", "2", False), ("cloud_config", "/a", True)])
def test_a_flag_that_an_earlier_correction_removed_can_be_put_back(flag, value, is_refused):
    made = failed().set(FLAGS, flags(**{flag: value}))
    made.purpose = UPGRADE
    running, (setting,) = made.facts["cp1"]["configuration"], drift.flag_lines(flags(**{flag: value}))
    running["components"]["kube-apiserver"].append(setting)
    running["applied"] = {"kube-apiserver": [setting]}
    assert ("E1081" in {one.code for one in report.check_hosts(made.context).findings}) == is_refused


def test_a_flag_that_cluster_yml_applied_can_be_removed():
    made = failed(**{FLAGS: flags(v="2")}).unset(FLAGS)
    made.purpose, made.facts["cp1"]["configuration"]["applied"] = UPGRADE, {"kube-apiserver": ["--v=2"]}
    assert not report.check_hosts(made.context).errors


def test_a_flag_whose_file_is_in_use_is_corrected():
    old, new = (flags(enable_admission_plugins=one, admission_control_config_file="/a") for one in ("A,B", "A"))
    names = failed(**{FLAGS: old}).set(FLAGS, new).plan()["corrections"]["names"]
    assert names == ["kube-apiserver --enable-admission-plugins"]
