# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Verifies that TCP and UDP pass between this control plane and the pod CIDRs of the nodes.

The CNI plugins give each node's tunnel an address of the pod CIDR, which responds without a pod. But a host firewall
may drop packets to it. So a node that does not respond there gets a probe pod, which decides.
"""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from .._api import apply
from .._api.kubectl import Kubectl
from .._api.schema import Node, Pod
from .._core.errors import QuorumError
from .._core.module import warn
from .._core.runner import Runner
from .._core.threads import parallel
from .._core.waiter import wait_until
from .._network import overlay
from .canary import PROBE_LABEL, PROBE_NAMESPACE, PROBE_POD, probe_pod

MAX_PODS = 10
MAX_SOCKETS = 200
POD_SECONDS = 60.0
_NO_ADDRESS = "the probe pod has no IP address"
_SKIP = "skip this test with -e handover_verify_traffic=false"


@dataclass(frozen=True)
class PodTraffic:
    kubectl: Kubectl
    runner: Runner
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def verify(self, nodes: Sequence[Node], daemon_set: str, changed: Collection[str]) -> None:
        """Raise QuorumError if traffic is lost. Of nodes without a known tunnel address, only `changed` are tested."""
        self._delete_pods()  # left by an interrupted run
        addresses = self._tunnel_addresses(nodes, daemon_set)
        losses = self._losses(addresses)
        suspects = [name for name in addresses if name in losses or (name in changed and not addresses[name])]
        suspects = sorted(suspects, key=lambda name: (name not in losses, name not in changed))[:MAX_PODS]
        if not suspects:
            return
        try:
            losses = self._pod_losses(suspects)
        except QuorumError as error:
            if not losses:
                warn(f"The pod network of {', '.join(suspects)} was not verified: {error.problem}")
                return
            losses = self._lasting(losses, lambda: addresses)
            losses = {name: f"{loss}, and no probe pod could start: {error.problem}" for name, loss in losses.items()}
        if losses:
            names: dict[str, list[str]] = {}
            for name in list(losses)[:MAX_PODS]:
                names.setdefault(losses[name], []).append(name)
            details = "; ".join(f"to {', '.join(group)}, {loss}" for loss, group in names.items())
            raise QuorumError("E2769", f"pod traffic from this node is lost: {details}", f"{overlay.FIX}; or {_SKIP}")

    def _tunnel_addresses(self, nodes: Sequence[Node], daemon_set: str) -> dict[str, list[str]]:
        cilium: dict[str, list[str]] = {}
        with contextlib.suppress(QuorumError):
            for one in self.kubectl.each("/apis/cilium.io/v2/ciliumnodes") if "cilium" in daemon_set else ():
                listed = one["spec"].get("addresses") or ()
                cilium[one["metadata"]["name"]] = [ip["ip"] for ip in listed if ip["type"] == "CiliumInternalIP"]

        def of(node: Node) -> list[str]:
            if "flannel" in daemon_set:
                return [cidr.partition("/")[0] for cidr in node["spec"].get("podCIDRs") or ()]
            annotations = node["metadata"].get("annotations") or {}
            calico = [ip for key, ip in annotations.items() if key.endswith("TunnelAddr") and "calico" in daemon_set]
            return cilium.get(node["metadata"]["name"], calico)

        return {node["metadata"]["name"]: of(node) for node in nodes}

    def _losses(self, addresses: Mapping[str, Sequence[str]]) -> dict[str, str]:
        """What is lost on the way to each node that has a loss."""

        def first_loss(ips: Sequence[str]) -> str:
            for ip in ips:
                if protocol := overlay.lost_protocol(ip):
                    lost = f"{protocol} over IPv6" if ":" in ip else protocol
                    return f"ping passes, but {lost} does not" if overlay.pings(self.runner, ip) else f"{lost} fails"
            return ""

        jobs = {name: partial(first_loss, ips) for name, ips in addresses.items()}
        results, failed, _timed_out = parallel(jobs, POD_SECONDS, MAX_SOCKETS / max(len(jobs), MAX_SOCKETS))
        return {name: loss for name in jobs if (loss := failed.get(name) or results[name])}

    def _lasting(self, losses: dict[str, str], addresses: Callable[[], Mapping[str, Sequence[str]]]) -> dict[str, str]:
        """Retry, because NetworkPolicies hold back a new pod's packets, and peers learn late of a new tunnel."""

        def probe() -> list[str]:
            pending = {name: ips for name, ips in addresses().items() if ips and name in losses}
            lost = self._losses(pending)
            losses.update(lost)
            for name in pending.keys() - lost.keys():
                del losses[name]
            return [f"{name}: {loss}" for name, loss in losses.items()]

        with contextlib.suppress(QuorumError):
            wait_until(probe, list, POD_SECONDS, "E2769", "", 0.5, self.clock, self.sleep)
        return losses

    def _pod_losses(self, names: Sequence[str]) -> dict[str, str]:
        """Like `_losses`, with probe pods. Raises QuorumError if none of them starts."""

        def addresses() -> dict[str, list[str]]:
            listed = {pod["spec"]["nodeName"]: pod["status"].get("podIPs") or () for pod in self._pods()}
            return {name: [one["ip"] for one in ips] for name, ips in listed.items()}

        try:
            pods = [probe_pod(name, f"{PROBE_POD}-{index}") for index, name in enumerate(names)]
            apply.apply(self.kubectl, apply.stream(pods, []), self.clock, self.sleep)
            losses = self._lasting(dict.fromkeys(names, _NO_ADDRESS), addresses)
        finally:
            self._delete_pods()
        if set(losses.values()) == {_NO_ADDRESS}:
            raise QuorumError("E2769", f"{', '.join(losses)}: {_NO_ADDRESS} after {POD_SECONDS:g} s")
        return losses

    def _pods(self) -> list[Pod]:
        with contextlib.suppress(QuorumError):  # the next poll or the next run tries again
            return self.kubectl.pods(PROBE_NAMESPACE, PROBE_LABEL)
        return []

    def _delete_pods(self) -> None:
        with contextlib.suppress(QuorumError):
            self.kubectl.delete("pod", [pod["metadata"]["name"] for pod in self._pods()], PROBE_NAMESPACE)
