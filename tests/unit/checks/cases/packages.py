# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/packages.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import MAINTAIN, RESTORE, UPGRADE
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, fact, repaired, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, deployed, world

CONTAINERD = "kube_containerd_version"


def package(name: str, version: str, status: str = "ii") -> Change:
    """Install a package on w1."""
    return fact("w1", "packages", name, {"version": f"{version}-1.1", "status": status})


def purpose(name: str) -> Change:
    """Run another playbook."""
    return lambda made: setattr(made, "purpose", name)


def before_upgrade() -> World:
    """A cluster of 1.37.1 that upgrade.yml takes to 1.37.3."""
    return changed(deployed, value("kube_version", "1.37.3"), purpose(UPGRADE))


WRONG = [
    Case("E0517", package("kubectl", "1.37.3"), "w1 kubectl", "'kubectl=1.37.1-*'", deployed, fix=repaired),
    Case("E0517", package("kubeadm", "1.37.4"), "w1 kubeadm", "'kubeadm=1.37.3-*'", before_upgrade, fix=repaired),
    Case(
        "E0517",
        both(fact("w1", "versions", "kubelet", "1.36.3"), package("kubelet", "1.36.3"), package("kubeadm", "1.37.1")),
        "w1 kubeadm",
        "run upgrade.yml",
        deployed,
        fix=repaired,
    ),
    Case("E0517", both(package("containerd.io", "2.4.2"), value(CONTAINERD, "2.3.*")), CONTAINERD, "'2.4.*'", deployed),
    Case("E0517", both(package("containerd.io", "2.4.3"), value(CONTAINERD, "2.4.2*")), CONTAINERD, "2.4.3", deployed),
    Case("W0514", package("containerd.io", "2.2.1"), "w1 containerd.io", "2026-11-06", deployed),
    Case("E1054", package("runc", "1.1.5"), "w1 runc", "apt-get remove runc", fix=repaired),
    Case(
        "W0890",
        fact("w1", "apparmor", "restricted"),
        "w1 kernel.apparmor_restrict_unprivileged_unconfined",
        "will be changed from 1 to 0",
        fix=value(CONTAINERD, "2.4.3*"),
    ),
]

_NEWER = both(package("kubectl", "1.37.3"), package("containerd.io", "2.4.2"), value(CONTAINERD, "2.3.*"))
_OWN_REPOSITORY = {"url": "https://mirror.example.com/containerd", "suite": "stable", "components": "main"}

RIGHT: dict[str, Callable[[], World]] = {
    "newer packages on a host that is not a node yet": lambda: changed(world, _NEWER),
    "newer packages in a backup": lambda: changed(deployed, _NEWER, purpose(MAINTAIN)),
    "newer packages in a restore": lambda: changed(deployed, _NEWER, purpose(RESTORE)),
    "newer packages on a node that the upgrade skips": lambda: changed(
        before_upgrade, fact("w1", "versions", "kubelet", "1.37.3"), package("kubectl", "1.37.4")
    ),
    "a newer package that was removed": lambda: changed(deployed, package("kubectl", "1.37.3", "rc")),
    "a newer containerd than the default": lambda: changed(deployed, package("containerd.io", "2.5.0")),
    "an older containerd than the default": lambda: changed(deployed, package("containerd.io", "2.3.6")),
    "runc beside a containerd.io that allows it": lambda: changed(
        deployed, package("containerd.io", "2.4.3"), package("runc", "1.1.5")
    ),
    "runc and a containerd.io that may not be Docker's": lambda: changed(
        world, package("runc", "1.1.5"), value("kube_containerd_repository", _OWN_REPOSITORY)
    ),
    "an AppArmor restriction that an earlier run disabled": lambda: changed(
        deployed, fact("w1", "apparmor", "disabled")
    ),
}
