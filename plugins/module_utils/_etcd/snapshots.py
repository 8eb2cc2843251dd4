# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd snapshots: take them from a healthy member, verify them with a test restore, and detect corruption.

A snapshot file is the member's database, followed by its SHA-256 digest (32 bytes). ``etcdutl hashkv`` changes the file
that it reads, so it is run only on a restored copy. ``etcdutl snapshot status`` is read-only.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TypedDict

from .._core import progress, versions
from .._core.disk import private_opener
from .._core.errors import QuorumError
from .._core.runner import Runner
from . import client as etcd_client
from .client import Gateway
from .members import ClusterView, Member, disagreements

DIGEST_BYTES = 32
MIB = 1024 * 1024

# A snapshot needs space for two copies of the database (the snapshot and its test restore), plus spare space for other
# files such as etcd's WAL (64 MiB).
COPIES = 2
SPARE_MIB = 128

# A restore increases revisions by at least this much, so that they exceed any revision that a watcher has seen.
# The value is from etcd's recovery guide for Kubernetes.
BUMP_REVISION = 1_000_000_000

# An upper bound: etcd cannot sustain this write rate.
MAX_WRITES_PER_SECOND = 10_000

# etcd's error for a revision before the last compaction.
COMPACTED_ERROR = "required revision has been compacted"

# etcdutl before 3.7 cannot hash data in which a key has a lease, as Kubernetes' events do.
LEASE_ERROR = "no lessor to attach lease"

# etcdutl holds all keys in memory. With the default GOGC, Go's heap grows to twice the live data.
LOW_MEMORY_ENV = {"GOGC": "20"}

TEST_RESTORE_PREFIX = ".quorum-proof-"

# The timeout of etcdutl in seconds. It may have to read several GiB.
TIMEOUT = 1800
_USE_ANOTHER = "use another snapshot or backup, or take a new one"


@dataclass(frozen=True)
class Status:
    """The output of ``etcdutl snapshot status``. ``version`` is the storage version, "" before etcd 3.6."""

    revision: int
    keys: int
    size: int
    version: str


@dataclass(frozen=True)
class Hash:
    """A hash of the key-value store from the last compacted revision (``compacted``) up to ``revision``."""

    value: int
    revision: int
    compacted: int


class HashResponse(TypedDict, total=False):
    """The response of /v3/maintenance/hashkv (snake case), or the output of ``etcdutl hashkv`` (camel case)."""

    hash: int
    hash_revision: str
    compact_revision: str
    hashRevision: int
    compactRevision: int


class SnapshotInfo(TypedDict):
    """The metadata of a snapshot, as manifests store it and modules return it."""

    sha256: str
    size: int
    revision: int
    keys: int
    hash: int
    compact_revision: int
    etcd_version: str
    storage_version: str
    member: str
    cluster_id: str


def space_needed(db_size: int, copies: int = COPIES) -> int:
    """Free bytes needed for this many copies of a database. By default for a snapshot and its restored copy."""
    return db_size * copies + SPARE_MIB * MIB


def choose_member(cluster: ClusterView) -> Member:
    """The member to take a snapshot of: a healthy voter with the newest data, and preferably not the leader."""
    candidates = [member for member in cluster.members if member.healthy and not member.learner and member.view]
    if not candidates:
        problems = "; ".join(disagreements(cluster))
        fix = "repair these members; docs/etcd.md explains how to replace one"
        raise QuorumError(
            "E2340", f"no etcd member is healthy, so a snapshot could be stale or corrupt: {problems}", fix
        )
    return max(candidates, key=lambda m: (m.view.revision if m.view else 0, not m.leads, m.name))


def find_member(gateway: Gateway, endpoints: Sequence[str]) -> Member:
    """Query all members and choose the one to take a snapshot of."""
    cluster = etcd_client.query_cluster(gateway, endpoints)
    if not cluster.members:
        raise QuorumError("E2301", cluster.error, etcd_client.CHECK_LOGS)
    return choose_member(cluster)


