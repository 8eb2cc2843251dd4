# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Keeps the etcd member that kubeadm runs on a control plane from starting without its data.

A member must not start if its disk is not mounted or was wiped. With the manifest of ``kubeadm init`` it would form an
empty cluster, and load balancers would send clients there. With the manifest of a join it would vote under its old
identity without knowing what it has acknowledged. Three things prevent this:

- A patch mounts the write-ahead log a second time, through a symbolic link. The kubelet starts no pod whose volume is
  missing. It does not check again when a container restarts. Then containerd fails, because it cannot create a missing
  directory where a link is. The directory of the log is made before kubeadm runs, so no member has to restart for this.
- The kubelet waits until the disk for the data is mounted, because an old copy may lie below the mount point.
- The cluster's stored configuration says ``initial-cluster-state: existing``. So if somebody upgrades by hand, without
  the patch, the manifest names only this member and says that it exists. etcd then ends if it finds no data.
"""

from __future__ import annotations

import json
import os
import posixpath
import re
from collections.abc import Mapping, Sequence

from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.paths import ETCD_DATA, ETCD_MANIFEST, KUBERNETES, MANIFESTS

#: kubeadm applies all patches in this directory, including those of an administrator.
PATCHES = f"{KUBERNETES}/patches"
MANIFEST = f"{MANIFESTS}/{ETCD_MANIFEST}"
PATCH = f"{PATCHES}/etcd-data+strategic.json"
LINK = f"{KUBERNETES}/etcd-data"
KUBELET_SETTINGS = "/etc/systemd/system/kubelet.service.d"
DISK_FIRST = f"{KUBELET_SETTINGS}/etcd-data.conf"
_MOUNTED_AT = "/etcd-data"
_VOLUME = "etcd-wal"

EXISTING = {"name": "initial-cluster-state", "value": "existing"}
#: kubeadm's preflight check that refuses the directory made by `prepare`, and its name for all checks.
PREFLIGHT_CHECK = "DirAvailable--var-lib-etcd"
_ALL_CHECKS = "all"
# Settings of a member, in the form of `pod_settings` (kubeadm/drift.py).
MOUNT = f"mount {LINK} at {_MOUNTED_AT} read-only"
STATE = "--initial-cluster-state="
_MEMBERS = "--initial-cluster="

WAL = "member/wal"
# A new file system has the first one. `prepare` makes the others.
_NOTHING = ("lost+found", "member", WAL)

REJOINS = "nothing: it leaves etcd and joins again if the others have a quorum"
OUTDATED = "has data that is older than what it has acknowledged"
POD_LOGS = "/var/log/pods"
_FORGOTTEN = re.compile(r"tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\]")
_SOON = 60.0  # seconds

_DATA_DIRECTORY = re.compile(r"--data-dir=([^\s\"',\]]+)")
_WAL_DIRECTORY = re.compile(r"--wal-dir=([^\s\"',\]]+)")
_COMMENT = re.compile(r"(?:^|\s)#.*")
# An item of a list begins with a dash in YAML's block style, and with a brace in its flow style and in JSON.
_ITEM = re.compile(r"^\s*- |[\[,]\s*{", re.MULTILINE)
_FIELD = re.compile(r"\b(name|mountPath|path)[\"']?:[ \t]+[\"']?([^\s\"',}]+)")


def log_folder(manifest: str) -> str:
    """The host's directory with the write-ahead log of the member with this manifest ("" for a new one)."""
    manifest = _COMMENT.sub("", manifest)
    wal, data = _WAL_DIRECTORY.findall(manifest), _DATA_DIRECTORY.findall(manifest)
    return on_host(wal[-1] if wal else f"{data[-1] if data else ETCD_DATA}/{WAL}", _mounts(manifest))


def on_host(path: str, mounts: Mapping[str, str]) -> str:
    """Where a path in a container is on the host. `mounts` has the host path of each mount path."""
    path = posixpath.normpath(path)
    above = [one for one in mounts if f"{path}/".startswith(f"{one.rstrip('/')}/")]
    if not above:
        return path
    nearest = max(above, key=len)
    return posixpath.normpath(posixpath.join(mounts[nearest], posixpath.relpath(path, nearest)))


def _mounts(manifest: str) -> dict[str, str]:
    """The host path of each mount path. Read without kubectl, which a host in an unknown state may lack."""
    # Reversed, so that the first field of a name counts: the last item of a list is followed by other keys.
    items = [dict(reversed(_FIELD.findall(item))) for item in _ITEM.split(manifest)]
    volumes = {one.get("name"): one["path"] for one in items if "path" in one and "mountPath" not in one}
    return {
        one["mountPath"]: volumes[one["name"]] for one in items if "mountPath" in one and one.get("name") in volumes
    }


def has_log(disk: Disk, folder: str) -> bool:
    """Whether this directory contains the write-ahead log of a member."""
    return any(name.endswith(".wal") for name in disk.names(folder))


def is_there(disk: Disk, manifest: str = "") -> bool:
    """Whether the member with this manifest has data."""
    return has_log(disk, log_folder(manifest))


def loss(disk: Disk, manifest: str) -> str:
    """What is wrong with the data of the member with this manifest. "" if nothing is known."""
    if not is_there(disk, manifest):
        return f"has no data in {log_folder(manifest)}"
    return OUTDATED if _ends_as_outdated(disk) else ""


