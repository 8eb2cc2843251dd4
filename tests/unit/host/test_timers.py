# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan selects a host exactly if installing or removing its timer would change something."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import timers
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.configuration import HostConfig
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import timers as plan_timers
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import IDLE

from tests.support.inspection import leaks

TIMER = timers.Timer("quorum-x", "daily", b"zip", "AssertPathExists=/a%%b\n", timers.timer_unit("X", "daily"), "s3cret")
PATHS = timers.paths_of(TIMER.name)


def systemd(shown: str = IDLE) -> FakeRunner:
    return FakeRunner().on("systemctl").on("systemctl show", Result(0, shown)).on("systemd-analyze calendar")


def install(disk: Disk, timer: timers.Timer = TIMER) -> HostConfig:
    host = HostConfig(systemd(), KernelView(), False)
    timers.install(timer, host, disk, False)
    return host


def differs(disk: Disk, timer: timers.Timer | None = TIMER, shown: str = IDLE) -> bool:
    return plan_timers.differs(HostFacts(timers=timers.fingerprints(systemd(shown), disk)), TIMER.name, timer)


@pytest.fixture
def disk(tmp_path: Path, root_owns_files: None, quick_password_hash: None) -> Disk:
    (tmp_path / "a%b").touch()
    install(Disk(str(tmp_path)))
    return Disk(str(tmp_path))


@pytest.mark.parametrize("change", [{"program": b"new"}, {"timer": "new"}, {"settings": "new"}, {"settings": ""}])
def test_changed_timer_is_installed_once(disk: Disk, change: dict[str, object]) -> None:
    timer = replace(TIMER, **change)
    assert differs(disk, timer)
    assert "s3cret" not in str(install(disk, timer).diff)
    assert not differs(disk, timer)
    assert install(disk, timer).changes == []


@pytest.mark.parametrize("path", [PATHS.settings, PATHS.program, PATHS.service, PATHS.timer])
def test_manual_changes_are_found_and_repaired(disk: Disk, path: str) -> None:
    file = Path(disk.path(path))
    for edit in (file.unlink, lambda: file.write_text("edited"), lambda: file.chmod(0o666)):
        edit()
        assert differs(disk)
        install(disk)
    assert not differs(disk)


@pytest.mark.parametrize("state", ["ActiveState=inactive", "UnitFileState=disabled", "NeedDaemonReload=yes"])
def test_timer_that_does_not_run_differs(disk: Disk, state: str) -> None:
    assert differs(disk, shown=f"{IDLE}\n{state}\n")


def test_missing_required_path_differs(disk: Disk) -> None:
    disk.remove("/a%b")
    assert differs(disk)


def test_settings_are_private_and_their_fingerprint_is_salted(disk: Disk) -> None:
    assert os.stat(disk.path(PATHS.settings)).st_mode & 0o777 == 0o600
    assert timers.fingerprints(systemd(), disk) != timers.fingerprints(systemd(), disk)


@pytest.mark.parametrize("settings", ["", "s3cret"])
def test_a_fingerprint_does_not_look_like_a_certificate_key(disk: Disk, settings: str) -> None:
    timer = replace(TIMER, settings=settings)
    install(disk, timer)
    assert not differs(disk, timer)
    assert leaks.in_logs(timers.fingerprints(systemd(), disk)) == {}


def test_removal_leaves_no_file(disk: Disk) -> None:
    assert differs(disk, None)
    timers.remove(TIMER.name, HostConfig(systemd(), KernelView(), False), systemd(), disk, False)
    assert not any(map(disk.exists, (*PATHS, timers.SETTINGS)))
    assert not differs(disk, None)


def test_fingerprints_need_no_scrypt(disk: Disk, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("hashlib.scrypt")
    assert not differs(disk)
