# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks of the certificate renewal timer."""

from collections.abc import Iterator

from .._inventory.model import Inventory
from .common import Rule, about
from .etcd import CALENDAR_EVENT
from .findings import Finding


def check_schedule(inventory: Inventory) -> Iterator[Finding]:
    text = inventory.text("kube_renew_schedule")
    if text and not CALENDAR_EVENT.fullmatch(text):
        fix = "use a schedule such as daily or '*-*-* 03:00', and test it with systemd-analyze calendar"
        yield about(inventory, "E0745", "kube_renew_schedule", "is not a systemd calendar event", fix)


def check_days(inventory: Inventory) -> Iterator[Finding]:
    if inventory.text("kube_renew_schedule") and inventory.number("kube_renew_days") == 0:
        problem = "would renew certificates only after they have expired, because kube_renew_days is 0"
        yield about(
            inventory, "E0746", "kube_renew_schedule", problem, "raise kube_renew_days, or set kube_renew_schedule: ''"
        )


INVENTORY_RULES: tuple[Rule[Inventory], ...] = (Rule("E0745", check_schedule), Rule("E0746", check_days))
