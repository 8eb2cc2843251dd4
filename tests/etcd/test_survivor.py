# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Snapshots from the files of a member without quorum, and corrupt members."""

from __future__ import annotations

import base64
import multiprocessing
import os
import random
import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import snapshot_content
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client, corruption, snapshots, survivor
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership

from tests.etcd.cluster import RealEtcd
from tests.support.waiting import wait_until

VALUE = b"intact" * 2000
FLUSH_SECONDS = 0.5  # etcd commits to its database every 100 ms


def put(etcd: RealEtcd, count: int, prefix: str = "/k") -> dict[bytes, bytes]:
    written = {f"{prefix}{number}".encode(): VALUE for number in range(count)}
    for key, value in written.items():
        request = {"key": base64.b64encode(key).decode(), "value": base64.b64encode(value).decode()}
        etcd.gateway.call(etcd.endpoints[0], "/v3/kv/put", request)
    time.sleep(FLUSH_SECONDS)
    return written


def source(etcd: RealEtcd, name: str = "a") -> survivor.Source:
    member = etcd.nodes[name].directory / "member"
    return survivor.Source(name, str(member / "snap"), str(member / "wal"))


def take(
    etcd: RealEtcd, name: str = "a", warn: Callable[[str], None] = print
) -> tuple[str, snapshots.SnapshotInfo, list[str]]:
    path = str(etcd.directory / "snapshot.db")
    etcdutl = snapshots.EtcdUtl(SubprocessRunner(), str(etcd.binaries / "etcdutl"))
    return path, *survivor.take(source(etcd, name), path, str(etcd.binaries / "etcd"), etcdutl, warn)


def raise_alarm(etcd: RealEtcd, name: str, alarm: str) -> None:
    url = etcd.nodes[name].client_url
    member_id = etcd.gateway.call(url, client.STATUS, {})["header"]["member_id"]
    etcd.gateway.call(url, client.ALARM, {"action": "ACTIVATE", "memberID": member_id, "alarm": alarm})
    time.sleep(FLUSH_SECONDS)


def overwrite(path: Path, offset: int, size: int) -> None:
    with path.open("r+b") as file:
        file.seek(offset)
        file.write(random.Random(0).randbytes(size))


def alter_values(database: Path) -> None:
    database.write_bytes(database.read_bytes().replace(b"intact", b"broken"))


@pytest.mark.parametrize("restarted", [False, True])
def test_a_survivor_yields_all_writes_and_can_still_regain_quorum(etcd: RealEtcd, restarted: bool) -> None:
    written = put(etcd, 20)
    etcd.gateway.call(etcd.endpoints[0], "/v3/kv/deleterange", {"key": base64.b64encode(written.popitem()[0]).decode()})
    time.sleep(FLUSH_SECONDS)
    for name in "bca" if restarted else "bc":
        etcd.kill(name)
    if restarted:
        etcd.start("a")
    path, snapshot, alarms = take(etcd)
    assert (snapshot_content.values(path, b"/k"), alarms) == (written, [])
    assert snapshot["revision"] == snapshot_content.revision(source(etcd).database) == 22
    for name in "bc":
        etcd.start(name)
    assert len(etcd.settle().members) == 3


def test_writes_that_are_only_in_the_log_are_replayed(etcd: RealEtcd) -> None:
    put(etcd, 1, "/early")
    database = Path(source(etcd).database)
    earlier = database.read_bytes()
    written = put(etcd, 10)
    put(etcd, 2, "/late")  # the commit index reaches the disk with the next entry
    for name in "abc":
        etcd.kill(name)
    database.write_bytes(earlier)
    assert snapshot_content.values(take(etcd)[0], b"/k") == written
    assert database.read_bytes() == earlier


def test_entries_that_the_survivor_does_not_know_to_be_committed_are_reported(etcd: RealEtcd) -> None:
    put(etcd, 2)
    leader, warnings = etcd.leader(), list[str]()
    for name in set("abc") - {leader}:
        etcd.kill(name)
    with pytest.raises(QuorumError):
        etcd.gateway.call(etcd.nodes[leader].client_url, "/v3/kv/put", {"key": base64.b64encode(b"/late").decode()})
    assert snapshot_content.values(take(etcd, leader, warnings.append)[0], b"/late") == {}
    assert [re.findall(r"\d+", warning) for warning in warnings] in ([["1"]], [["2"]])  # 2 with the write before it


