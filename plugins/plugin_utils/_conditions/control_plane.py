# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of the control plane: etcd, the API servers, and the API endpoint."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from ...module_utils._backup import monitoring
from ...module_utils._core.advice import Advice, Route, Run, advise
from ...module_utils._etcd import corruption
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._etcd.quorum import NOSPACE_FIX, majority
from ...module_utils._facts.records import Unknown
from ...module_utils._kubeadm.host_state import NONE
from .._inventory.model import Inventory
from .._plan import quorum_loss
from .machines import DAY, duration
from .model import WARNING, Cluster, Condition, Fault, common_hosts

#: The tolerated fraction of slow writes. Every disk has a few.
MAX_SLOW_WRITE_RATIO = 0.01
#: At 100 percent of its quota, etcd raises the NOSPACE alarm and rejects writes.
MAX_QUOTA_PERCENT = 85
#: Defragmentation is recommended if it frees more than this percentage of the database.
DEFRAGMENT_PERCENT = 30
MAX_BACKUP_AGE_DAYS = 7
_FREE_SPACE_FIX = (
    "delete the objects that fill etcd (kubectl get --raw /metrics | grep apiserver_resource_objects) and run"
    " defrag.yml, or raise kube_etcd_quota_mib and run cluster.yml"
)


def all_members(cluster: Cluster) -> Sequence[MemberStatus]:
    """The etcd members, including learners, as reported by the control plane that reaches most of them."""
    reports = [view.etcd["members"] for view in cluster.views.values() if view.etcd]
    return max(reports, key=lambda members: (sum(map(is_healthy, members)), sum(map(responds, members))), default=())


def voting_members(cluster: Cluster) -> list[MemberStatus]:
    return [one for one in all_members(cluster) if not one["is_learner"]]


def is_healthy(member: MemberStatus) -> bool:
    """Whether a member serves reads and writes, which requires quorum."""
    return not member["error"]


def responds(member: MemberStatus) -> bool:
    """Whether a member responds at all. It reports its version even without quorum."""
    return bool(member["version"])


def is_leaderless(voters: Sequence[MemberStatus]) -> bool:
    """Whether no member is healthy or knows a leader. An overloaded member times out, but still knows its leader."""
    return not any(is_healthy(one) or one["leader"] for one in voters)


def _sees_only_minority(cluster: Cluster) -> bool:
    """Whether the members that respond have no leader, while a majority that no control plane reaches may have one."""
    voters = voting_members(cluster)
    unreached = [one for one in voters if not responds(one)]
    if errors := _endpoint_errors(cluster):  # a node that reaches a ready API server proves a quorum
        unreached = [] if all(errors) else unreached
    else:
        unreached = [one for one in unreached if not cluster.knows_state_of(cluster.host_of_member(one))]
    return any(map(responds, voters)) and is_leaderless(voters) and len(unreached) >= majority(len(voters))


def lost_quorum(cluster: Cluster) -> Iterator[Fault]:
    """Report lost quorum if etcd or the API servers confirm it. Hosts that are unreachable by SSH do not prove it."""
    voters, hosts = voting_members(cluster), cluster.etcd_hosts or cluster.control_planes
    if voters:
        down_hosts = [host for one in voters if not responds(one) for host in cluster.host_of_member(one)]
        total, up, is_lost = len(voters), sum(map(responds, voters)), is_leaderless(voters)
    else:  # no member returned the member list, so count the inventory's hosts
        down_hosts = [host for host in hosts if cluster.is_down(host) or _lacks_data(cluster, host)]
        total, up = len(hosts), len(hosts) - len(down_hosts)
        is_lost = up < majority(total) and any(cluster.facts_of(cluster.control_planes)) and is_api_down(cluster)
    if is_lost and not _sees_only_minority(cluster):
        message = f"etcd has no quorum: {up} of {total} members respond, {majority(total)} are needed"
        if up >= majority(total):
            message = f"etcd has no leader, although {up} of {total} members respond"
        # Members that are only stopped or partitioned need no restore.
        intact = [host for host in hosts if not (cluster.is_down(host) or _lacks_data(cluster, host))]
        fix = _quorum_advice(cluster, intact) if len(intact) < majority(total) else ""
        yield Fault(message, suspects=tuple(down_hosts or hosts), cluster_wide=True, fix=fix)


