# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What counts as a change of a cluster's objects."""

from __future__ import annotations

import copy
from typing import Any

from tests.support.inspection.objects import differences, fingerprint

NODE: dict[str, Any] = {
    "metadata": {"name": "cp1", "resourceVersion": "7", "managedFields": [{}], "labels": {"a": "b"}},
    "spec": {"taints": []},
    "status": {"conditions": ["t1"]},
}


def changed(kind: str, part: str, value: Any) -> bool:
    """Whether changing this part changes the object's fingerprint."""
    other = copy.deepcopy(NODE)
    other[part] = {**other[part], **value}
    return fingerprint(kind, other) != fingerprint(kind, NODE)


def test_the_desired_state_counts() -> None:
    assert changed("nodes", "metadata", {"labels": {"a": "c"}})
    assert changed("nodes", "spec", {"taints": [{"key": "x"}]})


def test_fields_that_the_cluster_writes_do_not_count() -> None:
    assert not changed("nodes", "metadata", {"resourceVersion": "8", "managedFields": []})
    assert not changed("nodes", "status", {"conditions": ["t2"]})
    assert not changed("leases", "spec", {"renewTime": "now"})


def test_added_and_removed_objects_are_named() -> None:
    assert differences({"nodes a": "1", "nodes b": "2"}, {"nodes b": "3", "nodes c": "4"}) == [
        "nodes a: 1 -> absent",
        "nodes b: 2 -> 3",
        "nodes c: absent -> 4",
    ]
