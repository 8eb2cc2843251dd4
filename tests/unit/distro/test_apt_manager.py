# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only missing packages are installed, in one transaction, from repositories with the pinned key."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import (
    apt,
    apt_locks,
    apt_manager,
    apt_sources,
    openpgp,
    signing_keys,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_manager import Apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files as host_files
from ansible_collections.quorum.kubernetes.tests.unit.distro import test_openpgp
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_openpgp import FIRST, SECOND, TWO_KEYS
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_signing_keys import DECEMBER, FEBRUARY, OCTOBER
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

REPOSITORY = Repository("kubernetes", ("https://example.com/",), ("/",), (), "https://example.com/key", FIRST)
KUBEADM = Package("kubeadm", "1.37.1-*")
OLD = Result(1, "kubeadm\tii \t1.36.3-1.1\n")
NEW = Result(0, "kubeadm\tii \t1.37.1-1.1\n")
HELD = Result(0, "kubeadm\thi \t1.37.1-1.1\n")
# A repository whose key expires on 2027-01-01.
ENDING = Repository(
    "kubernetes", ("https://example.com/",), ("/",), (), "https://example.com/key", test_openpgp.REPOSITORY
)


class Disk:
    """Files of /etc/apt in memory."""

    def __init__(self) -> None:
        self.files: dict[str, str] = {}

    def read(self, path: str) -> host_files.CurrentFile:
        if path not in self.files:
            return host_files.CurrentFile(path)
        return host_files.CurrentFile(path, self.files[path], 0o644, "root", "root")

    def put(self, wanted: host_files.DesiredFile, seen: host_files.CurrentFile) -> None:
        self.files[wanted.path] = wanted.content


@pytest.fixture
def disk(monkeypatch: pytest.MonkeyPatch) -> Disk:
    """An empty /etc/apt, no locks, no half-written journal, and a server that has both keys."""
    fake = Disk()
    monkeypatch.setattr(host_files, "read", fake.read)
    monkeypatch.setattr(host_files, "put", fake.put)
    monkeypatch.setattr(apt_locks, "LOCKS", ())
    monkeypatch.setattr(apt_manager, "JOURNAL", "/proc/nonexistent")
    monkeypatch.setattr(apt_locks, "INTERVAL", 0.0)
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: TWO_KEYS)
    return fake


def _apt(runner: FakeRunner, check_mode: bool = False, now: float = OCTOBER) -> Apt:
    return Apt(runner, check_mode, lock_timeout=7, now=now)


def _commands(runner: FakeRunner) -> list[str]:
    return [line for line in runner.lines() if not line.startswith(("dpkg-query", "dpkg --audit"))]


def test_new_host_gets_repository_packages_and_holds(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", Result(1), Result(1), Result(1), NEW).on("dpkg --audit").on("apt")
    runner.on("apt-get").on("apt-mark")
    host = _apt(runner)
    seen = host.reconcile([REPOSITORY], [KUBEADM], ["kubeadm"])
    assert host.changes == [
        "write /etc/apt/keyrings/kubernetes.asc",
        "write /etc/apt/sources.list.d/kubernetes.sources",
        "install kubeadm=1.37.1-*",
        "hold kubeadm",
    ]
    trial, update, install, hold = _commands(runner)
    assert "Dir::State::Lists=/tmp/" in trial
    assert update.endswith("--option=DPkg::Lock::Timeout=7 update")
    assert install.endswith("kubeadm=1.37.1-*")
    assert hold == "apt-mark hold kubeadm"
    assert seen["kubeadm"].version == "1.37.1-1.1"


def test_nothing_is_downloaded_when_everything_is_there(disk: Disk, monkeypatch: pytest.MonkeyPatch) -> None:
    disk.files = {
        apt.key_path(REPOSITORY.name): openpgp.armor(openpgp.extract(TWO_KEYS, FIRST)),
        apt.sources_path(REPOSITORY.name): apt.sources(REPOSITORY),
    }
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: pytest.fail("downloaded"))
    runner = FakeRunner().on("dpkg-query", HELD)
    host = _apt(runner)
    host.reconcile([REPOSITORY], [KUBEADM], ["kubeadm"])
    assert (host.changes, _commands(runner)) == ([], [])


