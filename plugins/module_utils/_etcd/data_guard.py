# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Prevent a stacked etcd member from starting without its data.

A member must not start if its disk is not mounted or was wiped. With the manifest from ``kubeadm init`` it would
bootstrap an empty cluster, and load balancers would send clients there. With the manifest from ``kubeadm join`` it
would vote under its old ID without the Raft entries that it has acknowledged. There are three safeguards:

- A kubeadm patch adds a volume for the write-ahead log (WAL) directory. The kubelet does not start a pod whose volume
  is missing, but skips this check when it only restarts a container. The volume's path is therefore a symbolic link:
  containerd would create a missing directory, but fails on a dangling link. The WAL directory is created before
  kubeadm runs, so the patch applies from the member's first start.
- The kubelet waits until the data disk is mounted, because an old copy may be hidden below the mount point.
- The stored ClusterConfiguration sets ``initial-cluster-state: existing``. After a manual upgrade without the patch,
  the manifest lists only this member and declares the cluster as existing, so etcd exits if it finds no data.
"""

from __future__ import annotations

import json
import os
import posixpath
import re
from collections.abc import Mapping, Sequence

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.paths import ETCD_DATA, ETCD_MANIFEST, KUBERNETES, MANIFESTS
from . import corruption

#: kubeadm applies all patches in this directory, including those of an administrator.
PATCHES = f"{KUBERNETES}/patches"
MANIFEST = f"{MANIFESTS}/{ETCD_MANIFEST}"
#: The manifest of a member that is being replaced. The kubelet ignores hidden files.
RETIRED_MANIFEST = f"{MANIFESTS}/.{ETCD_MANIFEST}.retired"
PATCH = f"{PATCHES}/etcd-data+strategic.json"
LINK = f"{KUBERNETES}/etcd-data"
KUBELET_DROP_IN_DIRECTORY = "/etc/systemd/system/kubelet.service.d"
KUBELET_DROP_IN = f"{KUBELET_DROP_IN_DIRECTORY}/etcd-data.conf"
_MOUNT_PATH = "/etcd-data"
_VOLUME = "etcd-wal"

EXISTING = {"name": "initial-cluster-state", "value": "existing"}
#: The kubeadm preflight check that would reject the directory created by `prepare`.
PREFLIGHT_CHECK = "DirAvailable--var-lib-etcd"
_ALL_CHECKS = "all"
# The safeguards' settings in the etcd pod, in the format of `pod_settings` (_kubeadm/drift.py).
MOUNT = f"mount {LINK} at {_MOUNT_PATH} read-only"
STATE = "--initial-cluster-state="
_MEMBERS_FLAG = "--initial-cluster="

WAL = "member/wal"
# A new file system has lost+found. `prepare` creates the other entries.
_EXPECTED_ENTRIES = ("lost+found", "member", WAL)

REJOIN_FIX = "no action is needed if the other members have quorum: the member is removed and added again automatically"
STALE_DATA = "has stale data (its Raft log lacks entries that it has acknowledged)"
UNUSABLE = "serves no reads, and its replacement is confirmed"
CRASH_CAUSES = (STALE_DATA, corruption.DATABASE, corruption.WAL)
POD_LOGS = "/var/log/pods"
_STATIC_POD = re.compile(r"kube-system_etcd-.+_[^-]+")  # the UID of any other pod has hyphens
_STALE_LOG_PANIC = re.compile(r"tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\]")
_RESTART_WINDOW = 60.0  # seconds

_DATA_DIRECTORY = re.compile(r"--data-dir=([^\s\"',\]]+)")
_WAL_DIRECTORY = re.compile(r"--wal-dir=([^\s\"',\]]+)")
_COMMENT = re.compile(r"(?:^|\s)#.*")
# An item of a list begins with a dash in YAML's block style, and with a brace in its flow style and in JSON.
_ITEM = re.compile(r"^\s*- |[\[,]\s*{", re.MULTILINE)
_FIELD = re.compile(r"\b(name|mountPath|path)[\"']?:[ \t]+[\"']?([^\s\"',}]+)")


def wal_directory(manifest: str) -> str:
    """The WAL directory on the host, according to the etcd manifest. Pass "" for a new member."""
    manifest = _COMMENT.sub("", manifest)
    wal, data = _WAL_DIRECTORY.findall(manifest), _DATA_DIRECTORY.findall(manifest)
    return to_host_path(wal[-1] if wal else f"{data[-1] if data else ETCD_DATA}/{WAL}", host_mounts(manifest))


def to_host_path(path: str, mounts: Mapping[str, str]) -> str:
    """Translate a container path to the host path. `mounts` maps mount paths to host paths."""
    path = posixpath.normpath(path)
    parents = [mount for mount in mounts if f"{path}/".startswith(f"{mount.rstrip('/')}/")]
    if not parents:
        return path
    nearest = max(parents, key=len)
    return posixpath.normpath(posixpath.join(mounts[nearest], posixpath.relpath(path, nearest)))


def host_mounts(manifest: str) -> dict[str, str]:
    """The host path of each mount path. Parsed with regular expressions, because kubectl may be missing."""
    # Reversed, so that the first occurrence of a key wins: the text of a list's last item includes the keys after it.
    items = [dict(reversed(_FIELD.findall(item))) for item in _ITEM.split(manifest)]
    volumes = {entry.get("name"): entry["path"] for entry in items if "path" in entry and "mountPath" not in entry}
    return {
        entry["mountPath"]: volumes[entry["name"]]
        for entry in items
        if "mountPath" in entry and entry.get("name") in volumes
    }


def has_wal(disk: Disk, directory: str) -> bool:
    """Whether this directory contains the write-ahead log of a member."""
    return any(name.endswith(".wal") for name in disk.names(directory))


def has_data(disk: Disk, manifest: str = "") -> bool:
    """Whether the member with this manifest has data."""
    return has_wal(disk, wal_directory(manifest))


def data_problem(disk: Disk, manifest: str) -> str:
    """What is wrong with the data of the member with this manifest. "" if no problem was found."""
    if disk.exists(RETIRED_MANIFEST):
        return "was being replaced when a run was interrupted"
    if not has_data(disk, manifest):
        return f"has no data in {wal_directory(manifest)}"
    return _crash_loop_cause(disk)


def pod_logs(disk: Disk) -> list[str]:
    """The log files of the member's containers, the newest last."""
    pods = [f"{POD_LOGS}/{name}/etcd" for name in disk.names(POD_LOGS) if _STATIC_POD.fullmatch(name)]
    logs = [f"{pod}/{name}" for pod in pods for name in disk.names(pod) if name.endswith(".log")]
    return sorted(logs, key=disk.modified)


