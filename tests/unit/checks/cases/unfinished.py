# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/unfinished.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    fact,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    CA,
    deployed,
)

JOURNAL = {"rotation_id": "1", "names": ["ca"], "finished": "trust"}

WRONG = [
    Case("E1360", fact("cp2", "restoring", True), "cluster", "run restore.yml", deployed, repaired),
    Case(
        "W1034",
        both(
            value("kube_scheduler_extra_args", [{"name": "v", "value": "3"}]),
            fact("cp2", "kubeadm", {"state": "partial", "role": "control_plane", "ca_sha256": CA}),
        ),
        "cluster",
        "cp1, cp3 are postponed until cp2",
        deployed,
        fix=repaired,
    ),
    Case("E1222", fact("cp2", "rotation", JOURNAL), "cluster", "switch", deployed, fact("cp2", "rotation", None)),
]

RIGHT = {}
