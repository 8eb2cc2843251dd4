# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Evaluate all conditions, and group their faults by root cause."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from ...module_utils._core import log_lines
from . import api, containers, control_plane, kubespray, machines, network, nodes, settings, unknown, updates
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


@dataclass(frozen=True)
class Problem:
    """A fault of a condition. If it is a root cause, `effects` are the faults that it explains, the worst first."""

    condition: Condition
    fault: Fault
    effects: tuple[Problem, ...] = ()  # pylint: disable=undefined-variable  # annotations are lazy

    @property
    def fix(self) -> str:
        recovery = next((one.fault.fix for one in self.effects if one.condition.name == "EtcdHasQuorum"), "")
        if recovery and self.condition.name in _FIX_NEEDS_QUORUM:
            return str(recovery)  # Ansible does not serialize `Advice`
        return str(self.fault.fix or self.condition.fix)

    @property
    def sort_key(self) -> tuple[bool, int]:
        """Errors first, then by the most severe condition among the fault and its effects."""
        problems = (self, *self.effects)
        return self.fault.state != ERROR, min(ORDER.index(one.condition.name) for one in problems)


def diagnose(cluster: Cluster, accepted: Collection[str] = ()) -> list[Problem]:
    """The root causes in the cluster, the worst first. Conditions in `accepted` are skipped."""
    enabled = [condition for condition in CONDITIONS if condition.name not in accepted]
    problems = [Problem(condition, fault) for condition in enabled for fault in _faults(condition, cluster)]
    causes = {one: [other for other in problems if _explains(other, one)] for one in problems}
    roots = [replace(one, effects=_effects(one, causes)) for one in problems if not causes[one]]
    return sorted(_merge_hosts(roots), key=lambda one: one.sort_key)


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
    """Whether one fault explains the other. A warning never explains an error."""
    if cause.fault.harmless or cause.condition.name not in effect.condition.causes:
        return False
    if (cause.fault.state, effect.fault.state) == (WARNING, ERROR):
        return False
    candidate_hosts = (*effect.fault.hosts, *effect.fault.suspects)
    return cause.fault.cluster_wide or not set(candidate_hosts).isdisjoint(cause.fault.hosts)


def _effects(root: Problem, causes: dict[Problem, list[Problem]]) -> tuple[Problem, ...]:
    """All direct and indirect effects of a fault."""
    reached = [root]
    for one in reached:
        reached += [effect for effect, direct in causes.items() if one in direct and effect not in reached]
    return tuple(sorted(_merge_hosts(reached[1:]), key=lambda one: one.sort_key))


def _merge_hosts(problems: Sequence[Problem]) -> list[Problem]:
    """Merge identical faults on several hosts into one."""
    merged: dict[tuple[str, str, str], Problem] = {}
    for one in problems:
        key = (one.condition.name, one.fault.state, one.fault.message)
        first = merged.get(key)
        if first is None:
            merged[key] = one
            continue
        fault = replace(first.fault, hosts=tuple(dict.fromkeys((*first.fault.hosts, *one.fault.hosts))))
        effects = _merge_hosts([*first.effects, *(effect for effect in one.effects if effect not in first.effects)])
        merged[key] = replace(first, fault=fault, effects=tuple(sorted(effects, key=lambda one: one.sort_key)))
    return list(merged.values())
