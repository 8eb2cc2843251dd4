# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Verifies containerd's additional runtimes. containerd itself starts even if their binaries are missing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import TypedDict

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.waiter import wait_until
from . import probes

RUNC_SHIM = "io.containerd.runc.v2"
_SYSTEMD_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin")
_FIX = "install the runtime, for example with kube_host_packages, or correct kube_runtimes"


class Handler(TypedDict, total=False):
    """A table below `runtimes` in containerd's configuration."""

    runtime_type: str
    runtime_path: str
    options: dict[str, object]


def binary(handler: Handler) -> str:
    """The OCI runtime that containerd's own shim calls, or else the handler's shim."""
    if handler["runtime_type"] == RUNC_SHIM:
        return str(handler.get("options", {}).get("BinaryName") or "runc")
    return handler.get("runtime_path") or "-".join(["containerd-shim", *handler["runtime_type"].split(".")[-2:]])


def verify(runner: Runner, disk: Disk, crictl: Sequence[str], handlers: Mapping[str, Handler], timeout: float) -> None:
    """Raise QuorumError unless each handler has its binary, and each OCI runtime starts a pod sandbox.

    Other shims are not started: a new host has no pod network yet, and Kata or gVisor must not get the host's.
    """

    def problems(name: str) -> list[str]:
        reason = probes.sandbox(runner, crictl, False, name)
        return [f"the runtime {name} cannot start a pod sandbox: {reason}"] if reason else []

    for name, handler in handlers.items():
        program = binary(handler)
        candidates = [program] if program.startswith("/") else [f"{path}/{program}" for path in _SYSTEMD_PATH]
        if not any(map(disk.has_content, candidates)):
            raise QuorumError("E2880", f"the runtime {name} needs {program}, which is not installed", _FIX)
        if handler["runtime_type"] == RUNC_SHIM:
            wait_until(partial(problems, name), list, timeout, "E2880", _FIX)