def _quorum_advice(cluster: Cluster, intact: Sequence[str]) -> Advice:
    return quorum_loss.advice(
        (cluster.inventory or Inventory({}, {})).text("kube_cluster_name"),
        intact if cluster.views else (),
        list(filter(cluster.is_down, dict.fromkeys((*cluster.control_planes, *cluster.etcd_hosts)))),
    )


def _lacks_data(cluster: Cluster, host: str) -> bool:
    """Whether the host of a member is known to have no usable data, for example because it was reinstalled."""
    facts = cluster.facts.get(host)
    if facts is None:
        return False
    if cluster.etcd_hosts:
        return bool(facts.etcd_data_problem) or not (isinstance(facts.services, Unknown) or "etcd" in facts.services)
    return bool(facts.kubeadm and (facts.kubeadm.data_loss or facts.kubeadm.state == NONE))


def unusable_data(cluster: Cluster) -> Iterator[Fault]:
    """Members whose data is missing, stale or corrupt."""
    for host, facts in cluster.facts_of(cluster.etcd_hosts or cluster.control_planes):
        if problem := facts.etcd_data_problem or (facts.kubeadm and facts.kubeadm.data_loss):
            yield Fault(f"the etcd member {problem}", (host,))
    members = all_members(cluster)
    for member in members:
        if corruption.CORRUPT in member["alarms"]:
            fix = "" if corruption.replaceable(members) else _quorum_advice(cluster, ())
            message, detail = f"the etcd member {corruption.ALARMED}", "all members reject writes"
            yield Fault(message, cluster.host_of_member(member), detail=detail, cluster_wide=True, fix=fix)


def unhealthy_members(cluster: Cluster) -> Iterator[Fault]:
    """etcd members that never started, do not respond, have an alarm, or are close to their quota."""
    voters = voting_members(cluster)
    for member in all_members(cluster):
        if member["is_learner"] and not member["name"]:
            fix = "run cluster.yml to remove the learner; no other member can join until then"
            yield Fault(f"etcd learner {', '.join(member['peer_urls'])} has never started", state=WARNING, fix=fix)
    for member in filter(responds, voters) if _sees_only_minority(cluster) else voters:
        hosts = cluster.host_of_member(member)
        subject = "the etcd member" if hosts else f"etcd member {member['name'] or ', '.join(member['peer_urls'])}"
        size, quota = member["db_size"] or 0, member["db_size_quota"]
        if member["alarms"]:
            is_full = "NOSPACE" in member["alarms"]
            detail = "the database has reached its quota and rejects writes" if is_full else ""
            message = f"{subject} has an active alarm: {', '.join(member['alarms'])}"
            yield Fault(message, hosts, detail=detail, cluster_wide=is_full, fix=NOSPACE_FIX if is_full else "")
        elif not responds(member) or not (is_healthy(member) or is_leaderless(voters)):
            is_pod = any(map(cluster.has_etcd_pod, cluster.facts.keys() & hosts or cluster.control_planes))
            fix = "" if is_pod else "check the etcd service on that host (systemctl status etcd, journalctl -u etcd)"
            yield Fault(f"{subject} does not respond", hosts, detail=member["error"], fix=fix)
        elif quota and (used := 100 * size / quota) > MAX_QUOTA_PERCENT:
            unused = 100 * (1 - (member["db_size_in_use"] or 0) / size)
            defragment = f"run defrag.yml, which frees {unused:.0f} % of the database"
            fix = defragment if unused > DEFRAGMENT_PERCENT else _FREE_SPACE_FIX
            yield Fault(f"{subject} uses {used:.0f} % of its storage quota", hosts, WARNING, fix=fix, harmless=True)


def partitioned_members(cluster: Cluster) -> Iterator[Fault]:
    """etcd members that are cut off, or that only some control planes reach. A single failed request is ignored."""
    reachable = {
        host: {peer: responds(one) for one in view.etcd["members"] for peer in cluster.host_of_member(one)}
        for host, view in cluster.views.items()
        if view.etcd
    }
    running = {peer for peers in reachable.values() for peer, is_reached in peers.items() if is_reached}
    broken_links = [{host, peer} for host, peers in reachable.items() for peer in running if not peers.get(peer, True)]
    voters, message = voting_members(cluster), "etcd is running but unreachable from other control planes"
    if cluster.cut_off:
        prefix = f"{message}, and" if broken_links else "etcd is running but"
        others = ", ".join(one["name"] for one in voters if is_healthy(one))
        yield Fault(f"{prefix} cut off from the quorum of {others}", cluster.cut_off)
    elif _sees_only_minority(cluster):
        hosts = tuple(host for one in filter(responds, voters) for host in cluster.host_of_member(one))
        others = ", ".join(one["name"] for one in voters if not responds(one))
        yield Fault(f"etcd is running but cut off from {others}, which may have quorum", hosts)
    elif len(broken_links) > 1:
        yield Fault(message, common_hosts(cluster, broken_links))