def _crash_loop_cause(disk: Disk) -> str:
    """The `crash_cause` in the log of the member's container.

    A container that has just restarted may not have reached the leader yet, so the previous log is read too,
    unless it is older than the manifest: a replacement of the member writes that anew.
    """
    latest = pod_logs(disk)[-2:]
    if not latest:
        return ""
    previous, current = disk.modified(latest[0]), disk.modified(latest[-1])
    just_restarted = previous > max(current - _RESTART_WINDOW, disk.modified(MANIFEST))
    return crash_cause("\n".join(disk.tail(path) for path in (latest if just_restarted else latest[-1:])))


def crash_cause(log: str) -> str:
    """The problem with its data on which etcd crashed according to this log: one of CRASH_CAUSES, or ""."""
    return STALE_DATA if _STALE_LOG_PANIC.search(log) else corruption.in_log(log)


def require_no_other_files(disk: Disk, ignored_checks: Sequence[str], allowed: Sequence[str] = ()) -> None:
    """Raise QuorumError if the directory for a new member's data has other files.

    This replaces kubeadm's own check, which would reject the directory that `prepare` creates.
    """
    if {check.lower() for check in ignored_checks} & {PREFLIGHT_CHECK.lower(), _ALL_CHECKS}:
        return
    nested = [f"{directory}/{name}" for directory in ("member", WAL) for name in disk.names(f"{ETCD_DATA}/{directory}")]
    unexpected = [name for name in (*disk.names(ETCD_DATA), *nested) if name not in (*_EXPECTED_ENTRIES, *allowed)]
    if unexpected:
        problem = f"the etcd data directory {ETCD_DATA} contains unexpected files: {', '.join(unexpected[:3])}"
        raise QuorumError("E2122", problem, "move them to another directory, or delete them if they are not needed")


