# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The content of a backup, and which backups are pruned."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups


def test_older_backups_of_this_cluster_are_outdated() -> None:
    names = [f"k8s-2026112{day}T000000Z.tar" for day in range(5)] + ["other-20261120T000000Z.tar", "notes.txt"]
    assert backups.outdated(names, "k8s", 2) == names[:3]
    assert backups.outdated(names, "k8s", 0) == []
    assert backups.outdated(names, "k8s", 9) == []


def test_snapshots_and_backups_are_pruned_separately() -> None:
    saved = [backups.snapshot_name("k8s", f"2026112{day}T000000Z", f"etcd{day}") for day in range(3)]
    names = [*saved, "k8s-20261120T000000Z.tar", backups.snapshot_name("other", "20261120T000000Z", "etcd1")]
    assert backups.outdated(names, "k8s", 1, backups.SNAPSHOT_NAME) == saved[:2]
    assert backups.outdated(names, "k8s", 1) == []
