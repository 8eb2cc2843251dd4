# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""How much memory a node could reserve for the system without rejecting or evicting one of its pods."""

from __future__ import annotations

from .._api.direct import DirectKubectl
from .._api.pods import is_finished, on_node
from .._core import paths, quantities
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._drain.load import requests

REQUEST_SECONDS = 3
_EVICTION_MIB = 100  # the kubelet's default threshold


def mib(runner: Runner, disk: Disk, node_name: str) -> int | None:
    """What the pods have not requested and nothing uses. None if the API server does not tell."""
    kubectl = DirectKubectl(runner, paths.KUBELET_CONF, request_timeout=REQUEST_SECONDS, retry_seconds=0)
    try:
        node = kubectl.node(node_name)
        pods = on_node(kubectl, node_name)
        requested = sum(requests(pod).get("memory", 0) for pod in pods if not is_finished(pod)) / 1000 / 2**20
    except QuorumError:
        return None
    available = disk.memory_kib("MemAvailable")
    if not (node and available):
        return None
    allocatable = quantities.mib((node["status"].get("allocatable") or {}).get("memory"))
    return int(min(allocatable - requested, available / 1024 - _EVICTION_MIB))
