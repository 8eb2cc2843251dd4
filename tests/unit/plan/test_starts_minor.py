# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removed APIs stop only a run that starts a minor upgrade."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_route import cluster, decide
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


def is_refusing(made):
    decision = decide(made)
    [task, *_others] = load(ROOT / "roles/upgrade/tasks/plan.yml")
    expression = task["quorum.kubernetes.kube_upgrade_plan"]["refuse_removed_apis"].strip("{} \n")
    return render("upgrade", expression, quorum_plan=report.plan(decision.context, decision.report))


@pytest.mark.parametrize(
    ("current", "target", "kubelets", "expected"),
    [
        ("1.36.3", "1.37.3", "", True),
        ("1.37.1", "1.37.3", "", False),
        ("1.37.3", "1.37.3", "1.36.3", False),
        ("1.34.3", "1.37.3", "", True),
    ],
    ids=["a minor", "a patch", "resumed", "a route"],
)
def test_only_a_new_minor_version_is_refused(current, target, kubelets, expected):
    assert is_refusing(cluster(current, target, kubelets)) is expected


@pytest.mark.parametrize("target", ["1.35.12", "1.37.3"])
def test_a_step_has_begun_with_its_kubeadm(target):
    made = cluster("1.34.3", target)
    made.facts["w1"]["versions"]["kubeadm"] = "1.35.12"
    assert is_refusing(made) is False


@pytest.mark.parametrize("variable", ["kube_upgrade_trial", "kube_allow_removed_apis"])
def test_a_trial_and_the_override_only_warn(variable):
    made = cluster("1.36.3", "1.37.3").unset("kube_confirm_upgrade").set(variable, True)
    assert is_refusing(made) is False