def parse_hash(response: HashResponse) -> Hash:
    """Parse either form of a hash. Missing numbers are 0."""
    revision = response.get("hash_revision") or response.get("hashRevision", 0)
    compacted = response.get("compact_revision") or response.get("compactRevision", 0)
    return Hash(int(response.get("hash", 0)), int(revision), int(compacted))


def verify_digest(path: str) -> str:
    """Raise QuorumError unless the digest at the end of the snapshot matches. Return the digest of the whole file."""
    size = os.path.getsize(path)
    if size % 512 != DIGEST_BYTES:
        raise QuorumError(
            "E2341", f"the snapshot {path} is truncated or is not an etcd snapshot ({size} bytes)", _USE_ANOTHER
        )
    digest, remaining = hashlib.sha256(), size - DIGEST_BYTES
    with open(path, "rb") as file:
        while chunk := file.read(min(MIB, remaining)):
            digest.update(chunk)
            remaining -= len(chunk)
        expected, stored = digest.digest(), file.read()
    if stored != expected:
        raise QuorumError(
            "E2342", f"the snapshot {path} is corrupt: its content does not match its digest", _USE_ANOTHER
        )
    digest.update(stored)
    return digest.hexdigest()


def require_compatible_version(storage_version: str, taken_from: str, program_version: str) -> None:
    """Raise QuorumError unless etcd ``program_version`` has the snapshot's minor version, or the next one.

    ``taken_from`` is the version of the member that the snapshot came from. The storage version alone is unreliable:
    just after startup, an etcd 3.7 member may report none, 3.5.0 or 3.6.0. So the newer of the two is used.
    """
    known = [version for version in map(versions.parse, (storage_version, taken_from)) if version is not None]
    program = versions.parse(program_version)
    if not known or program is None:
        return
    snapshot = max(known)
    if snapshot.major == program.major and snapshot.minor <= program.minor <= snapshot.minor + 1:
        return
    problem = f"a snapshot of etcd {snapshot.line} cannot be restored by etcd {program_version}"
    raise QuorumError("E2343", problem, "restore it with the version of etcd that it was taken from")


class EtcdUtl:
    """Runs etcdutl."""

    def __init__(self, runner: Runner, path: str) -> None:
        self._runner = runner
        self._path = path

    def run(self, *arguments: str) -> str:
        """Run etcdutl and return its output. Raises QuorumError with its error message."""
        progress.report(f"Running etcdutl {' '.join(arguments[:2])}")
        result = self._runner.run([self._path, *arguments], env=LOW_MEMORY_ENV, timeout=TIMEOUT)
        if not result.ok:
            # Standard error contains the log, and the error at the end.
            lines = [line for line in result.stderr.splitlines() if line.startswith(("Error:", "panic:"))]
            problem = re.sub(r"^Error: ", "", lines[-1]) if lines else result.reason()
            raise QuorumError(
                "E2344",
                f"etcdutl {arguments[0]} {arguments[1]} failed: {problem}",
                "resolve the error that etcdutl reports; if the snapshot is corrupt, use another one",
            )
        return result.stdout

    def status(self, path: str) -> Status:
        """Check the structure of the database and count its keys."""
        output = json.loads(self.run("snapshot", "status", path, "--write-out", "json"))
        revision, keys, size = (int(output[name]) for name in ("revision", "totalKey", "totalSize"))
        return Status(revision, keys, size, output.get("version", ""))

    def hash(self, path: str) -> Hash | None:
        """Hash a restored database, which changes the file. None if this etcdutl cannot do it."""
        try:
            return parse_hash(json.loads(self.run("hashkv", path, "--write-out", "json")))
        except QuorumError as error:
            if LEASE_ERROR in error.problem or "unknown command" in error.problem:  # hashkv came with 3.6
                return None
            raise

    def restore(self, snapshot: str, directory: str, *options: str) -> str:
        """Verify a snapshot and restore it to a new data directory. Return the path of the database."""
        self.run("snapshot", "restore", snapshot, "--data-dir", directory, *options)
        return os.path.join(directory, "member", "snap", "db")


