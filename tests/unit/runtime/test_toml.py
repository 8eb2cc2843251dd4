# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Serialized TOML parses back to the same data, in the same order."""

from __future__ import annotations

from typing import Any

import pytest
import tomllib
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import toml
from hypothesis import given
from hypothesis import strategies as st

TEXT = st.text(st.characters(exclude_categories=["Cs"]))
SCALARS = TEXT | st.booleans() | st.integers(-(2**63), 2**63 - 1)
DOCUMENTS = st.recursive(
    st.dictionaries(TEXT, SCALARS | st.lists(SCALARS, max_size=3), max_size=3),
    lambda tables: st.dictionaries(TEXT, SCALARS | tables, max_size=3),
    max_leaves=8,
)


@given(DOCUMENTS)
def test_round_trip(document: dict[str, Any]) -> None:
    assert tomllib.loads(toml.dump(document)) == document


def test_values_precede_tables_and_keys_are_quoted_if_needed() -> None:
    document = {"plugins": {"io.containerd.cri": {"on": True}}, "version": 3}
    assert toml.dump(document) == 'version = 3\n\n[plugins."io.containerd.cri"]\non = true\n'


@pytest.mark.parametrize("value", [None, [None], b"x"])
def test_unsupported_value_is_reported_with_its_path(value: object) -> None:
    with pytest.raises(ValueError, match=r"a\.b: "):
        toml.dump({"a": {"b": value}})
