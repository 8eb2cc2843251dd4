# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Evaluate all conditions, and group their faults by root cause."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from ...module_utils._core import log_lines
from . import (
    api,
    containers,
    control_plane,
    dependents,
    kubespray,
    machines,
    network,
    nodes,
    settings,
    unknown,
    updates,
)
from .model import ERROR, WARNING, Cluster, Condition, Fault

_MODULES = (control_plane, api, machines, containers, network, nodes, settings, unknown, updates, kubespray)
_ALL = [one for module in _MODULES for one in module.CONDITIONS]
#: The names of all conditions, in order of decreasing severity.
ORDER = (
    "ServiceAnswers",
    "EtcdHasQuorum",
    "ApiAnswers",  # at least one API server is ready
    "AddressIsHeld",  # exactly one load balancer holds the virtual IP
    "EndpointAnswers",  # all nodes can reach the API endpoint
    "WebhooksAnswer",  # admission webhooks are reachable
    "ControllersWork",  # the scheduler and the controller manager have a leader
    "KubeadmObjectsExist",
    "DnsHasNoLoop",
    "DnsAnswers",
    "PodRoutesExist",
    "PodsReachOthers",  # pods can reach the cluster DNS and other nodes
    "PodNetworkConnects",
    "HostsAnswer",  # all hosts are reachable
    "DisksHaveRoom",  # no file system is full or read-only
    "DisksMounted",
    "KernelForwards",  # IP forwarding is enabled
    "ConnectionsHaveRoom",  # the conntrack table is not full
    "ClocksAgree",
    "CertificatesAreValid",
    "ManifestsAreRead",  # the kubelet can parse all static pod manifests
    "EtcdDataIsIntact",
    "EtcdRuns",
    "EtcdMembersConnect",
    "EtcdMembersWork",
    "ContainerdRuns",
    "KubeletRuns",
    "HaproxyRuns",
    "KeepalivedRuns",
    "ComponentsRun",
    "ApiServersAreReady",
    "HostsAreNodes",  # kubeadm has fully set up every node
    "NodesAreReady",
    "SystemPodsRun",
    "ProbesSucceed",
    "MemoryIsLeft",  # enough memory is available
    "SwapIsOff",
    "ContainersCanSignal",
    "NameServersAnswer",
    "KubeletsAnswer",  # the API servers can reach the kubelets
    "ApisAreServed",
    "BalancersServeAll",  # the load balancers route to every ready API server
    "EtcdIsSaved",  # a recent backup or snapshot exists
    "EtcdWritesFast",
    "PoliciesHold",  # NetworkPolicies are enforced
    "AdoptionFinished",
    "EndpointIsRedundant",
    "RotationFinished",
    "NoRebootPending",
    "ContainerdIsCurrent",
    "VersionsAgree",
    "InventoryAgrees",
    "CniIsManaged",
    "ApisStay",  # the target version removes no API that is in use
    "NamespacesEnd",  # no namespace is stuck in Terminating
    "NodesTakePods",  # no node is cordoned
    "PodsStart",
    "ApplicationsRun",
)
CONDITIONS = tuple(sorted(_ALL, key=lambda condition: ORDER.index(condition.name)))
#: Their usual fixes, remove_node.yml and cluster.yml, do not work without quorum.
_FIX_NEEDS_QUORUM = ("HostsAnswer", "HostsAreNodes", "EtcdDataIsIntact", "EtcdRuns")
_REBUILD_PLACEHOLDER = "kube_rebuild_hosts=HOST"
#: The detail of their faults is a component's own error, which is shown whatever explains it.
_COMPONENTS = {*dependents.SERVICES, "EtcdRuns", "EtcdMembersWork", "ManifestsAreRead", "ComponentsRun"}
_COMPONENTS |= {"ApiServersAreReady", "ApplicationsRun"}


@dataclass(frozen=True)
class Problem:
    """A fault of a condition. If it is a root cause, `effects` are the faults that it explains, the worst first."""

    condition: Condition
    fault: Fault
    effects: tuple[Problem, ...] = ()  # pylint: disable=undefined-variable  # annotations are lazy
    errors: tuple[Fault, ...] = ()  # the faults with a component's own error, also of the effects, not merged

    @property
    def fix(self) -> str:
        recovery = next((one.fault.fix for one in self.effects if one.condition.name == "EtcdHasQuorum"), "")
        if recovery and self.condition.name in _FIX_NEEDS_QUORUM:
            return str(recovery)  # Ansible does not serialize `Advice`
        return str(self.fault.fix or self.condition.fix)

    @property
    def sort_key(self) -> tuple[bool, bool, int]:
        """Errors first, harmless ones last, then by the most severe condition among the fault and its effects."""
        problems = (self, *self.effects)
        return self.fault.state != ERROR, self.fault.harmless, min(ORDER.index(one.condition.name) for one in problems)


