# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lost etcd quorum and partitions. check.yml and the preflight checks give the same diagnosis and advice."""

from collections.abc import Callable, Iterable, Sequence

from ...module_utils._core.advice import Advice, HostAction, Route, Run, advise, restore_backup
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._etcd.quorum import majority

FROM_MEMBER, CONFIRM_REJOIN = "kube_backup_from_member", "kube_confirm_rejoin"
RECONNECT = "check what blocks TCP ports 2379 and 2380 between that host and the other etcd members and control planes"


def cut_off(
    reports: Iterable[Sequence[MemberStatus]], is_running: Callable[[MemberStatus], bool]
) -> list[MemberStatus]:
    """The voting members that run outside an existing quorum. `reports` are the member lists of the control planes.

    Such a member reports that it has no leader. If none of them reaches it, only its host knows that it `is_running`.
    """
    voters = [[one for one in report if not one["is_learner"]] for report in reports]
    with_quorum = next((report for report in voters if any(one["version"] and not one["error"] for one in report)), ())

    def is_cut_off(member: MemberStatus) -> bool:
        same = [
            one for report in voters for one in report if (one["id"], one["name"]) == (member["id"], member["name"])
        ]
        if any(one["leader"] or not one["error"] for one in same):
            return False
        return any(one["version"] for one in same) or is_running(member)

    return list(filter(is_cut_off, with_quorum))


def is_replaceable(reports: Sequence[Sequence[MemberStatus]], is_own: Callable[[MemberStatus], bool]) -> bool:
    """Whether a majority of the voters serves reads, while no control plane gets one from this host's member."""
    serving = ([not one["error"] for one in report if not one["is_learner"]] for report in reports)
    has_quorum = any(sum(voters) >= majority(len(voters)) for voters in serving)
    return has_quorum and all(one["error"] for report in reports for one in report if is_own(one))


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
