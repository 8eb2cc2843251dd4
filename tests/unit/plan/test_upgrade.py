# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which step upgrade.yml takes, and what a trial means for the other playbooks."""

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import routes_of
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.trial import Trial
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, route
from ansible_collections.quorum.kubernetes.tests.unit.checks import world
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, node_versions
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading

from tests.support.recovery import facts, preflight
from tests.support.recovery.model import LAYOUTS, NEW, OLD, PATCH, STACKED, initial

SERVERS = ["cp1", "cp2", "cp3"]
TRY, CONFIRM = {"kube_upgrade_trial": "true"}, {"kube_confirm_upgrade": "kubernetes"}
RECORD = Trial(NEW, "1.36", OLD, applied=True)
STEADY = initial(STACKED)
IN_TRIAL = STEADY.change(*SERVERS, trial=RECORD, emulates=True)
COMMITTED = IN_TRIAL.change("cp2", trial=replace(RECORD, committed=True))
API_DOWN = replace(IN_TRIAL, is_trial_broken=True)


def upgraded(version):
    cluster = STEADY.change(*SERVERS, kubeadm=version, images=version, kubelet=version)
    return cluster.write(version=version, addons=version)


def decide(cluster, version, variables=None, operation="upgrade"):
    """The error codes of a run, and its plan."""
    context, _plan, outcome, _steps = preflight.run(cluster.edit(version=version), operation, variables or {}, ())
    return [one.code for one in outcome.errors], report.plan(context, report.Report((), ()))


@pytest.mark.parametrize(
    ("cluster", "version", "variables", "action", "hosts"),
    [
        (STEADY, NEW, {}, "upgrade", []),
        (STEADY, OLD, TRY, "upgrade", []),
        (STEADY, NEW, TRY, "trial", SERVERS),
        (STEADY.change("cp2", trial=replace(RECORD, applied=False)), NEW, TRY, "trial", ["cp2", "cp1", "cp3"]),
        (IN_TRIAL, NEW, TRY, "trial", []),
        (IN_TRIAL, "1.37.1", TRY, "trial", SERVERS),
        (IN_TRIAL, OLD, TRY | CONFIRM, "rollback", SERVERS),
        (API_DOWN, OLD, {}, "rollback", SERVERS),
        (API_DOWN.change("cp1", emulates=False), OLD, {}, "rollback", ["cp2", "cp3", "cp1"]),
        (API_DOWN.change("cp1", "lb1", "w1", is_up=False), OLD, {}, "rollback", ["cp2", "cp3"]),
        (IN_TRIAL.wipe("cp1").change("w1", is_stopped=True), OLD, {}, "rollback", ["cp2", "cp3"]),
        (IN_TRIAL, NEW, TRY | CONFIRM, "commit", []),
        (COMMITTED, NEW, TRY, "commit", []),
        (upgraded(NEW).change("w1", kubeadm=NEW), NEW, TRY, "upgrade", []),
        (upgraded(PATCH), OLD, TRY | CONFIRM, "downgrade", []),
        (STEADY.change("w1", kubeadm=PATCH), OLD, CONFIRM, "downgrade", []),
    ],
)
def test_action(cluster, version, variables, action, hosts):
    errors, plan = decide(cluster, version, variables)
    assert (errors, plan["upgrade"]["action"], plan["upgrade"]["hosts"]) == ([], action, hosts)


@pytest.mark.parametrize(
    ("cluster", "version", "variables", "code"),
    [
        (replace(COMMITTED, is_trial_broken=True), OLD, CONFIRM, "E0520"),
        (upgraded(NEW).change("cp3", trial=RECORD), OLD, {}, "E0520"),
        (upgraded(NEW), OLD, CONFIRM, "E0505"),
        (API_DOWN, NEW, CONFIRM, "E0519"),
        (STEADY.change("w1", kubeadm=NEW), NEW, TRY, "E0521"),
        (STEADY.change("cp1", is_restoring=True), NEW, TRY, "E1360"),
        (STEADY.change("cp1", journal=Journal("1", ("ca",))), NEW, TRY, "E1222"),
    ],
)
def test_refusal(cluster, version, variables, code):
    assert decide(cluster, version, variables)[0] == [code]


@pytest.mark.parametrize("version", [OLD, NEW])
@pytest.mark.parametrize("operation", ["build", "backup", "restore", "patch", "renew_certs", "rotate"])
def test_other_playbooks_get_the_old_version(operation, version):
    errors, plan = decide(IN_TRIAL, version, TRY, operation)
    assert (errors, plan["versions"]["kubernetes"]) == (["E0519"] if operation == "rotate" else [], OLD)
    assert plan["repair_only"] == (operation == "build")


@pytest.mark.parametrize("operation", ["build", "backup", "restore"])
def test_etcd_archive_still_matches_its_checksum(operation):
    checksum = {"kube_etcd_archive_checksum": "sha256:" + "0" * 64}
    expected = decide(STEADY, NEW, TRY | checksum)[1]["etcd"]["version"]
    assert decide(IN_TRIAL, NEW, checksum, operation)[1]["etcd"]["version"] == expected


def test_restore_gets_the_old_version_without_the_api():
    assert decide(API_DOWN, NEW, operation="restore")[1]["versions"]["kubernetes"] == OLD


def test_preview_of_check_needs_no_confirmation():
    context = preflight.run(IN_TRIAL.edit(version=NEW), "check", {}, ()).context
    preview = replace(context, purpose="upgrade", inventory=context.inventory.with_value("kube_version", NEW))
    assert not report.check_hosts(preview).errors


@pytest.mark.parametrize(("installed", "codes"), [("1.37.3", []), ("1.36.4", ["E1010"])])
def test_notready_node_is_accepted_only_in_the_middle_of_its_upgrade(installed, codes):
    made = upgrading()
    made.facts["w2"]["versions"] = {"kubeadm": "1.37.3", "kubelet": installed}
    for cluster in world.clusters(made):
        cluster["nodes"][4]["ready"] = False
    assert [one.code for one in made.check().errors] == codes


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize(
    ("kubelet", "desired", "drained_at"),
    [
        ("1.35.12", "1.37.3", ["1.37"]),
        ("1.35.12", "1.38.0", ["1.38"]),
        ("1.33.0", "1.38.0", ["1.36", "1.38"]),
        ("1.32.0", "1.37.3", ["1.35", "1.37"]),
    ],
)
def test_each_step_across_minor_versions_is_accepted(layout, kubelet, desired, drained_at):
    def site():
        made = facts.world_of(layout, initial(layout).inventory._replace(version=current))
        made = changed(lambda: world.deployed(made, current, "3.6.14"), node_versions(w1=kubelet))
        for host in made.inventory.etcd_hosts:
            made.facts[host]["ports"] = {"2379": {"process": "etcd", "pid": 3, "unit": "etcd.service"}}
        made.purpose = "upgrade"
        return made.set("kube_version", desired)

    current, drains = "1.35.12", []
    (refusal,) = site().check().errors
    ((name, value),) = routes_of(refusal.fix)[0].steps[0].variables.items()
    while current != desired:
        decision = route.decide(site().set(name, value).context, is_first=(current, drains) == ("1.35.12", []))
        assert not (decision.report.errors or decision.obstacles)
        current = str(decision.steps[0].version)
        if "w1" in decision.steps[0].kubelets:
            kubelet, drains = current, [*drains, current.rpartition(".")[0]]
    assert drains == drained_at
