# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a container cannot show: kernel modules, chrony and key renewal. tests/dnf covers the rest with real dnf."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import dnf_manager, openpgp, signing_keys
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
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


OLDER, RUNNING, NEWER, NEWEST = (f"6.12.0-{number}.el10_0" for number in (9, 55, 124, 130))
EXTRA, MATCHED = "kernel-64k-modules-extra", "kernel-modules-extra-matched"


def with_kernels(kernels, extras=(), offered=(RUNNING, NEWER, NEWEST), has_matched=False):
    """A host with these kernels, of which `extras` have their modules."""

    def answer(versions):
        def rows(argv, _stdin):
            found = (f"{name}\t{one}\n" for name in versions if name in argv for one in versions[name])
            return Result(0, "".join(found) or "package x is not installed")

        return rows

    def modinfo(argv, _stdin):
        return Result(0 if any(f"{version}.aarch64+64k" in argv for version in extras) else 1)

    runner = FakeRunner().on("dnf").on("modprobe").on("modinfo", modinfo)
    runner.on("rpm", answer({"kernel-64k-core": kernels, EXTRA: extras}))
    return runner.on("dnf repoquery", answer({EXTRA: offered, MATCHED: [NEWEST] if has_matched else []}))


def installs(runner, kernel):
    assert "msg" not in configure(runner, kernel, kernel_modules=["br_netfilter"])
    return {word for call in runner.calls if "install" in call.argv for word in call.argv if word.startswith("kernel")}


@pytest.mark.parametrize("extras", [[], [RUNNING], [NEWEST], [RUNNING, NEWEST]])
def test_every_kernel_that_waits_for_a_reboot_gets_its_modules(kernel, tmp_path, extras):
    if RUNNING in extras:
        (tmp_path / "sys/module/br_netfilter").mkdir(parents=True)
    runner = with_kernels([OLDER, RUNNING, NEWER, NEWEST], extras)
    assert installs(runner, kernel) == {f"{EXTRA}-{one}" for one in (RUNNING, NEWER, NEWEST) if one not in extras}


def test_kernels_that_have_their_modules_need_no_repository(kernel):
    runner = with_kernels([RUNNING, NEWER], [RUNNING, NEWER], has_matched=True)
    assert (installs(runner, kernel), [line for line in runner.lines() if line.startswith("dnf")]) == (set(), [])


def test_the_matched_package_is_added_unless_an_old_kernels_modules_are_unobtainable(kernel):
    wanted = {f"{EXTRA}-{RUNNING}", f"{MATCHED}-{NEWEST}"}
    assert installs(with_kernels([RUNNING], has_matched=True), kernel) == wanted
    assert installs(with_kernels([OLDER, RUNNING], [OLDER], has_matched=True), kernel) == wanted
    assert installs(with_kernels([OLDER, RUNNING], has_matched=True), kernel) == {f"{EXTRA}-{RUNNING}"}


def test_a_rollback_does_not_look_for_modules_that_are_still_installed(kernel):
    manager = dnf_manager.Dnf(with_kernels([RUNNING, NEWER], [RUNNING, NEWER], offered=[NEWER]), kernel, False, 0, 0)
    manager.reconcile([], [Package(EXTRA, RUNNING, allow_downgrade=True)], [])
    assert manager.changes == []


def test_a_waiting_kernel_whose_modules_are_unobtainable_is_refused(kernel):
    runner = with_kernels([RUNNING, NEWER], [RUNNING], offered=[NEWEST])
    assert configure(runner, kernel, kernel_modules=["br_netfilter"])["code"] == "E2941"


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
