# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A node keeps its name when the host name changes."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import node_name
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("--v=2", "--hostname-override=cp1 --v=2"),
        ("", "--hostname-override=cp1"),
        ("--hostname-override=x", "--hostname-override=x"),
    ],
)
def test_the_name_is_pinned_once(tmp_path: Path, before: str, after: str) -> None:
    host = Host(tmp_path).write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    host.write(paths.KUBELET_FLAGS, f'KUBELET_KUBEADM_ARGS="{before}"\n')
    node_name.pin(host.disk)
    assert host.disk.read(paths.KUBELET_FLAGS) == f'KUBELET_KUBEADM_ARGS="{after}"\n'


def test_a_host_that_is_not_a_node_gets_no_file(tmp_path: Path) -> None:
    host = Host(tmp_path)
    node_name.pin(host.disk)
    assert not host.files()
