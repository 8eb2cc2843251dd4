# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds which conditions are broken, and what breaks them: causes come first, and name what follows from them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from ..core import last_words
from . import api, apparmor, cni, containers, control_plane, machines, network, nodes, settings, unknown
from .model import ERROR, WARNING, Cluster, Condition, Fault

_SUBJECTS = (control_plane, api, machines, apparmor, containers, network, cni, nodes, settings, unknown)
_ALL = [one for subject in _SUBJECTS for one in subject.CONDITIONS]
#: From the worst for the cluster to what can wait.
ORDER = (
    "ServiceAnswers",
    "EtcdHasQuorum",
    "ApiAnswers",
    "AddressIsHeld",
    "EndpointAnswers",
    "WebhooksAnswer",
    "ControllersWork",
    "KubeadmObjectsExist",
    "DnsHasNoLoop",
    "DnsAnswers",
    "PodRoutesExist",
    "PodsReachOthers",
    "PodNetworkConnects",
    "HostsAnswer",
    "DisksHaveRoom",
    "DisksMounted",
    "KernelForwards",
    "ConnectionsHaveRoom",
    "ClocksAgree",
    "CertificatesAreValid",
    "ManifestsAreRead",
    "EtcdRuns",
    "EtcdMembersConnect",
    "EtcdMembersWork",
    "ContainerdRuns",
    "KubeletRuns",
    "HaproxyRuns",
    "KeepalivedRuns",
    "ComponentsRun",
    "ApiServersAreReady",
    "HostsAreNodes",
    "NodesAreReady",
    "SystemPodsRun",
    "ProbesSucceed",
    "MemoryIsLeft",
    "SwapIsOff",
    "ContainersCanSignal",
    "NameServersAnswer",
    "KubeletsAnswer",
    "ApisAreServed",
    "BalancersServeAll",
    "EtcdIsSaved",
    "EtcdWritesFast",
    "PoliciesHold",
    "VersionsAgree",
    "InventoryAgrees",
    "CniIsManaged",
    "ApisStay",
    "NamespacesEnd",
    "NodesTakePods",
    "PodsStart",
    "ApplicationsRun",
)
CONDITIONS = tuple(sorted(_ALL, key=lambda condition: ORDER.index(condition.name)))


@dataclass(frozen=True)
class Trouble:
    """A fault that no other fault explains, and what follows from it, the worst first."""

    condition: Condition
    fault: Fault
    effects: tuple[Trouble, ...] = ()

    @property
    def weight(self) -> tuple[bool, int]:
        """For sorting: errors first, then by what is the worst for the cluster, be it the effect."""
        found = (self, *self.effects)
        return self.fault.state != ERROR, min(ORDER.index(one.condition.name) for one in found)


def look(cluster: Cluster, accepted: Collection[str] = ()) -> list[Trouble]:
    """What is wrong with the cluster, the worst first. Conditions that are accepted by name explain nothing."""
    asked = [condition for condition in CONDITIONS if condition.name not in accepted]
    found = [Trouble(condition, fault) for condition in asked for fault in _faults(condition, cluster)]
    causes = {one: [other for other in found if _breaks(other, one)] for one in found}
    roots = [replace(one, effects=_effects(one, causes)) for one in found if not causes[one]]
    return sorted(_together(roots), key=lambda one: one.weight)


def _faults(condition: Condition, cluster: Cluster) -> Iterator[Fault]:
    """The faults of a condition. Facts that nobody foresaw must not hide what the other conditions find."""
    try:
        for one in condition.faults(cluster):
            yield replace(one, seen=last_words.visible(one.seen), detail=last_words.visible(one.detail))
    except Exception as error:
        wrong = last_words.plain(f"{type(error).__name__}: {error}")
        yield Fault(f"could not be judged: {wrong}", state=WARNING, fix="report this defect of the collection")


def _breaks(cause: Trouble, effect: Trouble) -> bool:
    """Whether one fault explains the other. A warning explains no error."""
    if cause.fault.harmless or cause.condition.name not in effect.condition.causes:
        return False
    if (cause.fault.state, effect.fault.state) == (WARNING, ERROR):
        return False
    suspects = (*effect.fault.hosts, *effect.fault.suspects)
    return cause.fault.everywhere or not set(suspects).isdisjoint(cause.fault.hosts)


def _effects(root: Trouble, causes: dict[Trouble, list[Trouble]]) -> tuple[Trouble, ...]:
    """Everything that follows from a fault, also at second hand."""
    reached = [root]
    for one in reached:
        reached += [effect for effect, breaking in causes.items() if one in breaking and effect not in reached]
    return tuple(sorted(_together(reached[1:]), key=lambda one: one.weight))


def _together(troubles: Sequence[Trouble]) -> list[Trouble]:
    """The same fault on several hosts as one."""
    merged: dict[tuple[str, str, str], Trouble] = {}
    for one in troubles:
        key = (one.condition.name, one.fault.state, one.fault.seen)
        first = merged.get(key)
        if first is None:
            merged[key] = one
            continue
        fault = replace(first.fault, hosts=tuple(dict.fromkeys((*first.fault.hosts, *one.fault.hosts))))
        effects = _together([*first.effects, *(effect for effect in one.effects if effect not in first.effects)])
        merged[key] = replace(first, fault=fault, effects=tuple(sorted(effects, key=lambda one: one.weight)))
    return list(merged.values())
