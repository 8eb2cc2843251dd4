# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of upgrade.yml. A route plans them again for each minor version."""

from itertools import chain

from ...module_utils._core import versions
from .cluster_steps import common
from .steps import Rollout, Run, Steps, among, one_by_one

_PARTIAL = ("trial", "rollback")  # these change only the static pods of the control planes


def start(run: Run) -> Steps:
    """The steps that follow from the facts of the hosts."""
    upgrade, route = run.plan["upgrade"], run.shared("__preflight_plan").get("route", {})
    first, is_full = run.marked("quorum_first"), upgrade["action"] not in _PARTIAL
    committed = run.groups["kube_control_plane"] if upgrade["action"] == "commit" else []
    has_next = route.get("next_round", 0) > 0 and not run.is_check
    trial = upgrade["hosts"]
    return {
        **common(run),
        "quorum_upgrade_sources": list(route.get("sources", ())),
        "quorum_upgrade_plan": first,
        "quorum_trial": Rollout(one_by_one(trial), restarts=(), resumed=() if upgrade["action"] == "trial" else trial),
        "quorum_trial_snapshot": first if upgrade["action"] == "trial" and trial else [],
        "quorum_trial_commit": committed,
        "quorum_trial_finish": committed,
        "quorum_upgrade_interrupted": upgrade["interrupted"] if is_full else [],
        "quorum_upgrade_corrections": run.planned if is_full and run.plan["corrections"]["documents"] else [],
        "quorum_upgrade_next": first if has_next else [],
        "quorum_replan": run.hosts if has_next else [],
        "quorum_upgrade_unfinished": first if has_next or (route.get("pause") and not run.is_check) else [],
    }


def nodes(run: Run) -> Steps:
    """The steps that follow from what the cluster says is left to do. The role upgrade has its own workload gate."""
    if run.plan["upgrade"]["action"] in _PARTIAL:
        return {}
    work, first = run.shared("__upgrade_plan"), run.marked("quorum_first")
    control_planes, workers, hosts = work["control_planes"], list(chain(*work["batches"])), work["hosts"]
    cordoned = [host for host in control_planes if "uncordon" in hosts[host]["changes"]]
    other_kubeadm = [
        one for one in among(run.planned, hosts) if hosts[one]["kind"] == "done" and not hosts[one].get("keeps_kubelet")
    ]
    return {
        **_etcd(run, control_planes, workers),
        "quorum_upgrade_download": [
            *control_planes,
            *workers,
            *(one for one in other_kubeadm if _needs_kubeadm(run, one)),
        ],
        "quorum_upgrade_snapshot": first if control_planes else [],
        "quorum_upgrade_control_plane": Rollout(
            one_by_one(control_planes),
            restarts=(),
            resumed=[*run.plan["upgrade"]["interrupted"], *cordoned],
            later=workers,
        ),
        "quorum_upgrade_worker": Rollout(
            work["batches"], restarts=(), resumed=[host for host in workers if hosts[host]["resumed"]]
        ),
        # The previous run may have stopped because the workloads of its last node did not recover.
        "quorum_upgrade_workloads": [] if workers else first,
    }


def _needs_kubeadm(run: Run, host: str) -> bool:
    """An abandoned upgrade or downgrade has installed its kubeadm on all nodes."""
    installed = versions.parse(run.plan["hosts"][host]["kubeadm_version"])
    desired, action = versions.parse(run.plan["versions"]["kubernetes"]), run.plan["upgrade"]["action"]
    if not (installed and desired):
        return False
    return installed != desired if action == "downgrade" else action == "upgrade" and installed < desired


def _etcd(run: Run, control_planes: list[str], workers: list[str]) -> Steps:
    """The part of an upgrade of stacked etcd that kubeadm does not do. A downgrade leaves etcd alone."""
    if run.plan["upgrade"]["action"] == "downgrade":
        return {}
    etcd, first = run.plan["etcd_upgrade"], run.member_of("kube_control_plane")[:1]
    unverified = [host for host, parts in run.plan["changes"].items() if "unverified" in parts]

    def members(hosts: list[str]) -> Rollout:
        return Rollout(one_by_one(hosts), restarts=(), resumed=unverified, later=[*control_planes, *workers])

    return {
        "quorum_upgrade_etcd_download": among([*etcd["intermediate_hosts"], *etcd["hosts"]], run.plan["hosts"]),
        # If control planes are upgraded too, there is a snapshot already.
        "quorum_upgrade_etcd_snapshot": first if etcd["hosts"] and not control_planes else [],
        "quorum_upgrade_etcd": members(etcd["hosts"]),
        "quorum_upgrade_etcd_intermediate": members(etcd["intermediate_hosts"]),
        "quorum_upgrade_etcd_store": first if etcd["store"] else [],
    }
