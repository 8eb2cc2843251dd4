# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Records survive the trip through JSON, and malformed JSON never raises."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import (
    Unknown,
    from_json,
    json_format,
    to_json,
)


@dataclass
class Sample:
    count: int = 0
    names: Sequence[str] | Unknown = field(default=(), metadata=json_format("items", probe="list", empty=[]))
    failed: Mapping[str, str] = field(default_factory=dict)


def test_a_known_value_round_trips() -> None:
    data = {"count": 1, "items": ["a"], "failed": {}}
    assert to_json(Sample(1, ("a",))) == data
    assert from_json(Sample, data) == Sample(1, ("a",))


def test_an_unknown_value_keeps_its_reason() -> None:
    sample = Sample(names=Unknown("timed out"), failed={"list": "timed out"})
    assert to_json(sample)["items"] == []
    assert from_json(Sample, to_json(sample)) == sample


def test_values_of_the_wrong_type_are_empty() -> None:
    assert from_json(Sample, {"count": "1", "items": "a", "failed": []}) == Sample()