def _ends_as_outdated(disk: Disk) -> bool:
    """Whether the member keeps crashing because its data is older than what it has acknowledged.

    The latest container may not have reached the leader yet. Then read the log of the one before, too.
    """
    pods = [f"{POD_LOGS}/{name}/etcd" for name in disk.names(POD_LOGS) if name.startswith("kube-system_etcd-")]
    logs = [f"{pod}/{name}" for pod in pods for name in disk.names(pod) if name.endswith(".log")]
    latest = sorted(logs, key=disk.modified)[-2:]
    if not latest:
        return False
    is_new = disk.modified(latest[-1]) - disk.modified(latest[0]) < _SOON
    return any(is_outdated(disk.tail(path)) for path in (latest if is_new else latest[-1:]))


def is_outdated(log: str) -> bool:
    """Whether etcd ended with raft's message that the leader knows more log entries of this member than it has."""
    return bool(_FORGOTTEN.search(log))


def refuse_other_files(disk: Disk, ignored_checks: Sequence[str], allowed: Sequence[str] = ()) -> None:
    """Raise QuorumError if the directory for a new member's data has other files.

    This replaces kubeadm's own check, which would refuse the directory that `prepare` makes.
    """
    if {check.lower() for check in ignored_checks} & {PREFLIGHT_CHECK.lower(), _ALL_CHECKS}:
        return
    inside = [f"{folder}/{name}" for folder in ("member", WAL) for name in disk.names(f"{ETCD_DATA}/{folder}")]
    found = [name for name in (*disk.names(ETCD_DATA), *inside) if name not in (*_NOTHING, *allowed)]
    if found:
        raise QuorumError(
            "E2122",
            f"{ETCD_DATA} is for etcd's data, but has other files: {', '.join(found[:3])}",
            "move them away, or remove them if nobody needs them",
        )


def ignored(checks: Sequence[str], more: Sequence[str]) -> list[str]:
    """The checks that kubeadm ignores: those of the user and `more`. kubeadm accepts ``all`` only alone."""
    every = [check for check in checks if check.lower() == _ALL_CHECKS]
    return every[:1] or list(dict.fromkeys([*checks, *more]))


def prepare(disk: Disk) -> None:
    """Make the directory without which no member starts. For the first start of a member."""
    for folder in ("", "/member", f"/{WAL}"):
        os.makedirs(disk.path(f"{ETCD_DATA}{folder}"), mode=0o700, exist_ok=True)
    protect(disk)


def protect(disk: Disk) -> None:
    """From now on etcd's manifests from kubeadm need the member's data."""
    os.makedirs(disk.path(PATCHES), exist_ok=True)
    folder, link = log_folder(disk.read(MANIFEST)), disk.path(LINK)
    if not os.path.islink(link) or os.readlink(link) != folder:
        disk.remove(LINK)
        os.symlink(folder, link)
    with open(disk.path(PATCH), "w") as stream:
        stream.write(json.dumps(_patch(), indent=2) + "\n")
    # This matters at the next boot, so no daemon-reload is needed now.
    os.makedirs(disk.path(KUBELET_SETTINGS), mode=0o755, exist_ok=True)
    with open(disk.path(DISK_FIRST), "w") as stream:
        stream.write(f"[Unit]\nRequiresMountsFor={folder}\n")


def _patch() -> Json:
    mount = {"name": _VOLUME, "mountPath": _MOUNTED_AT, "readOnly": True}
    volume = {"name": _VOLUME, "hostPath": {"path": LINK, "type": "Directory"}}
    return {"spec": {"containers": [{"name": "etcd", "volumeMounts": [mount]}], "volumes": [volume]}}


def with_patches(documents: Sequence[Json]) -> list[Json]:
    """The documents for kubeadm init, join or upgrade, with the directory of the patches."""
    patches = {"patches": {"directory": PATCHES}}
    found = []
    for one in documents:
        if one.get("kind") in ("InitConfiguration", "JoinConfiguration"):
            one = {**one, **patches}
        elif one.get("kind") == "UpgradeConfiguration":
            one = {**one, **{command: {**one.get(command, {}), **patches} for command in ("apply", "node")}}
        found.append(one)
    return found


def with_existing_patches(disk: Disk, documents: Sequence[Json]) -> list[Json]:
    """`with_patches` if this host has the directory, which kubeadm requires."""
    return with_patches(documents) if disk.exists(PATCHES) else list(documents)


def of_living_cluster(documents: Sequence[Json]) -> list[Json]:
    """The documents of an existing cluster: members that kubeadm runs join it and never form another one."""
    return [_existing(one) if one.get("kind") == "ClusterConfiguration" else one for one in documents]


def _existing(cluster: Json) -> Json:
    etcd = cluster.get("etcd") or {}
    if "external" in etcd:
        return cluster
    local = etcd.get("local") or {}
    arguments = [one for one in local.get("extraArgs") or [] if one.get("name") != EXISTING["name"]]
    return {**cluster, "etcd": {**etcd, "local": {**local, "extraArgs": [*arguments, dict(EXISTING)]}}}


def is_protected(settings: Sequence[str]) -> bool:
    """Whether a member with these settings (in the form of MOUNT and STATE) never starts without its data."""
    members = next((one[len(_MEMBERS) :] for one in settings if one.startswith(_MEMBERS)), "")
    state = next((one[len(STATE) :] for one in settings if one.startswith(STATE)), "new")
    return MOUNT in settings or (state == EXISTING["value"] and bool(members) and "," not in members)
