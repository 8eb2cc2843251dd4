# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module host_patch."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import host_patch
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


@pytest.mark.parametrize(("reported", "passes"), [("old", False), ("new", True)])
def test_a_node_status_from_before_the_reboot_does_not_count(reported: str, passes: bool) -> None:
    runner = FakeRunner().on("kubectl", Result(0, json.dumps({"status": {"nodeInfo": {"bootID": reported}}})))
    assert (host_patch.boot_problem(kubectl_of(runner), "w1", "new", 0.0) == "") == passes


@pytest.mark.parametrize("reason", ["", "a new kernel"])
def test_the_node_name_is_pinned_only_before_a_reboot(tmp_path: Path, reason: str) -> None:
    host = Host(tmp_path).write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    host.write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS=""')
    patch = mock.Mock(disk=host.disk, reboot_reason=lambda _has_updates: reason, no_reboot_reason=lambda: "")
    patch.update.return_value = []
    params: Any = {"virtual_endpoint": "", "pins": {}, "probes": {"api_server_peers": []}}
    with mock.patch.object(host_patch, "rollout_of"):
        host_patch.update(params, patch, FakeRunner())
    assert ("--hostname-override=cp1" in host.disk.read(paths.KUBELET_FLAGS)) == bool(reason)
