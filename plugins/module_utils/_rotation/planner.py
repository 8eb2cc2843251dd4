# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide the next stage of a rotation, and its hosts, from what the hosts report. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from .._core.errors import QuorumError
from . import stages
from .host import Inspection
from .stages import ABANDON, CLEANUP, DISTRUST, PREPARE, SERVE, SWITCH, TRUST, VERIFY, Journal

PAUSE = "pause"
_ABSENT = {
    stages.ENCRYPTION: "Secrets are not encrypted with a key from kube_encrypt_secrets",
    stages.ETCD_CA: "this collection does not manage the cluster's etcd",
}


@dataclass(frozen=True)
class Order:
    """What the user asked for. `authorities` has the fingerprints of the CAs in the inventory."""

    names: Sequence[str] = ()
    confirmed: bool = False
    abandon: bool = False
    authorities: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Cluster:
    """The inventory's hosts by role, the `hosts` that responded, and the state of the Node objects."""

    control_planes: Sequence[str]
    etcd_hosts: Sequence[str]
    workers: Sequence[str]
    hosts: Mapping[str, Inspection]
    unlisted_nodes: Sequence[str] = ()
    unhealthy: Mapping[str, str] = field(default_factory=dict)  # the reason, by host

    def participants(self, names: Sequence[str]) -> list[str]:
        """The hosts that use these keys, in rollout order. Hosts that are not in the cluster are omitted."""
        etcd_hosts = self.etcd_hosts if stages.ETCD_CA in names else ()
        hosts = dict.fromkeys(
            [*etcd_hosts, *self.control_planes, *(self.workers if stages.affects_pods(names) else ())]
        )
        return [host for host in hosts if host not in self.hosts or self.hosts[host].components]


@dataclass(frozen=True)
class Plan:
    """See the return value of the module kube_rotation_plan."""

    stage: str
    names: Sequence[str]
    hosts: Sequence[str]
    abandoned: bool = False
    resume_after: str = ""
    one_by_one: int = 0
    started: bool = False
    restarts: Mapping[str, Sequence[str]] = field(default_factory=dict)


def next_step(cluster: Cluster, order: Order) -> Plan:
    """Raises QuorumError if the rotation cannot start or continue safely."""
    journals = {host: report.journal for host, report in cluster.hosts.items() if report.journal}
    if not journals:
        return _start(cluster, order, order.names)
    names = next(iter(journals.values())).names
    hosts = cluster.participants(names)
    _require_hosts(cluster, hosts)
    abandoned = any(journal.abandoned for journal in journals.values())
    asked = _present(cluster).union(names) if stages.ALL in order.names else set(order.names)
    if asked and (asked != set(names) or (abandoned and not order.abandon)):
        fix = "first finish it (run rotate.yml without kube_rotate), or abandon it (-e kube_rotate_abandon=true)"
        raise QuorumError("E2915", stages.status(journals.values()), fix)
    unmarked = [host for host, journal in journals.items() if not journal.abandoned]
    if unmarked and (order.abandon or abandoned):
        return Plan(ABANDON, names, unmarked, True, _resume_after(list(journals.values())))
    if all(journal.has_finished(VERIFY) for journal in journals.values()):
        return Plan(CLEANUP, names, hosts, abandoned)
    furthest = max(journals.values(), key=lambda journal: (stages.STAGES.index(journal.finished), journal.interrupted))
    if unprepared := [host for host in hosts if journals.get(host, Journal()).rotation_id != furthest.rotation_id]:
        if not furthest.has_started(TRUST):
            return _start(cluster, order, names)
        fix = "remove them with remove_node.yml, finish the rotation, and add them again"
        raise QuorumError("E2910", f"these hosts lack the keys of the current rotation: {_listed(unprepared)}", fix)
    stage = min((journals[host].next_stage for host in hosts), key=stages.STAGES.index)
    if stage == SERVE and not (order.confirmed or furthest.has_started(SERVE)):
        return Plan(PAUSE, names, [], abandoned)
    return replace(_rollout(cluster, stage, names, {host: journals[host] for host in hosts}), abandoned=abandoned)


def _rollout(cluster: Cluster, stage: str, names: Sequence[str], journals: Mapping[str, Journal]) -> Plan:
    """Interrupted hosts go first, because they may be down. Servers and the first worker go one at a time."""
    pending = [host for host, journal in journals.items() if not journal.has_finished(stage)]
    servers = {*cluster.control_planes, *cluster.etcd_hosts}
    hosts = sorted(pending, key=lambda host: not journals[host].interrupted)
    one_by_one = sum(host in servers or journals[host].interrupted for host in hosts) + 1
    restarts = {host: stages.restarts(names, stage, cluster.hosts[host].components) for host in hosts}
    started = any(journal.has_started(stage) for journal in journals.values())
    return Plan(stage, names, hosts, one_by_one=one_by_one, started=started, restarts=restarts)


def _resume_after(journals: Sequence[Journal]) -> str:
    """The last stage that an abandoned rotation can skip."""
    if marked := [journal for journal in journals if journal.abandoned]:
        return marked[0].finished
    if any(journal.has_started(DISTRUST) for journal in journals):
        problem = "the rotation can no longer be abandoned, because hosts have begun to refuse the old keys"
        raise QuorumError("E2916", problem, "run rotate.yml without kube_rotate_abandon to finish it")
    if any(journal.has_started(SWITCH) for journal in journals):
        return TRUST
    return SERVE if any(journal.has_started(TRUST) for journal in journals) else VERIFY


