# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A time daemon is never added in a container or beside another one."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import baseline
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.host.test_inotify import kernel_with


@pytest.mark.parametrize(
    ("path", "text", "missing"),
    [
        ("/proc/7/comm", "sshd\n", ["inotify", "time_sync"]),
        ("/proc/7/comm", "systemd-timesyn\n", ["inotify"]),
        ("/lib/systemd/systemd-timesyncd", "ELF", ["inotify"]),
        ("/usr/sbin/ntpd", "ELF", ["inotify"]),
        ("/run/systemd/container", "lxc", []),
    ],
)
def test_what_a_host_lacks(tmp_path, path, text, missing):
    Host(tmp_path).write(path, text).write("/run/dbus/system_bus_socket", "")
    assert baseline.missing(kernel_with(tmp_path)) == missing


def test_dbus_is_missing_without_its_socket_except_in_a_container(tmp_path):
    kernel = kernel_with(tmp_path)
    assert baseline.missing(kernel) == ["inotify", "time_sync", "dbus"]
    Host(tmp_path).write("/run/systemd/container", "lxc")
    assert baseline.missing(kernel) == []