def with_rejoin(cluster: Cluster, condition: Condition, fault: Fault) -> Fault:
    """Add to a fault of an unusable member its log, and the command that replaces it whatever the cause."""
    if condition.name not in ("EtcdRuns", "EtcdMembersConnect", "EtcdMembersWork") or cluster.kubespray:
        return fault
    hosts = [host for host in cluster.etcd_hosts or cluster.control_planes if _is_replaceable(cluster, host)]
    if not fault.hosts or not set(fault.hosts) <= set(hosts):
        return fault
    log = condition.name != "EtcdRuns" and cluster.facts[fault.hosts[0]].etcd_log  # a crash has its own
    rejoin = Route(Run("cluster", {quorum_loss.CONFIRM_REJOIN: ",".join(hosts)}), when="to replace the member")
    detail = "; ".join(filter(None, [fault.detail, f"its log: {log}" if log else ""]))
    return replace(fault, detail=detail, fix=f"{fault.fix or condition.fix}; or {rejoin}")


def _is_replaceable(cluster: Cluster, host: str) -> bool:
    reports = [view.etcd["members"] for view in cluster.views.values() if view.etcd]
    has_data = host in cluster.facts and not _lacks_data(cluster, host)
    has_member = has_data and (host in cluster.etcd_hosts or cluster.has_etcd_pod(host))
    return has_member and quorum_loss.is_replaceable(reports, lambda one: host in cluster.host_of_member(one))


def failing_snapshots(cluster: Cluster) -> Iterator[Fault]:
    for host, facts in cluster.facts_of(cluster.hosts):
        if (status := facts.snapshots) and status["error"]:
            age = duration(facts.epoch - status["last"])
            last = f"the latest is {age} old" if status["last"] else "none has succeeded yet"
            yield Fault(f"scheduled etcd snapshots are failing, and {last}", (host,), WARNING, status["error"])


def stale_backups(cluster: Cluster) -> Iterator[Fault]:
    """Corrupt backups, and clusters without a recent backup or snapshot."""
    backups = {host: facts.backup for host, facts in cluster.facts_of(cluster.control_planes) if facts.backup}
    for host, backup in backups.items():
        if backup["error"]:
            yield Fault(
                f"the backup {backup['path']} is corrupt", (host,), WARNING, backup["error"], fix="run backup.yml"
            )
    snapshots = [facts.snapshots for facts in cluster.facts.values() if facts.snapshots]
    uploads = [facts.upload for facts in cluster.facts.values() if facts.upload and facts.upload["last"]]
    # `last` is 0 until a new timer has taken its first snapshot.
    times = [
        backup["last"] for backup in (*backups.values(), *snapshots, *uploads) if backup["last"] and not backup["error"]
    ]
    created = cluster.objects.created or cluster.now
    age = cluster.now - max(times or [created])
    if age > MAX_BACKUP_AGE_DAYS * DAY:
        subject = "the newest backup is" if times else "no backup was found, and the cluster is"
        fix = "run backup.yml, and cluster.yml, which schedules snapshots unless kube_etcd_snapshot_schedule is empty"
        yield Fault(f"{subject} {duration(age)} old", state=WARNING, fix=fix)
    elif not (backups or uploads) and cluster.now - created > MAX_BACKUP_AGE_DAYS * DAY:
        message = "no backup was found, only etcd snapshots, which do not contain the PKI"
        yield Fault(message, state=WARNING, fix="run backup.yml once, and again whenever the PKI changes")


def stale_uploads(cluster: Cluster) -> Iterator[Fault]:
    """A backup repository that cannot be read, or has no recent backup."""
    uploads = {host: facts.upload for host, facts in cluster.facts.items() if not isinstance(facts.upload, Unknown)}
    errors = {host: status["error"] for host, status in uploads.items() if status.get("error")}
    for host, error in errors.items():
        fix = "check the backup server, kube_backup_repository and its credentials"
        yield Fault("the backup repository cannot be read", (host,), WARNING, error, fix=fix)
    newest = max((status.get("last", 0.0) for status in uploads.values()), default=0.0)
    hours = (cluster.inventory or Inventory({}, {})).number("kube_backup_repository_max_age_hours")
    if newest and cluster.now - newest > hours * 3600:
        yield Fault(f"the newest backup in the repository is {duration(cluster.now - newest)} old", state=WARNING)
    elif uploads and not newest and not errors:
        yield Fault("no upload to the backup repository was found", state=WARNING, fix="run backup.yml")


