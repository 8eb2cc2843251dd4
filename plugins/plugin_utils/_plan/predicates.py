# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Predicates that preflight checks and check.yml share. Each caller has its own codes, severities and messages."""

import re
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple, Self

from ...module_utils._core.versions import Version
from ...module_utils._facts.model import KubeadmState
from .._inventory.model import Inventory

MAX_CLOCK_SKEW_SECONDS = 2.0
#: The controller holds no leases, so its clock matters only for certificates.
MAX_CONTROLLER_SKEW_SECONDS = 60.0
CLOCK_FIX = "synchronize the clocks of the hosts and the controller with NTP (systemd-timesyncd or chrony)"
MACHINE_ID_FIX = "remove /etc/machine-id and /var/lib/dbus/machine-id, then run systemd-machine-id-setup"
API_PROXY = re.compile(r"vip|keepalived|proxy|nginx|envoy|balanc|\blb\b")


class ClockOffset(NamedTuple):
    """Lower and upper bound of the seconds by which a host's clock is ahead of the controller's."""

    lower: float = 0.0
    upper: float = 0.0

    def ahead_of(self, other: Self) -> float:
        """The minimum number of seconds by which this clock is ahead of the other; 0 if it may not be ahead."""
        return max(self.lower - other.upper, 0.0)


def clock_offset(sent: float, first_reading: float, last_reading: float, received: float) -> ClockOffset:
    """The offset of a host that read its clock between the controller's times `sent` and `received`."""
    return ClockOffset(last_reading - received, first_reading - sent)


def largest_clock_skew(offsets: Mapping[str, ClockOffset]) -> tuple[str, str, float]:
    """The host that is furthest ahead, the host that is furthest behind, and the minimum skew between them."""
    if len(offsets) < 2:
        return "", "", 0.0
    ahead = max(offsets, key=lambda host: offsets[host].lower)
    behind = min(offsets, key=lambda host: offsets[host].upper)
    return ahead, behind, offsets[ahead].ahead_of(offsets[behind])


def skewed_clocks(offsets: Mapping[str, ClockOffset]) -> dict[str, float]:
    """Hosts that are too far ahead of (positive) or behind (negative) the median clock. The controller is included."""
    median = sorted([*offsets.values(), ClockOffset()], key=sum)[(len(offsets) + 1) // 2]
    return _skews(offsets, median, MAX_CLOCK_SKEW_SECONDS) if len(offsets) > 1 else {}


def skew_from_controller(offsets: Mapping[str, ClockOffset]) -> dict[str, float]:
    return _skews(offsets, ClockOffset(), MAX_CONTROLLER_SKEW_SECONDS)


def _skews(offsets: Mapping[str, ClockOffset], reference: ClockOffset, limit: float) -> dict[str, float]:
    skews = {host: offset.ahead_of(reference) or -reference.ahead_of(offset) for host, offset in offsets.items()}
    return {host: skew for host, skew in skews.items() if abs(skew) > limit}


def swap_blocks_kubelet(devices: Collection[str], swap_allowed: bool) -> bool:
    """Whether the kubelet refuses to start. `swap_allowed` means failSwapOn: false."""
    return bool(devices) and not swap_allowed


def missing_mounts(directory: str, unmounted: Iterable[str]) -> list[str]:
    """The `unmounted` mount points that are `directory` or one of its parents."""
    return [path for path in unmounted if f"{directory}/".startswith(f"{path.rstrip('/')}/")]


def unknown_nodes(registered: Iterable[str], inventory_names: Collection[str]) -> list[str]:
    """Names of Node objects that are not in the inventory."""
    return [name for name in registered if name not in inventory_names]


def unregistered_hosts(node_names: Mapping[str, str], registered: Collection[str]) -> list[str]:
    """Hosts (the keys of `node_names`) without a Node object. Returns [] if `registered` is empty, i.e. unknown."""
    return [host for host, name in node_names.items() if registered and name not in registered]


def lagging_nodes(kubelet_versions: Mapping[str, Version], newest: Version) -> dict[str, Version]:
    """Nodes that an unfinished upgrade to `newest` has left on an older version."""
    return {name: version for name, version in kubelet_versions.items() if version < newest}


def stray_manifests(kubeadm: KubeadmState, is_kubesprays: bool, inventory: Inventory | None) -> list[str]:
    """Static pod manifests that kubeadm did not write, except those that may serve the API endpoint."""
    is_local = kubeadm.server.startswith(("https://localhost:", "https://127.0.0.1:6443"))
    needs_proxy = is_kubesprays or is_local or (inventory and inventory.text("kube_api_endpoint"))
    return [
        name
        for name in kubeadm.unknown_manifests
        if not ("kube-vip" in name or (needs_proxy and API_PROXY.search(name)))
    ]
