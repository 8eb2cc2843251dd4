# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The previous objects outlive the module, and are restored without losing data."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import objects
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import Cluster, config_map


def test_it_round_trips() -> None:
    kubectl, added = Cluster().kubectl, objects.reference(config_map("added"))
    record = journal.Journal([config_map(key="value")], [added], [added], {str(added): ["n1"]})
    assert journal.save(kubectl, "net", record)
    assert journal.load(kubectl, "net") == record
    journal.discard(kubectl, "net")
    assert journal.load(kubectl, "net") is None


def test_definitions_and_namespaces_survive_a_rollback() -> None:
    definition = {**config_map("pools", schema="old"), "kind": "CustomResourceDefinition"}
    desired = [{**definition, "data": {"schema": "new"}}, {**config_map("shop"), "kind": "Namespace"}, config_map()]
    cluster, record = Cluster(definition), journal.Journal()
    record.add(desired, list(cluster.objects.values()))
    for item in desired:
        cluster.apply(item)
    journal.restore(cluster.kubectl, record)
    assert {name: item["data"] for (_kind, name), item in cluster.objects.items()} == {
        "pools": {"schema": "new"},
        "shop": {},
    }


def test_a_kubeconfig_without_access_to_secrets_has_no_stored_journal() -> None:
    forbidden = Result(1, "", 'Error from server (Forbidden): secrets "x" is forbidden: User "app" cannot get it')
    kubectl = kubectl_of(FakeRunner().on("kubectl", forbidden))
    assert journal.load(kubectl, "net") is None
    assert not journal.save(kubectl, "net", journal.Journal())


def test_an_unreadable_journal_is_not_treated_as_missing() -> None:
    with pytest.raises(QuorumError, match="E2011"):
        journal.load(kubectl_of(FakeRunner().on("kubectl", Result(1, "", "connection refused"))), "net")
