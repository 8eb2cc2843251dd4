# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of rotate.yml's variables, and of the playbooks that must wait until a rotation has finished."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._rotation import stages
from .._inventory.model import Inventory, split_list
from .common import Rule, about
from .context import RESTORE, Context
from .findings import Finding
from .scope import AFTER_RESTORE, ROTATE

IN_PROGRESS = "E1222"


def check_keys(inventory: Inventory) -> Iterator[Finding]:
    if not set(split_list(inventory.text("kube_rotate"))) <= {*stages.KEYS, stages.ALL}:
        fix = f"use {stages.ALL}, or one or more of {','.join(stages.KEYS)}"
        yield about(inventory, "E1220", "kube_rotate", "names an unknown key", fix)


def check_confirmation(inventory: Inventory) -> Iterator[Finding]:
    name = inventory.text("kube_cluster_name")
    if inventory.text("kube_confirm_rotate") not in ("", name):
        fix = f"check the inventory, and pass -e kube_confirm_rotate={name}"
        yield about(inventory, "E1221", "kube_confirm_rotate", "is not the name of this cluster", fix)


def check_in_progress(context: Context) -> Iterator[Finding]:
    """kubeadm cuts CA bundles down to one certificate, and a joining host would not get the new keys."""
    journals = [facts.rotation for facts in context.facts.values() if facts.rotation]
    is_exempt = context.purpose == RESTORE or context.operation in (ROTATE, AFTER_RESTORE)
    if journals and not is_exempt:
        fix = "finish it with rotate.yml, or return to the old keys with rotate.yml -e kube_rotate_abandon=true"
        yield Finding(IN_PROGRESS, "cluster", "", stages.status(journals), fix)


RULES: tuple[Rule[Inventory], ...] = (Rule("E1220", check_keys), Rule("E1221", check_confirmation))
HOST_RULES: tuple[Rule[Context], ...] = (Rule(IN_PROGRESS, check_in_progress),)
