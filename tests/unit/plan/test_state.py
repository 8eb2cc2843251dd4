# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a run that only repairs does, and leaves alone. tests/dead_ends covers the ways through the states."""

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import secret_encryption
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report

from tests.support.recovery import preflight
from tests.support.recovery.model import EXTERNAL, NEW, OLD, STACKED, initial
from tools import state_docs

NODES = ("cp1", "cp2", "cp3", "w1")
FETCHED = initial(STACKED).edit(version=NEW).change(*NODES, kubeadm=NEW)
HALFWAY = FETCHED.change("cp1", images=NEW, kubelet=NEW).write(version=NEW)
RESTORED = FETCHED.change(*NODES, images=NEW, kubelet=NEW)


def run(cluster, operation="build"):
    return preflight.run(cluster, operation, {}, ())


def test_manual_has_the_table():
    assert state_docs.PAGE.read_text(encoding="utf-8") == state_docs.render(), "run: make docs"


@pytest.mark.parametrize("in_inventory", [OLD, NEW])
@pytest.mark.parametrize(("cluster", "version"), [(FETCHED, OLD), (HALFWAY, NEW)])
def test_host_joins_at_the_version_of_the_cluster(cluster, version, in_inventory):
    assert run(cluster.edit(version=in_inventory).wipe("cp3")).plan["versions"]["kubernetes"] == version


def test_repair_postpones_changes():
    hosts = run(HALFWAY.edit(encrypts=True).wipe("w1")).plan["hosts"]
    assert [name for name in NODES if hosts[name]["sets_up_node"] or hosts[name]["action"] != "none"] == ["w1"]
    assert "quorum_encryption" not in hosts["cp1"]["groups"]


def test_run_without_a_repair_is_refused():
    assert "E0507" in [one.code for one in run(HALFWAY).outcome.errors]


@pytest.mark.parametrize(("cluster", "addons"), [(RESTORED, True), (HALFWAY.write(version=OLD), False)])
def test_restored_version_is_updated(cluster, addons):
    repair = run(cluster).plan["repair"]
    assert (repair["version"], repair["upgrade_addons"]) == (NEW, addons)


def test_manually_changed_image_is_no_upgrade():
    plan = run(initial(STACKED).change("cp1", images=NEW)).plan
    assert (plan["repair_only"], plan["repair"]["version"]) == (False, "")


def test_upgrade_does_not_drop_flags_that_a_restore_rolled_back():
    cluster = RESTORED.edit(encrypts=True).change("cp1", "cp2", "cp3", can_decrypt=True)
    assert "E1081" in [one.code for one in run(cluster, "upgrade").outcome.errors]


def test_repair_generates_no_encryption_key():
    assert run(HALFWAY.edit(encrypts=True).wipe("w1")).plan["encryption"]["source"] == ""


def test_repair_does_not_spread_a_wrong_encryption_key():
    encrypted = HALFWAY.change("cp1", "cp2", "cp3", can_decrypt=True).write(is_encrypted=True, has_encryption_flag=True)
    context = run(encrypted.wipe("w1")).context
    stale = replace(context.facts["cp1"], encryption=secret_encryption.State("stale", True))
    context = replace(context, facts={**context.facts, "cp1": stale})
    assert [one.code for one in report.check_hosts(context).errors] == ["E1095"]
    assert context.plan["encryption"]["copy_to"] == []


def test_certificates_can_be_renewed_during_a_restore():
    assert not run(initial(STACKED).change("cp1", "cp2", "cp3", is_restoring=True), "renew_certs").outcome.errors


def test_advice_keeps_external_etcd_that_is_only_stopped():
    (error,) = run(initial(EXTERNAL).wipe("cp1", "cp2").change("etcd1", "etcd2", is_stopped=True)).outcome.errors
    assert "kube_restore_keep_etcd" in error.routes[0].steps[0].variables
