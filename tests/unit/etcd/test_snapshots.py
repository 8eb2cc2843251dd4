# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Snapshot logic without etcd: member choice, free space, digests, versions and test restores."""

from __future__ import annotations

import hashlib
import json
from contextlib import nullcontext
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import snapshots
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import query_cluster
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.snapshots import EtcdUtl, Hash, Status
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd, FakeMember
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

# Printed by etcd 3.7.0.
STATUS = '{"hash":2534857738,"revision":22,"totalKey":6,"totalSize":20480,"version":"3.7.0"}'
HASH = '{"hash":3768002405,"hashRevision":22,"compactRevision":-1}'
LIVE = {"hash": 3768002405, "compact_revision": "-1", "hash_revision": "22"}


def test_healthy_follower_is_preferred_to_the_leader() -> None:
    etcd = FakeEtcd("a", "b", "c")
    etcd.members.append(FakeMember(4, "d", learner=True))
    etcd.member("c").alarm = "NOSPACE"
    assert snapshots.choose_member(query_cluster(etcd, etcd.endpoints)).name == "b"
    etcd.member("b").alarm = "CORRUPT"
    assert snapshots.choose_member(query_cluster(etcd, etcd.endpoints)).name == "a"
    etcd.member("a").alarm = "NOSPACE"
    with pytest.raises(QuorumError, match="E2340"):
        snapshots.choose_member(query_cluster(etcd, etcd.endpoints))


def test_responses_are_parsed() -> None:
    assert EtcdUtl(FakeRunner().on("snapshot status", Result(0, STATUS)), "etcdutl").status("db") == Status(
        22, 6, 20480, "3.7.0"
    )
    assert snapshots.parse_hash(json.loads(HASH)) == snapshots.parse_hash(LIVE) == Hash(3768002405, 22, -1)


def test_space_is_needed_for_the_snapshot_and_its_test_restore() -> None:
    assert snapshots.space_needed(100 * snapshots.MIB) == 328 * snapshots.MIB


@pytest.mark.parametrize("directory", ["not/there", "{}/not/there"])
def test_missing_directory_uses_the_free_space_of_its_parent(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, directory: str
) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(QuorumError, match=rf"E2346 a lot needs .* MiB .* {tmp_path} has only \d+ MiB free"):
        snapshots.require_free_space("a lot", directory.format(tmp_path), 1 << 70)
    snapshots.require_free_space("nothing", directory.format(tmp_path), 0)


def test_trailing_digest_is_verified(tmp_path: Path) -> None:
    path, content = tmp_path / "snapshot.db", b"database" * 64 * 5000
    path.write_bytes(content + hashlib.sha256(content).digest())
    assert snapshots.verify_digest(str(path)) == hashlib.sha256(path.read_bytes()).hexdigest()
    path.write_bytes(b"D" + path.read_bytes()[1:])
    with pytest.raises(QuorumError, match="E2342"):
        snapshots.verify_digest(str(path))


@pytest.mark.parametrize(
    ("storage", "taken_from", "program", "refused"),
    [
        ("3.7.0", "3.7.1", "3.7.1", False),
        ("3.7.0", "3.7.1", "3.6.14", True),
        ("3.6.0", "3.6.8", "3.7.0", False),
        ("3.6.0", "3.6.8", "3.8.0", True),
        ("", "3.5.30", "3.7.1", True),
        ("", "3.5.30", "3.6.14", False),
        ("3.5.0", "3.7.1", "3.7.1", False),
        ("", "3.7.1", "3.5.30", True),
        ("3.7.0", "", "3.7.1", False),
        ("3.5.0", "", "3.7.1", True),
        ("", "", "3.7.1", False),
    ],
)
def test_etcd_minor_version_must_be_compatible(storage: str, taken_from: str, program: str, refused: bool) -> None:
    if not refused:
        snapshots.require_compatible_version(storage, taken_from, program)
        return
    with pytest.raises(QuorumError, match="E2343"):
        snapshots.require_compatible_version(storage, taken_from, program)


def restored(hashed: str = HASH, status: str = STATUS) -> EtcdUtl:
    """An etcdutl whose restored copy has this status and hash."""
    runner = FakeRunner().on("snapshot status", Result(0, STATUS), Result(0, status))
    runner.on("snapshot restore", Result(0)).on("hashkv", Result(0, hashed))
    return EtcdUtl(runner, "etcdutl")


