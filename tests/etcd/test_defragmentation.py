# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Real members are filled up to their quota, and recovered."""

import base64

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client, defragmentation
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.members import decimal_id
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership
from ansible_collections.quorum.kubernetes.plugins.modules import etcd_defrag

from tests.etcd.cluster import RealEtcd

QUOTA = 2 << 20


@pytest.fixture
def etcd(binaries, tmp_path, request):
    with RealEtcd(binaries, tmp_path) as cluster:
        cluster.form(*getattr(request, "param", "abc"), quota_backend_bytes=str(QUOTA), backend_batch_limit="1")
        yield cluster


def put(etcd, key="key", size=1 << 18):
    entry = {"key": base64.b64encode(key.encode()).decode(), "value": base64.b64encode(b"x" * size).decode()}
    etcd.gateway.call(etcd.endpoints[0], "/v3/kv/put", entry)


def fill(etcd):
    with pytest.raises(QuorumError, match="database space exceeded"):
        any(put(etcd) for _write in range(100))


def step(etcd, name, member="", check=False, timeout=20):
    params = {"step": name, "member": member, "force": False, "quota_bytes": 4 * QUOTA}
    membership = Membership(etcd.gateway, etcd.endpoints, timeout, check)
    return etcd_defrag.run(params, defragmentation.Defragmenter(membership))


def defrag(etcd, check=False):
    """Do what the role does, and return the names of the defragmented members."""
    names = [member["name"] for member in step(etcd, "compact", check=check)["fragmented"]]
    for name in names:
        step(etcd, "defragment", name, check)
    step(etcd, "disarm", check=check)
    return names


def alarm(etcd, member_id, name):
    request = {"action": "ACTIVATE", "memberID": decimal_id(member_id), "alarm": name}
    etcd.gateway.call(etcd.endpoints[0], client.ALARM, request)


def test_a_full_etcd_accepts_writes_again_and_no_leader_is_defragmented(etcd, monkeypatch):
    fill(etcd)
    for member_id in ("dead", *(member.member_id for member in etcd.look().members)):  # the first is no member
        alarm(etcd, member_id, "NOSPACE")
    leader, call, paths = etcd.leader(), etcd.gateway.call, []

    def record(endpoint, path, body):
        assert path != client.DEFRAGMENT or endpoint != etcd.nodes[etcd.leader()].client_url
        paths.append(path)
        return call(endpoint, path, body)

    monkeypatch.setattr(etcd.gateway, "call", record)
    assert defrag(etcd, check=True)[2:] == [leader]
    assert set(paths) == {client.STATUS, client.MEMBER_LIST, client.RANGE}
    assert defrag(etcd)[2:] == [leader]
    assert (paths.count(client.DEFRAGMENT), paths.count(client.MOVE_LEADER)) == (3, 1)
    put(etcd)
    assert defrag(etcd) == []


@pytest.mark.parametrize("etcd", ["ab"], indirect=True)
def test_two_members_shrink_unless_one_is_corrupt(etcd, monkeypatch):
    monkeypatch.setattr(defragmentation, "MIN_UNUSED_BYTES", QUOTA // 4)
    put(etcd, size=QUOTA // 3)
    assert defrag(etcd) == []
    put(etcd, size=1)
    assert sorted(defrag(etcd)) == ["a", "b"]
    assert max(status.db_size for status in etcd.look().views) < QUOTA // 10
    for name in ("NOSPACE", "CORRUPT"):
        alarm(etcd, etcd.look().members[0].member_id, name)
    with pytest.raises(QuorumError, match=r"E2307 .*CORRUPT"):
        step(etcd, "disarm", timeout=0)


def test_a_failed_member_does_not_prevent_the_recovery(etcd):
    fill(etcd)
    etcd.kill(failed := min({"a", "b"} - {etcd.leader()}))
    assert step(etcd, "compact", check=True)["below_quota"] == []
    with pytest.raises(QuorumError, match=rf"E2841 .*: {failed}\b"):
        defrag(etcd)
    put(etcd)


@pytest.mark.parametrize("etcd", ["a"], indirect=True)
def test_current_data_above_the_quota_needs_a_larger_one(etcd):
    put(etcd, "first", QUOTA * 6 // 10)
    etcd.kill("a")
    etcd.start("a", quota_backend_bytes=str(QUOTA // 2))
    etcd.settle()
    fill(etcd)
    with pytest.raises(QuorumError, match="E2840"):
        defrag(etcd)
    assert step(etcd, "compact")["below_quota"] == ["a"]
    etcd.kill("a")
    etcd.start("a", quota_backend_bytes=str(4 * QUOTA))
    assert step(etcd, "disarm")["changed"]
    put(etcd)
