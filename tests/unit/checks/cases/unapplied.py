# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/unapplied.py. test_unapplied.py covers kubeadm's whole schema."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed

KUBELET = "kube_kubelet_config"

WRONG = [
    Case(
        "W1025", value(KUBELET, {"rotateCertificates": False}), KUBELET, "rotateCertificates", deployed, unset(KUBELET)
    )
]
RIGHT = {"kubeadm's own value of rotateCertificates": lambda: deployed().set(KUBELET, {"rotateCertificates": True})}
