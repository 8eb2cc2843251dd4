# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of etcd's database size and storage quota."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils._etcd import quota
from ...module_utils._etcd.quorum import NOSPACE, NOSPACE_FIX
from ...module_utils._kubeadm.drift import ETCD
from .._inventory.model import Inventory
from .._inventory.variables import default_of
from .._plan import changes, etcd_settings
from .common import Rule, about
from .context import BUILD, Context
from .findings import Finding


def check_lowered_quota(context: Context) -> Iterator[Finding]:
    """Check that no member restarts with a quota that it has already used up. Its alarm would stop all writes."""
    inventory, first = context.inventory, context.first_control_plane()
    if context.purpose != BUILD or first is None:
        return
    variable, desired = etcd_settings.desired_quota(inventory)
    lowered = [one for one in first.etcd_members if (one.get("db_size_quota") or 0) > desired]
    size = max((one["db_size"] or 0 for one in lowered), default=0)
    if quota.fits(size, desired):
        return
    if inventory.etcd_hosts or any(ETCD in parts for parts in context.plan["changes"].values()):
        problem = f"is too small for etcd's database of {size // quota.MIB} MiB, so etcd would reject all writes"
        fix = "keep the current quota, or shrink the database with defrag.yml first"
        yield about(inventory, "E1120", variable, problem, fix, observed=f"a quota of {desired // quota.MIB} MiB")


def check_alarm(context: Context) -> Iterator[Finding]:
    """Warn that etcd is full before a playbook waits for it in vain."""
    first = context.first_control_plane()
    is_full = first and any(NOSPACE in member.get("alarms", ()) for member in first.etcd_members)
    if is_full and context.operation != "defrag":
        yield Finding("W1121", "etcd", "", "has reached its storage quota and rejects writes", NOSPACE_FIX)


def check_unmanaged_etcd(context: Context) -> Iterator[Finding]:
    """Warn about settings for an etcd that this collection does not manage."""
    inventory, first = context.inventory, context.first_control_plane()
    if first and changes.has_unmanaged_etcd(inventory, first.cluster_configuration):
        for name in (etcd_settings.QUOTA, etcd_settings.CONFIG):
            if inventory.value(name) != default_of(name):
                problem, fix = "has no effect on an unmanaged external etcd", "remove it, and configure etcd yourself"
                yield about(inventory, "W0940", name, problem, fix, observed="")


def check_overridden_quota(inventory: Inventory) -> Iterator[Finding]:
    """Warn if kube_etcd_quota_mib was changed in vain."""
    variable, desired = etcd_settings.desired_quota(inventory)
    if inventory.number(etcd_settings.QUOTA) * quota.MIB not in (quota.DEFAULT, desired):
        problem = f"has no effect, because {variable} sets {quota.FLAG}"
        yield about(inventory, "W1122", etcd_settings.QUOTA, problem, f"remove that flag from {variable}")


RULES = (Rule("W1122", check_overridden_quota),)
HOST_RULES = (Rule("E1120", check_lowered_quota), Rule("W1121", check_alarm), Rule("W0940", check_unmanaged_etcd))
