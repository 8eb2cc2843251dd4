# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""When a rejoin needs a confirmation, and when it must not."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import etcd_data
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.etcd_data import (
    ALL,
    cp1_alone,
    etcd_of,
    healthy,
    purpose,
    stopped,
    two_halves,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import both, changed, fact, grouped, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change
from ansible_collections.quorum.kubernetes.tests.unit.project.project import ROOT

partial = both(*(fact(host, "kubeadm", "state", "partial") for host in ("cp2", "cp3")))


@pytest.mark.parametrize(
    ("change", "codes"),
    [
        pytest.param(both(cp1_alone, partial), {"W1037", "E1038"}, id="manifests were moved away"),
        pytest.param(both(cp1_alone, fact("cp3", "etcd_data", None)), {"W1037", "E1038"}, id="data is unknown"),
        pytest.param(both(cp1_alone, value("kube_confirm_rejoin", "cp3, cp2")), {"W1037"}, id="confirmed"),
        pytest.param(both(cp1_alone, grouped(etcd_data.RESTORED, *ALL)), {"W1037"}, id="after restore.yml"),
        pytest.param(both(cp1_alone, fact("cp3", "etcd_data", "has_data", False)), {"W1037"}, id="one has no data"),
        pytest.param(both(etcd_of("cp1", members=ALL), stopped("cp2", "cp3"), partial), {"W1037"}, id="killed joins"),
        pytest.param(both(cp1_alone, purpose("restore")), set(), id="restore.yml"),
        pytest.param(both(cp1_alone, purpose("maintain")), set(), id="backup.yml"),
        pytest.param(both(two_halves, purpose("restore")), {"W1040"}, id="restore.yml with two halves"),
    ],
)
def test_findings(change: Change, codes: set[str]) -> None:
    assert {one.code for one in changed(healthy, change).check().findings} == codes


def test_restore_marks_its_hosts_before_it_builds() -> None:
    text = (ROOT / "playbooks/restore.yml").read_text()
    assert f"key: {etcd_data.RESTORED}\n" in (ROOT / "roles/restore/tasks/done.yml").read_text()
    assert text.index("tasks_from: done") < text.index("import_playbook: cluster.yml")
