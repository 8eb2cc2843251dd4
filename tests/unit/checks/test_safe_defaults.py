# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that protect a user who has set nothing, and that must not block a running cluster."""

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import control_plane_files
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, security
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Orphan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import api_server_files
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.security import ISSUER, OTHER
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.virtual_ip import balancers, peers
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import CA, OTHER_CA, deployed, world


def orphan(file, name):
    return lambda made: setattr(made.raw, "orphans", [Orphan(file, file.partition("/")[2], (name,))])


@pytest.mark.parametrize(
    ("change", "code"),
    [
        *(
            (orphan("group_vars/production", name), "E0926")
            for name in ("kube_hardening", "kube_encrypt_secrets", "kube_backup_repository", "kube_network_plugin")
        ),
        (orphan("group_vars/etcd", "kube_etcd_snapshot_schedule"), "E0926"),
        (orphan("host_vars/cp9", "kube_oidc_url"), "E0926"),
        (value("kube_oidc_auth", True), "E0907"),
        (value("flannel_backend_type", "wireguard"), "E0907"),
        (value("k8s_network_plugin", "calico"), "E0907"),
        (lambda made: made.set("kube_encrypt_secrets", False).set("kube_encrypt_secret_data", True), "E0907"),
    ],
)
def test_an_ignored_security_backup_or_cni_setting_stops_only_a_new_cluster(change, code):
    assert errors(changed(world, change), "build") == [code]
    assert errors(changed(deployed, change), "build") == []


def test_kubesprays_switch_is_accepted_if_the_feature_is_on():
    made = world().set("kube_encrypt_secrets", True).set("kube_encrypt_secret_data", True)
    assert made.check().lines == []


@pytest.mark.parametrize(
    ("running", "second", "code"),
    [
        ([ISSUER], OTHER, "E0759"),
        ([ISSUER, OTHER], OTHER, "W0755"),
        ([ISSUER], {**OTHER, "username_prefix": "oidc:"}, "W0755"),
        ([ISSUER], {**OTHER, "username_prefix": "oidc:b:"}, "W0755"),
        ([ISSUER], {**OTHER, "username_prefix": "b:"}, ""),
    ],
)
def test_only_a_new_issuer_with_the_default_prefix_is_refused(tmp_path, running, second, code):
    made, disk = deployed().set("kube_oidc", running), Disk(str(tmp_path))
    file = tmp_path / paths.AUTHENTICATION_CONFIG.lstrip("/")
    file.parent.mkdir(parents=True)
    file.write_text(api_server_files.by_flag(made.inventory)["authentication-config"]["content"])
    state = control_plane_files.states(disk, [paths.AUTHENTICATION_CONFIG])[paths.AUTHENTICATION_CONFIG]
    made.facts["cp2"]["files"] = {paths.AUTHENTICATION_CONFIG: vars(state)}
    found = security.check_shared_prefixes(made.set("kube_oidc", [ISSUER, second]).context)
    assert [one.code for one in found] == code.split()


@pytest.mark.parametrize(
    ("saved", "related", "code"),
    [
        ({}, [CA], "E0914"),
        ({}, [CA, OTHER_CA], ""),
        ({"server": "https://10.0.0.100:6443"}, [CA], ""),
        ({"ca": CA, "is_tracked": True}, [CA], "E0924"),
    ],
)
def test_a_conflict_with_the_kubeconfig_stops_neither_an_upgrade_nor_a_restore(saved, related, code):
    made = deployed()
    made.facts["cp1"]["authorities"] = {"related": related}
    made.raw.deferred["kubeconfig"] = {"path": "/k", "server": "https://a", "ca": OTHER_CA, "is_tracked": False} | saved
    for purpose, expected in (("build", code.split()), ("upgrade", []), ("restore", [])):
        found = report.check_hosts(replace(made.context, purpose=purpose)).errors
        assert [one.code for one in found if one.subject == "kube_kubeconfig_path"] == expected


def test_a_removed_load_balancer_stays_a_peer_while_it_runs():
    made = changed(peers, balancers("lb1"))
    assert made.plan()["load_balancer"]["vip_hosts"]["lb1"]["peers"] == ["10.0.0.6"]
    made.facts["lb1"]["load_balancer"]["running_peers"] = []
    assert made.plan()["load_balancer"]["vip_hosts"]["lb1"]["peers"] == []
