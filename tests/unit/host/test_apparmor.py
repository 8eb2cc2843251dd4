# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a host reports about the AppArmor restriction under which containerd's old profile denies signals."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import system
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import apparmor
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

SYSCTL = "/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined"


def disk(root: Path, files: dict[str, str]) -> Disk:
    for name, content in files.items():
        path = root / name.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content, encoding="utf-8")
    return Disk(str(root))


def written_by_the_role(value: int) -> dict[str, str]:
    files = render("node", "__node_files", node_sysctls={apparmor.RESTRICTION: value})
    return {file["path"]: file["content"] for file in files}


@pytest.mark.parametrize(("value", "state"), [(None, ""), ("0\n", ""), ("1\n", "restricted")])
def test_restriction_state_is_read_from_the_sysctl(tmp_path: Path, value: str | None, state: str) -> None:
    assert system.machine(disk(tmp_path, {SYSCTL: value} if value else {}))["apparmor"] == state


@pytest.mark.parametrize(
    ("value", "written", "state"), [("0", 0, "disabled"), ("1", 0, "disabled"), ("1", 1, "restricted")]
)
def test_managed_sysctl_file_marks_the_restriction_as_disabled(
    tmp_path: Path, value: str, written: int, state: str
) -> None:
    assert apparmor.state(disk(tmp_path, {SYSCTL: value, **written_by_the_role(written)})) == state


def test_processes_with_a_stacked_label_are_counted(tmp_path: Path) -> None:
    labels = ["unconfined", "cri-containerd.apparmor.d (enforce)", "cri-containerd.apparmor.d//&unconfined (mixed)"]
    host = disk(tmp_path, {SYSCTL: "1", **{f"/proc/{pid}/attr/current": label for pid, label in enumerate(labels)}})
    assert apparmor.exposure(host, lambda: "2.4.2") == {"containerd": "2.4.2", "restricted": True, "stacked": 1}
    assert apparmor.exposure(host, lambda: "2.4.3") == {}


def test_containerd_is_not_run_on_a_kernel_without_the_sysctl(tmp_path: Path) -> None:
    assert apparmor.exposure(disk(tmp_path, {}), lambda: pytest.fail("asked")) == {}
