# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""APIs that clients still request, and that a later Kubernetes version removes."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable

from .._core import versions
from .._core.errors import QuorumError
from .._core.module import warn
from .kubectl import Kubectl
from .pods import node_name
from .schema import Pod

#: kubeadm annotates each API server's pod with its address and port.
ENDPOINT = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"

_DEPRECATED = re.compile(r"^apiserver_requested_deprecated_apis\{(.*)\} [1-9]", re.MULTILINE)
_LABEL = re.compile(r'(\w+)="([^"]*)"')


def in_metrics(metrics: str, desired: versions.Version) -> list[str]:
    """APIs that clients have requested since the API server started, and that the desired version no longer serves."""
    apis = set()
    for labels in (dict(_LABEL.findall(text)) for text in _DEPRECATED.findall(metrics)):
        removed_in = tuple(int(part) for part in labels.get("removed_release", "").split(".") if part.isdigit())
        if len(removed_in) == 2 and removed_in <= (desired.major, desired.minor):
            apis.add("/".join(filter(None, map(labels.get, ("group", "version", "resource")))))
    return sorted(apis)


def report(
    pods: Iterable[Pod], desired: versions.Version, connect: Callable[[str], Kubectl], refuse: bool
) -> list[str]:
    """Warn of removed APIs or `refuse` them, and return lines for a plan. Each API server counts its own requests."""
    apis, unknown = set(), []
    for pod in pods:
        if endpoint := (pod["metadata"].get("annotations") or {}).get(ENDPOINT):
            metrics = connect(f"https://{endpoint}").raw("/metrics")
            apis.update(in_metrics(metrics.stdout, desired))
            if not metrics.ok:
                unknown.append(f"the use of removed APIs on {node_name(pod)} is unknown: {metrics.reason()}")
    if apis:
        problem = f"clients have requested APIs that Kubernetes {desired.line} removes: {', '.join(sorted(apis))}"
        fix = "migrate their manifests and code to the replacement API"
        if refuse:
            stale = "an API server remembers a request until it restarts, so then add -e kube_allow_removed_apis=true"
            raise QuorumError("E2569", problem, f"{fix}; {stale}")
        warn(f"W2568 {problem}. Fix: {fix}.")
    return [f"still in use, but removed in {desired.line}: {api}" for api in sorted(apis)] + unknown
