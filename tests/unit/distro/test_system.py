# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gathering system facts."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import system
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import kernel
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_configured_but_unmounted_disks(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/proc/self/mounts", "/dev/vda / ext4 rw 0 0\n/dev/vdb /data ext4 rw 0 0\n")
    lines = ("/dev/vda / ext4 defaults 0 1", "/dev/vdb /var/lib/etcd ext4", "/dev/vdc /spare ext4 noauto,ro")
    host.write(
        "/etc/fstab",
        "\n".join((*lines, "#/dev/x /no ext4", "/dev/y /swap swap sw", "/dev/vdd /srv/data\\040one ext4 defaults")),
    )
    (tmp_path / "data").mkdir()
    (tmp_path / "var/lib").mkdir(parents=True)
    (tmp_path / "var/lib/etcd").symlink_to(tmp_path / "data")
    assert system.unmounted(host.disk) == ["/srv/data one"]


def test_os_release(tmp_path: Path) -> None:
    text = 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\nID=debian\n'
    host = Host(tmp_path).write("/etc/os-release", text)
    assert system.operating_system(host.disk) == {
        "id": "debian",
        "version_id": "12",
        "codename": "bookworm",
        "pretty": "Debian GNU/Linux 12 (bookworm)",
    }


def test_swap() -> None:
    swaps = "Filename\tType\tSize\tUsed\tPriority\n/dev/sda2   partition\t999420\t0\t-2\n/swap file 1 0 0\n"
    assert kernel.swap_devices(swaps) == ["/dev/sda2", "/swap"]
    assert kernel.swap_devices("") == []


def test_hanging_binary_is_not_reported_as_missing() -> None:
    assert system.version(FakeRunner().on("kubelet --version", Result(127)), "kubelet", strict=True) == ""
    with pytest.raises(TimeoutError):
        system.version(FakeRunner().on("kubelet --version", Result(124)), "kubelet", strict=True)


def test_cgroup_version(tmp_path: Path) -> None:
    host = Host(tmp_path)
    assert system.machine(host.disk)["cgroup_version"] == 1
    host.write("/sys/fs/cgroup/cgroup.controllers")
    assert system.machine(host.disk)["cgroup_version"] == 2


def test_missing_directory_uses_the_space_of_its_parent(tmp_path: Path) -> None:
    space = system.disk_space(["/var/lib/etcd"], Host(tmp_path).disk)
    etcd = space["/var/lib/etcd"]
    assert 0 < etcd["available_mib"] <= etcd["free_mib"] <= etcd["total_mib"]


@pytest.mark.parametrize(
    ("abbreviation", "status", "hold"),
    [("ii ", "ii", False), ("hi ", "ii", True), ("iF ", "iF", False), ("iHR", "iHR", False), ("rc ", "rc", False)],
)
def test_packages(abbreviation: str, status: str, hold: bool) -> None:
    runner = FakeRunner().on("dpkg-query", Result(1, f"kubelet\t{abbreviation}\t1.37.1-1.1\nkubectl\tun \t\n"))
    assert system.packages(runner, Disk("/nonexistent")) == {
        "kubelet": {"version": "1.37.1-1.1", "status": status, "hold": hold}
    }


@pytest.mark.parametrize(
    ("text", "version"),
    [
        ("v1.37.1\n", "1.37.1"),
        ("Kubernetes v1.37.0-rc.0\n", "1.37.0-rc.0"),
        ("containerd github.com/containerd/containerd/v2 2.3.7 abcdef\n", "2.3.7"),
        ("", ""),
    ],
)
def test_versions(text: str, version: str) -> None:
    assert system.parse_version(text) == version


def test_missing_cgroup_controllers(tmp_path: Path) -> None:
    host = Host(tmp_path)
    assert system.machine(host.disk)["missing_cgroups"] == []
    host.write("/sys/fs/cgroup/cgroup.controllers", "cpuset cpu io pids\n")
    assert system.machine(host.disk)["missing_cgroups"] == ["memory"]


@pytest.mark.parametrize(
    ("files", "culprit"),
    [
        ({"/etc/sysctl.conf": "net.ipv4.ip_forward=0"}, "/etc/sysctl.conf"),
        ({"/usr/lib/sysctl.d/cis.conf": " -net/ipv4/ip_forward = 0 "}, "/usr/lib/sysctl.d/cis.conf"),
        ({"/usr/lib/sysctl.d/cis.conf": "net.ipv4.ip_forward=0", "/etc/sysctl.d/cis.conf": ""}, None),
        ({"/etc/sysctl.d/95.conf": "net.ipv4.ip_forward=0", "/run/sysctl.d/96.conf": "net.ipv4.ip_forward=1"}, None),
        ({"/etc/sysctl.d/60-cis.conf": "net.ipv4.ip_forward=0", "/etc/sysctl.conf": "#net.ipv4.ip_forward=0"}, None),
    ],
)
def test_only_the_last_sysctl_file_overrides_forwarding(
    tmp_path: Path, files: dict[str, str], culprit: str | None
) -> None:
    host = Host(tmp_path)
    for path, text in files.items():
        host.write(path, text)
    assert system.machine(host.disk)["forwarding_overrides"].get("net.ipv4.ip_forward") == culprit


@pytest.mark.parametrize(
    ("cpuinfo", "missing"),
    [
        ("flags\t\t: fpu pni cx16 lahf_lm\nvmx flags\t: ept\n", ["popcnt", "sse4_1", "sse4_2", "ssse3"]),
        ("flags\t\t: pni ssse3 cx16 sse4_1 sse4_2 popcnt lahf_lm\n", []),
        ("Features\t: fp asimd\n", []),
    ],
    ids=["kvm64", "x86-64-v2", "arm64"],
)
def test_an_old_cpu_in_a_container_is_recognized(tmp_path: Path, cpuinfo: str, missing: list[str]) -> None:
    found = system.machine(Host(tmp_path).write("/proc/cpuinfo", cpuinfo).write("/run/systemd/container", "lxc").disk)
    assert (found["missing_cpu_flags"], found["is_container"]) == (missing, True)
