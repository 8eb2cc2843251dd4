# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of the playbooks. A step has a group of hosts, which its play names, and the plan fills that group."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain

from ...module_utils._core.module import Json
from ...module_utils._drain import batches
from ...module_utils._rotation import planner, stages
from .model import Plan

#: Groups that describe the last plan. The next plan replaces them.
OF_PLAN = (
    *("quorum_first", "quorum_delegating", "quorum_load_balancer", "quorum_firewall", "quorum_trust"),
    # cluster.yml
    *("quorum_pull", "quorum_repositories", "quorum_rebuild", "quorum_repair", "quorum_pod_security"),
    *("quorum_baseline", "quorum_prepare", "quorum_host_changes", "quorum_keepalived", "quorum_kubelet_certificates"),
    *("quorum_etcd", "quorum_etcd_first", "quorum_encryption_key", "quorum_control_plane_files", "quorum_copy_files"),
    *("quorum_change_plan", "quorum_change_kubelet", "quorum_change_control_plane", "quorum_change_stored"),
    *("quorum_move_control_plane", "quorum_change_worker", "quorum_rotation_admit", "quorum_rotation_enroll"),
    *("quorum_join_hooks", "quorum_rejoin_disturbs_pods", "quorum_init", "quorum_join_together"),
    *("quorum_join_control_plane", "quorum_join_worker", "quorum_old_endpoint", "quorum_renewal_timer"),
    *("quorum_renew_planned", "quorum_manifests", "quorum_dns", "quorum_addons", "quorum_tools"),
    *("quorum_firewall_prune", "quorum_encryption", "quorum_etcd_snapshot"),
    # upgrade.yml
    *("quorum_trial", "quorum_trial_snapshot", "quorum_trial_commit"),
    *("quorum_upgrade_interrupted", "quorum_upgrade_corrections", "quorum_upgrade_unfinished"),
    *("quorum_upgrade_workloads", "quorum_backup", "quorum_backup_etcd", "quorum_backup_member"),
)
#: Groups of plays that are imported once for each plan. They are emptied even if that plan is not needed.
OF_ROUND = (
    *("quorum_replan", "quorum_bundle", "quorum_bundle_transfer", "quorum_upgrade_plan", "quorum_upgrade_next"),
    "quorum_upgrade_sources",
    *("quorum_upgrade_download", "quorum_upgrade_snapshot", "quorum_upgrade_etcd_download"),
    *("quorum_upgrade_etcd_snapshot", "quorum_upgrade_etcd_intermediate", "quorum_upgrade_etcd"),
    *("quorum_upgrade_etcd_store", "quorum_upgrade_control_plane", "quorum_trial_finish", "quorum_upgrade_worker"),
)
#: Groups that last until the next playbook.
OF_PLAYBOOK = (
    *("quorum_planned", "quorum_unreachable", "quorum_selected", "quorum_etcd_join", "quorum_etcd_restart"),
    *("quorum_etcd_ca_archived", "quorum_needs_upgrade", "quorum_patch_one_by_one", "quorum_patch_worker"),
    *("quorum_renew_etcd", "quorum_renew_kubelet", "quorum_renew_control_plane", "quorum_reset"),
    *("quorum_remaining_control_plane", "quorum_remove_worker", "quorum_remove_dead_control_plane"),
    *("quorum_remove_control_plane", "quorum_restore_servers", "quorum_restore_kept_etcd"),
    *("quorum_restore_control_planes", "quorum_restore_stacked", "quorum_restore_external", "quorum_restore_start"),
    *("quorum_restored", "quorum_restore_finish", "quorum_restore_finish_after_init", "quorum_restore_verify"),
    "quorum_open_backup",
    *("quorum_adopt_checked", "quorum_adopt_hosts", "quorum_adopt_unfinished", "quorum_adopt_backup"),
    *("quorum_adopt_nodes", "quorum_adopt_external_etcd", "quorum_adopt_etcd", "quorum_adopt_control_planes"),
    *("quorum_adopt_proxy", "quorum_adopt_second_backup"),
    *(
        f"quorum_rotation_{stage}{part}"
        for stage in (*stages.STAGES, stages.ABANDON, *planner.PAUSES)
        for part in ("_cluster", "", "_done")
    ),
)
GROUPS = (*OF_PLAN, *OF_ROUND, *OF_PLAYBOOK)


