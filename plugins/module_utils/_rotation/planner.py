# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide the next stage of a rotation, and its hosts, from what the hosts report. No I/O."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from .._core.advice import Advice, HostAction, Route, Run, advise
from .._core.errors import QuorumError
from . import stages
from .host import Inspection
from .stages import ABANDON, CLEANUP, DISTRUST, PREPARE, SERVE, SWITCH, TRUST, VERIFY, Journal
from .stale import Journals

JWKS, PAUSE = PAUSES = ("jwks", "pause")  # before `switch`, and before `serve`
THIRD_MEMBER = "a host for a third etcd member"  # stands for a host name in advice
_REPAIR = Run("cluster")
_FINISH = Route(Run("rotate"), when="to finish it")
_ABANDON = Route(Run("rotate", {"kube_rotate_abandon": "true"}), when="to return to the old keys")
_TWO_MEMBERS = "etcd has two members, so it would lose quorum while one restarts"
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
    jwks_pause: str = "auto"
    repository: str = ""  # to which backups are uploaded


@dataclass(frozen=True)
class Cluster:
    """The inventory's hosts by role, the `hosts` that responded, and the state of the Node objects."""

    control_planes: Sequence[str]
    etcd_hosts: Sequence[str]
    workers: Sequence[str]
    hosts: Mapping[str, Inspection]
    unlisted_nodes: Sequence[str] = ()
    unhealthy: Mapping[str, str] = field(default_factory=dict)  # the reason, by host
    broken: Sequence[str] = ()  # hosts that have partly joined, or are blank but still have a Node or an etcd member
    down_members: Sequence[str] = ()  # of managed etcd: the host, or the member's name if it is not in the inventory
    blank_balancers: Sequence[str] = ()  # this and the next are empty while a load balancer serves the endpoint
    lost_balancers: Sequence[str] = ()

    def participants(self, names: Sequence[str]) -> list[str]:
        """The hosts that use these keys, in rollout order. Hosts that are not in the cluster are omitted."""
        hosts = stages.participants(names, self.etcd_hosts, self.control_planes, self.workers)
        return [host for host in hosts if host not in self.hosts or self.hosts[host].components]

    def first_control_plane(self, hosts: Iterable[str]) -> str:
        return next((host for host in hosts if host in self.control_planes), "")

    @property
    def external_issuer(self) -> str:
        return max((report.external_issuer for report in self.hosts.values()), default="")


@dataclass(frozen=True)
class Plan:
    """The next stage of a rotation."""

    stage: str  # a step of kube_rotation, or a pause: "jwks" or "pause"
    names: Sequence[str]  # the keys that are rotated
    hosts: Sequence[str]  # those that have not finished the stage, in rollout order
    abandoned: bool = False  # the cluster returns to the old keys
    resume_after: str = ""  # the last stage that an abandoned rotation skips
    one_by_one: int = 0  # how many of the hosts go one at a time; the others go in batches
    started: bool = False  # a host has started the stage
    restarts: Mapping[str, Sequence[str]] = field(default_factory=dict)  # the components that restart, by host
    scanner: str = ""  # the control plane that checks the Secrets in etcd


def next_step(cluster: Cluster, order: Order) -> Plan:
    """Raises QuorumError if the rotation cannot start or continue safely."""
    journals = {host: report.journal for host, report in cluster.hosts.items() if report.journal}
    if not journals:
        return _start(cluster, order, order.names)
    _refuse_stale_hosts(cluster)
    names = next(iter(journals.values())).names
    hosts = cluster.participants(names)
    _require_hosts(cluster, names)
    abandoned = any(journal.abandoned for journal in journals.values())
    asked = _present(cluster).union(names) if stages.ALL in order.names else set(order.names)
    if asked and (asked != set(names) or (abandoned and not order.abandon)):
        is_final = abandoned or any(journal.has_started(DISTRUST) for journal in journals.values())
        fix = advise(_FINISH) if is_final else advise(_FINISH, _ABANDON)
        raise QuorumError("E2915", stages.status(journals.values()), fix)
    unmarked = [host for host, journal in journals.items() if not journal.abandoned]
    if unmarked and (order.abandon or abandoned):
        return Plan(ABANDON, names, unmarked, True, _resume_after(list(journals.values())))
    if all(journal.has_finished(VERIFY) for journal in journals.values()):
        return Plan(CLEANUP, names, hosts, abandoned)
    furthest = max(journals.values(), key=lambda journal: (stages.STAGES.index(journal.finished), journal.interrupted))
    if any(journals.get(host, Journal()).rotation_id != furthest.rotation_id for host in hosts):
        return _start(cluster, order, names)  # the stage `prepare` was interrupted, or a host has joined since
    stage = min((journals[host].next_stage for host in hosts), key=stages.STAGES.index)
    if stage == SERVE and not (order.confirmed or furthest.has_started(SERVE)):
        return Plan(PAUSE, names, [], abandoned)
    plan = replace(_rollout(cluster, stage, names, {host: journals[host] for host in hosts}), abandoned=abandoned)
    if stage == SWITCH and _needs_jwks(cluster, order, plan) and not order.confirmed:
        return Plan(JWKS, names, [])
    return plan


