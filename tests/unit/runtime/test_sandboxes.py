# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A reset bypasses the CNI plugin only if it fails, and only temporarily."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import cni_leftovers
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import sandboxes
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


@pytest.mark.parametrize(("failures", "retries"), [(0, 0), (1, 1), (9, 2)])
def test_remaining_pods_are_removed_without_the_plugin(tmp_path: Path, failures: int, retries: int) -> None:
    host = Host(tmp_path)
    host.write("/etc/cni/net.d/10-calico.conflist")
    attempts: list[tuple[list[str], bool]] = []

    def rmp(argv: list[str], _stdin: str | None) -> Result:
        attempts.append((argv[3:], host.disk.exists(sandboxes.BYPASS)))
        return Result(int(len(attempts) <= failures))

    runner = FakeRunner().on("crictl rmp", rmp).on("crictl pods", Result(0, "agent\nweb\n"))
    sandboxes.remove(runner, host.disk, ["crictl"], ["dns", "web"], lambda _seconds: None)
    assert attempts == [(["dns", "web"], False), *[(["web"], True)] * retries]
    assert host.disk.names(sandboxes.CNI_DIRECTORY) == ["10-calico.conflist"]


def test_the_bypass_of_a_killed_reset_is_a_leftover() -> None:
    assert cni_leftovers.matching([Path(sandboxes.BYPASS).name], "cni_files")
