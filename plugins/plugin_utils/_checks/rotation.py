# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of rotate.yml's variables."""

from collections.abc import Iterator

from ...module_utils._rotation import stages
from .._inventory.model import Inventory, split_list
from .common import Rule, about
from .findings import Finding


def check_keys(inventory: Inventory) -> Iterator[Finding]:
    if not set(split_list(inventory.text("kube_rotate"))) <= {*stages.KEYS, stages.ALL}:
        fix = f"use {stages.ALL}, or one or more of {','.join(stages.KEYS)}"
        yield about(inventory, "E1220", "kube_rotate", "names an unknown key", fix)


def check_confirmation(inventory: Inventory) -> Iterator[Finding]:
    name = inventory.text("kube_cluster_name")
    if inventory.text("kube_confirm_rotate") not in ("", name):
        fix = f"check the inventory, and pass -e kube_confirm_rotate={name}"
        yield about(inventory, "E1221", "kube_confirm_rotate", "is not the name of this cluster", fix)


INVENTORY_RULES: tuple[Rule[Inventory], ...] = (Rule("E1220", check_keys), Rule("E1221", check_confirmation))