def _needs_jwks(cluster: Cluster, order: Order, plan: Plan) -> bool:
    """Whether verifiers outside the cluster may lack a service account key that is yet to sign its first token."""
    is_ahead = plan.stage in (PREPARE, TRUST, JWKS) or (plan.stage == SWITCH and not plan.started)
    has_copies = order.jwks_pause == "always" or (order.jwks_pause == "auto" and bool(cluster.external_issuer))
    return stages.SERVICE_ACCOUNT in plan.names and is_ahead and has_copies and not plan.abandoned


def _rollout(cluster: Cluster, stage: str, names: Sequence[str], journals: Mapping[str, Journal]) -> Plan:
    """Interrupted hosts go first, because they may be down. Servers and the first worker go one at a time."""
    pending = [host for host, journal in journals.items() if not journal.has_finished(stage)]
    servers = {*cluster.control_planes, *cluster.etcd_hosts}
    hosts = sorted(pending, key=lambda host: not journals[host].interrupted)
    one_by_one = sum(host in servers or journals[host].interrupted for host in hosts) + 1
    restarts = {host: stages.restarts(names, stage, cluster.hosts[host].components) for host in hosts}
    if _has_two_members(cluster) and any(stages.ETCD in components for components in restarts.values()):
        raise QuorumError("E2918", f"the stage '{stage}' cannot start: {_TWO_MEMBERS}", _add_member(cluster))
    started = any(journal.has_started(stage) for journal in journals.values())
    scanner = cluster.first_control_plane(hosts)
    return Plan(stage, names, hosts, one_by_one=one_by_one, started=started, restarts=restarts, scanner=scanner)


def _resume_after(journals: Sequence[Journal]) -> str:
    """The last stage that an abandoned rotation can skip."""
    if marked := [journal for journal in journals if journal.abandoned]:
        return marked[0].finished
    if any(journal.has_started(DISTRUST) for journal in journals):
        problem = "the rotation can no longer be abandoned, because hosts have begun to refuse the old keys"
        raise QuorumError("E2916", problem, advise(_FINISH))
    if any(journal.has_started(SWITCH) for journal in journals):
        return TRUST
    return SERVE if any(journal.has_started(TRUST) for journal in journals) else VERIFY


def _start(cluster: Cluster, order: Order, asked: Sequence[str]) -> Plan:
    _require_hosts(cluster, stages.KEYS)
    if order.abandon or not asked:
        fix = advise(Route(Run("rotate", {"kube_rotate": stages.ALL}), when=f"to rotate {', '.join(stages.KEYS)}"))
        raise QuorumError("E2917", "no rotation is in progress", fix)
    for host, reason in cluster.unhealthy.items():
        fix = advise(Route(Run("check"), when="to find the cause"), _REPAIR, _replace([host]))
        raise QuorumError("E2918", f"a rotation needs a healthy cluster, but {host} {reason}", fix)
    present = _present(cluster)
    names = [name for name in stages.KEYS if name in asked or (stages.ALL in asked and name in present)]
    for name in names or [stages.CA]:
        absent = "" if name in present else _ABSENT.get(name, "no control plane has it")
        if reason := absent or _obstacle(cluster, order, name):
            raise QuorumError("E2919", f"{name} cannot be rotated: {reason}", _do_without(cluster, names, name))
    if stages.ETCD_CA in names and _has_two_members(cluster):
        raise QuorumError("E2919", f"{stages.ETCD_CA} cannot be rotated: {_TWO_MEMBERS}", _add_member(cluster))
    hosts = cluster.participants(names)
    if not (scanner := cluster.first_control_plane(hosts)):  # external etcd alone would lock its clients out
        problem = "a rotation needs a healthy cluster, but no control plane of the inventory is set up"
        raise QuorumError("E2918", problem, advise(_REPAIR))
    return Plan(PREPARE, names, hosts, scanner=scanner)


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
    return ""


def _do_without(cluster: Cluster, names: Sequence[str], name: str) -> Advice:
    """The alternatives if one of these keys cannot be rotated."""
    retry = Route(Run("rotate", {"kube_rotate": ",".join(names) or name}), when="once this is corrected")
    if any(report.journal for report in cluster.hosts.values()):
        return advise(retry, _ABANDON)
    if others := ",".join(other for other in names if other != name):
        return advise(retry, Route(Run("rotate", {"kube_rotate": others}), when="to skip this key"))
    return advise(retry)


def _has_two_members(cluster: Cluster) -> bool:
    return sum(stages.ETCD in report.components for report in cluster.hosts.values()) == 2


