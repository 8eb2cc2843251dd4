# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks that the nodes' data disks are mounted, and that the downloads of a run fit."""

from collections.abc import Iterator, Mapping

from ...module_utils._core import versions
from ...module_utils._distro.system import DiskSpace
from ...module_utils._facts.model import HostFacts
from ...module_utils._host.runtime import CONTAINERD
from ...module_utils._kubeadm import disk_limits
from ...module_utils._kubeadm.host_state import COMPLETE
from .._plan import data_directories
from .._plan.upgrade import Action
from .context import BUILD, RESTORE, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target

_KUBELET_PORT = "10250"
# Estimates in MiB. containerd stores each image both compressed and unpacked.
_IMAGE_MIB = 150
_PACKAGES_MIB = {"/var/cache": 200, "/usr": 300}
_KERNEL_MIB = {"/boot": 100}


def check_mounted(context: Context) -> Iterator[Finding]:
    """Check that no node is installed, reset or started without its data disks. Its files only seem to be missing."""
    for host, facts in context.found(context.inventory.nodes):
        missing = {} if host in context.delegates else data_directories.unmounted(context.inventory, host, facts)
        for point, directories in missing.items():
            problem = "is in /etc/fstab or a mount unit, but is not mounted"
            problem += "" if directories == [point] else f"; it holds {', '.join(directories)}"
            otherwise = "or remove its entry if the disk is no longer used"
            if facts.state == COMPLETE and _KUBELET_PORT in (facts.ports or ()):
                fix = f"drain the node, stop its kubelet and containerd, mount {point} and reboot, {otherwise}"
                yield Finding("W0894", point, "", problem, fix, host)
            else:
                yield Finding("E1032", point, "", problem, f"mount {point} and run again, {otherwise}", host)


def check_download_space(context: Context) -> Iterator[Finding]:
    """Check that packages and images fit. Nodes download before they are drained, so DiskPressure would evict pods."""
    for host, facts in context.found(context.inventory.hosts):
        sizes = {} if host in context.delegates else _downloads(context, host, facts)
        # cluster.yml must still be able to repair a running node.
        code = "W0895" if context.purpose == BUILD and facts.state == COMPLETE else "E0821"
        found = list(_shortages(context, code, host, sizes, evictions=not context.patches))
        if context.patches and sizes and not found:  # only a warning, because the updates are not known yet
            found = list(_shortages(context, "W0895", host, {**sizes, **_KERNEL_MIB}, evictions=True))
        yield from found


def _downloads(context: Context, host: str, facts: HostFacts) -> Mapping[str, int]:
    """The MiB that this run writes to each directory. `machines.check_free_disk_space` covers a new node's images."""
    if context.patches:
        return _PACKAGES_MIB
    if host not in context.inventory.nodes:
        return {}
    installed = {name: versions.parse((facts.versions or {}).get(name, "")) for name in ("kubeadm", "kubelet")}
    packages = {} if installed["kubeadm"] == target(context.inventory) else _PACKAGES_MIB
    if facts.state != COMPLETE:
        return packages if context.purpose == BUILD else {}
    images = {CONTAINERD.data_directory: _IMAGE_MIB * len(context.plan["hosts"][host]["missing_images"])}
    if context.purpose == BUILD:
        return images if facts.images else {}  # a runtime that is down lists none
    if context.action == Action.TRIAL:
        return images if context.inventory.is_control_plane(host) else {}
    return {} if installed["kubelet"] == target(context.inventory) else {**images, **packages}


def _shortages(context: Context, code: str, host: str, sizes: Mapping[str, int], evictions: bool) -> Iterator[Finding]:
    """A finding for each file system that cannot hold its directories' sizes, or with `evictions` would be too full."""
    facts = context.facts[host]
    by_device: dict[int, list[tuple[str, DiskSpace, int]]] = {}
    for default, size in sizes.items():
        path, measured = data_directories.locate(context.inventory, host, facts, default)
        if measured and size:
            by_device.setdefault(measured["device"], []).append((path, measured, size))
    for directories in by_device.values():
        needed, space = sum(size for _path, _space, size in directories), directories[0][1]
        available, threshold = space["available_mib"], _eviction_threshold(facts, space) if evictions else 0
        if available < needed + threshold:
            problem = f"has {available} MiB available, but this run needs about {needed} MiB for downloads"
            problem += f", and the kubelet evicts pods below {threshold:.0f} MiB" if threshold else ""
            subject = ", ".join(path for path, _space, _size in directories)
            yield Finding(code, subject, "", problem, "free up disk space", host)


def _eviction_threshold(facts: HostFacts, space: DiskSpace) -> float:
    """The MiB that the running kubelet requires on a file system, 0 if it does not use it."""
    if facts.state != COMPLETE:
        return 0.0
    configured = facts.running_config.kubelet.get("evictionHard")
    limits = configured if isinstance(configured, Mapping) else disk_limits.DEFAULTS
    watched = {path: (facts.disk or {}).get(path) for path in disk_limits.SIGNALS}
    shared = (path for path, other in watched.items() if other and other["device"] == space["device"])
    return max((disk_limits.threshold_mib(limits, path, space["total_mib"]) for path in shared), default=0.0)


HOST_RULES = (
    HostRule("E1032", check_mounted, runs_for={BUILD, UPGRADE, RESTORE, "patch"}),
    HostRule("E0821", check_download_space, runs_for={BUILD, UPGRADE, "patch"}),
)
