# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The upgrade path, one minor version at a time."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter.upgrade_path import FilterModule


@pytest.mark.parametrize(
    ("current", "target", "stops"),
    [
        ("1.35.4", "1.37.1", ["1.36", "1.37.1"]),
        ("1.36.3", "1.37.1", ["1.37.1"]),
        ("1.37.0", "1.37.1", ["1.37.1"]),
        ("1.37.1", "1.37.1", []),
        ("1.33.0", "1.37.0", ["1.34", "1.35", "1.36", "1.37.0"]),
    ],
)
def test_the_filter_lists_the_intermediate_versions(current: str, target: str, stops: list[str]) -> None:
    assert FilterModule().filters()["upgrade_path"](current, target) == stops


@pytest.mark.parametrize(
    ("current", "target", "text"),
    [
        ("1.37.1", "1.36.4", "downgrades are not supported"),
        ("1.37", "1.37.1", "got '1.37'"),
        (1.37, "1.37.1", "quorum.kubernetes.upgrade_path"),
        ("1.37.1", None, "got None"),
    ],
)
def test_the_filter_names_itself_in_errors(current: object, target: object, text: str) -> None:
    with pytest.raises(AnsibleFilterError, match=text):
        FilterModule().filters()["upgrade_path"](current, target)
