# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ways out of lost etcd quorum. check.yml and the preflight checks give the same advice."""

from __future__ import annotations

from collections.abc import Sequence

from ...module_utils._core.advice import Advice, HostAction, Route, Run, advise, restore_backup

FROM_MEMBER = "kube_backup_from_member"


def advice(cluster_name: str, survivors: Sequence[str], unreachable: Sequence[str]) -> Advice:
    """Start the hosts, or else restore: from a survivor's data if there is one, otherwise from an earlier backup.

    `survivors` are reachable and have usable etcd data. `unreachable` are control planes and etcd hosts. A host that
    was reinstalled is neither.
    """
    start = [HostAction.START.of(*unreachable)] if unreachable else []
    backup = [back_up(survivors[0], unreachable)] if survivors else []
    restore = restore_backup(cluster_name, unreachable)
    return advise(*start, Route(*backup, restore, when="if a majority of the members is lost"))


def back_up(survivor: str, unreachable: Sequence[str]) -> Run:
    return Run("backup", {FROM_MEMBER: survivor, **_confirmation(unreachable)})


def _confirmation(unreachable: Sequence[str]) -> dict[str, str]:
    return {"kube_confirm_lost": ",".join(unreachable)} if unreachable else {}
