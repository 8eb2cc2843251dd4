# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rewriting Secrets that take most of a real member's quota raises no alarm."""

from __future__ import annotations

import random
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import rewrite, stored_secrets
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.secret_encryption import Config
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import STATUS
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.defragmentation import Defragmenter
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.write_budget import WriteBudget

from tests.etcd.cluster import RealEtcd
from tests.etcd.test_members import PUT, coded

QUOTA, SIZE, CONFIG = 4 << 20, 30_000, Config("key", True)


class ApiServer:
    """Stands in for the store and the patcher."""

    def __init__(self, etcd: RealEtcd) -> None:
        self.etcd, self.membership = etcd, Membership(etcd.gateway, etcd.endpoints)

    def fill(self, percent: int) -> None:
        names = [f"default/s{number}" for number in range(1000)]
        random.Random(0).shuffle(names)
        while 100 * int(self.etcd.gateway.call(self.etcd.endpoints[0], STATUS, {})["dbSize"]) < percent * QUOTA:
            self.patch([names.pop()], "k8s\0")

    def objects(self) -> Iterator[stored_secrets.Stored]:
        return stored_secrets.read(self.etcd.gateway, self.etcd.endpoints[0], "/registry")

    def patch(self, names: Sequence[str], header: str = f"k8s:enc:secretbox:v1:{CONFIG.key_name}:") -> None:
        for name in names:
            entry = {"key": coded(f"/registry/secrets/{name}"), "value": coded(header + "x" * SIZE)}
            self.etcd.gateway.call(self.etcd.endpoints[0], PUT, entry)

    def rewrite(self: Any, may_compact: bool = True) -> None:
        rewrite.rewrite_all(CONFIG, self, self, WriteBudget(self.membership, may_compact))


@pytest.fixture
def server(binaries: Path, tmp_path: Path) -> Iterator[ApiServer]:
    with RealEtcd(binaries, tmp_path) as etcd:
        etcd.form("a", quota_backend_bytes=str(QUOTA), backend_batch_limit="1")
        yield ApiServer(etcd)


@pytest.mark.parametrize("may_compact", [True, False])
def test_all_secrets_are_rewritten_within_the_quota(server: ApiServer, may_compact: bool) -> None:
    waits = []
    server.membership.sleep = lambda _seconds: waits.append(Defragmenter(server.membership).compact())
    server.fill(70)
    server.rewrite(may_compact)
    assert {CONFIG.is_current(secret.header) for secret in server.objects()} == {True}
    assert (server.etcd.look().full_member_ids, bool(waits)) == ([], not may_compact)


def test_without_space_the_rewrite_stops_before_the_alarm(server: ApiServer) -> None:
    server.fill(95)
    with pytest.raises(QuorumError, match="E2595"):
        server.rewrite()
    assert server.etcd.look().full_member_ids == []
