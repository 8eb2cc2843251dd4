# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and borderline inventories for _checks/users.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world


def alice() -> World:
    return world().set("kube_user", "alice").set("kube_user_role", "view")


WRONG = [
    Case(code, value(name, wrong), name, wrong, alice, value(name, right))
    for code, name, wrong, right in (
        ("E0740", "kube_user", "system:admin", "admin"),
        ("E0740", "kube_user", "../alice", "alice@example.com"),
        ("E0740", "kube_user", "a" * 41, "a" * 40),
        ("E0741", "kube_user_role", "view,edit", "system:monitoring"),
        ("E0741", "kube_user_namespace", "Team_A", "team-a"),
        ("E0742", "kube_user_lifetime", "9m", "10m"),
        ("E0742", "kube_user_lifetime", "366d", "365d"),
        ("E0401", "kube_kubeconfig_endpoint", "https://a.example", "a.example:443"),
        ("E0401", "kube_kubeconfig_endpoint", "a b:443", "127.0.0.1:6443"),
    )
]

RIGHT: dict[str, Callable[[], World]] = {"an unused kube_user": lambda: world().set("kube_user", "DOMAIN\\ops")}
