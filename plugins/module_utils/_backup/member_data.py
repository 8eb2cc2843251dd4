# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a backup without the API needs to know of an etcd member's data: where it is, how recent, and its settings."""

from __future__ import annotations

import contextlib
import os
import re
import tarfile
import time
from collections.abc import Mapping

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._etcd import data_directory, data_guard, survivor
from .._kubeadm import pod_manifest
from .._pki import authorities
from . import backups, snapshot_content

_KUBEADM_CONFIG = b"/registry/configmaps/kube-system/kubeadm-config"
_PROTOBUF = b"k8s\0"  # an encrypted object has another prefix
# Field numbers in Kubernetes' generated.proto files.
_RAW_OBJECT, _CONFIG_MAP_DATA, _MAP_VALUE, _LEASE_SPEC, _RENEW_TIME = 2, 2, 2, 2, 4
_IMAGE_MINOR = re.compile(r":v?(3\.\d+)\.\d+")


def locate(disk: Disk, name: str) -> survivor.Source:
    """The files of this host's member, stacked or external. Raises QuorumError if they are missing."""
    directory = data_directory.of_host(disk)
    wal = f"{directory}/{data_guard.WAL}"
    if manifest := disk.read(data_guard.MANIFEST):
        in_pod = pod_manifest.flags(manifest).get("data-dir", paths.ETCD_DATA)
        directory = data_guard.to_host_path(in_pod, data_guard.host_mounts(manifest))
        wal = data_guard.wal_directory(manifest)
    snap = f"{directory}/{data_directory.MEMBER}/snap"
    if not (disk.has_content(f"{snap}/db") and data_guard.has_wal(disk, wal)):
        problem = f"the etcd member {name} lacks its database or write-ahead log in {directory}"
        raise QuorumError("E2984", problem, survivor.USE_ANOTHER)
    return survivor.Source(name, disk.path(snap), disk.path(wal))


def require_same_minor(disk: Disk, version: str) -> None:
    """Raise QuorumError if a stacked member runs another minor version, which may replay its log differently."""
    running = _IMAGE_MINOR.search(" ".join(pod_manifest.images(disk.read(data_guard.MANIFEST))))
    if running and not version.startswith(f"{running[1]}."):
        problem = f"the member runs etcd {running[1]}, but the inventory selects etcd {version}"
        raise QuorumError("E2984", problem, f"run again with -e kube_etcd_version set to a release of {running[1]}")


def revisions(disk: Disk, name: str, cluster: str, directory: str) -> dict[str, int]:
    """The revisions of the member's database and of the snapshots and backups in `directory`, if they are readable."""
    found = {}
    with contextlib.suppress(QuorumError, *snapshot_content.READ_ERRORS):
        found[f"the etcd member {name}"] = snapshot_content.revision(locate(disk, name).database)
    for path in (
        os.path.join(directory, file) for file in backups.own_files(disk.path(directory), authorities.state(disk))
    ):
        with contextlib.suppress(QuorumError, OSError, ValueError, KeyError, tarfile.TarError):
            found[f"{path} on {name}"] = _archived_revision(disk.path(path), cluster)
    return found


def _archived_revision(path: str, cluster: str) -> int:
    with tarfile.open(path, mode="r:") as archive:
        is_snapshot = backups.SEALED not in archive.getnames()
        file_format = backups.SNAPSHOT_FORMAT if is_snapshot else backups.format_of(archive.getnames())
        file = archive.extractfile(backups.MANIFEST)
        text = file.read().decode() if file else ""
    return backups.parse_manifest(text, cluster, file_format)["snapshot"]["revision"]


def newer_data(revision: int, others: Mapping[str, int]) -> list[str]:
    """A warning if one of the `revisions` is higher."""
    highest, where = max(((number, label) for label, number in others.items()), default=(0, ""))
    warning = f"{where} has revision {highest}, which is newer than this backup ({revision}). Use it instead"
    return [warning] if highest > revision else []


def kubeadm_configuration(snapshot: str) -> str:
    """The stored ClusterConfiguration, "" if it is missing or encrypted."""
    stored = snapshot_content.values(snapshot, _KUBEADM_CONFIG).get(_KUBEADM_CONFIG, b"")
    return _field(stored, _CONFIG_MAP_DATA, _MAP_VALUE).decode()


def newest_renewal(snapshot: str) -> str:
    """When a Lease was last renewed, or "". That happens every few seconds, so it dates the data."""
    leases = snapshot_content.values(snapshot, b"/registry/leases/kube-").values()
    times = (_field(lease, _LEASE_SPEC, _RENEW_TIME) for lease in leases)
    newest = max((snapshot_content.first_number(one) for one in times if one), default=0)
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(newest)) if newest else ""


def _field(stored: bytes, *numbers: int) -> bytes:
    if not stored.startswith(_PROTOBUF):
        return b""
    return snapshot_content.field(stored[len(_PROTOBUF) :], _RAW_OBJECT, *numbers)
