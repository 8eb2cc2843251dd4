# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/removed_settings.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, fact, node_versions
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading

REFERENCE = fact("w1", "static_pod_references", {"agent.yaml": "secretName"})


def with_old_worker():
    made = changed(lambda: upgrading("1.36.7"), node_versions(w1="1.33.13"))
    made.facts["w1"]["versions"].update(kubeadm="1.33.13", kubelet="1.33.13")
    return made


WRONG = [Case("E0534", REFERENCE, "w1", "remove secretName", with_old_worker, fact("w1", "static_pod_references", {}))]

RIGHT = {"a static pod that the kubelet has already rejected": lambda: changed(upgrading, REFERENCE)}
