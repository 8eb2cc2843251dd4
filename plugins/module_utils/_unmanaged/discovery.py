# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the user's configuration files: those that a static pod mounts, or names in a flag or in another such file."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice

from .._core import paths
from .._core.disk import Disk
from .._core.runner import Runner
from .._distro import os_family
from .._etcd import data_guard
from .._etcd.data_directory import is_inside
from .._kubeadm import control_plane_files, drift, host_state, pod_manifest
from .._kubeadm.control_plane_files import MAX_BYTES
from . import pods

MAX_HOST_BYTES = 4 << 20
MAX_DIRECTORY_FILES = 100

# What kubeadm, kubespray, this collection or the operating system writes, and what is lost in a reboot.
_NOT_THE_USERS = (
    *paths.ALL_FILES,
    *(f"{paths.MANIFESTS}/{name}" for name in paths.KUBEADM_MANIFESTS),
    *(paths.KUBEADM_SCRATCH, paths.MANAGED_FILES, paths.ROTATION, paths.RETIRED_AUTHORITIES, paths.KUBELET),
    paths.REVIVED_KEYS,
    *(paths.EXTERNAL_ETCD_PKI, paths.ETCD_DATA, data_guard.LINK, f"{paths.KUBERNETES}/ssl", "/etc/ssl/etcd"),
    *("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/ca-trust/extracted"),
    *(f"/etc/{name}" for name in ("hosts", "hostname", "resolv.conf", "machine-id", "passwd", "group", "shadow")),
    *("/etc/localtime", "/etc/timezone"),
    *("/proc", "/sys", "/dev", "/run", "/var/run", "/var/log", "/lib", "/boot"),
)
# Directories with files of many owners. Only a file that the pod names is its own.
_SHARED = (
    *("/", "/etc", "/usr", paths.KUBERNETES, paths.MANIFESTS, paths.PKI, paths.STACKED_ETCD_PKI),
    *("/etc/ssl", "/etc/ssl/certs", "/etc/ca-certificates", "/usr/local/share/ca-certificates"),
    *("/etc/pki", "/etc/pki/ca-trust", "/etc/pki/tls", "/etc/pki/tls/certs"),
)
_SHARED_TREES = ("/usr/share", "/usr/lib", "/usr/libexec")
_CONFIGURATION = ("/etc", "/usr/local/etc")
_LOG = re.compile(r"\.(log|pid)\b[^/]*$")
_LOG_FLAG = re.compile(r"(.+-)?log-(path|file)")
_PATH = re.compile(r"(?<![\w.:/-])(?:/[\w.@+-]+)+")


@dataclass
class Found:
    """`needs` has the files that each manifest requires on its host. `omitted` has the reason by path."""

    files: list[str] = field(default_factory=list)
    needs: dict[str, list[str]] = field(default_factory=dict)
    omitted: dict[str, str] = field(default_factory=dict)


def may_have_files(components: Mapping[str, Sequence[str]], managed: Collection[str]) -> bool:
    """Whether `find` has anything to inspect for kubeadm's pods, judging by their settings alone."""
    settings = [one for name in components for one in components[name]]
    mounted = (mount.host_path for mount in map(drift.parse_mount, settings) if mount and mount.host_path)
    named = control_plane_files.files_by_flag(settings).values()
    return any(is_users(path, managed) for path in (*(one for one in mounted if not _is_shared(one)), *named))


def find(runner: Runner, disk: Disk) -> Found:
    """The user's manifests and configuration files on this host, within the size limits."""
    found, own = Found(), pods.manifests(disk)
    for manifest in (*map(paths.manifest, host_state.static_pods(disk.has_content)), *own):
        files, omitted = of_pod(disk, pods.read(runner, disk, manifest))
        found.needs[manifest] = files
        if manifest in own:  # etcd's data is in the snapshot, and the other components only write logs
            found.omitted.update(omitted)
        else:
            found.omitted.update({path: reason for path, reason in omitted.items() if "data directory" not in reason})
    candidates = list(dict.fromkeys([*own, *(path for files in found.needs.values() for path in files)]))
    packaged, total = _unmodified_package_files(runner, disk, candidates), 0
    for path in (path for path in candidates if path not in packaged):
        size = os.path.getsize(disk.path(path))
        if size > MAX_BYTES:
            found.omitted[path] = f"it is larger than {MAX_BYTES >> 20} MiB"
        elif total + size > MAX_HOST_BYTES:
            found.omitted[path] = f"the host's files exceed {MAX_HOST_BYTES >> 20} MiB"
        else:
            found.files.append(path)
            total += size
    return found


