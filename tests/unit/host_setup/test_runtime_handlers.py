# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An additional runtime must be installed, and an OCI runtime must start a sandbox."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.runtime_handlers import RUNC_SHIM, verify
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

CRUN = {"runtime_type": RUNC_SHIM, "options": {"BinaryName": "crun"}}


@pytest.mark.parametrize(
    ("handler", "path", "is_started"),
    [
        (CRUN, "/usr/bin/crun", True),
        ({"runtime_type": "io.containerd.runsc.v1"}, "/usr/local/bin/containerd-shim-runsc-v1", False),
        ({"runtime_type": "io.containerd.kata.v2", "runtime_path": "/opt/shim"}, "/opt/shim", False),
    ],
)
def test_the_binary_is_required(tmp_path, handler, path, is_started):
    host, runner = Host(tmp_path), FakeRunner().on("crictl runp --runtime=one")
    with pytest.raises(QuorumError, match="E2880"):
        verify(runner, host.disk, ["crictl"], {"one": handler}, 0)
    verify(runner, host.write(path, "ELF").disk, ["crictl"], {"one": handler}, 0)
    assert bool(runner.calls) == is_started


def test_a_failing_sandbox_is_reported_with_its_reason(tmp_path):
    runner = FakeRunner().on("crictl runp", Result(1, "", "no cgroup"))
    with pytest.raises(QuorumError, match=r"E2880.*no cgroup"):
        verify(runner, Host(tmp_path).write("/usr/bin/crun", "ELF").disk, ["crictl"], {"crun": CRUN}, 0)
