# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The data directories of a node's kubelet and container runtime, and the drop-ins that require their disks."""

from typing import NamedTuple

from ...module_utils._core import paths
from ...module_utils._distro.system import DiskSpace
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.data_directories import ROOT_FLAG
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._runtime.containerd_edits import DIRECTORIES, SNAPSHOTTER
from .._inventory.model import Inventory
from . import container_runtime, predicates


class Directory(NamedTuple):
    """A directory without symbolic links, and its file system if that was measured."""

    path: str
    space: DiskSpace | None


def locate(inventory: Inventory, host: str, facts: HostFacts, default: str) -> Directory:
    """The directory that a host uses for `default`: the one that the inventory sets, or else its current one."""
    measured, path = facts.disk or {}, _configured(inventory, host).get(default, default)
    if path not in measured and facts.state == COMPLETE:  # only a run that applies the inventory measures it
        path = default
    space = measured.get(path)
    return Directory((space["real_path"] if space else "") or path, space)


def _configured(inventory: Inventory, host: str) -> dict[str, str]:
    config = inventory.mapping("kube_containerd_config", host)
    found = {default: str(config.get(key)) for key, default in DIRECTORIES.items()}
    flags = drift.flag_lines(inventory.records("kube_kubelet_extra_args", host))
    found[paths.KUBELET] = drift.flag_value(flags, ROOT_FLAG)
    return {default: path for default, path in found.items() if path.startswith("/")}


def _of_containerd(inventory: Inventory, host: str, facts: HostFacts) -> list[Directory]:
    found = (locate(inventory, host, facts, default) for default in DIRECTORIES.values())
    return [one for one in found if one.path != DIRECTORIES["state"]]  # /run is always mounted


def _of_node(inventory: Inventory, host: str, facts: HostFacts) -> list[Directory]:
    return [locate(inventory, host, facts, paths.KUBELET), *_of_containerd(inventory, host, facts)]


def unmounted(inventory: Inventory, host: str, facts: HostFacts) -> dict[str, list[str]]:
    """The data directories that are unavailable, by the mount point that is missing."""
    if not facts.unmounted:
        return {}
    extra = container_runtime.desired(inventory, host).extra_directories
    used = [*_of_node(inventory, host, facts), *(locate(inventory, host, facts, path) for path in extra)]
    found: dict[str, list[str]] = {}
    # kubeadm writes the kubelet's configuration to the default directory, whatever its --root-dir.
    for path in dict.fromkeys([paths.KUBELET, *(one.path for one in used)]):
        for mount_point in predicates.missing_mounts(path, facts.unmounted)[:1]:
            found.setdefault(mount_point, []).append(path)
    return found


def mount_guards(inventory: Inventory, host: str, facts: HostFacts | None) -> list[dict[str, str]]:
    """The drop-ins that keep the kubelet and containerd from starting without their disks. Existing ones always stay.

    A running node gets them only if it has a data disk. A node that runs without its disk gets none, because its
    services could not be restarted any more.
    """
    if facts is None or host not in inventory.nodes or unmounted(inventory, host, facts):
        return []
    directories, root = _of_node(inventory, host, facts), (facts.disk or {}).get("/")
    has_data_disk = root and any(one.space and one.space["device"] != root["device"] for one in directories)
    if facts.state == COMPLETE and not has_data_disk:
        return []
    required = {
        paths.KUBELET_MOUNTS: [paths.KUBELET, *(one.path for one in directories)],
        paths.CONTAINERD_MOUNTS: [one.path for one in _of_containerd(inventory, host, facts)],
    }
    return [{"path": path, "content": _drop_in(names)} for path, names in required.items()]


def _drop_in(directories: list[str]) -> str:
    quoted = " ".join(f'"{path}"' for path in dict.fromkeys(directories)).replace("%", "%%")
    return f"# Ansible managed (quorum.kubernetes)\n[Unit]\nRequiresMountsFor={quoted}\n"


def containerd_settings(facts: HostFacts | None) -> dict[str, str]:
    """The `root` and `state` that containerd keeps unless kube_containerd_config sets others."""
    return dict(facts.existing_setup.containerd_directories) if facts and facts.existing_setup else {}


def snapshotter(inventory: Inventory, host: str, facts: HostFacts | None) -> str:
    """The snapshotter that containerd keeps, "" if that is the default or kube_containerd_config sets one."""
    current = facts.existing_setup.containerd_snapshotter if facts and facts.existing_setup else ""
    is_set = drift.value_at(inventory.mapping("kube_containerd_config", host), SNAPSHOTTER) is not None
    return "" if is_set or current == "overlayfs" else current


def kubelet_flags(facts: HostFacts | None) -> dict[str, str]:
    """The --root-dir that a joined node keeps unless kube_kubelet_extra_args sets another."""
    root = drift.flag_value(facts.running_config.kubelet_flags, ROOT_FLAG) if facts and facts.state == COMPLETE else ""
    return {ROOT_FLAG: root} if root.startswith("/") and root != paths.KUBELET else {}
