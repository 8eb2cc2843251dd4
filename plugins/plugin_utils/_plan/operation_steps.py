# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of adopt.yml, patch.yml, renew_certs.yml, restore.yml and rotate.yml."""

from itertools import chain

from ...module_utils._kubeadm.host_state import NONE
from ...module_utils._rotation import planner, stages
from .steps import GROUPS, Rollout, Run, Steps, among, one_by_one

_CLUSTER_STAGES = (stages.SWITCH, planner.PAUSE, stages.SERVE, stages.DISTRUST, stages.VERIFY)
_RESTARTING_STAGES = (stages.TRUST, stages.SWITCH, stages.SERVE, stages.DISTRUST)


def adoption(run: Run) -> Steps:
    """One worker goes first, then each control plane, then the other workers in batches."""
    found = run.shared("__adopt_plan")["plan"]["steps"]
    has_external_etcd = found["etcd"] and run.groups.get("etcd")
    return {
        "quorum_adopt_nodes": Rollout(one_by_one(found["one_by_one"]), found["in_batches"]),
        "quorum_adopt_external_etcd": run.member_of("etcd", "kube_control_plane") if has_external_etcd else [],
    }


def patch(run: Run) -> Steps:
    """The role patch has its own workload gate."""
    work = run.shared("__patch_plan")
    alone = [step["host"] for step in work["steps"] if not step["in_batch"]]
    resumed = [step["host"] for step in work["steps"] if step["resumed"]]
    return {
        "quorum_patch_one_by_one": Rollout(
            one_by_one(alone), restarts=(), resumed=resumed, later=list(chain(*work["batches"]))
        ),
        "quorum_patch_worker": Rollout(work["batches"], restarts=()),
    }


def renewal(run: Run) -> Steps:
    """Control planes with expired certificates come first: etcd may need their members to renew the others."""
    reports = {host: run.result(host, "__renew_certs_report") for host in run.hosts}
    due = [
        host for host in among(run.plan["restart_order"], reports) if reports[host]["renew"] + reports[host]["restart"]
    ]
    certificates = [one for report in reports.values() for one in report["certificates"]]
    has_expired_etcd = any(one["holder"] == "external-etcd" and one["days_left"] < 0 for one in certificates)
    return {
        "quorum_renew_etcd": run.member_of("etcd", "kube_control_plane")
        if has_expired_etcd and run.groups.get("etcd")
        else [],
        "quorum_renew_kubelet": [host for host in reports if reports[host]["expired_kubelet_certificate"]],
        "quorum_renew_control_plane": sorted(
            due, key=lambda host: set(reports[host]["expired"]).isdisjoint(reports[host]["renew"])
        ),
    }


def restore(run: Run) -> Steps:
    """The steps until the restored API server runs. cluster.yml then plans the rest."""
    phases = {
        f"quorum_restore_{name}": hosts for name, hosts in run.shared("__preflight_plan")["restore"]["phases"].items()
    }
    if run.is_check:
        phases |= {"quorum_restore_finish": [], "quorum_restore_finish_after_init": []}
    return {
        **{name: among(run.planned, hosts) for name, hosts in phases.items() if name in GROUPS},
        "quorum_bundle": run.marked("quorum_bundle"),
        "quorum_firewall": run.marked("quorum_firewall"),
        "quorum_trust": [host for host in run.marked("quorum_trust") if run.plan["hosts"][host]["state"] == NONE],
    }


def rotation(run: Run) -> Steps:
    """The next stage. Those that restart components go one etcd host and control plane at a time."""
    plan, first = run.shared("__rotate_next")["plan"], run.marked("quorum_first")
    stage, hosts, alone = plan["stage"], plan["hosts"], plan["one_by_one"]
    if not stage or (run.is_check and stage not in planner.PAUSES):
        return {}
    step = Rollout([hosts], restarts=())
    if stage in _RESTARTING_STAGES:
        kubelets = [host for host in hosts if "kubelet" in plan["restarts"][host]]
        step = Rollout(one_by_one(hosts[:alone]), hosts[alone:], kubelets)
    needs_cluster = stage == planner.JWKS or (stage in _CLUSTER_STAGES and not plan["started"])
    return {
        f"quorum_rotation_{stage}_cluster": first if needs_cluster else [],
        f"quorum_rotation_{stage}": step,
        f"quorum_rotation_{stage}_done": [] if stage in (*planner.PAUSES, stages.CLEANUP) else run.hosts,
    }