def slow_disks(cluster: Cluster) -> Iterator[Fault]:
    """Disks on which etcd writes are slow enough to cause leader elections."""
    for host, facts in cluster.facts_of(cluster.hosts):
        if facts.slow_writes and facts.slow_writes > MAX_SLOW_WRITE_RATIO:
            message = f"etcd's disk is too slow: {100 * facts.slow_writes:.0f} % of its writes took more than a second"
            yield Fault(message, (host,), WARNING)


def _endpoint_errors(cluster: Cluster) -> list[str]:
    errors = (facts.endpoint_error for _host, facts in cluster.facts_of(cluster.nodes))
    return [error for error in errors if not isinstance(error, Unknown)]


def is_api_down(cluster: Cluster) -> bool:
    """Whether API servers were probed and none was ready. A ready API server implies that etcd has quorum."""
    errors = [*(view.api_error for view in cluster.views.values()), *_endpoint_errors(cluster)]
    return bool(errors) and all(errors)


def api_down(cluster: Cluster) -> Iterator[Fault]:
    if is_api_down(cluster) and cluster.knows_state_of(cluster.control_planes):
        yield Fault("the API is down: no API server is ready", suspects=cluster.control_planes, cluster_wide=True)


def unready_api_servers(cluster: Cluster) -> Iterator[Fault]:
    external = cluster.cut_off if cluster.etcd_hosts else ()  # every API server uses these members
    for host, view in cluster.views.items():
        if view.api_error:
            yield Fault("the API server is not ready", (host,), detail=view.api_error, suspects=external)


