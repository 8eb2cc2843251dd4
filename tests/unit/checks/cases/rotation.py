# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/rotation.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

WRONG = [
    Case("E1220", value("kube_rotate", "ca,etcd"), "kube_rotate", "etcd-ca", fix=value("kube_rotate", "all")),
    Case(
        "E1221",
        value("kube_confirm_rotate", "staging"),
        "kube_confirm_rotate",
        "=kubernetes",
        fix=value("kube_confirm_rotate", "kubernetes"),
    ),
]

RIGHT = {"several keys to rotate": lambda: world().set("kube_rotate", "ca, etcd-ca")}
