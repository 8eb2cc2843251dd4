# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The kubelet's hard eviction thresholds for disk space. Below them it evicts pods and admits no new ones."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .._core.quantities import mib
from .._host.runtime import RUNTIMES
from . import kubelet_config

#: The eviction signal for the file system of each path, and its default threshold:
#: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#hard-eviction-thresholds
SIGNALS = {
    "/var/lib/kubelet": "nodefs.available",
    **{path: "imagefs.available" for one in RUNTIMES.values() for path in (one.data_directory, *one.extra_directories)},
}
DEFAULTS = {"nodefs.available": "10%", "imagefs.available": "15%"}


def configured_thresholds(configuration: str) -> dict[str, str]:
    """The thresholds in a kubelet configuration file. Setting any threshold disables the defaults of the others."""
    if not configuration:  # a host without a kubelet
        return {}
    thresholds = kubelet_config.parse(configuration).eviction_hard
    return (
        dict(DEFAULTS)
        if thresholds is None
        else {signal: thresholds[signal] for signal in thresholds if signal in DEFAULTS}
    )


def threshold_mib(limits: Mapping[str, object], path: str, total_mib: float) -> float:
    """The MiB that must be available on the file system of `path`, 0 if there is no threshold."""
    limit = str(limits.get(SIGNALS.get(path, ""), ""))
    if not limit.endswith("%"):
        return mib(limit)
    percent = re.fullmatch(r"[0-9]+(?:\.[0-9]+)?", limit[:-1])
    return total_mib * float(percent[0]) / 100 if percent else 0.0
