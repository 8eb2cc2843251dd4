# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The previous content of a part survives an interruption, and is restored unchanged."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import APPLIED, PREVIOUS, Journal
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


def test_a_second_attempt_keeps_the_content_that_worked(tmp_path: Path) -> None:
    host = Host(tmp_path)
    Journal(host.disk).begin("etcd", "good")
    journal = Journal(host.disk)
    journal.begin("etcd", "bad")
    assert (journal.unverified(), journal.previous("etcd")) == (["etcd"], "good")
    journal.end("etcd")
    assert not host.disk.exists(PREVIOUS)


def test_a_restore_keeps_a_link_and_the_mode(tmp_path: Path) -> None:
    journal = Journal(Host(tmp_path).write("/target", "new").disk)
    (tmp_path / "target").chmod(0o640)
    (tmp_path / "link").symlink_to("target")
    journal.begin("kubelet", "old")
    journal.restore("kubelet", "/link")
    assert (tmp_path / "link").is_symlink()
    assert ((tmp_path / "target").read_text(), (tmp_path / "target").stat().st_mode & 0o777) == ("old", 0o640)


def test_a_damaged_record_is_replaced(tmp_path: Path) -> None:
    journal = Journal(Host(tmp_path).write(APPLIED, "{").disk)
    journal.record("etcd", ["--a=1", "--a=1"])
    assert journal.applied() == {"etcd": ["--a=1"]}
