# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Corruption in the log formats of the runtimes. tests/etcd/test_survivor.py has the crashes of a real etcd."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import corruption

PANIC = "panic: assertion failed: Page expected to be: 4, but self identifies as 0"
DIFFERS = '{"level":"warn","msg":"found different hash values from remote peer","remote-peer-endpoints":["%s"]}'
INCONSISTENT = '{"level":"fatal","msg":"discovery failed","error":"c7 found data inconsistency with peers"}'


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([PANIC], corruption.DATABASE),
        (
            ["panic: runtime error: slice bounds out of range [::5226649931] with length 2147483647"],
            corruption.DATABASE,
        ),
        (["panic: runtime error: slice bounds out of range [::9] with length 8"], ""),
        (["panic: cannot use none as id"], corruption.WAL),
        (['{"level":"fatal","error":"walpb: crc mismatch"}'], corruption.WAL),
        ([DIFFERS % "a", DIFFERS % "b", INCONSISTENT], corruption.DATABASE),
        ([DIFFERS % "a", INCONSISTENT] * 2, ""),
        (['{"level":"panic","msg":"failed to open database","error":"permission denied"}'], ""),
        ([f'{{"level":"warn","msg":"apply request took too long","request":"key:{PANIC} invalid database"}}'], ""),
    ],
)
def test_only_a_crash_on_the_members_own_data_counts(lines: list[str], expected: str) -> None:
    containerd = [f"2026-12-01T01:00:00Z stderr F {line}" for line in lines]
    docker = [json.dumps({"log": line}, separators=(",", ":")) for line in lines]
    assert {corruption.in_log("\n".join(["started", *log])) for log in (lines, containerd, docker)} == {expected}