def _add_member(cluster: Cluster) -> Advice:
    is_listed = len(cluster.etcd_hosts or cluster.control_planes) > 2
    return advise(_REPAIR if is_listed else Route(HostAction.ADD_TO_INVENTORY.of(THIRD_MEMBER), _REPAIR))


def _replace(hosts: Sequence[str]) -> Route:
    return Route(HostAction.REPLACE.of(*hosts), _REPAIR)


def _refuse_stale_hosts(cluster: Cluster) -> None:
    journals = Journals(
        cluster.etcd_hosts,
        cluster.control_planes,
        cluster.workers,
        by_host={host: report.journal for host, report in cluster.hosts.items()},
        unjoined={*cluster.broken, *(host for host, report in cluster.hosts.items() if not report.components)},
        unhealthy=cluster.unhealthy,
    )
    if stale := journals.stale():
        problems = [f"{host} {problem}" for host, problem in stale.items()]
        raise QuorumError("E2910", _listed(problems), journals.advice(stale))


def _require_hosts(cluster: Cluster, names: Sequence[str]) -> None:
    """A host that misses a stage is locked out of the cluster. Stages also wait for the endpoint and for etcd."""
    users = stages.participants(names, cluster.etcd_hosts, cluster.control_planes, cluster.workers)
    needed = dict.fromkeys([*users, *(host for host in cluster.etcd_hosts if host in cluster.down_members)])
    if missing := [*(host for host in needed if host not in cluster.hosts), *cluster.lost_balancers]:
        problem = f"a rotation needs all hosts, but these are unreachable or excluded by --limit: {_listed(missing)}"
        raise QuorumError("E2918", problem, advise(HostAction.START.of(*missing), _replace(missing)))
    unlisted = [*cluster.unlisted_nodes, *(name for name in cluster.down_members if name not in needed)]
    if unlisted := list(dict.fromkeys(unlisted)):
        problem = f"a rotation needs all nodes and etcd members, but the inventory lacks {_listed(unlisted)}"
        raise QuorumError("E2918", problem, advise(HostAction.ADD_TO_INVENTORY.of(*unlisted)))
    joining = [host for host, one in cluster.hosts.items() if one.journal and one.journal.joining]
    if unfinished := [*cluster.blank_balancers, *(host for host in needed if host in (*cluster.broken, *joining))]:
        problem = f"a rotation needs all hosts, but these are not fully set up: {_listed(unfinished)}"
        raise QuorumError("E2918", problem, advise(_REPAIR))


def describe(cluster: Cluster, order: Order, plan: Plan) -> list[str]:
    """The remaining stages, and what each of them restarts."""
    first = {JWKS: SWITCH, PAUSE: SERVE, ABANDON: Journal("", plan.names, plan.resume_after or PREPARE).next_stage}
    roles = dict(zip(("kept", "dropped"), ("old", "new") if plan.abandoned else ("new", "old")))
    lines = [f"{'Abandon the rotation of' if plan.abandoned else 'Rotate'} {', '.join(plan.names)}"]
    if plan.stage == PREPARE:
        skipped = [name for name in _ABSENT if stages.ALL in order.names and name not in plan.names]
        lines += [f"{name} is skipped: {_ABSENT[name]}" for name in skipped]
        lines += [
            f"The new {name} is from kube_certificate_authorities" for name in plan.names if name in order.authorities
        ]
    if order.repository and not plan.abandoned:
        repository = re.sub(r"//.*@", "//", order.repository)
        lines += [
            f"Backups with the new keys are uploaded to {repository}",
            "  After a leak, first replace this repository, its password and its credentials: see docs/rotation.md",
        ]
    for stage in stages.stages_of(plan.names):
        if stages.is_at_least(stage, first.get(plan.stage, plan.stage)):
            if stage == SWITCH and _needs_jwks(cluster, order, plan) and not order.confirmed:
                place = cluster.external_issuer or "external verifiers"
                lines.append(f"{PAUSE}: wait until you have published the new service account key to {place}")
            if stage == SERVE and not order.confirmed and plan.stage != SERVE:
                lines.append(f"{PAUSE}: list what depends on the {roles['dropped']} keys, and wait for a confirmation")
            hosts = plan.hosts if stage == plan.stage else cluster.participants(plan.names)
            lines += [
                f"{stage}: {stages.PURPOSES[stage].format(**roles)}",
                *_restart_lines(cluster, plan, stage, hosts),
            ]
    return lines


def warnings(cluster: Cluster, order: Order, plan: Plan) -> list[str]:
    if not (order.confirmed and _needs_jwks(cluster, order, plan)):
        return []
    return [
        "W2922 kube_confirm_rotate skips the pause for publishing the new service account key, so verifiers with a "
        "copy of the old one will reject new tokens. Fix: update their copy from kubectl get --raw /openid/v1/jwks"
    ]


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
