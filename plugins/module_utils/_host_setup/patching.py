# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One host's part of patch.yml: find and install its updates, decide on a reboot, and verify the host afterwards."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TypedDict

from .._core.disk import Disk
from .._core.waiter import wait_until
from .._distro import os_family, updates
from .._distro.package_manager import Package, PackageManager, Update
from . import patch_progress
from .patch_progress import Progress
from .rollout import INTERVAL, Rollout

NEEDED, ALWAYS, NEVER = REBOOT_POLICIES = ("needed", "always", "never")


class Pending(TypedDict):
    """The remaining work on a host."""

    updates: list[str]
    reboot: str  # why the host needs a reboot, as far as that is known before the updates are installed
    no_reboot: str  # why it must not be rebooted
    unfinished: bool


@dataclass(frozen=True)
class Patch:
    """`runtime_pattern` is the desired containerd version, and is empty on a host that is not a node."""

    manager: PackageManager
    disk: Disk
    runtime_pattern: str = ""
    policy: str = NEEDED
    controller_boot_id: str = ""
    keeps_runtime: bool = False

    def __post_init__(self) -> None:
        if self.keeps_runtime:
            self.manager.exclude(updates.UNMANAGED)

    def _runtime_target(self) -> Update | None:
        return None if self.keeps_runtime else updates.runtime_target(self.manager, self.runtime_pattern)

    def plan(self, pins: Mapping[str, object] | None = None) -> Pending:
        """Find the updates and download them. `pins` are version patterns by package name."""
        unfinished = patch_progress.load(self.disk) is not None
        held = updates.HELD if self.runtime_pattern else ()
        with self.manager.refreshed():
            target = self._runtime_target()
            runtime = [target] if target and target.old != target.new else []
            pending = [*runtime, *(update for update in self.manager.updates() if update.name not in held)]
            updates.require_pins(pending, pins or {}, os_family.of_host(self.disk))
            if pending and not unfinished:  # an interrupted installation blocks downloads until it is finished
                self.manager.download_updates([Package(update.name, update.new) for update in runtime])
        has_kernel = any(update.is_kernel for update in pending)
        return {
            "updates": list(map(str, pending)),
            "reboot": "kernel update" if has_kernel else self.reboot_reason(bool(pending)),
            "no_reboot": self.no_reboot_reason(),
            "unfinished": unfinished,
        }

    def begin(self, rollout: Rollout) -> None:
        """Record which probes must pass afterwards. Raises QuorumError for the last healthy load balancer."""
        earlier = patch_progress.load(self.disk)
        baseline = rollout.baseline(earlier.probes if earlier else ())
        rollout.require_peers(baseline.passing)
        boot_id = earlier.boot_id if earlier else patch_progress.boot_id(self.disk)
        patch_progress.save(self.disk, Progress(boot_id, [probe.name for probe in baseline.required]))

    def update(
        self, install_runtime: Callable[[str], Sequence[str]], pins: Mapping[str, object] | None = None
    ) -> list[str]:
        """Install all updates, and return the changes. `install_runtime` installs a version of containerd."""
        target = self._runtime_target()
        if self.runtime_pattern:
            updates.hold_node_packages(self.manager, self.keeps_runtime)
        if pins:  # a system timer may have refreshed the package indexes since the plan
            updates.require_pins(self.manager.updates(), pins, os_family.of_host(self.disk))
        self.manager.install_updates()
        return [*self.manager.changes, *(install_runtime(target.new) if target else ())]

    def reboot_reason(self, has_updates: bool) -> str:
        is_forced = self.policy == ALWAYS and (has_updates or not patch_progress.was_rebooted(self.disk))
        return self.manager.reboot_reason(self.disk) or ("kube_reboot is always" if is_forced else "")

    def no_reboot_reason(self) -> str:
        if self.policy == NEVER:
            return "kube_reboot is never"
        return "Ansible runs on this host" if self.controller_boot_id == patch_progress.boot_id(self.disk) else ""

    def verify(self, rollout: Rollout) -> None:
        """Wait for all vital probes, and for those that passed before the update."""
        progress, since = patch_progress.load(self.disk), time.time()
        for probe in rollout.probes:
            if probe.vital or (progress and probe.name in progress.probes):
                wait_until(
                    partial(probe.run, since),
                    lambda reason: [reason] if reason else [],
                    rollout.timeout,
                    "E2804",
                    "repair this host (check.yml shows the cause), then run patch.yml again",
                    INTERVAL,
                    rollout.clock,
                    rollout.sleep,
                    f"after patching, the health check '{probe.name}' did not pass",
                )
