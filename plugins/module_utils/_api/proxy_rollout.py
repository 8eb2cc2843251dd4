# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Speeds up kubeadm's upgrade of kube-proxy, which goes node by node, without changing its DaemonSet."""

from __future__ import annotations

from collections.abc import Sequence
from typing import cast

from .._core.module import Json
from .kubectl import Kubectl
from .ownership import kubeadm_addon_owner
from .schema import Pod
from .workloads import is_serving

NAME, NAMESPACE = "kube-proxy", "kube-system"


def due(daemon_set: Json, pods: Sequence[Pod]) -> list[str]:
    """The outdated pods to delete now. No more are unavailable than have the new image and are ready, or a third."""
    strategy = daemon_set["spec"].get("updateStrategy") or {}
    if (strategy.get("rollingUpdate") or {}).get("maxUnavailable") != 1 or kubeadm_addon_owner(daemon_set):
        return []
    generation = daemon_set["metadata"].get("annotations", {}).get("deprecated.daemonset.template.generation")
    serving = list(filter(is_serving, pods))
    outdated = [
        pod["metadata"]["name"]
        for pod in serving
        if pod["metadata"]["labels"].get("pod-template-generation") != generation
    ]
    desired = daemon_set.get("status", {}).get("desiredNumberScheduled", 0)
    allowed = min(len(serving) - len(outdated), desired // 3) - (desired - len(serving))
    return outdated[: max(0, allowed)]


def advance(kubectl: Kubectl) -> None:
    if daemon_set := kubectl.workload("daemonset", NAME, NAMESPACE):
        kubectl.delete("pod", due(cast(Json, daemon_set), kubectl.pods(NAMESPACE, f"k8s-app={NAME}")), NAMESPACE)
