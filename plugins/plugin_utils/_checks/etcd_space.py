# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of etcd's database size and storage quota."""

from collections.abc import Iterator

from ...module_utils._etcd import defragmentation, quota, snapshots
from ...module_utils._etcd.quorum import NOSPACE, NOSPACE_FIX
from ...module_utils._kubeadm.drift import ETCD
from .._inventory.model import Inventory
from .._inventory.variables import default_of
from .._plan import changes, etcd_settings
from .common import Rule, about
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding

#: What the kubelet's default eviction threshold leaves of a file system.
_SNAPSHOT_PERCENT = 85


def check_lowered_quota(context: Context) -> Iterator[Finding]:
    """Check that no member restarts with a quota that it has already used up. Its alarm would stop all writes."""
    inventory, first = context.inventory, context.first_control_plane()
    if first is None:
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


def check_slow_defragmentation(context: Context) -> Iterator[Finding]:
    """Warn before a run that may defragment a stacked member for longer than its liveness probe allows."""
    first = context.first_control_plane()
    size = max((one.get("db_size_in_use") or 0 for one in first.etcd_members), default=0) if first else 0
    if first is None or size < defragmentation.SLOW_BYTES or context.inventory.etcd_hosts:
        return
    if changes.has_unmanaged_etcd(context.inventory, first.cluster_configuration):
        return
    rewrites = context.purpose == BUILD and context.plan["encryption"]["finish"] == "rewrite"
    if rewrites or context.operation in ("defrag", "rotate"):
        problem = (
            f"has {size // quota.MIB} MiB of data; the kubelet restarts a member that needs more than about two minutes"
            " to defragment it"
        )
        yield Finding("W1380", "etcd", "", problem, defragmentation.PROBE_FIX)


def check_snapshot_space(context: Context) -> Iterator[Finding]:
    """Warn if the scheduled snapshots would not fit even on an otherwise empty file system."""
    inventory, first = context.inventory, context.first_control_plane()
    if first is None or not inventory.text("kube_etcd_snapshot_schedule"):
        return
    size = max((one.get("db_size") or 0 for one in first.etcd_members), default=0) // quota.MIB
    needed = size * (inventory.number("kube_etcd_snapshot_keep") + snapshots.COPIES)
    for host, facts in context.found(inventory.etcd_hosts or inventory.control_planes):
        directory = inventory.text("kube_backup_directory", host)
        disk = (facts.disk or {}).get(directory)
        if disk and 100 * needed > _SNAPSHOT_PERCENT * disk["total_mib"]:
            problem = f"has {disk['total_mib']} MiB, and the snapshots need {needed} MiB, so fewer will be kept"
            fix = "lower kube_etcd_snapshot_keep, or set kube_backup_directory to a larger file system"
            yield Finding("W1381", directory, "", problem, fix, host)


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


INVENTORY_RULES = (Rule("W1122", check_overridden_quota),)
HOST_RULES = (
    HostRule("E1120", check_lowered_quota, runs_for={BUILD}, in_repair=False),
    HostRule("W1121", check_alarm, runs_for=ALL, in_repair=False),
    HostRule("W0940", check_unmanaged_etcd, runs_for=ALL, in_repair=False),
    HostRule("W1380", check_slow_defragmentation, runs_for={BUILD, "defrag", "rotate"}, in_repair=False),
    HostRule("W1381", check_snapshot_space, runs_for={BUILD}, in_repair=False),
)
