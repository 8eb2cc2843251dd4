# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/membership.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, fact, joins, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import OTHER_CA, deployed

WRONG = [
    Case(
        "E1007",
        joins("w3", state="complete", role="worker", ca_sha256=OTHER_CA),
        "w3",
        "belongs to another cluster",
        deployed,
        fix=reset("w3"),
    ),
    Case(
        "E1007",
        joins("w3", state="partial", role="worker", ca_sha256=OTHER_CA),
        "w3",
        "reset.yml -e kube_confirm_reset=kubernetes,w3 --limit w3",
        deployed,
        fix=reset("w3"),
    ),
    Case("E1023", value("kube_cluster_name", "other"), "kube_cluster_name", "(kubernetes)", deployed),
]

RIGHT = {"an overridden --cluster-name": lambda: changed(deployed, fact("cp1", "cluster_names", ["cloud"]))}