def test_snapshot_is_verified_by_a_test_restore(tmp_path: Path) -> None:
    path = str(tmp_path / "snapshot.db")
    assert snapshots.trial_restore(restored(), path, snapshots.parse_hash(LIVE))[0].keys == 6
    assert list(tmp_path.iterdir()) == []


def test_unhashable_data_is_verified_by_revision_and_keys(tmp_path: Path) -> None:
    panic = Result(2, "", "panic: no lessor to attach lease\n\ngoroutine 1 [running]:\nmain.go:23 +0x13")
    live, path = snapshots.parse_hash(LIVE), str(tmp_path / "snapshot.db")
    for status, wrong in (
        (STATUS, ""),
        (STATUS.replace('"totalKey":6', '"totalKey":5'), "number of keys of the restored data is 5 instead of 6"),
    ):
        runner = FakeRunner().on("snapshot status", Result(0, STATUS), Result(0, status))
        utl = EtcdUtl(runner.on("snapshot restore", Result(0)).on("hashkv", panic), "etcdutl")
        with pytest.raises(QuorumError, match=wrong) if wrong else nullcontext():
            assert snapshots.trial_restore(utl, path, live)[1] is None


def test_the_key_count_of_etcdutl_3_5_includes_the_members(tmp_path):
    counts = (Result(0, f'{{"revision":9,"totalKey":{keys},"totalSize":1}}') for keys in (1728, 1726))
    runner = FakeRunner().on("snapshot status", *counts).on("snapshot restore", Result(0))
    utl = EtcdUtl(runner.on("hashkv", Result(1, "", 'Error: unknown command "hashkv"')), "etcdutl")
    assert snapshots.trial_restore(utl, str(tmp_path / "snapshot.db"), None)[0].revision == 9


def test_leftovers_of_a_killed_test_restore_are_removed(tmp_path: Path) -> None:
    left = tmp_path / f"{snapshots.TEST_RESTORE_PREFIX}killed" / "data" / "member"
    left.mkdir(parents=True)
    snapshots.trial_restore(restored(), str(tmp_path / "snapshot.db"), None)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("utl", "what"),
    [
        (restored(status=STATUS.replace("22,", "21,")), "revision of the restored data is 21 instead of 22"),
        (
            restored(status=STATUS.replace('"totalKey":6', '"totalKey":5')),
            "number of keys of the restored data is 5 instead of 6",
        ),
        (restored(HASH.replace("3768002405", "1")), "hash of the restored data is 1 instead of 3768002405"),
    ],
)
def test_any_difference_fails_verification(tmp_path: Path, utl: EtcdUtl, what: str) -> None:
    with pytest.raises(QuorumError, match=f"E2345 .*{what}"):
        snapshots.trial_restore(utl, str(tmp_path / "snapshot.db"), snapshots.parse_hash(LIVE))
    assert list(tmp_path.iterdir()) == []


def test_hashes_are_not_compared_across_a_compaction(tmp_path: Path) -> None:
    live = Hash(1, 22, 15)
    assert snapshots.trial_restore(restored(), str(tmp_path / "snapshot.db"), live)[0].revision == 22


def test_etcdutl_error_is_reported() -> None:
    log = '{"level":"info"}\nError: snapshot missing hash but --skip-hash-check=false\n'
    utl = EtcdUtl(FakeRunner().on("snapshot status", Result(1, "", log)), "etcdutl")
    with pytest.raises(QuorumError, match="E2344 etcdutl snapshot status failed: snapshot missing hash"):
        utl.status("x")


@pytest.mark.parametrize("later", [9_000, 5_000, 0])
def test_later_restore_starts_at_a_higher_revision(later: int) -> None:
    """The second restore is ten minutes later, and uses an older snapshot."""
    first = 9_000 + snapshots.revision_bump(9_000, now=1_796_000_000.5)
    written = 600 * 5_000
    second = later + snapshots.revision_bump(later, now=1_796_000_600.5)
    assert second > first + written
    assert first > 9_000 + snapshots.BUMP_REVISION


def test_wrong_clock_never_lowers_the_revision() -> None:
    assert snapshots.revision_bump(2_000_000_000, now=0) == snapshots.BUMP_REVISION


def test_revisions_are_bumped_and_marked_compacted_by_default() -> None:
    options = snapshots.restore_options("a", "a=https://h:2380", "https://h:2380", "t", 5)
    assert options[-3:] == ["--bump-revision", "5", "--mark-compacted"]
    assert "--bump-revision" not in snapshots.restore_options("a", "a=https://h:2380", "https://h:2380", "t", 0)
