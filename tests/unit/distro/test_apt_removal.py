# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only the packages that this collection installed are removed."""

from __future__ import annotations

import errno
import os
import shutil
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt, apt_sources
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_manager import Apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_removal import (
    PackageToRemove,
    Plan,
    Removal,
    dependants,
    simulated_removals,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

SOURCES = apt.sources_path("containerd")
KEY = apt.key_path("containerd")
CONTAINERD = PackageToRemove(
    "containerd.io", SOURCES, apt.HEADER, "containerd", ("/etc/containerd", "/var/lib/containerd")
)
HAPROXY = PackageToRemove(
    "haproxy", "/etc/haproxy/haproxy.cfg", "backend kube_api", "haproxy", unmanaged_pattern=r"frontend\s+(?!kube_api$)"
)
HELD = Result(0, "containerd.io\thi \t2.3.7-1\n")

# What dpkg 1.21 and apt 2.6 print.
NEEDED = """\
dpkg: dependency problems prevent removal of containerd.io:
 docker-ce depends on containerd.io (>= 1.7.27).
 docker.io depends on nosuch | containerd; however:
  Package nosuch is not installed.
  Package containerd is not installed.
  Package containerd.io which provides containerd is to be removed.
 agent pre-depends on containerd.io.

dpkg: error processing package containerd.io (--purge):
 dependency problems - not removing
Errors were encountered while processing:
 containerd.io
"""
SIMULATED = """\
Reading package lists...
The following packages will be REMOVED:
  containerd.io* libseccomp2* old-kernel*
Purg containerd.io [2.3.7-1]
Purg libseccomp2 [2.5.4-1+b3]
Remv old-kernel [6.1.1-1]
"""
REMOVABLE = Result(0, SIMULATED)
ORPHANS = Result(0, "Remv old-kernel [6.1.1-1]\n")
UNABLE = Result(100, "", "E: Unmet dependencies. Try 'apt --fix-broken install'")


def host(runner: FakeRunner, root: Path, check_mode: bool = False) -> tuple[Apt, Removal]:
    """What works on the host whose files are below `root`."""
    return Apt(runner, check_mode, lock_timeout=1, now=0.0), Removal(runner, Disk(str(root)))


def file(root: Path, path: str, text: str = "") -> Path:
    """Write a file of that host."""
    Host(root).write(path, text)
    return root / path.lstrip("/")


@pytest.fixture
def prepared(tmp_path: Path) -> Path:
    """A host that cluster.yml prepared, with a separate disk for images."""
    file(tmp_path, SOURCES, f"{apt.HEADER}\nTypes: deb\n")
    file(tmp_path, KEY)
    file(tmp_path, "/etc/containerd/certs.d/_default/hosts.toml")
    file(tmp_path, "/var/lib/containerd/io.containerd.content.v1/blob")
    file(tmp_path, "/proc/self/mounts", "/dev/vda1 / ext4 rw 0 0\n/dev/vdb1 /var/lib/containerd ext4 rw 0 0\n")
    return tmp_path


def packages(found: Result = HELD, removable: Result = REMOVABLE, orphans: Result = ORPHANS) -> FakeRunner:
    """Fake dpkg, apt and systemd. dpkg lists a package until it is purged, and apt reports dependent removals."""
    runner = FakeRunner().on("dpkg --no-act").on("dpkg --audit").on("apt-get purge")
    runner.on("dpkg-query", lambda argv, stdin: Result(1) if _purged(runner) else found)
    runner.on("apt-get --simulate purge", removable).on("apt-get --simulate autoremove", orphans)
    return runner.on("systemctl disable").on("systemctl is-active", Result(3))


def _purged(runner: FakeRunner) -> bool:
    return any(" purge --no-auto-remove" in line for line in runner.lines())


def test_dependency_problems_are_parsed() -> None:
    assert dependants(NEEDED) == [
        "docker-ce depends on containerd.io (>= 1.7.27)",
        "docker.io depends on nosuch | containerd",
        "agent pre-depends on containerd.io",
    ]
    assert dependants("Would remove or purge kubeadm (1.37.1-1.1) ...\n") == []


def test_simulated_removals_are_parsed() -> None:
    assert simulated_removals(SIMULATED) == ["containerd.io", "libseccomp2", "old-kernel"]


def test_packages_are_purged_with_orphaned_dependencies_and_leftovers(prepared: Path) -> None:
    runner = packages()
    apt_get, removal = host(runner, prepared)
    apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert apt_get.changes == [
        "purge containerd.io",
        "purge libseccomp2",
        "remove /etc/containerd",
        "remove /var/lib/containerd",
        f"remove {KEY}",
        f"remove {SOURCES}",
    ]
    acts = [
        line for line in runner.lines() if "disable" in line or (line.startswith("apt-get") and "simulate" not in line)
    ]
    assert acts[0] == "systemctl disable --now containerd.service"
    assert acts[1].endswith(" purge --no-auto-remove --yes --allow-change-held-packages containerd.io libseccomp2")
    assert len(acts) == 2
    left = {str(path.relative_to(prepared)) for path in prepared.rglob("*")} - {"proc", "proc/self", "proc/self/mounts"}
    assert {path for path in left if (prepared / path).is_file()} == set()
    assert "etc/containerd" not in left
    assert list((prepared / "var/lib/containerd").iterdir()) == []


def test_removal_is_idempotent(prepared: Path) -> None:
    apt_get, removal = host(packages(), prepared)
    apt_get.remove(removal, [CONTAINERD], ["containerd"])
    runner = packages()
    again, removal = host(runner, prepared)
    again.remove(removal, [CONTAINERD], ["containerd"])
    assert (again.changes, runner.lines()) == ([], [])


def test_leftovers_of_a_killed_run_are_removed_after_the_package(prepared: Path) -> None:
    apt_get, removal = host(packages(Result(1)), prepared)
    apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert apt_get.changes[:2] == ["remove /etc/containerd", "remove /var/lib/containerd"]


def test_check_mode_reports_the_same_and_removes_nothing(prepared: Path) -> None:
    runner = packages()
    apt_get, removal = host(runner, prepared, check_mode=True)
    apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert (apt_get.changes[0], apt_get.changes[-1]) == ("purge containerd.io", f"remove {SOURCES}")
    assert apt_get.diff[0]["before"].startswith("purge containerd.io\n")
    assert [line.split()[0] for line in runner.lines()] == ["dpkg-query", "dpkg", "apt-get", "apt-get"]
    assert all("--simulate" in line or "--no-act" in line for line in runner.lines()[1:])
    assert (prepared / "etc/containerd").is_dir()


@pytest.mark.parametrize("check_mode", [True, False])
def test_package_with_dependants_is_refused_before_any_change(prepared: Path, check_mode: bool) -> None:
    runner = packages().on("dpkg --no-act --purge", Result(1, "", NEEDED))
    apt_get, removal = host(runner, prepared, check_mode)
    with pytest.raises(QuorumError, match=r"E2417 .*docker-ce depends on containerd\.io"):
        apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert apt_get.changes == []
    assert [line.split()[0] for line in runner.lines()] == ["dpkg-query", "dpkg"]


@pytest.mark.parametrize("text", ["", "listen web\n", "backend kube_api\nfrontend ingress\n"])
def test_unmanaged_and_shared_packages_are_kept(tmp_path: Path, text: str) -> None:
    for path in (SOURCES, HAPROXY.marker_file):
        file(tmp_path, path, text)
    file(tmp_path, "/var/lib/containerd/blob")
    runner = packages()
    apt_get, removal = host(runner, tmp_path)
    apt_get.remove(removal, [CONTAINERD, HAPROXY], ["containerd"])
    assert (apt_get.changes, runner.lines()) == ([], [])
    assert (tmp_path / "var/lib/containerd/blob").exists()


def test_preinstalled_package_is_kept_with_its_files(prepared: Path) -> None:
    sources = apt.sources(Repository("containerd", ("https://example.com/",), ("/",), (), "", ""), ["containerd.io"])
    file(prepared, SOURCES, sources)
    runner = packages()
    assert host(runner, prepared)[1].plan([CONTAINERD], ["containerd"]) == Plan(files=(KEY, SOURCES))
    assert runner.lines() == []


def test_original_sources_entry_is_restored(prepared: Path) -> None:
    entry = "deb https://example.com/ /\n"
    there = file(prepared, "/etc/apt/sources.list.d/docker.list", f"{apt_sources.DISABLED}{entry}")
    apt_get, removal = host(packages(), prepared)
    apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert apt_get.changes[-1] == "restore the entries in /etc/apt/sources.list.d/docker.list"
    assert there.read_text() == entry


def test_managed_load_balancer_is_recognized_by_its_backend(tmp_path: Path) -> None:
    file(tmp_path, HAPROXY.marker_file, "#\n# Ansible managed\n#\nfrontend kube_api\nbackend kube_api\n    mode tcp\n")
    plan = host(packages(Result(0, "haproxy\tii \t2.6.12-1\n")), tmp_path)[1].plan([HAPROXY], [])
    assert (plan.packages[0], plan.services) == ("haproxy", ("haproxy",))


def test_files_of_running_containers_are_kept(prepared: Path) -> None:
    with (prepared / "proc/self/mounts").open("a") as mounts:
        mounts.write("overlay /var/lib/containerd/tmp\\040mounts/1 overlay rw 0 0\n")
    runner = packages()
    apt_get, removal = host(runner, prepared)
    with pytest.raises(QuorumError, match=r"E2418 .* /var/lib/containerd/tmp mounts/1 is still mounted"):
        apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert not any(line.startswith("systemctl") or " purge --yes" in line for line in runner.lines())
    # Before the pods are gone there is something like that on every node, and only a prediction is asked for.
    host(packages(), prepared, check_mode=True)[0].remove(removal, [CONTAINERD], ["containerd"])


def test_a_unit_that_does_not_stop_keeps_its_package(prepared: Path) -> None:
    runner = packages().on("systemctl is-active containerd.service")
    apt_get, removal = host(runner, prepared)
    with pytest.raises(QuorumError, match=r"E2419 containerd\.service"):
        apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert not any(line.startswith("apt-get") and " purge --yes" in line for line in runner.lines())


def test_removed_package_is_also_purged(prepared: Path) -> None:
    # dpkg names no architecture: of runc:i386 this is no reason to purge the runc of the host.
    removed = Result(0, "containerd.io\trc \t2.3.7-1\nrunc\trc \t1.1.5\n")
    runner = FakeRunner().on("dpkg-query", removed, Result(1))
    requests: list[list[str]] = []

    def apt_get(arguments: list[str]) -> Result:
        requests.append(arguments)
        return Result(0)

    Removal(runner, Disk(str(prepared))).apply(Plan(packages=("containerd.io", "runc:i386")), apt_get)
    named = [[name for name in arguments[1:] if not name.startswith("--")] for arguments in requests]
    assert named == [["containerd.io", "runc:i386"], ["containerd.io"]]


def test_marker_file_is_removed_last(prepared: Path) -> None:
    runner = packages().on("apt-get purge --yes", Result(100, "", "E: Sub-process returned an error code"))
    apt_get, removal = host(runner, prepared)
    with pytest.raises(QuorumError, match="E2416"):
        apt_get.remove(removal, [CONTAINERD], ["containerd"])
    assert (prepared / SOURCES.lstrip("/")).exists()
    assert (prepared / "etc/containerd").exists()
    assert removal.plan([], ["containerd"]) == Plan(files=(KEY, SOURCES))


# Where the removal repairs what is half installed, apt can tell of it, and not of what was nobody's before it.
@pytest.mark.parametrize(("removable", "orphans"), [(UNABLE, ORPHANS), (REMOVABLE, UNABLE)])
def test_dependencies_are_kept_if_the_simulation_fails(prepared: Path, removable: Result, orphans: Result) -> None:
    runner = packages(removable=removable, orphans=orphans)
    assert host(runner, prepared)[1].plan([CONTAINERD], []).packages == ("containerd.io",)


@pytest.mark.parametrize("found", [Result(1), Result(0, "containerd.io\trc \t2.3.7-1\n")])
def test_service_provided_by_another_package_keeps_its_files(prepared: Path, found: Result) -> None:
    unit = file(prepared, "/usr/lib/systemd/system/containerd.service", "[Service]\n")
    plan = host(packages(found), prepared)[1].plan([CONTAINERD], ["containerd"])
    assert plan == Plan(files=(KEY, SOURCES))
    unit.unlink()
    (prepared / "etc/systemd/system").mkdir(parents=True)
    (prepared / "etc/systemd/system/containerd.service").symlink_to("/dev/null")  # deb-systemd-helper mask
    assert host(packages(found), prepared)[1].plan([CONTAINERD], []).leftovers == CONTAINERD.leftovers


def test_symlinked_directory_is_emptied_but_kept(prepared: Path) -> None:
    link, disk = prepared / "etc/containerd", prepared / "disk"
    (prepared / "etc/containerd").rename(disk)
    link.symlink_to(disk)
    apt_get, removal = host(packages(), prepared)
    apt_get.remove(removal, [CONTAINERD], [])
    assert "remove /etc/containerd" in apt_get.changes
    assert (link.is_symlink(), list(disk.iterdir())) == (True, [])
    again, removal = host(packages(Result(1)), prepared)
    again.remove(removal, [CONTAINERD], [])
    assert again.changes == []


def test_mount_below_a_symlinked_directory_blocks_removal(prepared: Path) -> None:
    (prepared / "etc/containerd").rename(prepared / "disk")
    (prepared / "etc/containerd").symlink_to(prepared / "disk")
    with (prepared / "proc/self/mounts").open("a") as mounts:
        mounts.write(f"overlay {prepared}/disk/1/rootfs overlay rw 0 0\n")
    apt_get, removal = host(packages(), prepared)
    with pytest.raises(QuorumError, match=f"E2418 .* {prepared}/disk/1/rootfs is still mounted"):
        apt_get.remove(removal, [CONTAINERD], [])


def test_unremovable_directory_is_reported(prepared: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def busy(path: str) -> None:
        raise OSError(errno.EBUSY, os.strerror(errno.EBUSY))

    (prepared / "opt/containerd").mkdir(parents=True)
    monkeypatch.setattr(os, "rmdir", busy)
    with pytest.raises(QuorumError, match="E2117 /opt/containerd cannot be removed"):
        host(packages(), prepared)[1].apply(Plan(leftovers=("/opt/containerd",)), lambda arguments: Result(0))


@pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")  # real apt simulates the purge
@pytest.mark.parametrize("relation", ["Depends", "Recommends"])
def test_iptables_stays_even_if_it_came_with_the_kubelet(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, relation: str
) -> None:
    relations = {"kubelet": f"{relation}: iptables, tool\n", "iptables": "Depends: libip\n", "libip": "", "tool": ""}
    fields = "Status: install ok installed\nVersion: 1\nArchitecture: all\nMaintainer: x\nDescription: x\n"
    file(tmp_path, "status", "".join(f"Package: {name}\n{fields}{more}\n" for name, more in relations.items()))
    automatic = (f"Package: {name}\nAuto-Installed: 1\n\n" for name in relations if name != "kubelet")
    file(tmp_path, "extended_states", "".join(automatic))
    settings = f'Dir "{tmp_path}"; Dir::State "{tmp_path}"; Dir::State::status "{tmp_path}/status";\n'
    monkeypatch.setenv("APT_CONFIG", str(file(tmp_path, "apt.conf", settings)))
    monkeypatch.setenv("DPKG_ADMINDIR", str(tmp_path))
    file(tmp_path, SOURCES, apt.HEADER)
    removal = Removal(SubprocessRunner(), Disk(str(tmp_path)))
    monkeypatch.setattr(removal, "_dependants", lambda _names: [])
    assert removal.plan([PackageToRemove("kubelet", SOURCES, apt.HEADER)], []).packages == ("kubelet", "tool")
