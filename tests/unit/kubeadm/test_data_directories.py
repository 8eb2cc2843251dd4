# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The data directories are read from the node, and their own file systems are measured."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import KUBELET, KUBELET_FLAGS
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import existing_setup
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import data_directories
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import containerd_edits, directories
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

ROOT, CONFIG = "/var/lib/containerd", "/etc/containerd/config.toml"
IMPORTS = 'imports = ["conf.d/*.toml"]\n'


@pytest.mark.parametrize(
    ("path", "text", "moved"),
    [
        (CONFIG, '#root = "/a"\n[plugins.x]\nroot = "/b"\n', {}),
        (CONFIG, "version = 2\nroot = '/data/c' # disk\n", {ROOT: "/data/c"}),
        (CONFIG, 'root = ""\nstate = "/data/s"\n', {"/run/containerd": "/data/s"}),
        (KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--v=2 --root-dir=/data/k"\n', {KUBELET: "/data/k"}),
        ("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--root-dir /data/k\n", {KUBELET: "/data/k"}),
        ("/etc/default/kubelet", "#KUBELET_EXTRA_ARGS=--root-dir=/data/k\n", {}),
        ("/etc/systemd/system/kubelet.service.d/a.conf", 'Environment="A=--root-dir=/k"', {KUBELET: "/k"}),
        ("/etc/systemd/system/containerd.service.d/a.conf", "ExecStart=/bin/containerd --root /c", {ROOT: "/c"}),
        ("/etc/docker/daemon.json", '{"data-root": "/data/d"}', {"/var/lib/docker": "/data/d"}),
    ],
)
def test_relocated_directories(tmp_path, path, text, moved):
    assert data_directories.relocated(Host(tmp_path).write(path, text).disk) == moved


def test_space_is_measured_where_the_data_is(tmp_path):
    host = Host(tmp_path).write(CONFIG, 'root = "/data/c"').write("/var/lib/x")
    (tmp_path / "var/lib/kubelet").symlink_to(tmp_path / "unmounted/kubelet")
    space = data_directories.space([ROOT, KUBELET, "/"], host.disk)
    assert [one["real_path"] for one in space.values()] == ["/data/c", "/unmounted/kubelet", "/"]
    assert space[ROOT]["device"] == tmp_path.stat().st_dev
    assert data_directories.space(["/var/lib/etcd"], host.disk, "/data/e")["/var/lib/etcd"]["real_path"] == "/data/e"


def test_a_take_over_preserves_an_imported_root(tmp_path):
    host = Host(tmp_path).write(CONFIG, f'root = "/a"\n{IMPORTS}').write("/etc/containerd/conf.d/a.toml", 'root = "/b"')
    assert existing_setup.read(host.disk).containerd_directories == {"root": "/b"}


def test_an_imported_root_does_not_change_the_managed_file(tmp_path):
    managed = f"# Checksum of the settings as they were written: {'0' * 16}\n{IMPORTS}"
    host = Host(tmp_path).write(CONFIG, managed).write("/etc/containerd/conf.d/a.toml", 'root = "/b"')
    assert existing_setup.read(host.disk).containerd_directories == {}
    assert data_directories.relocated(host.disk) == {ROOT: "/b"}
    assert directories.images(host.disk) == "/b"


def test_a_manual_root_is_not_lost():
    assert containerd_edits.lost_settings(containerd_edits.manual_settings('root = "/a"\nstate = "/b"'), {}) == {}
