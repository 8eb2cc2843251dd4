# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gathering network facts."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import network
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_addresses_without_loopback_and_link_local() -> None:
    text = json.dumps(
        [
            {"ifname": "lo", "mtu": 65536, "addr_info": [{"local": "127.0.0.1", "prefixlen": 8, "scope": "host"}]},
            {
                "ifname": "eth0",
                "mtu": 1400,
                "addr_info": [
                    {"local": "10.0.0.11", "prefixlen": 24, "scope": "global"},
                    {"local": "fe80::1", "prefixlen": 64, "scope": "link"},
                ],
            },
            {},
        ]
    )
    expected = [{"interface": "eth0", "address": "10.0.0.11", "prefix": 24, "mtu": 1400}]
    assert network.parse_addresses(text) == expected
    assert network.parse_addresses("ip: not found") == []


def test_interfaces_with_routes_from_router_advertisements(tmp_path: Path) -> None:
    none, anywhere = "0" * 32, f"{'0' * 32} 00 {'0' * 32} 00 fe80{'0' * 27}1"
    routes = (
        f"{anywhere} 00000400 00000001 00000000 00450003     eth0\n"  # learned by the kernel
        f"fd000000000000000000000000000000 40 {none} 00 {none} 00000100 00000001 00000000 00440001   eth1.7\n"
        f"{anywhere} 00000400 00000001 00000000 00000003     eth2\n"  # set by systemd-networkd or by hand
        f"{none} 00 {none} 00 {none} ffffffff 00000001 00000000 00200200       lo\n"
    )
    disk = Host(tmp_path).write("/proc/net/ipv6_route", routes).disk
    assert network.router_interfaces(disk) == ["eth0", "eth1.7"]
    assert network.router_interfaces(Host(tmp_path / "ipv4").disk) == []


def test_configured_interfaces_count_without_router_advertisements(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/proc/net/ipv6_route", f"{'0 ' * 8}00450003 eth0\n")
    kept = "".join(f"net/ipv6/conf/{name}/accept_ra = 2\n" for name in ("eth0", "eth1.7", "gone"))
    host.write("/etc/sysctl.d/90-kubernetes-routers.conf", f"# Ansible managed\n{kept}")
    for name in ("eth0", "eth1.7", "eth2"):
        host.write(f"/proc/sys/net/ipv6/conf/{name}/accept_ra", "2")
    assert network.router_interfaces(host.disk) == ["eth0", "eth1.7"]


def test_resolvers_behind_systemd_resolved(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/etc/resolv.conf", "search x\nnameserver 127.0.0.53\n")
    assert network.resolvers(host.disk) == ["127.0.0.53"]
    host.write("/run/systemd/resolve/resolv.conf", "# c\nnameserver 10.0.0.1\nnameserver fd00::1\n")
    assert network.resolvers(host.disk) == ["10.0.0.1", "fd00::1"]


def test_resolver_files_of_the_kubelet(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/etc/resolv.conf", "nameserver 127.0.0.1\n").write("/etc/pods.conf", "search x\n")
    assert network.resolver_files(host.disk, "") == {"/etc/resolv.conf": ["127.0.0.1"]}
    assert network.resolver_files(host.disk, "/etc/pods.conf")["/etc/pods.conf"] == []
    assert network.resolver_file(FakeRunner()) == "/etc/resolv.conf"
    runs = FakeRunner().on("systemctl is-active systemd-resolved.service")
    assert network.resolver_file(runs) == "/run/systemd/resolve/resolv.conf"


def test_a_failure_of_ss_is_raised_only_if_strict(tmp_path: Path) -> None:
    runner, disk = FakeRunner().on("ss -Hltnp", Result(124)), Host(tmp_path).disk
    assert network.listening(runner, disk, [22]) == {}
    with pytest.raises(OSError, match="124"):
        network.listening(runner, disk, [22], strict=True)


def test_listeners(tmp_path: Path) -> None:
    text = (
        'LISTEN 0 4096 127.0.0.1:2379 0.0.0.0:* users:(("etcd",pid=7,fd=9))\n'
        'LISTEN 0 4096 10.0.0.11:2379 0.0.0.0:* users:(("etcd",pid=7,fd=8))\n'
        'LISTEN 0 128 [::]:22 [::]:* users:(("sshd",pid=8,fd=4))\n'
        "LISTEN 0 128 *%eth0:80 *:*\n"
        "garbage\n"
    )
    host = Host(tmp_path).write("/proc/8/cgroup", "0::/system.slice/ssh.service\n")
    host.write("/proc/7/cgroup", "0::/kubepods.slice/kubepods-pod1.slice/cri-containerd-a.scope\n")
    runner = FakeRunner().on("ss -Hltnp", Result(0, text))
    assert network.listening(runner, host.disk, [22, 80, 2379, 6443]) == {
        "2379": {"process": "etcd", "pid": 7, "addresses": ["127.0.0.1", "10.0.0.11"], "unit": ""},
        "22": {"process": "sshd", "pid": 8, "addresses": ["::"], "unit": "ssh.service"},
        "80": {"process": "", "pid": 0, "addresses": ["*"], "unit": ""},
    }


def test_name_resolution() -> None:
    assert "127.0.0.1" in network.resolve("localhost")
    assert network.resolve("no such name") == []
    assert network.resolve("a" * 300) == []


def test_default_routes_have_a_next_hop():
    ipv4 = [{"dev": "eth0"}, {"nexthops": [{"dev": "eth1"}, {"dev": "eth2"}]}, {"type": "blackhole"}]
    runner = FakeRunner().on("ip -4", Result(0, json.dumps(ipv4), ""))
    assert network.default_routes(runner) == [{"interface": f"eth{number}", "family": 4} for number in range(3)]


def test_the_ssh_address_is_found_behind_sudo(tmp_path):
    processes = {30: (20, "HOME=/root\0"), 20: (10, "A=1\0SSH_CONNECTION=192.0.2.9 40022 10.0.0.11 22\0"), 10: (1, "")}
    for pid, (parent, environment) in processes.items():
        (tmp_path / f"proc/{pid}").mkdir(parents=True)
        (tmp_path / f"proc/{pid}/status").write_text(f"Pid:\t{pid}\nPPid:\t{parent}\n")
        (tmp_path / f"proc/{pid}/environ").write_text(environment)
    assert [network.ssh_address(Host(tmp_path).disk, pid) for pid in (30, 10, 99)] == ["10.0.0.11", "", ""]
