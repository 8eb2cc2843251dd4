# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The remaining work follows from the hosts."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import layout
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import ExistingSetup
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import report
from ansible_collections.quorum.kubernetes.tests.unit.adoption.hosts import (
    ADDRESSES,
    SERVERS,
    changed,
    cluster,
)


def test_a_worker_goes_first():
    groups = cluster().groups()
    assert (groups["one_by_one"], groups["in_batches"]) == (["w1", *SERVERS], ["w2"])
    assert groups["backup"]
    assert report.changes(cluster())[0].startswith("w1, cp1, cp2, cp3, w2: ")


def test_a_run_resumes_during_the_change_of_etcd():
    base = changed(changed(cluster(), *ADDRESSES, begun=True, unfinished=True, pending=[]), "cp3", pending=["etcd"])
    groups = base.groups()
    assert (groups["backup"], groups["one_by_one"], groups["etcd"]) == ([], [], ["cp3"])
    assert groups["control_planes"] == list(SERVERS)


def test_there_is_work_until_the_last_host_is_cleaned():
    done = changed(cluster(), *ADDRESSES, pending=[], setup=ExistingSetup(managed=True))
    assert not done.has_work
    last = changed(done, "w2", begun=True)
    assert last.has_work
    assert [name for name, hosts in last.groups().items() if hosts] == ["hosts", "second_backup"]


@pytest.mark.parametrize(("address", "is_widened"), [("192.0.2.1", True), ("127.0.0.1", False), ("0.0.0.0", False)])
def test_a_wider_metrics_listener_is_announced(address, is_widened):
    texts = {layout.ETCD_ENVIRONMENT: f"ETCD_LISTEN_METRICS_URLS=http://{address}:2381\n"}
    notes = report.notes(changed(cluster(), *SERVERS, texts=texts))
    assert sum("http://0.0.0.0:2381" in note for note in notes) == is_widened
