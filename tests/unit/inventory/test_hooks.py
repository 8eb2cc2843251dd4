# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The forms of kube_hooks."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import hooks


def test_a_point_has_a_path_a_list_or_nothing() -> None:
    assert hooks.entries({"a": "/1", "b": ["/2", "/3"], "c": None}) == [("a", "/1"), ("b", "/2"), ("b", "/3")]
    assert hooks.entries("/1") == []
