# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""During kubeadm upgrade the old API server is stopped early, and the kubelet reconnects to the new one at once."""

from __future__ import annotations

import json
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._components import static_pods
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.upgrade_watcher import UpgradeWatcher
from ansible_collections.quorum.kubernetes.tests.unit.components.test_static_pods import CONTAINERS, ended
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_each_change_stops_the_api_server_once_and_restarts_the_kubelet_when_it_is_back(tmp_path: Path) -> None:
    gone = Result(0, json.dumps({"containers": []}))
    there = Result(0, json.dumps({"containers": CONTAINERS}))
    runner = FakeRunner().on("crictl ps", there, *[gone] * static_pods.RESTART_POLLS, there).on("crictl stop")
    runner.on("systemctl restart kubelet.service")
    host = Host(tmp_path).write(f"{paths.MANIFESTS}/etcd.yaml", "old").write(paths.API_SERVER_MANIFEST, "old")
    ready = [True]
    look = UpgradeWatcher(runner, host.disk, static_pods.Containers(runner, lambda _seconds: None), lambda: ready[-1])

    def restarts() -> int:
        return sum("systemctl restart" in call.line for call in runner.calls)

    look()
    assert (ended(runner), restarts()) == ([], 0)
    ready.append(False)
    host.write(f"{paths.MANIFESTS}/etcd.yaml", "new")
    look()
    look()
    assert (ended(runner), restarts()) == ([["1", "b"]], 0)
    ready.append(True)
    look()
    look()
    assert restarts() == 1
    host.disk.remove(paths.API_SERVER_MANIFEST)  # kubeadm moves the old one away first
    look()
    assert len(ended(runner)) == 1
    host.write(paths.API_SERVER_MANIFEST, "new")
    look()
    assert (ended(runner)[1:], restarts()) == ([["5", "b"]], 2)
