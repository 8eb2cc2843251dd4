# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a container cannot show: kernel modules, chrony and key renewal. tests/dnf covers the rest with real dnf."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import dnf_manager, openpgp, signing_keys
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.modules import host_baseline, host_setup
from ansible_collections.quorum.kubernetes.tests.unit.distro import test_openpgp
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_signing_keys import DECEMBER
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


@pytest.fixture
def kernel(tmp_path, monkeypatch):
    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/os-release").write_text('VERSION_ID="10.0"\nID="rocky"\n')
    monkeypatch.setattr(dnf_manager.platform, "release", lambda: "6.12.0-55.el10_0.aarch64+64k")
    return KernelView(str(tmp_path))


def offering(name, *versions):
    runner = FakeRunner().on("rpm", Result(1, "package x is not installed")).on("dnf").on("modprobe").on("systemctl")
    return runner.on("dnf repoquery", Result(0, "".join(f"{name}\t{version}\n" for version in versions)))


def configure(runner, kernel, check_mode=False, **options):
    return host_setup.set_up({"configurations": [options], "proxy": {}}, check_mode, runner, kernel, None)


def test_missing_modules_are_installed_for_the_running_kernel(kernel):
    runner = offering("kernel-64k-modules-extra", "6.12.0-55.el10_0", "6.12.0-124.el10_1")
    configure(runner, kernel, kernel_modules=["br_netfilter"])
    (install,) = [call.argv for call in runner.calls if "install" in call.argv]
    assert "kernel-64k-modules-extra-6.12.0-55.el10_0" in install
    assert runner.lines()[-1] == "modprobe br_netfilter"


def test_the_modules_of_another_kernel_are_refused_unless_none_is_missing(kernel):
    runner = offering("kernel-64k-modules-extra", "6.12.0-124.el10_1")
    assert configure(runner, kernel, kernel_modules=["br_netfilter"])["code"] == "E2941"
    assert "code" not in configure(runner.on("modinfo"), kernel, kernel_modules=["br_netfilter"])


@pytest.mark.parametrize("check_mode", [False, True])
def test_only_selinux_booleans_that_are_off_are_set(kernel, tmp_path, check_mode):
    booleans, runner = tmp_path / "sys/fs/selinux/booleans", FakeRunner().on("setsebool")
    booleans.mkdir(parents=True)
    (booleans / "a").write_text("0 0")
    (booleans / "b").write_text("1 1")
    assert configure(runner, kernel, check_mode, selinux_booleans=["a", "b", "c"])["changed"]
    assert runner.lines() == ([] if check_mode else ["setsebool -P a on"])


def test_the_service_of_chrony_is_chronyd(kernel):
    result = host_baseline.converge(["time_sync"], False, offering("chrony", "4.6-1"), kernel)
    assert result["changes"] == ["install chrony", "enable chronyd", "start chronyd"]


def test_a_renewed_key_is_erased_from_rpm_and_imported_again(kernel, monkeypatch):
    monkeypatch.setattr(files, "_set_attributes", lambda *_arguments: None)

    def commands(offered):
        monkeypatch.setattr(signing_keys, "download", lambda _url, _retry: offered)
        runner = FakeRunner().on("rpm", Result(0, "gpg-pubkey\t1-1\n"))
        repository = Repository("kubernetes", ["http://m"], ["/"], [], "http://m/key", *openpgp.keys(offered))
        dnf_manager.Dnf(runner, kernel, False, 0, DECEMBER).reconcile([repository], [], [])
        return [call.argv[1] for call in runner.calls if "--query" not in call.argv]

    commands(test_openpgp.ENDS_IN_2027)
    assert commands(test_openpgp.ENDS_IN_2027) == []
    assert commands(test_openpgp.ENDS_IN_2029) == ["--erase", "--import"]
