# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and borderline inventories for _checks/renewal.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world


def daily() -> World:
    return world().set("kube_renew_schedule", "daily")


WRONG = [
    Case("E0745", value("kube_renew_schedule", "every day"), "kube_renew_schedule", "such as daily"),
    Case("E0746", value("kube_renew_days", 0), "kube_renew_schedule", "is 0", daily, value("kube_renew_days", 30)),
]

RIGHT: dict[str, Callable[[], World]] = {
    "no renewal days without a timer": lambda: world().set("kube_renew_days", 0).set("kube_renew_schedule", "")
}