def trial_restore(
    etcdutl: EtcdUtl, path: str, live: Hash | None, status: Status | None = None
) -> tuple[Status, Hash | None]:
    """Verify a snapshot: restore it to a scratch directory and compare. Raises QuorumError for any difference.

    ``live`` is the hash of the running member at the revision of the snapshot, or None. The hashes can be compared only
    if nothing was compacted in between. ``status`` is the snapshot's, if it is known.
    """
    status = status or etcdutl.status(path)
    remove_leftovers(os.path.dirname(path), TEST_RESTORE_PREFIX)
    scratch = tempfile.mkdtemp(prefix=TEST_RESTORE_PREFIX, dir=os.path.dirname(path))
    try:
        database = etcdutl.restore(path, os.path.join(scratch, "data"))
        restored, data_hash = etcdutl.status(database), etcdutl.hash(database)
    finally:
        shutil.rmtree(scratch, ignore_errors=True)
    pairs = [("revision", status.revision, restored.revision)]
    if status.version or data_hash:  # etcdutl 3.5 also counts the member records, which a restore replaces
        pairs.append(("number of keys", status.keys, restored.keys))
    if live and data_hash and live.compacted == data_hash.compacted:
        pairs.append(("hash", live.value, data_hash.value))
    for subject, expected, actual in pairs:
        if expected != actual:
            raise QuorumError(
                "E2345",
                "the etcd snapshot failed its test restore: "
                f"the {subject} of the restored data is {actual} instead of {expected}",
                "take a new snapshot; if that fails too, check this host's disk and the etcd log",
            )
    return status, data_hash


def live_hash(gateway: Gateway, endpoint: str, revision: int) -> Hash | None:
    """The running member's hash of all keys up to this revision. None if it has compacted the revision.

    API servers compact revisions older than five minutes, and taking a large snapshot can take longer than that.
    """
    try:
        return parse_hash(gateway.call(endpoint, etcd_client.HASHKV, {"revision": str(revision)}))
    except QuorumError as error:
        if COMPACTED_ERROR in error.problem:
            return None
        raise


def with_progress(chunks: Iterator[bytes], activity: str, size: int) -> Iterator[bytes]:
    """Pass on the chunks of a snapshot of about `size` bytes, and report every 16 MiB."""
    done = due = 0
    for chunk in chunks:
        if done >= due:
            progress.report(f"{activity}: {done // MIB} of {size // MIB} MiB")
            due += 16 * MIB
        done += len(chunk)
        yield chunk


def save(chunks: Iterator[bytes], path: str) -> None:
    """Write the chunks to a file with mode 0600, and fsync it."""
    with open(path, "wb", opener=private_opener) as file:
        file.writelines(chunks)
        file.flush()
        os.fsync(file.fileno())


def prepare_directory(directory: str, prefix: str) -> None:
    """Create the directory for snapshots or backups, and remove the scratch directories of killed runs from it."""
    os.makedirs(directory, mode=0o700, exist_ok=True)
    remove_leftovers(directory, prefix)


def remove_leftovers(directory: str, prefix: str) -> None:
    """Remove scratch directories with this prefix, which killed runs have left."""
    for name in os.listdir(directory):
        if name.startswith(prefix):
            shutil.rmtree(os.path.join(directory, name))


def download(gateway: etcd_client.HttpGateway, member: Member, path: str) -> SnapshotInfo:
    """Save a snapshot to ``path`` in a scratch directory, and verify its digest. The metadata lacks its content."""
    if member.view is None:
        raise QuorumError("E2340", f"the etcd member {member.label} is unreachable", etcd_client.CHECK_LOGS)
    size = member.view.db_size
    require_free_space(f"a backup of {size // MIB} MiB", os.path.dirname(path), space_needed(size))
    url = member.client_urls[0]
    save(with_progress(gateway.snapshot(url), "Saving the etcd snapshot", size), path)
    return {
        "sha256": verify_digest(path),
        "size": os.path.getsize(path),
        "revision": 0,
        "keys": 0,
        "hash": 0,
        "compact_revision": 0,
        "etcd_version": member.view.version,
        "storage_version": "",
        "member": member.name,
        "cluster_id": member.view.cluster_id,
    }


