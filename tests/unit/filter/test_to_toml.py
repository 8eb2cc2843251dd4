# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""TOML, as a filter."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter import to_toml


def test_to_toml() -> None:
    assert to_toml.FilterModule().filters()["to_toml"]({"version": 3}) == "version = 3\n"


@pytest.mark.parametrize("value", [None, "version = 3", {"a": None}])
def test_to_toml_names_itself_in_errors(value: object) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum.kubernetes.to_toml"):
        to_toml.to_toml(value)
