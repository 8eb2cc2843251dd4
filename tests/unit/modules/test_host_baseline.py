# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test host_baseline, above all on a site whose mirror lacks the package."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import host_baseline
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_inotify import INSTANCES, kernel_with
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_setup import nobody_holds_apt  # noqa: F401 - a fixture


def test_chrony_is_installed_and_started(tmp_path):
    result = host_baseline.converge(
        ["time_sync"], False, FakeRunner().on("apt-get").on("systemctl"), kernel_with(tmp_path)
    )
    assert (result["changes"], result["warnings"]) == (["install chrony", "enable chrony", "start chrony"], [])


def test_dbus_is_installed_and_started(tmp_path):
    result = host_baseline.converge(["dbus"], False, FakeRunner().on("apt-get").on("systemctl"), kernel_with(tmp_path))
    assert (result["changes"], result["warnings"]) == (["install dbus", "enable dbus", "start dbus"], [])


def test_a_missing_package_is_a_warning_and_no_change(tmp_path):
    runner = FakeRunner().on("apt-get", Result(100, "", "E: Unable to locate package chrony"))
    result = host_baseline.converge(["time_sync"], False, runner, kernel_with(tmp_path))
    assert (result["changed"], [line[:5] for line in result["warnings"]]) == (False, ["W2881"])


def test_check_mode_changes_nothing(tmp_path):
    kernel = kernel_with(tmp_path)
    result = host_baseline.converge(["inotify", "time_sync"], True, FakeRunner().on("systemctl show"), kernel)
    assert {"install chrony", f"set {INSTANCES} to 8192"} <= set(result["changes"])
    assert (result["warnings"], kernel.sysctl(INSTANCES)) == ([], "128")


def test_only_root_reaches_existing_local_volumes(tmp_path):
    kernel, directory = kernel_with(tmp_path), tmp_path / "opt/local-path-provisioner"
    directory.mkdir(0o755, parents=True)
    for check_mode, is_changed, mode in ((True, True, 0o755), (False, True, 0o700), (False, False, 0o700)):
        result = host_baseline.converge(["local_volumes"], check_mode, FakeRunner(), kernel)
        assert (result["changed"], directory.stat().st_mode & 0o777) == (is_changed, mode)