def take(gateway: etcd_client.HttpGateway, member: Member, path: str, etcdutl: EtcdUtl) -> SnapshotInfo:
    """Download a snapshot, verify it with a test restore, and return its metadata."""
    info = download(gateway, member, path)
    status = etcdutl.status(path)
    live = live_hash(gateway, member.client_urls[0], status.revision)
    status, restored = trial_restore(etcdutl, path, live, status)
    data_hash = restored or live or Hash(0, 0, 0)
    info["revision"], info["keys"], info["storage_version"] = status.revision, status.keys, status.version
    info["hash"], info["compact_revision"] = data_hash.value, data_hash.compacted
    return info


def require_free_space(
    subject: str, directory: str, needed: int, fix: str = "free up disk space, or choose another directory"
) -> None:
    """Raise QuorumError if the disk has fewer free bytes. The directory need not exist yet."""
    directory = os.path.abspath(directory)
    while not os.path.isdir(directory):
        directory = os.path.dirname(directory)
    free = shutil.disk_usage(directory).free
    if free < needed:
        problem = f"{subject} needs {needed // MIB} MiB of disk space, but {directory} has only {free // MIB} MiB free"
        raise QuorumError("E2346", problem, fix)


@dataclass(frozen=True)
class Expected:
    """The values that a manifest records for its snapshot. Empty or 0 if they are missing."""

    sha256: str = ""
    revision: int = 0
    keys: int = 0
    etcd_version: str = ""


def expected_values(info: SnapshotInfo) -> Expected:
    """Read the snapshot's metadata. A user may pass only some of its keys."""
    return Expected(
        str(info.get("sha256") or ""),
        int(info.get("revision") or 0),
        int(info.get("keys") or 0),
        str(info.get("etcd_version") or ""),
    )


def verify(etcdutl: EtcdUtl, path: str, expected: Expected, program_version: str) -> Status:
    """Raise QuorumError if the snapshot is corrupt or not the expected one, or if etcdutl cannot restore it."""
    if not os.path.isfile(path):
        raise QuorumError("E2347", f"the snapshot {path} does not exist", "check the path of the snapshot on this host")
    digest = verify_digest(path)
    if expected.sha256 and digest != expected.sha256:
        raise QuorumError("E2348", f"the snapshot {path} does not match its manifest: the digest differs", _USE_ANOTHER)
    status = etcdutl.status(path)
    require_compatible_version(status.version, expected.etcd_version, program_version)
    for subject, recorded, actual in (
        ("revision", expected.revision, status.revision),
        # Either etcdutl 3.5 or 3.6 may have counted these, and 3.5 includes old revisions.
        ("number of keys", 0 if expected.etcd_version.startswith("3.5.") else expected.keys, status.keys),
    ):
        if recorded and recorded != actual:
            problem = (
                f"the snapshot {path} does not match its manifest: the {subject} is {actual} instead of {recorded}"
            )
            raise QuorumError("E2348", problem, _USE_ANOTHER)
    return status


def revision_bump(revision: int, now: float) -> int:
    """The --bump-revision value for a snapshot at ``revision`` that is restored at ``now`` (epoch seconds).

    A cluster may be rolled back twice, the second time to an older snapshot. The second restore must still start at a
    higher revision than the first. So the new revision depends on the time, not on the snapshot.
    """
    return max(BUMP_REVISION, int(now) * MAX_WRITES_PER_SECOND - revision)


def restore_options(name: str, cluster: str, peer_url: str, token: str, bump_revision: int) -> list[str]:
    """The options of ``etcdutl snapshot restore`` for one member of a new cluster."""
    options = ["--name", name, "--initial-cluster", cluster, "--initial-advertise-peer-urls", peer_url]
    options += ["--initial-cluster-token", token]
    # With --mark-compacted, a watcher that asks for an old revision gets an error instead of wrong data.
    return options + (["--bump-revision", str(bump_revision), "--mark-compacted"] if bump_revision else [])