@dataclass(frozen=True)
class Rollout:
    """A step that the role rollout applies to one batch after the other."""

    first: Sequence[Sequence[str]]  # the batches that are already decided
    nodes: Sequence[str] = ()  # these follow: control planes one at a time, then workers in batches
    restarts: Collection[str] | None = None  # the hosts whose kubelet restarts without a drain; by default all
    resumed: Collection[str] = ()  # already out of service, so the deadline does not stop them
    later: Sequence[str] = ()  # the hosts of later steps, for the deadline's message


type Steps = dict[str, Sequence[str] | Rollout]


def one_by_one(hosts: Iterable[str]) -> list[list[str]]:
    return [[host] for host in hosts]


def among(hosts: Iterable[str], others: Iterable[str]) -> list[str]:
    """The hosts that are also in `others`, once each and in their own order."""
    return list(filter(set(others).__contains__, dict.fromkeys(hosts)))


@dataclass(frozen=True)
class Run:
    """What the steps are derived from."""

    plan: Plan
    hosts: Sequence[str]  # those of the play that have not failed
    groups: Mapping[str, Sequence[str]]  # of the inventory, and of earlier steps
    is_check: bool
    result: Callable[[str, str], Json]  # what a host has registered under a name, or {}

    @cached_property
    def planned(self) -> list[str]:
        """The hosts that the plan has reached. A plan that is being stored has no group yet."""
        reached = self.groups.get("quorum_planned") or self.hosts
        return among(reached, self.plan["hosts"].keys() - set(self.plan["unreachable"]))

    def member_of(self, *groups: str) -> list[str]:
        """The planned hosts in these groups of the inventory, in that order."""
        return among(chain.from_iterable(self.groups.get(name, ()) for name in groups), self.planned)

    def marked(self, mark: str) -> list[str]:
        """The planned hosts that have this name in the `groups` of their plan."""
        return [host for host in self.planned if mark in self.plan["hosts"][host]["groups"]]

    def shared(self, name: str) -> Json:
        """The result of a task that ran once for the play."""
        return self.result(self.hosts[0], name)

    def gated(self, step: Rollout) -> list[str]:
        """The hosts of the step that need the workload gate."""
        restarts = [*chain(*step.first), *step.nodes] if step.restarts is None else step.restarts
        return [] if self.is_check else among(self.marked("quorum_restart_disturbs_pods"), restarts)

    def may_share_applications(self, steps: Iterable[Rollout]) -> list[str]:
        """The workers that a batch could disturb together. Before 1.35, a kubelet's restart makes its pods unready."""
        gated = (host for step in steps if step.nodes for host in self.gated(step))
        workers = [host for host in dict.fromkeys(gated) if "control_plane" not in self.plan["hosts"][host]["roles"]]
        return workers if len(workers) > 1 and self.plan["upgrade_batch"] not in ("1", batches.AUTO) else []

    def batches(self, step: Rollout, apart: Iterable[Collection[str]] = ()) -> Sequence[Sequence[str]]:
        """No batch of workers has two hosts of a group in `apart`."""
        if not step.nodes:  # an invalid size must not stop a playbook that has no use for it
            return step.first
        decided = list(chain(*step.first))
        rest = among(step.nodes, set(step.nodes).difference(decided))
        alone = [host for host in rest if "control_plane" in self.plan["hosts"][host]["roles"]]
        hosts = [*decided, *alone, *(host for host in rest if host not in alone)]
        size = self.plan["upgrade_batch"] or "1"  # a percentage refers to all hosts of the step
        found = batches.split(hosts, self.plan["zones"], size, len(decided) + len(alone), apart)
        return [*step.first, *found[len(decided) :]]
