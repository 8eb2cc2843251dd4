# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the PackageManager of a host."""

from __future__ import annotations

import time

from .._core.runner import Runner
from .._host.kernel import KernelView
from . import os_family
from .package_manager import PackageManager


def of_host(runner: Runner, kernel: KernelView, check_mode: bool, lock_timeout: int) -> PackageManager:
    """Only the back end in use is imported, because a host compiles each import again in every task."""
    if os_family.of_host(kernel.disk) is os_family.RED_HAT:
        from .dnf_manager import Dnf

        return Dnf(runner, kernel, check_mode, lock_timeout, time.time())
    from .apt_manager import Apt

    return Apt(runner, check_mode, lock_timeout, time.time())
