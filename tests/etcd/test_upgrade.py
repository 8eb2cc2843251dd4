# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Every member of a young cluster knows all voters after a minor upgrade and two more restarts."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.waiter import wait_until
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_directory, raft_snapshot
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import ALARM, HttpGateway, current_revision
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership

from lab import build, sources
from tests.etcd.cluster import RealEtcd

NAMES = ("a", "b", "c")
COUNT = 200  # --snapshot-count
PATIENCE = 120


def release(version: str) -> Path:
    return build.programs(sources.etcd(replace(sources.release_of(sources.DEFAULT_KUBERNETES), etcd=version)))


def start(etcd: RealEtcd, name: str, count: int) -> None:
    state = "existing" if len(etcd.nodes) > 1 else "new"
    etcd.start(
        name, *etcd.nodes, state=state, snapshot_count=str(count), election_timeout="2000", unsafe_no_fsync="true"
    )


def join(etcd: RealEtcd, name: str, count: int) -> None:
    membership = Membership(etcd.gateway, etcd.endpoints, PATIENCE)
    membership.add_learner(name, etcd.new(name).peer_url)
    start(etcd, name, count)
    membership.promote(etcd.nodes[name].peer_url)


@contextmanager
def young_cluster(version: str, directory: Path, count: int = COUNT, entries: int = 0) -> Iterator[RealEtcd]:
    """The third member joins after `entries` log entries, and after more than the 1 MiB that etcd replays at once."""
    with RealEtcd(release(version), directory) as etcd:
        etcd.gateway = HttpGateway(etcd.credentials, 30)
        url, value = etcd.new("a").client_url, base64.b64encode(bytes(100_000)).decode()
        start(etcd, "a", count)
        etcd.settle(PATIENCE)
        join(etcd, "b", count)
        etcd.settle(PATIENCE)
        while last_index(etcd) < entries:
            etcd.gateway.repeat(url, ALARM, {"action": "GET"}, 50)
        etcd.gateway.repeat(url, "/v3/kv/put", {"key": "a2V5", "value": value}, 30)
        join(etcd, "c", count)
        etcd.settle(PATIENCE)
        yield etcd


def log(etcd: RealEtcd, name: str) -> str:
    return (etcd.directory / f"{name}.log").read_text()


def restart(etcd: RealEtcd, name: str) -> None:
    """Wait until the member has replayed its log. One with wrong voters may never serve a read."""
    index = max(view.applied_index for view in etcd.look().views)
    process = etcd.nodes[name].process
    assert process
    process.terminate()
    process.wait(PATIENCE)
    start(etcd, name, COUNT)

    def pending() -> list[str]:
        member = etcd.look().find(name)
        return [] if member and member.view and member.view.applied_index >= index else [f"{name} is replaying"]

    wait_until(pending, list, PATIENCE, "E2305", interval=0.2)


def voters_after_upgrade(etcd: RealEtcd, version: str, prepare: Callable[[RealEtcd, str], None] | None = None) -> int:
    """Upgrade each member, and restart the second one twice. Return how many voters it knows then."""
    etcd.binaries = release(version)
    for name in NAMES:
        if prepare:
            prepare(etcd, name)
        restart(etcd, name)
    raised = f'"to":"{version.rpartition(".")[0]}"'
    wait_until(lambda: [] if raised in log(etcd, "b") else ["the cluster version is old"], list, PATIENCE, "E2305")
    return voters_after_restarts(etcd)


def voters_after_restarts(etcd: RealEtcd) -> int:
    etcd.gateway.timeout = 3
    restart(etcd, "b")
    restart(etcd, "b")
    return len(re.findall(r"voters=\(([\d ]*)\)", log(etcd, "b"))[-1].split())


def ensure_snapshot(etcd: RealEtcd, name: str) -> None:
    raft_snapshot.ensure(Disk(), str(etcd.nodes[name].directory), etcd.gateway, etcd.nodes[name].client_url)


def last_index(etcd: RealEtcd) -> int:
    return max(view.raft_index for view in etcd.look().views)


AT_RISK = pytest.mark.parametrize(
    ("count", "entries"),
    [(COUNT, 0), (3 * COUNT, 4 * COUNT + 50)],
    ids=["no snapshot yet", "a snapshot before the last join, and a lower snapshot-count in the new version"],
)


@AT_RISK
def test_without_a_snapshot_3_6_loses_a_voter(tmp_path: Path, count: int, entries: int) -> None:
    """If this fails with a later release of 3.6, etcd has fixed the defect."""
    with young_cluster("3.5.37", tmp_path, count, entries) as etcd:
        assert voters_after_upgrade(etcd, sources.ETCD_BEFORE) == 2


@AT_RISK
def test_with_a_snapshot_3_6_keeps_all_voters(tmp_path: Path, count: int, entries: int) -> None:
    with young_cluster("3.5.37", tmp_path, count, entries) as etcd:
        revision = current_revision(etcd.gateway, etcd.endpoints[0])
        assert voters_after_upgrade(etcd, sources.ETCD_BEFORE, ensure_snapshot) == 3
        etcd.settle(PATIENCE)
        assert current_revision(etcd.gateway, etcd.endpoints[0]) == revision


def test_the_replacement_of_a_member_that_lost_a_voter_keeps_all_voters(tmp_path: Path) -> None:
    with young_cluster("3.5.37", tmp_path) as etcd:
        assert voters_after_upgrade(etcd, sources.ETCD_BEFORE) == 2
        Membership(etcd.gateway, etcd.endpoints, PATIENCE).remove("b")
        etcd.kill("b")
        directory, etcd.gateway.timeout = str(etcd.nodes["b"].directory), 30
        data_directory.set_aside(Disk(), directory)
        join(etcd, "b", COUNT)
        etcd.settle(PATIENCE)
        raft_snapshot.ensure_after_join(
            Disk(), directory, sources.ETCD_BEFORE, etcd.gateway, etcd.nodes["b"].client_url
        )
        assert voters_after_restarts(etcd) == 3
        etcd.settle(PATIENCE)


def test_3_7_needs_no_snapshot(tmp_path: Path) -> None:
    with young_cluster(sources.ETCD_BEFORE, tmp_path) as etcd:
        node = etcd.nodes["c"]  # nor does a member of a cluster that began with 3.6
        raft_snapshot.ensure_after_join(Disk(), str(node.directory), sources.ETCD_BEFORE, etcd.gateway, node.client_url)
        assert last_index(etcd) < COUNT
        assert voters_after_upgrade(etcd, sources.release_of(sources.DEFAULT_KUBERNETES).etcd) == 3
        etcd.settle(PATIENCE)


def test_entries_are_appended_only_until_there_is_a_snapshot(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with young_cluster("3.5.37", tmp_path, 1900) as etcd:
        monkeypatch.setattr(raft_snapshot, "MAX_ENTRIES", 0)
        with pytest.raises(QuorumError, match="E2305"):
            ensure_snapshot(etcd, "a")
        monkeypatch.undo()
        ensure_snapshot(etcd, "a")
        index = last_index(etcd)
        for name in NAMES:
            ensure_snapshot(etcd, name)
        assert last_index(etcd) < index + raft_snapshot.REQUESTS
