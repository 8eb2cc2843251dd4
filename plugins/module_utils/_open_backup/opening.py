# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fetch, verify and serve a backup or a snapshot. `params` are those of the module open_backup."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Iterator
from typing import NamedTuple

from .._backup import backup_file, backup_keys, backups, disk_space, encryption, remote_backups, sealed, verification
from .._backup.restic import Repository, Restic
from .._core.disk import Disk
from .._core.long_command import RUN_DIRECTORY, write_private
from .._core.module import Json
from .._core.runner import Runner, run_checked
from .._etcd import release_download, snapshots
from .._etcd.snapshots import MIB
from .._pki import authorities
from . import private_server, resources

NAME = f"{backup_file.SCRATCH}open"  # the next backup removes what a power loss has left
#: The data may be on a file system that is mounted noexec, and the keys must stay off the disk.
PROGRAMS, KEYS, LOCK = f"/usr/local/lib/{NAME}", f"{RUN_DIRECTORY}/{NAME}", f"{RUN_DIRECTORY}/open-backup.lock"
#: The memory of both servers without any objects. The API server then keeps all pods and Secrets in its informers.
BASE_MIB, MIB_PER_MIB = 250, 2


class Opened(NamedTuple):
    servers: private_server.Servers
    created: str
    description: str


@contextlib.contextmanager
def opened(params: Json, runner: Runner) -> Iterator[Opened]:
    work, uploads = os.path.join(params["directory"], NAME), [params[name] for name in params["uploads"]]
    with private_server.scratch(LOCK, [work, PROGRAMS, KEYS], uploads):
        original = private_server.original(runner)
        resources.require_memory(BASE_MIB)
        etcd = params["etcd"]
        release_download.install(etcd["version"], etcd["url"], etcd["checksum"], ["etcd", "etcdutl"], PROGRAMS)
        os.rename(f"{PROGRAMS}/etcd", f"{PROGRAMS}/backup-reader")  # for those who look for etcd by its name
        serving = run_checked(runner, [f"{original.process}/exe", "--version"], "E2380", timeout=60).stdout.split()[-1]
        name, manifest, secrets = _unpack(params, runner, work, serving)
        own_keys = original.flags.get(encryption.FLAG, "")
        keys = own_keys and f"{original.process}/root{own_keys}"
        for path in encryption.in_backup(manifest, secrets)[:1]:
            keys = f"{KEYS}/encryption.yaml"
            write_private(keys, sealed.read_text(secrets, path.lstrip("/")))
        taken = time.strftime("%Y-%m-%d %H:%M UTC", time.strptime(manifest["created"], backups.TIME_FORMAT))
        kubernetes, etcd_version = manifest.get("versions", {}).get("kubernetes"), manifest["snapshot"]["etcd_version"]
        description = f"{name}, taken {taken} with Kubernetes {kubernetes or 'unknown'} and etcd {etcd_version}"
        with private_server.serve(runner, original, f"{PROGRAMS}/backup-reader", work, keys) as servers:
            yield Opened(servers, manifest["created"], description)


def _unpack(params: Json, runner: Runner, work: str, serving: str) -> tuple[str, backups.Manifest, bytes]:
    """Leave only etcd's data directory in `work`. Return the file's name, its manifest and its secrets."""
    own, is_rehearsal = authorities.state(Disk()), not params["namespaces"]
    request = {
        **params,
        "ca_cert_hash": own.hashes.get("ca", ""),
        "related_ca_hashes": own.related,
        "kubernetes_version": serving,
        "etcdutl": f"{PROGRAMS}/etcdutl",
        "control_plane": True,
        # A namespace needs only the encryption key, and the API server tells whether it is the right one.
        "keys_since": backup_keys.keys_since(Disk()) if is_rehearsal else "",
        "keys_unused": not is_rehearsal,
        **dict.fromkeys(("etcd_ca", "data_directory"), ""),
    }
    name, unpacked = os.path.basename(params["snapshot"] or params["backup"]), f"{work}/unpacked"
    if params["backup_id"]:
        client = Restic(runner, Repository.from_json(params["repository"]))
        entry = remote_backups.select(
            remote_backups.entries(client, params["cluster"]), params["backup_id"], own.related
        )
        name = name or f"backup {entry.id[:8]} in the repository"
        request.update(backup=f"{work}/download.tar", passphrase=client.repository.password)
        remote_backups.download(client, entry, request["backup"])
    size = sum(os.path.getsize(request[option]) for option in ("backup", "snapshot") if request[option])
    snapshots.require_free_space("opening the backup", work, snapshots.space_needed(size))
    disk_space.measure(Disk(), work).require_no_pressure(size)
    resources.require_memory(BASE_MIB + MIB_PER_MIB * size // MIB)
    os.mkdir(unpacked)
    manifest, secrets, snapshot = verification.unpack(request, unpacked, runner)
    snapshots.EtcdUtl(runner, request["etcdutl"]).restore(f"{unpacked}/{snapshot}", f"{work}/data")
    Disk().clear(unpacked)
    return name, manifest, secrets
