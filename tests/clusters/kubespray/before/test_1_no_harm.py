# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Users can try the collection with kubespray's inventory, and nothing changes on their hosts."""

from __future__ import annotations

from tests.support.kubespray.site import KubespraySite
from tests.support.runs.playbook import parse_codes


def test_check_succeeds(original: KubespraySite) -> None:
    assert original.run_read_only("check.yml")[1] == ""


def test_backup_fetches_a_backup(original: KubespraySite) -> None:
    before = set(original.old_directory.glob("backups/*.tar"))
    assert original.run_read_only("backup.yml")[1] == ""
    assert len(set(original.old_directory.glob("backups/*.tar")) - before) == 1


def test_cluster_refuses_with_one_error(original: KubespraySite) -> None:
    outcome, errors = original.run_read_only("cluster.yml")
    assert outcome.rc != 0
    assert {code for code in parse_codes(original.last_log()) if code.startswith("E")} == {"E0605"}, errors