def of_pod(disk: Disk, pod: pods.StaticPod) -> tuple[list[str], dict[str, str]]:
    """The user's files that a pod reads, and the mounted directories that are omitted, with the reason."""
    managed, omitted = control_plane_files.index(disk), {}
    flags = pod_manifest.flags(disk.read(pod.manifest))
    targets = {mount.path.rstrip("/") or "/": mount.host_path for mount in pod.mounts}
    logs = [data_guard.to_host_path(value, targets) for flag, value in flags.items() if _LOG_FLAG.fullmatch(flag)]
    rotated_logs = tuple(f"{os.path.splitext(path)[0]}-2" for path in logs)  # the API server appends the date

    def is_configuration(path: str) -> bool:
        is_log = path in logs or path.startswith(rotated_logs) or _LOG.search(path)
        is_own = is_users(path, managed) and is_users(disk.resolve(path), managed)
        return is_own and not is_log and os.path.isfile(disk.path(path))

    def named_in(path: str) -> Iterator[str]:
        for name in _PATH.findall(disk.tail(path, MAX_BYTES)):
            if any(is_inside(name, target) for target in targets):
                yield os.path.normpath(data_guard.to_host_path(name, targets))

    candidates = list(named_in(pod.manifest))
    for source, _target, read_only in pod.mounts:
        if not os.path.isdir(disk.path(source)):
            candidates.append(source)
        elif _is_shared(source) or not is_users(disk.resolve(source), managed):
            continue
        elif is_inside(source, "/var") or not (read_only or any(is_inside(source, one) for one in _CONFIGURATION)):
            omitted[source] = "it is a data directory"
        elif len(below := list(islice(_walk(disk, source), MAX_DIRECTORY_FILES + 1))) > MAX_DIRECTORY_FILES:
            omitted[source] = f"it has more than {MAX_DIRECTORY_FILES} files"
        else:
            candidates += below
    files: list[str] = []
    while candidates:
        path = candidates.pop()
        if path not in files and path != pod.manifest and is_configuration(path):
            files.append(path)
            candidates += named_in(path)
    return sorted(files), omitted


def is_users(path: str, managed: Collection[str] = ()) -> bool:
    return path not in managed and not any(is_inside(path, other) for other in _NOT_THE_USERS)


def _is_shared(directory: str) -> bool:
    return directory in _SHARED or any(is_inside(directory, tree) for tree in _SHARED_TREES)


def _walk(disk: Disk, directory: str) -> Iterator[str]:
    for parent, _directories, names in os.walk(disk.path(directory)):
        below = os.path.relpath(parent, disk.path(directory))
        yield from (os.path.normpath(f"{directory}/{below}/{name}") for name in names)


def _unmodified_package_files(runner: Runner, disk: Disk, candidates: Sequence[str]) -> set[str]:
    """A configuration file of a package becomes the user's when they edit it."""
    family = os_family.of_host(disk)
    owners = {path: runner.run([*family.owner_command, path], timeout=30) for path in candidates}
    packages = {path: re.split(r"[,:]\s|\n", result.stdout)[0] for path, result in owners.items() if result.ok}
    modified = {package: _modified_files(runner, [*family.verify_command, package]) for package in {*packages.values()}}
    return {path for path, name in packages.items() if (found := modified[name]) is not None and path not in found}


def _modified_files(runner: Runner, verify_command: Sequence[str]) -> set[str] | None:
    """None unless the verification ran to its end. rpm exits with status 1 if it lists a file."""
    result = runner.run(verify_command, timeout=120)
    files = set(re.findall(r" (/.*)", result.stdout))
    return files if result.ok or (result.rc == 1 and files and not result.stderr) else None
