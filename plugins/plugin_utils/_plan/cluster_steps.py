# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps that all playbooks share, and those of cluster.yml."""

from .steps import GROUPS, Rollout, Run, Steps, among, one_by_one


def common(run: Run) -> Steps:
    """A mark in a host's plan that is the name of a group puts it there, unless a later entry replaces that group."""
    marks = {mark for host in run.planned for mark in run.plan["hosts"][host]["groups"]}
    first, member = run.marked("quorum_first"), run.plan["backup_member"]
    return {
        **{name: run.marked(name) for name in GROUPS if name in marks},
        "quorum_delegating": [] if first else run.planned[:1],  # --limit excludes all control planes
        "quorum_backup": [] if member else first,
        "quorum_backup_member": [member] if member else [],
        # kubespray lists control planes in the group etcd. Their CA is saved with the PKI.
        "quorum_backup_etcd": [] if among(first, run.member_of("etcd")) else run.member_of("etcd"),
    }


def build(run: Run) -> Steps:
    plan, hosts, first = run.plan, run.plan["hosts"], run.marked("quorum_first")
    if plan["restore_only"]:  # an invalid setting must not be applied
        return {"quorum_restore_verify": first}
    changing = run.marked("quorum_change_control_plane")
    is_changed = changing or run.marked("quorum_change_worker")
    is_repaired = (run.marked("quorum_repair") or run.marked("quorum_rebuild")) and not run.is_check
    return {
        **common(run),
        **_joins(run),
        "quorum_replan": run.planned if is_repaired else [],
        "quorum_prepare": [
            one for one in run.planned if hosts[one]["is_node"] or "load_balancer" in hosts[one]["roles"]
        ],
        "quorum_etcd": run.member_of("etcd", "kube_control_plane") if plan["etcd"]["members"] else [],
        "quorum_etcd_first": [member["host"] for member in plan["etcd"]["members"][:1]],
        "quorum_change_plan": (first or run.planned[:1]) if is_changed else [],
        "quorum_change_control_plane": Rollout(
            one_by_one(among(plan["change_order"], changing)), restarts=run.marked("quorum_change_disturbs_pods")
        ),
        "quorum_change_stored": first if changing else [],
        "quorum_move_control_plane": Rollout(one_by_one(run.marked("quorum_move_control_plane"))),
        "quorum_change_worker": [],  # see `changes`
        "quorum_renew_planned": among(plan["restart_order"], run.marked("quorum_renew_planned")),
    }


def _joins(run: Run) -> Steps:
    control_planes, workers = run.marked("quorum_join_control_plane"), run.marked("quorum_join_worker")
    new = [*run.marked("quorum_init"), *control_planes, *workers]
    apart = set(new).difference(run.marked("quorum_join_together"))
    # Whether a key is accepted depends on the OS release. In check mode, all hosts try it when they are prepared.
    by_release: dict[str, str] = {}
    for host in among(run.plan["hosts"], new):
        by_release.setdefault(run.plan["hosts"][host]["os"].get("codename", ""), host)
    return {
        "quorum_repositories": [] if run.is_check or run.marked("quorum_bundle") else list(by_release.values()),
        "quorum_rejoin_disturbs_pods": [] if run.is_check else run.marked("quorum_rejoin_disturbs_pods"),
        # etcd is unhealthy until a stale member or learner is replaced.
        "quorum_join_control_plane": among([*run.marked("quorum_replaced"), *control_planes], apart),
        "quorum_join_worker": sorted(among(workers, apart)),
        "quorum_rotation_admit": [] if run.is_check else run.marked("quorum_rotation_admit"),
        "quorum_rotation_enroll": [] if run.is_check else run.marked("quorum_rotation_enroll"),
    }


def bundle(run: Run) -> Steps:
    """Running control planes and etcd members go one at a time, because the writes compete with etcd for disk I/O."""
    pending = {host: found for host in run.hosts if (found := run.result(host, "__host_bundle")).get("changes")}
    alone = [host for host in pending if pending[host]["in_service"]]
    others = [host for host in pending if not pending[host]["in_service"]]
    return {"quorum_bundle_transfer": Rollout([*one_by_one(alone), others], restarts=())}


def host_changes(run: Run) -> Steps:
    """The order: unhealthy hosts, a canary worker, load balancers and control planes, the other workers."""
    staged = {host: run.result(host, "__host_setup") for host in among(run.plan["rollout_order"], run.hosts)}
    broken = [host for host in staged if staged[host].get("rollout") == "broken"]
    healthy = [host for host in staged if staged[host].get("rollout") and host not in broken]
    servers, workers = (
        [host for host in healthy if run.plan["hosts"][host]["rollout"]["tier"] == tier]
        for tier in ("server", "worker")
    )
    restarts = [host for host in healthy if "kubelet" in staged[host].get("restarts", ())]
    return {"quorum_host_changes": Rollout(one_by_one([*broken, *workers[:1], *servers]), workers[1:], restarts)}


def changes(run: Run) -> Steps:
    """Check mode needs no canary, because the later steps show the same change."""
    control_planes, workers = run.marked("quorum_change_control_plane"), run.marked("quorum_change_worker")
    canaries = [] if run.is_check else among(run.plan["kubelet_canary"], [*control_planes, *workers])
    alone, restarts = 1 + len(control_planes), run.marked("quorum_change_disturbs_pods")
    return {
        "quorum_change_kubelet": Rollout(one_by_one(canaries[:alone]), canaries[alone:], restarts),
        "quorum_change_worker": Rollout([], workers, restarts),
    }
