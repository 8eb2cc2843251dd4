# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Only rules that were added are removed, whatever happens in between."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import firewall
from ansible_collections.quorum.kubernetes.plugins.module_utils._network.firewall_rules import (
    Entry,
    Request,
    fingerprint,
    rules,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_rules import request

A, B, C = "10.0.0.1", "10.0.0.2", "10.0.0.3"


class Fake:
    """A firewall whose rules are source addresses. It has the rule A, and ignores those in `rejected`."""

    name = "fake"

    def __init__(self) -> None:
        self.sources, self.rejected, self.active = {A}, set[str](), True

    def is_active(self) -> bool:
        return self.active

    def read(self) -> set[Entry]:
        return {(source,) for source in self.sources}

    def needed(self, desired: Request) -> set[Entry]:
        return {(rule.source,) for rule in rules(desired)}

    def add(self, entries: Sequence[Entry]) -> None:
        self.sources |= {entry[0] for entry in entries} - self.rejected

    def delete(self, entries: Sequence[Entry]) -> None:
        self.sources -= {entry[0] for entry in entries}


@pytest.fixture
def disk(tmp_path: Path) -> Disk:
    return Disk(str(tmp_path))


def test_existing_rules_outlive_pruning_and_removal(disk: Disk) -> None:
    fake = Fake()
    firewall.allow([fake], disk, request(A, B), False)
    assert firewall.allow([fake], disk, request(A, B), False) == []
    firewall.allow([fake], disk, request(C), False)
    assert (fake.sources, firewall.state([fake], disk)["obsolete"]) == ({A, B, C}, True)
    firewall.prune([fake], disk, request(C), False)
    assert (fake.sources, firewall.state([fake], disk)["obsolete"]) == ({A, C}, False)
    fake.sources.add(B)  # now the administrator's
    fake.active = False
    firewall.prune([fake], disk, None, False)
    assert fake.sources == {A, B}
    assert firewall.prune([fake], disk, None, False) == []


def test_check_mode_predicts_the_steps(disk: Disk) -> None:
    fake = Fake()
    for step, desired in ((firewall.allow, request(B, C)), (firewall.prune, request(B)), (firewall.prune, None)):
        before = fake.read(), disk.read(firewall.RECORD)
        predicted = step([fake], disk, desired, True)
        assert (fake.read(), disk.read(firewall.RECORD)) == before
        assert step([fake], disk, desired, False) == predicted != []


def test_the_rules_of_a_failed_run_are_removed_too(disk: Disk) -> None:
    fake = Fake()
    fake.rejected = {C}
    with pytest.raises(QuorumError, match="E2951"):
        firewall.allow([fake], disk, request(B, C), False)
    assert fake.sources == {A, B}
    firewall.prune([fake], disk, None, False)
    assert fake.sources == {A}


def test_a_deleted_rule_clears_the_fingerprint(disk: Disk) -> None:
    fake = Fake()
    firewall.allow([fake], disk, request(A), False)
    assert firewall.state([fake], disk)["fingerprint"] == fingerprint(request(A))
    fake.sources.clear()
    assert firewall.state([fake], disk)["fingerprint"] == ""


def test_a_stopped_firewall_is_not_changed(disk: Disk) -> None:
    fake = Fake()
    fake.active = False
    assert firewall.allow([fake], disk, request(B), False) == []
    assert fake.sources == {A}


@pytest.mark.parametrize("text", ["", "[]", "{}"])
def test_a_corrupt_record_is_reported(tmp_path: Path, text: str) -> None:
    with pytest.raises(QuorumError, match="E2952"):
        firewall.prune([Fake()], Host(tmp_path).write(firewall.RECORD, text).disk, None, False)