def test_preinstalled_packages_are_recorded_once(disk: Disk) -> None:
    # cri-tools was removed, and left its configuration.
    found = Result(1, "kubectl\tii \t1.36.3-1.1\nkubeadm\tii \t1.37.1-1.1\ncri-tools\trc \t1.36.0-1.1\n")
    wanted = [KUBEADM, Package("kubectl"), Package("cri-tools"), Package("kubelet")]
    runner = FakeRunner().on("dpkg-query", found).on("dpkg --audit").on("apt-get").on("apt-mark")
    _apt(runner).reconcile([REPOSITORY], wanted, [])
    first = disk.files[apt.sources_path(REPOSITORY.name)]
    assert first.splitlines()[:2] == ["# Ansible managed (quorum.kubernetes)", "# There before: kubeadm kubectl"]
    assert first.splitlines()[2:] == apt.sources(REPOSITORY).splitlines()[1:]
    host = _apt(FakeRunner().on("dpkg-query", Result(0, "".join(f"{each.name}\tii \t1.37.1-1.1\n" for each in wanted))))
    host.reconcile([REPOSITORY], wanted, [])
    assert (host.changes, disk.files[apt.sources_path(REPOSITORY.name)]) == ([], first)


def test_fetched_packages_can_be_preinstalled_too(disk: Disk) -> None:
    """An adopted cluster is upgraded: kubeadm is installed, and the other packages are downloaded."""
    older = Result(0, "containerd.io\tii \t2.2.0-1\n")
    runner = FakeRunner().on("dpkg-query kubeadm", NEW).on("dpkg-query containerd.io", older).on("apt-get")
    _apt(runner).reconcile([REPOSITORY], [KUBEADM], [], [Package("containerd.io", "2.3.7-*")])
    assert disk.files[apt.sources_path(REPOSITORY.name)] == apt.sources(REPOSITORY, ["containerd.io", "kubeadm"])


def test_packages_from_the_repository_are_not_preinstalled(disk: Disk) -> None:
    disk.files = {apt.sources_path(REPOSITORY.name): apt.sources(REPOSITORY).replace("example.com", "example.org")}
    _apt(FakeRunner().on("dpkg-query", NEW)).reconcile([REPOSITORY], [KUBEADM], [])
    assert disk.files[apt.sources_path(REPOSITORY.name)] == apt.sources(REPOSITORY)


def test_unmanaged_entry_for_the_same_repository_is_disabled(disk: Disk, monkeypatch: pytest.MonkeyPatch) -> None:
    unmanaged = "/etc/apt/sources.list.d/k8s.list"
    monkeypatch.setattr(apt_sources, "files", lambda _disk: [unmanaged, apt.sources_path(REPOSITORY.name)])
    disk.files = {unmanaged: "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://example.com /\n"}
    for expected in (f"write {unmanaged}", "write /etc/apt/sources.list.d/kubernetes.sources"), ():
        host = _apt(FakeRunner().on("dpkg-query", HELD))
        host.reconcile([REPOSITORY], [KUBEADM], ["kubeadm"])
        assert tuple(host.changes[-2:]) == expected
    assert disk.files[unmanaged].startswith(apt_sources.DISABLED)


def test_unmanaged_sources_file_does_not_mark_packages_as_managed(disk: Disk) -> None:
    disk.files = {apt.sources_path(REPOSITORY.name): "Types: deb\nURIs: https://example.org/\nSuites: /\n"}
    _apt(FakeRunner().on("dpkg-query", NEW)).reconcile([REPOSITORY], [KUBEADM], [])
    assert disk.files[apt.sources_path(REPOSITORY.name)] == apt.sources(REPOSITORY, ["kubeadm"])


def _settle_ending(disk: Disk, now: float, check_mode: bool = False) -> Apt:
    """A run that installs nothing, on a host whose key is about to expire."""
    if not disk.files:
        disk.files = {
            apt.key_path(ENDING.name): test_openpgp.ENDS_IN_2027.decode(),
            apt.sources_path(ENDING.name): apt.sources(ENDING),
        }
    host = _apt(FakeRunner().on("dpkg-query", HELD), check_mode, now)
    host.reconcile([ENDING], [KUBEADM], ["kubeadm"])
    return host


@pytest.mark.parametrize("now", [DECEMBER, FEBRUARY], ids=["ends soon", "has ended"])
def test_expiring_key_is_renewed_without_an_installation(
    disk: Disk, monkeypatch: pytest.MonkeyPatch, now: float
) -> None:
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: test_openpgp.ENDS_IN_2029)
    planned = _settle_ending(disk, now, check_mode=True)
    host = _settle_ending(disk, now)
    assert planned.changes == host.changes == ["write /etc/apt/keyrings/kubernetes.asc"]
    assert openpgp.expiry(disk.files[apt.key_path(ENDING.name)].encode()) == openpgp.expiry(test_openpgp.ENDS_IN_2029)
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: pytest.fail("downloaded"))
    again = _settle_ending(disk, now)
    assert (host.warnings, again.changes, again.warnings) == ([], [], [])


