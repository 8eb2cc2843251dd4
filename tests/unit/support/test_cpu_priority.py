# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Clients and one cluster's servers get CPU priority, but the upgrade's own processes never do."""

from __future__ import annotations

import os
import shutil

import pytest

from tests.support.hosts import cpu_priority
from tests.support.hosts.cpu_priority import GROUP, CpuPriority, prioritize_servers

NODE = "libpod_parent/libpod-c0ffee/system.slice"
OWN = os.getpid()


class Kernel:
    """A fake /proc, and the cgroups of its processes."""

    def __init__(self, folder):
        self._folder = folder
        self.groups = {}

    def start(self, pid, name, group, *arguments):
        (self._folder / str(pid)).mkdir()
        (self._folder / str(pid) / "comm").write_text(f"{name}\n")
        (self._folder / str(pid) / "cmdline").write_text("\0".join((name, *arguments, "")))
        self.move(pid, group)

    def kill(self, pid):
        shutil.rmtree(self._folder / str(pid))
        del self.groups[pid]

    def move(self, pid, group):
        if not (self._folder / str(pid)).exists():
            return False
        (self._folder / str(pid) / "cgroup").write_text(f"3:cpuset:/other\n2:cpuacct:/other\n1:cpu:/{group}\n")
        self.groups[pid] = group
        return True

    def first(self):
        return {pid for pid, group in self.groups.items() if group == GROUP}


@pytest.fixture
def kernel(monkeypatch, tmp_path):
    made = Kernel(tmp_path)
    monkeypatch.setattr(cpu_priority, "PROCESSES", tmp_path)
    monkeypatch.setattr(cpu_priority, "_move", made.move)
    monkeypatch.setattr(cpu_priority, "_inside", made.first)
    made.start(OWN, "python", "session")
    return made


def test_only_clients_and_servers_of_this_cluster_get_priority(kernel):
    kernel.start(1, "etcd", NODE)
    kernel.start(2, "haproxy", NODE)
    kernel.start(3, "kubeadm", NODE)
    kernel.start(4, "etcd", "libpod_parent/libpod-0dd/system.slice")
    kernel.start(5, "haproxy", "system.slice")
    CpuPriority(["c0ffee"], bool).sort()
    assert kernel.first() == {OWN, 1, 2}


def test_an_api_server_gets_priority_once_it_is_ready(kernel):
    ready = set()
    sorter = CpuPriority(["c0ffee"], ready.__contains__)
    kernel.start(1, "kube-apiserver", NODE, "--advertise-address=192.0.2.21", "--secure-port=6443")
    sorter.sort()
    assert kernel.first() == {OWN}
    ready.add("192.0.2.21")
    sorter.sort()
    assert kernel.first() == {OWN, 1}


def test_child_processes_lose_priority_even_with_the_pid_of_an_exited_server(kernel):
    sorter = CpuPriority(["c0ffee"], bool)
    kernel.start(1, "etcd", NODE)
    sorter.sort()
    kernel.kill(1)
    sorter.sort()
    kernel.start(1, "ansible-playboo", GROUP)
    sorter.sort()
    assert kernel.groups == {OWN: GROUP, 1: "session"}


def test_all_processes_return_to_their_cgroups(kernel):
    sorter = CpuPriority(["c0ffee"], bool)
    kernel.start(1, "etcd", NODE)
    sorter.sort()
    sorter.sort()
    kernel.start(2, "ssh", GROUP)
    sorter.end()
    assert kernel.groups == {OWN: "session", 1: NODE, 2: "session"}


def test_missing_cpu_shares_are_reported(monkeypatch, tmp_path):
    monkeypatch.setattr(cpu_priority, "CPU_GROUPS", tmp_path)
    with prioritize_servers([], bool) as first:
        assert first is False
    assert list(tmp_path.iterdir()) == []
