# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The table of etcd's flags fits the checks that use it."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import VALUE_TYPES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.etcd_flags import FLAGS


def test_every_kind_is_one_that_values_are_checked_against() -> None:
    assert set(FLAGS.values()) <= set(VALUE_TYPES)