def unreachable_endpoint(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that cannot reach the API endpoint."""
    # A control plane can be the cause too: a load balancer may forward to a failed API server or a bad certificate.
    suspects = (*cluster.load_balancers, *cluster.control_planes)
    for host, facts in cluster.facts_of(cluster.nodes):
        if facts.endpoint_error and facts.kubeadm:
            message = f"the API is unreachable at {facts.endpoint_url or facts.kubeadm.server}"
            yield Fault(message, (host,), detail=facts.endpoint_error, suspects=suspects)


def misplaced_vip(cluster: Cluster) -> Iterator[Fault]:
    """Report a fault unless exactly one load balancer, and no other host, holds the virtual IP."""
    if not cluster.vip:
        return
    vip_hosts = tuple(host for host, facts in cluster.facts_of(cluster.hosts) if cluster.vip in (facts.addresses or ()))
    errors = _endpoint_errors(cluster)
    # A load balancer that Ansible cannot reach may still hold the VIP, unless no node reaches the API either.
    is_conclusive = cluster.errors.keys().isdisjoint(cluster.load_balancers) or (errors and all(errors))
    if other_hosts := tuple(host for host in vip_hosts if host not in cluster.load_balancers):
        fix = "remove the address from this host (ip address del), and find out what added it"
        yield Fault(f"the virtual IP {cluster.vip} is on a host that is not a load balancer", other_hosts, fix=fix)
    elif not vip_hosts and is_conclusive and cluster.knows_state_of(cluster.load_balancers):
        message = f"no load balancer holds the virtual IP {cluster.vip}"
        yield Fault(message, suspects=cluster.load_balancers, cluster_wide=True)
    elif len(vip_hosts) > 1:
        yield Fault(f"several load balancers hold the virtual IP {cluster.vip}", vip_hosts)


def unused_api_servers(cluster: Cluster) -> Iterator[Fault]:
    """Ready API servers that receive no connections from a load balancer. Maintenance drains them on purpose."""
    cordoned = {
        host for node in cluster.objects.nodes if node["unschedulable"] for host in cluster.host_of(node["name"])
    }
    ready = {host for host, view in cluster.views.items() if view.api_error == ""} - cordoned
    for host, facts in cluster.facts_of(cluster.hosts):
        servers = facts.haproxy_servers or {}
        used = {backend for name, is_up in servers.items() if is_up for backend in cluster.host_of(name)}
        if servers and (unused := sorted(ready - used)):
            message = f"HAProxy sends no connections to the ready API server on {', '.join(unused)}"
            yield Fault(message, (host,), WARNING)


_HOST_CAUSES = (
    "EtcdDataIsIntact",
    "HostsAnswer",
    "HostsAreNodes",
    "DisksHaveRoom",
    "DisksMounted",
    "ClocksAgree",
    "CertificatesAreValid",
    "ContainerdRuns",
    "ManifestsAreRead",
    "ConnectionsHaveRoom",
)

CONDITIONS = (
    Condition(
        "EtcdHasQuorum",
        "Without quorum etcd rejects all writes. Pods keep running, but none are created, moved or replaced.",
        "start the failed members, and check that they reach each other on TCP port 2380",
        lost_quorum,
        (*_HOST_CAUSES, "EtcdMembersWork", "EtcdMembersConnect", "EtcdRuns"),
    ),
    Condition(
        "ApiAnswers",  # at least one API server is ready
        "kubectl and all controllers stop working. Existing pods keep running.",
        "check the kube-apiserver containers on the control planes (crictl ps -a, crictl logs)",
        api_down,
        (*_HOST_CAUSES, "EtcdHasQuorum", "EtcdMembersWork", "ComponentsRun", "ApiServersAreReady"),
    ),
    Condition(
        "AddressIsHeld",  # exactly one load balancer holds the virtual IP
        "Nodes and administrators cannot reach the API reliably unless exactly one load balancer holds the virtual IP.",
        "check keepalived on the load balancers (journalctl -u keepalived), and the network between them",
        misplaced_vip,
        ("HostsAnswer", "KeepalivedRuns", "HaproxyRuns", "ApiAnswers"),
    ),
    Condition(
        "EndpointAnswers",  # all nodes can reach the API endpoint
        "A node whose kubelet cannot reach the API becomes NotReady, and its pods are later evicted.",
        "check that the address is correct, which host holds it, and whether a firewall blocks it",
        unreachable_endpoint,
        (
            "HostsAnswer",
            "ApiAnswers",
            "ApiServersAreReady",
            "AddressIsHeld",
            "HaproxyRuns",
            "ClocksAgree",
            "CertificatesAreValid",
        ),
    ),
    Condition(
        "EtcdDataIsIntact",
        "The member does not recover by itself. It must rejoin, and copy the data of the other members.",
        advise(Run("cluster")),
        unusable_data,
        ("DisksHaveRoom", "DisksMounted"),
    ),
    Condition(
        "EtcdMembersConnect",
        "A partitioned member receives no updates and does not count toward quorum.",
        quorum_loss.RECONNECT,
        partitioned_members,
        _HOST_CAUSES,
    ),
    Condition(
        "EtcdMembersWork",
        "Each failed member brings etcd closer to losing quorum.",
        "check the etcd container on that host (crictl ps -a, crictl logs)",
        unhealthy_members,
        (*_HOST_CAUSES, "EtcdRuns", "EtcdMembersConnect"),
    ),
    Condition(
        "EtcdIsSaved",  # a recent backup or snapshot exists
        "If all etcd members are lost, the cluster can only be restored from a backup.",
        f"check journalctl -u {monitoring.UNIT}, or run backup.yml",
        lambda cluster: chain(failing_snapshots(cluster), stale_backups(cluster), stale_uploads(cluster)),
        (*_HOST_CAUSES, "EtcdHasQuorum", "EtcdMembersWork", "EtcdRuns"),
    ),
    Condition(
        "EtcdWritesFast",
        "Slow writes cause leader elections, during which writes fail and control plane components may restart.",
        "give etcd a dedicated disk, preferably an SSD, and check for other I/O load (iostat -x 1)",
        slow_disks,
        _HOST_CAUSES,
    ),
    Condition(
        "ApiServersAreReady",
        "The remaining API servers carry more load, and fault tolerance is reduced.",
        "check the kube-apiserver container on that host (crictl ps -a, crictl logs)",
        unready_api_servers,
        (*_HOST_CAUSES, "EtcdHasQuorum", "EtcdMembersWork", "EtcdMembersConnect", "ComponentsRun"),
    ),
    Condition(
        "BalancersServeAll",  # the load balancers route to every ready API server
        "The other API servers carry more load, and fault tolerance is reduced.",
        "run cluster.yml, which re-enables drained backend servers, and check journalctl -u haproxy",
        unused_api_servers,
        ("HaproxyRuns",),
    ),
)
