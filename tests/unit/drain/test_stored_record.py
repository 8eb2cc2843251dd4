# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""stored_record.json stands for a Node on which an interrupted run has left its record: never regenerate it."""

import json
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.workloads import Owner
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.node_record import Record


def test_the_record_is_read() -> None:
    record = Record.of(json.loads(Path(__file__).with_name("stored_record.json").read_bytes()))
    budget = Owner("policy", "PodDisruptionBudget", "shop", "db")
    assert record == Record(
        needs={
            Owner("apps", "Deployment", "shop", "web"): 3,
            Owner("apps", "DaemonSet", "kube-system", "agent"): 1,
            Owner("", "CSIDriver", "", "driver.longhorn.io"): 1,
            Owner("", "Resource", "nvidia.com", "gpu"): 1,
            budget: 0,
        },
        operators={budget: Owner("postgresql.cnpg.io", "Cluster", "shop", "db")},
        is_drained=False,
    )