def ignored_preflight_checks(checks: Sequence[str], extra: Sequence[str]) -> list[str]:
    """The preflight checks to ignore: the user's and `extra`. kubeadm accepts ``all`` only alone."""
    all_checks = [check for check in checks if check.lower() == _ALL_CHECKS]
    return all_checks[:1] or list(dict.fromkeys([*checks, *extra]))


def prepare(disk: Disk) -> None:
    """Create the WAL directory that the patch requires. Call this before a member's first start."""
    for directory in ("", "/member", f"/{WAL}"):
        os.makedirs(disk.path(f"{ETCD_DATA}{directory}"), mode=0o700, exist_ok=True)
    protect(disk)


def protect(disk: Disk) -> None:
    """Install the symbolic link, the kubeadm patch and the kubelet drop-in that require the member's data."""
    os.makedirs(disk.path(PATCHES), exist_ok=True)
    directory, link = wal_directory(disk.read(MANIFEST)), disk.path(LINK)
    if not os.path.islink(link) or os.readlink(link) != directory:
        disk.remove(LINK)
        os.symlink(directory, link)
    mount = {"name": _VOLUME, "mountPath": _MOUNT_PATH, "readOnly": True}
    volume = {"name": _VOLUME, "hostPath": {"path": LINK, "type": "Directory"}}
    patch = {"spec": {"containers": [{"name": "etcd", "volumeMounts": [mount]}], "volumes": [volume]}}
    with open(disk.path(PATCH), "w") as stream:
        stream.write(json.dumps(patch, indent=2) + "\n")
    # The drop-in is needed only at the next boot, so a daemon-reload is unnecessary.
    os.makedirs(disk.path(KUBELET_DROP_IN_DIRECTORY), mode=0o755, exist_ok=True)
    with open(disk.path(KUBELET_DROP_IN), "w") as stream:
        stream.write(f"[Unit]\nRequiresMountsFor={directory}\n")


def with_patches(documents: Sequence[Json]) -> list[Json]:
    """Add the patches directory to the kubeadm configuration for init, join or upgrade."""
    patches = {"patches": {"directory": PATCHES}}
    patched = []
    for doc in documents:
        if doc.get("kind") in ("InitConfiguration", "JoinConfiguration"):
            doc = {**doc, **patches}
        elif doc.get("kind") == "UpgradeConfiguration":
            doc = {**doc, **{command: {**doc.get(command, {}), **patches} for command in ("apply", "node")}}
        patched.append(doc)
    return patched


def with_existing_patches(disk: Disk, documents: Sequence[Json]) -> list[Json]:
    """Like `with_patches`, but only if the patches directory exists, because kubeadm fails if it is missing."""
    return with_patches(documents) if disk.exists(PATCHES) else list(documents)


def for_existing_cluster(documents: Sequence[Json]) -> list[Json]:
    """Set initial-cluster-state=existing for stacked etcd, so that a member never bootstraps a new cluster."""
    result = []
    for document in documents:
        etcd = document.get("etcd") or {}
        if document.get("kind") == "ClusterConfiguration" and "external" not in etcd:
            local = etcd.get("local") or {}
            flags = [flag for flag in local.get("extraArgs") or [] if flag.get("name") != EXISTING["name"]]
            document = {**document, "etcd": {**etcd, "local": {**local, "extraArgs": [*flags, dict(EXISTING)]}}}
        result.append(document)
    return result


def is_protected(settings: Sequence[str]) -> bool:
    """Whether these pod settings (see MOUNT and STATE) prevent the member from starting without its data."""
    members = next((flag[len(_MEMBERS_FLAG) :] for flag in settings if flag.startswith(_MEMBERS_FLAG)), "")
    state = next((flag[len(STATE) :] for flag in settings if flag.startswith(STATE)), "new")
    return MOUNT in settings or (state == EXISTING["value"] and bool(members) and "," not in members)