def test_alarms_do_not_reach_the_restored_cluster_and_a_corrupt_survivor_is_refused(etcd: RealEtcd) -> None:
    put(etcd, 2)
    raise_alarm(etcd, "a", "NOSPACE")
    raise_alarm(etcd, "b", "CORRUPT")
    for name in "abc":
        etcd.kill(name)
    with pytest.raises(QuorumError, match=r"E2984 .* b has a corrupt database"):
        take(etcd, "b")
    overwrite(Path(source(etcd, "c").database), 8192, 1 << 20)
    with pytest.raises(QuorumError, match=r"E2984 .* c has a corrupt database"):
        take(etcd, "c")
    path, _snapshot, alarms = take(etcd)
    assert alarms == ["CORRUPT", "NOSPACE"]
    new = etcd.new("d")
    options = snapshots.restore_options("d", f"d={new.peer_url}", new.peer_url, "restored", 1000)
    snapshots.EtcdUtl(SubprocessRunner(), str(etcd.binaries / "etcdutl")).restore(path, str(new.directory), *options)
    etcd.start("d")
    etcd.settle()
    assert put(etcd, 3) == snapshot_content.values(take(etcd, "d")[0], b"/k")


def test_the_temporary_etcd_has_no_network_and_ends_with_a_killed_run(etcd: RealEtcd) -> None:
    put(etcd, 1)
    for name in "abc":
        etcd.kill(name)
    run = multiprocessing.get_context("fork").Process(target=take, args=(etcd,))
    run.start()
    wait_until(lambda: "" if any(etcd.directory.glob("*/client:0")) else "no", timeout=30, what="etcd", interval=0.01)
    (child,) = (one for one in Path("/proc").iterdir() if f"PPid:\t{run.pid}\n" in Disk().read(f"{one}/status"))
    network = (child / "ns/net").readlink()
    run.kill()
    run.join()
    assert network != Path("/proc/self/ns/net").readlink()
    wait_until(lambda: Disk().read(f"{child}/cmdline"), timeout=10, what="the exit of etcd")


def test_each_kind_of_damage_is_recognized_in_the_log(etcd: RealEtcd) -> None:
    put(etcd, 30)
    etcd.kill("c")
    node, log, database = etcd.nodes["c"], etcd.directory / "c.log", Path(source(etcd, "c").database)
    assert corruption.in_log(log.read_text()) == ""
    intact = shutil.copytree(node.directory, etcd.directory / "intact", ignore=shutil.ignore_patterns("*.tmp"))
    damages: list[tuple[Callable[[], None], str]] = [
        (lambda: overwrite(database, 8192, 1 << 21), corruption.DATABASE),
        (lambda: overwrite(database, 0, 8192), corruption.DATABASE),
        (lambda: os.truncate(database, 20480), corruption.DATABASE),
        (lambda: os.truncate(database, 5000), corruption.DATABASE),
        (lambda: alter_values(database), corruption.DATABASE),
        (lambda: overwrite(next(node.directory.glob("member/wal/*.wal")), 30000, 100), corruption.WAL),
    ]
    for damage, expected in damages:
        shutil.copytree(intact, node.directory, dirs_exist_ok=True)
        log.unlink()
        damage()
        etcd.start("c", feature_gates="InitialCorruptCheck=true")
        assert node.process is not None
        node.process.wait(30)
        text = Disk().tail(str(log))
        assert corruption.in_log(text) == expected, text[-3000:]


def test_only_the_member_that_differs_is_removed_with_its_alarm(etcd: RealEtcd) -> None:
    put(etcd, 5)
    etcd.kill("c")
    alter_values(Path(source(etcd, "c").database))
    etcd.start("c")
    blamed = etcd.settle().members[1]
    membership = Membership(etcd.gateway, etcd.endpoints)
    raise_alarm(etcd, "b", "CORRUPT")
    with pytest.raises(QuorumError, match="E2983"):
        membership.remove("b")
    corruption.disarm(etcd.gateway, etcd.endpoints[0], blamed.member_id)
    raise_alarm(etcd, "c", "CORRUPT")
    assert [one["name"] for one in corruption.replaceable(etcd.look().as_dict()["members"])] == ["c"]
    assert [one.name for one in membership.remove("c").view.members] == ["a", "b"]
    put(etcd, 1)
