# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Service actions follow from systemd's status and the modification times of files."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.services import (
    DesiredService,
    ServiceStatus,
    actions,
    needs_daemon_reload,
    parse_show,
)

SHOW = """Id=haproxy.service
LoadState=loaded
ActiveState=active
UnitFileState=enabled
NeedDaemonReload=no
ActiveEnterTimestampMonotonic=50000000
StateChangeTimestampMonotonic=70500000
"""

RUNNING = ServiceStatus(exists=True, running=True, enabled=True, started_at=100.0, settled_at=200.0)
RESTARTED = DesiredService("x", "started", True, restart_on=("/etc/x",))
RELOADED = DesiredService("x", "started", True, reload_on=("/etc/x",))


def test_systemctl_show_is_parsed_with_unix_timestamps() -> None:
    seen = parse_show(SHOW, 1000.0)
    assert seen == ServiceStatus(True, True, True, False, 1050.0, 1070.5, ready=True)


def test_missing_unit() -> None:
    seen = parse_show("LoadState=not-found\nActiveState=inactive\nActiveEnterTimestampMonotonic=0\n", 1000.0)
    assert seen == ServiceStatus()


@pytest.mark.parametrize(
    ("wanted", "seen", "changed", "mtime", "verbs"),
    [
        (RESTARTED, RUNNING, [], 99.0, []),
        (RESTARTED, RUNNING, ["/etc/x"], 0.0, ["restart"]),
        (RESTARTED, RUNNING, [], 101.0, ["restart"]),
        (RELOADED, RUNNING, [], 199.0, []),
        (RELOADED, RUNNING, [], 201.0, ["reload"]),
        (RELOADED, ServiceStatus(exists=True), ["/etc/x"], 0.0, ["enable", "start"]),
        (DesiredService("x", "stopped", False), RUNNING, [], 0.0, ["disable", "stop"]),
        (DesiredService("x", "stopped"), ServiceStatus(exists=True), [], 0.0, []),
        (DesiredService("x", enabled=True), ServiceStatus(exists=True), [], 0.0, ["enable"]),
        (DesiredService("x", restart_on=("/etc/x",)), ServiceStatus(exists=True), ["/etc/x"], 0.0, []),
        (DesiredService("x", restart_on=("/etc/x",)), RUNNING, ["/etc/x"], 0.0, ["restart"]),
    ],
    ids=[
        "at rest",
        "changed file",
        "file newer than the start: an earlier run was killed",
        "reloaded since",
        "file newer than the reload",
        "not running: started, not reloaded",
        "stopped and disabled",
        "stopped already",
        "enabled only",
        "no state asked: not started",
        "no state asked: restarted when it runs",
    ],
)
def test_verbs(wanted: DesiredService, seen: ServiceStatus, changed: list[str], mtime: float, verbs: list[str]) -> None:
    assert actions(wanted, seen, changed, {"/etc/x": mtime}) == verbs


@pytest.mark.parametrize(("state", "expected"), [(None, False), ("started", True)])
def test_an_old_drop_in_of_a_stopped_service_is_reloaded_only_for_a_start(
    tmp_path: Path, state: str | None, expected: bool
) -> None:
    drop_in = tmp_path / "x.service.d" / "a.conf"
    drop_in.parent.mkdir()
    drop_in.touch()
    desired, stopped = DesiredService("x", state, restart_on=[str(drop_in)]), ServiceStatus(exists=True)
    assert needs_daemon_reload(desired, stopped, []) is expected
    assert needs_daemon_reload(desired, stopped, [str(drop_in)])


def test_a_drop_in_that_restarts_nothing_is_still_loaded() -> None:
    desired, running = DesiredService("x", "started"), ServiceStatus(exists=True, running=True, started_at=1.0)
    changed = ["/etc/systemd/system/x.service.d/a.conf"]
    assert (needs_daemon_reload(desired, running, changed), actions(desired, running, changed, {})) == (True, [])
