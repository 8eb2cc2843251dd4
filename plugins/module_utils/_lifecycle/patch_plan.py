# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans patch.yml: which hosts have work left, in which order, and how the plan is displayed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from .._api import nodes
from .._api.schema import Node
from .._core.advice import Run, advise
from .._core.errors import QuorumError
from .._drain.eviction import MAINTENANCE, RUN, Blocker, Cordon
from .._host_setup.patching import Pending
from .._kubeadm.host_state import CONTROL_PLANE, WORKER

SERVER_ROLES = ("load_balancer", "etcd", CONTROL_PLANE)
UPDATE_SECONDS, REBOOT_SECONDS = 60, 120  # for the estimate


class Host(NamedTuple):
    """A host of the run. `node` is empty unless it is a node."""

    name: str
    node: str
    roles: Sequence[str]
    pending: Pending

    @property
    def reboots(self) -> bool:
        return bool(self.pending["reboot"]) and not self.pending["no_reboot"]

    @property
    def tier(self) -> int:
        """Its place in the order. A host with several roles goes with the last of them, and workers come last."""
        return max((SERVER_ROLES.index(role) for role in self.roles if role != WORKER), default=len(SERVER_ROLES))


class Step(NamedTuple):
    """A host that has work left. It is `resumed` if an interrupted run left it out of service."""

    host: Host
    resumed: bool
    drain: bool

    @property
    def in_batch(self) -> bool:
        return self.host.tier == len(SERVER_ROLES) and not self.resumed


def steps(hosts: Sequence[Host], node_objects: Sequence[Node]) -> list[Step]:
    """The steps in order: resumed hosts, then by tier, then as given. Raises QuorumError if it is unsafe to start."""
    cordons = {node["metadata"]["name"]: Cordon.of(node) for node in node_objects}
    ready = {node["metadata"]["name"] for node in node_objects if nodes.is_ready(node)}
    interrupted = {name for name, cordon in cordons.items() if cordon.purpose == RUN}
    # Taints are ignored: a reboot stops all pods, so their budgets matter even if the pods fit nowhere else.
    available = {name for name in ready if not cordons[name].unschedulable} | interrupted
    every = [
        Step(host, host.pending["unfinished"] or host.node in interrupted, bool(host.node and available - {host.node}))
        for host in hosts
    ]
    planned = [step for step in every if step.resumed or step.host.pending["updates"] or step.host.reboots]
    unready = [step.host.name for step in every if step.host.node and step.host.node not in ready and not step.resumed]
    if unready:
        fix = f"run check.yml to find the cause, or continue without them: --limit '!{',!'.join(unready)}'"
        raise QuorumError("E2800", f"no host was patched, because these nodes are NotReady: {', '.join(unready)}", fix)
    _refuse_second_control_plane(planned, node_objects)
    return sorted(planned, key=lambda step: (not step.resumed, step.host.tier))


def _refuse_second_control_plane(planned: Sequence[Step], node_objects: Sequence[Node]) -> None:
    """A control plane in maintenance may be powered off at any moment."""
    patched = {step.host.node for step in planned if CONTROL_PLANE in step.host.roles}
    for node in node_objects:
        name, roles = node["metadata"]["name"], nodes.summary(node)["roles"]
        if Cordon.of(node).purpose == MAINTENANCE and nodes.CONTROL_PLANE_ROLE in roles and patched - {name}:
            problem = f"no host was patched, because {name} is in maintenance, and only one control plane may be down"
            raise QuorumError(
                "E2801", problem, advise(Run("maintenance", {"kube_maintenance_hosts": "HOST"}, tags="end"))
            )


def lines(hosts: Sequence[Host], planned: Sequence[Step], blockers: Mapping[str, Sequence[Blocker]]) -> list[str]:
    """Format the plan. `blockers` are the evictions that budgets block now, by host."""
    described = {step.host.name: list(_describe(step, blockers.get(step.host.name, ()))) for step in planned}
    for host in hosts:
        described.setdefault(host.name, [_reboot(host) if host.pending["reboot"] else "up to date"])
    width = max(map(len, described), default=0)
    return [f"{name:<{width}}  {text}" for name, texts in described.items() for text in texts]


def _describe(step: Step, blockers: Sequence[Blocker]) -> Iterator[str]:
    if step.resumed:
        yield "resume an interrupted run"
    if step.host.node and not step.drain:
        yield "no drain: no other node is available"
    yield from (f"drain is currently blocked by {blocker}" for blocker in blockers)
    yield from (f"update {update}" for update in step.host.pending["updates"])
    yield _reboot(step.host)


def _reboot(host: Host) -> str:
    reason, no_reboot = host.pending["reboot"], host.pending["no_reboot"]
    if no_reboot:
        return f"needs a reboot ({reason}), but {no_reboot}" if reason else f"no reboot: {no_reboot}"
    if reason:
        return f"reboot: {reason}"
    return "no reboot, unless an updated package requests one" if host.pending["updates"] else "no reboot"
