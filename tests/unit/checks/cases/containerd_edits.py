# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/containerd_edits.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed

RUNTIMES = {"runtimes": {"nvidia": {"runtime_type": "io.containerd.runc.v2", "options": {"SystemdCgroup": True}}}}
GPU = {"plugins": {"io.containerd.cri.v1.runtime": {"containerd": RUNTIMES}}}
EDITED = fact("w1", "theirs", "containerd_edits", GPU)
KEPT = value("kube_containerd_config", GPU, "w1")

WRONG = [
    Case("E1090", EDITED, "w1 /etc/containerd/config.toml", "runtimes.nvidia", deployed, fix=KEPT),
    Case("E1090", EDITED, "w1 /etc/containerd/config.toml", "kube_containerd_config", upgrading, fix=KEPT),
]

RIGHT = {"a manual runtime that the inventory has too": lambda: changed(deployed, EDITED, KEPT)}
