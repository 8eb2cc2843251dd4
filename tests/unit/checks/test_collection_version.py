# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cluster records the newest collection that has managed it, and older ones can still recover it."""

from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.collection_version import CURRENT, LABEL, record
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, scope
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.collection_version import managed_by
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT

REFUSED = ("build", "upgrade", "rotate", "patch", "renew_certs", "remove_node")


def test_the_version_is_that_of_the_release():
    assert str(CURRENT) == load(ROOT / "galaxy.yml")["version"]


@pytest.mark.parametrize("blank", [(), ("w1",)])
@pytest.mark.parametrize("operation", [*REFUSED, "backup", "restore", "after_restore", "check", "reset", "defrag"])
def test_only_changes_are_refused(operation, blank):
    made = changed(deployed, managed_by("9.1.0"), reset(*blank))
    made.purpose, made.raw.deferred = scope.SCOPES[operation].purpose, {"operation": operation}
    assert ("E1342" in [one.code for one in report.check_hosts(made.context).errors]) == (operation in REFUSED)


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(
    ("labels", "written", "rises"),
    [(["0.9.0", "x"], [str(CURRENT)] * 2, True), ([str(CURRENT)], [], False), (["9.1.0", ""], ["9.1.0"], False)],
)
def test_the_record_is_never_lowered(labels, written, rises, check_mode):
    kubectl = Mock()
    nodes = [{"name": "cp", "roles": ["control-plane"], "labels": {LABEL: label}} for label in labels]
    assert record(kubectl, [*nodes, {"name": "w1", "roles": [], "labels": {LABEL: "99.0.0"}}], check_mode) is rises
    patches = [call.args[2]["metadata"]["labels"][LABEL] for call in kubectl.patch.call_args_list]
    assert patches == ([] if check_mode else written)