def diagnose(cluster: Cluster, accepted: Collection[str] = ()) -> list[Problem]:
    """The root causes in the cluster, the worst first. Conditions in `accepted` are skipped."""
    enabled = [condition for condition in CONDITIONS if condition.name not in accepted]
    problems = [
        Problem(condition, fault, errors=(fault,) if condition.name in _COMPONENTS and fault.detail else ())
        for condition in enabled
        for fault in _faults(condition, cluster)
    ]
    causes = {one: [other for other in problems if _explains(other, one)] for one in problems}
    roots = [_with_effects(one, causes) for one in problems if not causes[one]]
    return sorted(map(_with_hosts_to_rebuild, _merge_hosts(roots)), key=lambda one: one.sort_key)


def _with_hosts_to_rebuild(problem: Problem) -> Problem:
    """Name all hosts in one command, because quorum may need several of them."""
    fault, fix = problem.fault, problem.fault.fix or problem.condition.fix
    if not fault.hosts or _REBUILD_PLACEHOLDER not in fix:
        return problem
    named = fix.replace(_REBUILD_PLACEHOLDER, f"kube_rebuild_hosts={','.join(fault.hosts)}")
    return replace(problem, fault=replace(fault, fix=named))


def _faults(condition: Condition, cluster: Cluster) -> Iterator[Fault]:
    """The faults of a condition. An exception must not hide the results of the other conditions."""
    try:
        for one in (control_plane.with_rejoin(cluster, condition, fault) for fault in condition.faults(cluster)):
            yield replace(
                one,
                message=log_lines.printable(one.message),
                detail=log_lines.printable(one.detail),
                fix=kubespray.fix(cluster, condition, one),
            )
    except Exception as error:
        reason = log_lines.sanitized(f"{type(error).__name__}: {error}")
        yield Fault(f"could not be evaluated: {reason}", state=WARNING, fix="report this as a bug in the collection")


def _explains(cause: Problem, effect: Problem) -> bool:
    """Whether the effect depends on what the cause has broken. A warning never explains an error."""
    if cause.fault.harmless or effect.fault.harmless or cause.condition.name not in effect.condition.causes:
        return False
    if cause.fault.state == WARNING and (effect.fault.state == ERROR or not cause.fault.can_cause):
        return False
    if cause.fault.can_cause and not cause.fault.can_cause(effect.condition.name, effect.fault):
        return False
    candidate_hosts = (*effect.fault.hosts, *effect.fault.suspects)
    return cause.fault.cluster_wide or not set(candidate_hosts).isdisjoint(cause.fault.hosts)


def _with_effects(root: Problem, causes: dict[Problem, list[Problem]]) -> Problem:
    """The root cause with all its direct and indirect effects."""
    reached = [root]
    for one in reached:
        reached += [effect for effect, direct in causes.items() if one in direct and effect not in reached]
    effects = sorted(_merge_hosts(reached[1:]), key=lambda one: one.sort_key)
    return replace(
        root, effects=tuple(effects), errors=tuple(fault for one in (root, *effects) for fault in one.errors)
    )


def _merge_hosts(problems: Sequence[Problem]) -> list[Problem]:
    """Merge identical faults on several hosts into one."""
    merged: dict[tuple[str, ...], Problem] = {}
    for one in problems:
        key = (one.condition.name, one.fault.state, one.fault.message, one.fault.fix)
        first = merged.get(key)
        if first is None:
            merged[key] = one
            continue
        fault = replace(first.fault, hosts=tuple(dict.fromkeys((*first.fault.hosts, *one.fault.hosts))))
        effects = _merge_hosts([*first.effects, *(effect for effect in one.effects if effect not in first.effects)])
        effects.sort(key=lambda one: one.sort_key)
        merged[key] = replace(first, fault=fault, effects=tuple(effects), errors=(*first.errors, *one.errors))
    return list(merged.values())
