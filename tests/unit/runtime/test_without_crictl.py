# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host without cri-tools does not have a broken runtime."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import gather, health
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import Unknown
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CRIO
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import probes
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import images
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

FAILS = Result(1, "", "unknown service runtime.v1.RuntimeService")


@pytest.fixture
def listener(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[socket.socket]:
    """The socket cri.sock in the working directory, because an absolute path may be too long."""
    monkeypatch.chdir(tmp_path)
    with socket.socket(socket.AF_UNIX) as bound:
        bound.bind("cri.sock")
        yield bound


@pytest.mark.parametrize(
    ("has_crictl", "listens", "is_usable"), [(False, True, True), (False, False, False), (True, True, False)]
)
def test_only_without_crictl_a_socket_that_connects_is_enough(
    listener: socket.socket, has_crictl: bool, listens: bool, is_usable: bool
) -> None:
    if listens:
        listener.listen()
    runner = FakeRunner().on("crictl", FAILS) if has_crictl else FakeRunner()
    found = gather._images(runner, CRIO._replace(socket="cri.sock"))
    assert found == [] if is_usable else isinstance(found, Unknown)
    assert (probes.runtime(runner, images.crictl("unix://cri.sock")) == "") is is_usable


def test_check_names_the_missing_package_instead_of_an_error_of_the_runtime(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match="cri-tools"):
        health.containers(FakeRunner(), Disk(str(tmp_path)))
    assert FAILS.stderr in health.containers(FakeRunner().on("crictl", FAILS), Disk(str(tmp_path)))["error"]
