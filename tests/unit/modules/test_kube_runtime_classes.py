# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test the check mode of kube_runtime_classes."""

from ansible_collections.quorum.kubernetes.plugins.modules import kube_runtime_classes as module
from ansible_collections.quorum.kubernetes.tests.unit.addons.test_runtime_classes import cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def test_check_mode_predicts_the_changes():
    runner = cluster().on("apply").on("delete runtimeclasses edited")
    predicted = module.converge(["crun", "new"], True, kubectl_of(cluster()), True)
    assert predicted == module.converge(["crun", "new"], False, kubectl_of(runner), True)
    assert (predicted["applied"], predicted["deleted"], len(runner.calls)) == (["new"], ["edited"], 3)


def test_check_mode_needs_no_cluster():
    assert module.converge(["crun"], True, kubectl_of(FakeRunner()), False)["applied"] == ["crun"]
