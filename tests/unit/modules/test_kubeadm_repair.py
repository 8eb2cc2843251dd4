# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_repair: check mode, and skipping disabled add-ons."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.lifecycle.test_repair import (
    BINDING,
    COREDNS,
    DNS_ACCOUNT,
    Cluster,
)


def test_an_addon_that_is_turned_off_or_managed_by_another_tool_is_left_alone(tmp_path: Path) -> None:
    assert not Cluster(tmp_path, COREDNS).repair(cluster_configuration={"dns": {"disabled": True}})["changed"]
    cluster = Cluster(tmp_path, DNS_ACCOUNT)
    cluster.labels["app.kubernetes.io/managed-by"] = "Helm"
    assert not cluster.repair()["changed"]
    cluster.labels.clear()
    cluster.labels["addonmanager.kubernetes.io/mode"] = "Reconcile"
    assert not cluster.repair()["changed"]


@pytest.mark.parametrize(("deleted", "shown"), [((COREDNS,), COREDNS), ((BINDING, COREDNS), BINDING)])
def test_check_mode_reports_without_writing(tmp_path: Path, deleted: tuple[str, ...], shown: str) -> None:
    cluster = Cluster(tmp_path, *deleted)
    assert cluster.repair(check=True)["diff"] == {"prepared": f"+ {shown}\n"}
    assert (cluster.deleted, cluster.configs) == (set(deleted), {})
