"""The status of snapshots and backups, and etcd's fsync latency."""

from __future__ import annotations

import os
import threading
from collections.abc import Sequence
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups, monitoring
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

METRICS = """\
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.512"} 80
etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} 90
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 100
"""


def host(folder: Path) -> Host:
    """A member with a timer, two snapshots and one in progress."""
    made = Host(folder).write(paths.SNAPSHOT_TIMER, "[Timer]\n")
    made.write(paths.SNAPSHOT_TIMER.replace("timer", "service"), 'ExecStart=x \\\n  "--directory=/save me" \\\n')
    for name, time in (
        ("k8s-20270101T000000Z-a.snapshot.tar", 1000),
        ("k8s-20270102T000000Z-a.snapshot.tar", 2000),
        (".scratch", 3000),
        ("upgrades", 3000),
    ):
        made.write(f"/save me/{name}", "")
        os.utime(folder / "save me" / name, (time, time))
    return made


def test_newest_snapshot_is_reported(tmp_path: Path) -> None:
    good = FakeRunner().on("systemctl is-failed", Result(1)).on("systemctl is-active")
    assert monitoring.snapshot_status(good, host(tmp_path).disk) == {"last": 2000, "error": ""}
    stopped = FakeRunner().on("systemctl is-failed", Result(1)).on("systemctl is-active", Result(3))
    assert monitoring.snapshot_status(stopped, host(tmp_path).disk)["error"] == f"{monitoring.UNIT}.timer is not active"


def test_failed_snapshot_is_reported_with_its_log_line(tmp_path: Path) -> None:
    runner = (
        FakeRunner().on("systemctl is-failed").on("journalctl", Result(0, "begin\nE2340 the disk is full: failed\n"))
    )
    assert (
        monitoring.snapshot_status(runner, host(tmp_path).disk)["error"]
        == "the last snapshot failed: E2340 the disk is full: failed"
    )


def test_no_snapshot_status_without_a_timer(tmp_path: Path) -> None:
    assert monitoring.snapshot_status(FakeRunner(), Host(tmp_path).disk) == {}


def test_metrics_are_read_from_etcd(monkeypatch: pytest.MonkeyPatch) -> None:
    class Etcd(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.path == "/metrics" else 404)
            self.end_headers()
            self.wfile.write(METRICS.encode())

        def log_message(self, *_arguments: object) -> None:
            """Stay quiet."""

    with HTTPServer(("127.0.0.1", 0), Etcd) as server:
        monkeypatch.setattr(monitoring, "METRICS_ADDRESS", server.server_address)
        threading.Thread(target=server.handle_request, daemon=True).start()
        assert round(monitoring.slow_fsyncs(), 3) == 0.1


def test_slow_fsync_ratio() -> None:
    assert round(monitoring.slow_fsync_ratio(METRICS), 3) == 0.1
    assert monitoring.slow_fsync_ratio("") == 0.0


def backup(folder: Path, name: str, time: float, parts: Sequence[str] = backups.PARTS[backups.FORMAT_1]) -> Path:
    """A file of backup.yml."""
    for part in parts:
        (folder / part).write_text(part * 9999)
    path = folder / name
    backups.bundle(str(path), {part: str(folder / part) for part in parts})
    os.utime(path, (time, time))
    return path


def test_newest_backup_is_reported_and_checked_for_completeness(tmp_path: Path) -> None:
    disk = Host(tmp_path).disk
    assert monitoring.newest_backup(disk, "/") == {}
    backup(tmp_path, "prod-20261201T000000Z.tar", 1000, ("manifest.json",))
    new = backup(tmp_path, "prod-20261202T000000Z.tar", 2000)
    assert monitoring.newest_backup(disk, "") == {"path": "/prod-20261202T000000Z.tar", "last": 2000, "error": ""}
    with new.open("r+b") as stream:
        stream.truncate(new.stat().st_size // 2)
    assert "unexpected end" in monitoring.newest_backup(disk, "")["error"]
    new.unlink()
    assert monitoring.newest_backup(disk, "")["error"] == "it lacks secrets.sealed, snapshot.encrypted"
