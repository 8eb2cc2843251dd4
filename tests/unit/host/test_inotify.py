# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""inotify limits are raised and never lowered."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import inotify
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.configuration import HostConfig
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView, sysctl_path
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

INSTANCES, WATCHES = inotify.LIMITS


def kernel_with(root, instances=128, watches=30000):
    Host(root).write(sysctl_path(INSTANCES), f"{instances}\n").write(sysctl_path(WATCHES), f"{watches}\n")
    return KernelView(str(root))


@pytest.mark.parametrize(("before", "after", "persisted"), [(128, 8192, True), (8192, 8192, True), (9000, 9000, False)])
def test_a_limit_is_never_lowered(tmp_path, root_owns_files, before, after, persisted):
    kernel = kernel_with(tmp_path, before)
    inotify.raise_limits(HostConfig(FakeRunner(), kernel, False), kernel)
    assert (kernel.sysctl(INSTANCES), kernel.sysctl(WATCHES)) == (str(after), "1048576")
    assert (INSTANCES in kernel.disk.read(inotify.FILE)) == persisted
    assert inotify.pending(kernel) == []


@pytest.mark.parametrize("path", ["/etc/sysctl.conf", "/etc/sysctl.d/90-kubernetes.conf"])
def test_a_limit_from_another_file_is_left_alone(tmp_path, path):
    Host(tmp_path).write(path, f"# {INSTANCES} = 1\nfs/inotify/max_user_watches=30000\n")
    assert inotify.pending(kernel_with(tmp_path)) == [INSTANCES]