def _start(cluster: Cluster, order: Order, asked: Sequence[str]) -> Plan:
    _require_hosts(cluster, cluster.participants(stages.KEYS))
    if order.abandon or not asked:
        fix = f"to start one, pass -e kube_rotate={stages.ALL}, or one or more of {','.join(stages.KEYS)}"
        raise QuorumError("E2917", "no rotation is in progress", fix)
    for host, reason in cluster.unhealthy.items():
        fix = "run check.yml and repair the cluster first, or remove the node with remove_node.yml"
        raise QuorumError("E2918", f"a rotation needs a healthy cluster, but {host} {reason}", fix)
    present = _present(cluster)
    names = [name for name in stages.KEYS if name in asked or (stages.ALL in asked and name in present)]
    for name in names or [stages.CA]:
        absent = "" if name in present else _ABSENT.get(name, "no control plane has it")
        if reason := absent or _obstacle(cluster, order, name):
            raise QuorumError("E2919", f"{name} cannot be rotated: {reason}", "correct this, or rotate only other keys")
    return Plan(PREPARE, names, cluster.participants(names))


def _present(cluster: Cluster) -> set[str]:
    """The keys that `all` stands for."""
    servers = [cluster.hosts[host] for host in cluster.participants([stages.ETCD_CA]) if host in cluster.hosts]
    present = {name for server in servers for name in server.fingerprints}
    return present if any(stages.ETCD in server.components for server in servers) else present - {stages.ETCD_CA}


def _obstacle(cluster: Cluster, order: Order, name: str) -> str:
    holders = cluster.participants([name] if name in (stages.CA, stages.ETCD_CA) else [])
    reports = {host: cluster.hosts[host] for host in holders}
    signers = cluster.etcd_hosts if name == stages.ETCD_CA and cluster.etcd_hosts else cluster.control_planes
    if not any(name in reports[host].has_private for host in signers if host in reports):
        return "its private key is on no host"
    for host, report in reports.items():
        if name in report.obstacles:
            return f"on {host}, {report.obstacles[name]}"
        if report.fingerprints.get(name) != reports[holders[0]].fingerprints.get(name):
            return f"it differs between {holders[0]} and {host}"
    if order.authorities.get(name) == reports[holders[0]].fingerprints[name]:
        return "kube_certificate_authorities still has the current CA; put the new one there, or remove the entry"
    if name == stages.ETCD_CA and sum(stages.ETCD in report.components for report in reports.values()) == 2:
        return "etcd has two members, so it would lose quorum while one restarts"
    return ""


def _require_hosts(cluster: Cluster, hosts: Sequence[str]) -> None:
    """A node that misses a stage is locked out of the cluster."""
    if missing := [host for host in hosts if host not in cluster.hosts]:
        problem = f"a rotation needs all hosts, but these are unreachable or excluded by --limit: {_listed(missing)}"
        raise QuorumError("E2918", problem, "include them, or remove them with remove_node.yml and from the inventory")
    if cluster.unlisted_nodes:
        problem = f"a rotation needs all nodes, but these are not in the inventory: {_listed(cluster.unlisted_nodes)}"
        raise QuorumError("E2918", problem, "add them to the inventory, or delete them with kubectl delete node")


def describe(cluster: Cluster, order: Order, plan: Plan) -> list[str]:
    """The remaining stages, and what each of them restarts."""
    first = {PAUSE: SERVE, ABANDON: Journal("", plan.names, plan.resume_after or PREPARE).next_stage}
    roles = dict(zip(("kept", "dropped"), ("old", "new") if plan.abandoned else ("new", "old")))
    lines = [f"{'Abandon the rotation of' if plan.abandoned else 'Rotate'} {', '.join(plan.names)}"]
    if plan.stage == PREPARE:
        skipped = [name for name in _ABSENT if stages.ALL in order.names and name not in plan.names]
        lines += [f"{name} is skipped: {_ABSENT[name]}" for name in skipped]
        lines += [
            f"The new {name} is from kube_certificate_authorities" for name in plan.names if name in order.authorities
        ]
    for stage in stages.stages_of(plan.names):
        if stages.is_at_least(stage, first.get(plan.stage, plan.stage)):
            if stage == SERVE and not order.confirmed and plan.stage != SERVE:
                lines.append(f"{PAUSE}: list what depends on the {roles['dropped']} keys, and wait for a confirmation")
            hosts = plan.hosts if stage == plan.stage else cluster.participants(plan.names)
            lines += [
                f"{stage}: {stages.PURPOSES[stage].format(**roles)}",
                *_restart_lines(cluster, plan, stage, hosts),
            ]
    return lines


def _restart_lines(cluster: Cluster, plan: Plan, stage: str, hosts: Iterable[str]) -> Iterable[str]:
    by_restarts: dict[tuple[str, ...], list[str]] = {}
    for host in hosts:
        if restarts := stages.restarts(plan.names, stage, cluster.hosts[host].components):
            by_restarts.setdefault(tuple(restarts), []).append(host)
    for components, group in by_restarts.items():
        yield f"  {_listed(group)}: restart {', '.join(components)}"
        for name in {stages.API_SERVER, stages.ETCD}.intersection(components):
            if sum(name in report.components for report in cluster.hosts.values()) == 1:
                yield "  The API is unavailable during this restart: there is no other replica. Pods keep running."
                break


def _listed(hosts: Sequence[str], limit: int = 7) -> str:
    return ", ".join(hosts[:limit]) + (f" and {len(hosts) - limit} more" if len(hosts) > limit else "")