def test_failed_key_download_is_not_an_error_unless_required(disk: Disk, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(url: str, patient: bool) -> bytes:
        waited_for.append(patient)
        raise QuorumError("E2413", f"{url} cannot be downloaded: connection refused")

    waited_for: list[bool] = []
    monkeypatch.setattr(signing_keys, "download", refuse)
    host = _settle_ending(disk, DECEMBER)
    assert (host.changes, ["connection refused" in warning for warning in host.warnings]) == ([], [True])
    with pytest.raises(QuorumError, match="E2413"):
        _apt(FakeRunner().on("dpkg-query", OLD), now=DECEMBER).reconcile([ENDING], [KUBEADM], [])
    assert waited_for == [False, True]


def test_a_wrong_key_stops_before_anything_is_installed(disk: Disk, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: openpgp.extract(TWO_KEYS, SECOND))
    runner = FakeRunner().on("dpkg-query", OLD)
    with pytest.raises(QuorumError, match="E2412"):
        _apt(runner).reconcile([REPOSITORY], [KUBEADM], [])
    assert (_commands(runner), disk.files) == ([], {})


def test_check_mode_reports_the_same_changes_without_making_them(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", OLD).on("apt-get update")
    host = _apt(runner, check_mode=True)
    host.reconcile([REPOSITORY], [KUBEADM], ["kubeadm"])
    assert host.changes == [
        "write /etc/apt/keyrings/kubernetes.asc",
        "write /etc/apt/sources.list.d/kubernetes.sources",
        "install kubeadm=1.37.1-*",
        "hold kubeadm",
    ]
    (trial,) = _commands(runner)
    assert ("Dir::State::Lists=/tmp/" in trial, disk.files) == (True, {})
    assert host.diff[-1]["before"] == "kubeadm 1.36.3-1.1 (ii )\n"


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(("symptom", "code"), [("EXPKEYSIG", "E2428"), ("NO_PUBKEY", "E2416")])
def test_a_rejected_repository_is_not_added(
    disk: Disk, monkeypatch: pytest.MonkeyPatch, check_mode: bool, symptom: str, code: str
) -> None:
    monkeypatch.setattr(signing_keys, "download", lambda _url, _patient: test_openpgp.ENDS_IN_2027)
    runner = FakeRunner().on("dpkg-query", OLD).on("apt-get update", Result(100, "", f"W: GPG error: {symptom}"))
    with pytest.raises(QuorumError, match=code) as error:
        _apt(runner, check_mode, FEBRUARY).reconcile([ENDING], [KUBEADM], [])
    assert disk.files == {}
    assert "kube_package_key_fingerprint" in error.value.fix
    assert ("kube_version" in error.value.fix) == (code == "E2428")


def test_half_installed_packages_are_configured_first(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", Result(0, "kubeadm\tiF \t1.37.1-1.1\n")).on("apt-get").on("apt-mark")
    runner.on("dpkg --audit", Result(0, "The following packages are only half configured")).on("dpkg --configure")
    host = _apt(runner)
    host.reconcile([], [KUBEADM], [])
    assert "configure the packages that were left half installed" in host.changes
    assert [line.split()[0] for line in _commands(runner)] == ["dpkg", "apt-get", "apt-get"]


def test_installation_in_progress_is_not_repeated(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", OLD, NEW)
    host = _apt(runner)
    host.reconcile([], [KUBEADM], [])
    assert (host.changes, _commands(runner)) == ([], [])


def test_fetched_packages_are_not_installed(disk: Disk) -> None:
    runner = (
        FakeRunner()
        .on("dpkg-query", NEW)
        .on("dpkg-query kubelet", Result(0, "kubelet\thi \t1.36.3-1.1\n"))
        .on("apt-get")
    )
    host = _apt(runner)
    host.reconcile([REPOSITORY], [KUBEADM], [], [Package("kubelet", "1.37.1-*")])
    _trial, update, fetch = _commands(runner)
    assert update.endswith(" update")
    assert "--download-only" in fetch
    assert fetch.endswith(" kubelet=1.37.1-*")
    assert not any(change.startswith("install") for change in host.changes)


def test_nothing_is_fetched_in_check_mode_or_twice(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", OLD)
    _apt(runner, check_mode=True).reconcile([], [], [], [KUBEADM])
    assert _commands(runner) == []
    runner = FakeRunner().on("dpkg-query", NEW)
    _apt(runner).reconcile([], [], [], [KUBEADM])
    assert _commands(runner) == []


def test_failed_transaction_reports_the_cause(disk: Disk) -> None:
    failed = Result(100, "", "E: Version '1.37.1-*' for 'kubeadm' was not found")
    runner = FakeRunner().on("dpkg-query", OLD).on("dpkg --audit").on("apt-get update").on("apt-get install", failed)
    with pytest.raises(QuorumError, match=r"apt-get install failed: E: Version.*apt-cache madison"):
        _apt(runner).reconcile([], [KUBEADM], [])


def test_network_failure_is_reported_when_the_installation_fails(disk: Disk) -> None:
    update = Result(
        0, "", "W: Failed to fetch https://example.com/InRelease  Temporary failure resolving 'example.com'"
    )
    failed = Result(100, "", "E: Version '1.37.1-*' for 'kubeadm' was not found")
    runner = FakeRunner().on("dpkg-query", OLD).on("dpkg --audit").on("apt-get update", update)
    runner.on("apt-get install", failed)
    with pytest.raises(QuorumError, match=r"Temporary failure resolving 'example.com'.*Fix: .*DNS"):
        _apt(runner).reconcile([], [KUBEADM], [])


def test_lock_taken_between_two_steps_is_awaited(disk: Disk) -> None:
    """apt-daily.service comes some minutes after boot, as cluster.yml does."""
    lists = Result(100, "", "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)")
    archives = Result(100, "", "E: Could not get lock /var/cache/apt/archives/lock. It is held by process 7 (apt-get)")
    database = Result(100, "", "dpkg: error: dpkg frontend lock was locked by another process with pid 7")
    runner = FakeRunner().on("dpkg-query", OLD).on("dpkg --audit")
    runner.on("apt-get update", lists, Result(0)).on("apt-get install", archives, Result(0))
    runner.on("apt-mark hold", database, Result(0))
    _apt(runner).reconcile([], [KUBEADM], ["kubeadm"])
    assert [line.split()[0] for line in _commands(runner)] == ["apt-get"] * 4 + ["apt-mark"] * 2


def test_lock_timeout_names_the_holder(disk: Disk) -> None:
    held = Result(100, "", "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)")
    runner = FakeRunner().on("dpkg-query", OLD).on("dpkg --audit").on("apt-get update", held)
    with pytest.raises(QuorumError, match=r"E2415 .*held by process 7 \(apt-get\)"):
        Apt(runner, check_mode=False, lock_timeout=0, now=OCTOBER).reconcile([], [KUBEADM], [])


def test_only_the_packages_that_allow_it_may_be_downgraded(disk: Disk) -> None:
    newer = Result(1, "kubeadm\tii \t1.37.3-1.1\nhaproxy\tii \t3.0.1-1\n")
    runner = FakeRunner().on("dpkg-query", newer).on("dpkg --audit").on("apt-get")
    wanted = [Package("kubeadm", "1.37.1-*", True), Package("kubelet", "1.37.1-*", True), Package("haproxy", "2.6.*")]
    _apt(runner).reconcile([], wanted, [])
    _update, first, second = _commands(runner)
    assert first.endswith(" --allow-downgrades kubeadm=1.37.1-*")
    assert second.endswith(" kubelet=1.37.1-* haproxy=2.6.*")
    assert "--allow-downgrades" not in second


def test_a_bare_host_needs_one_transaction_even_if_downgrades_are_allowed(disk: Disk) -> None:
    runner = FakeRunner().on("dpkg-query", Result(1)).on("dpkg --audit").on("apt-get")
    _apt(runner).reconcile([], [Package("kubeadm", "1.37.1-*", True), Package("haproxy")], [])
    _update, install = _commands(runner)
    assert install.endswith(" kubeadm=1.37.1-* haproxy")


@pytest.mark.parametrize(
    ("cached", "status", "verbs"),
    [
        ("1.37.1", 0, ["install"]),
        ("1.37.1", 100, ["install", "update", "install"]),
        ("1.37.10", 0, ["update", "install"]),
    ],
)
def test_a_downloaded_package_needs_no_refresh(disk, tmp_path, monkeypatch, cached, status, verbs):
    monkeypatch.setattr(apt_manager, "ARCHIVES", str(tmp_path))
    (tmp_path / f"kubeadm_{cached}-1.1_amd64.deb").touch()
    runner = FakeRunner().on("dpkg-query", OLD).on("dpkg --audit").on("apt-get")
    runner.on("apt-get install", Result(status), Result(0))
    _apt(runner).reconcile([], [KUBEADM], [])
    assert [call.argv[4] for call in runner.calls if call.argv[0] == "apt-get"] == verbs
