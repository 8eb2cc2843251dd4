# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Packages, settings and images of one host: at once on a new host, and as a step of a rollout on a running one."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner
from . import apt, checkpoint, probes, rollout
from .configuration import HostConfig, configure
from .kernel import KernelView
from .packages import Apt, install
from .pulls import pull_missing

BROKEN, HEALTHY = "broken", "healthy"


class Setup:
    """The work of one call of host_setup. `steps` are its validated options."""

    def __init__(self, runner: Runner, kernel: KernelView, steps: Json, proxy: Json, check_mode: bool) -> None:
        self._runner, self._kernel, self._steps, self._proxy = runner, kernel, steps, proxy
        self._check_mode = check_mode
        self._installs = self._missing_packages()
        self._apt = self._new_apt(check_mode)
        self._host = self._new_host(check_mode)
        self._other_changes: list[str] = []
        self._warnings: list[str] = []

    @property
    def changes(self) -> list[str]:
        """What was done, or would be."""
        return [*self._apt.changes, *self._host.changes, *self._other_changes]

    @property
    def diff(self) -> list[dict[str, str]]:
        """Ansible's diff of it."""
        return self._apt.diff + self._host.diff

    @property
    def warnings(self) -> list[str]:
        """What the user should know."""
        return self._apt.warnings + self._warnings

    def at_once(self) -> None:
        """Do everything without a checkpoint: the host has nothing to lose."""
        install(self._apt, self._steps["packages"], self._proxy)
        self._configure(self._host)
        self._pull()

    def stage(self) -> str:
        """Validate the change. Return the state of the host if it needs a step of the rollout, otherwise "".

        Without such a step, only repositories, holds and images are left. They cannot disturb the host.
        """
        if checkpoint.load(self._kernel.disk):
            return BROKEN
        planned = self._plan()
        if planned.changes or self._installs:
            return BROKEN if rollout.is_broken(self._rollout().probes) else HEALTHY
        install(self._apt, self._steps["packages"], self._proxy)
        self._pull()
        return ""

    def apply(self) -> None:
        """Make the change and verify it, or roll it back. The change of an interrupted run is rolled back first."""
        disk = self._kernel.disk
        interrupted = checkpoint.load(disk)
        if interrupted:
            self._roll_back_interrupted_run()
        planned = self._plan()
        if not (planned.changes or self._installs):
            self.at_once()
            return
        step = self._rollout(planned.touched_paths)
        baseline = step.baseline(interrupted.probes if interrupted else ())

        def change() -> None:
            taken = checkpoint.take(self._runner, self._kernel, planned, self._installs)
            checkpoint.save(disk, replace(taken, probes=[probe.name for probe in baseline.required]))
            install(self._apt, self._steps["packages"], self._proxy)
            self._configure(self._host)

        self._warnings += step.run(rollout.Change(change, self._roll_back, partial(checkpoint.discard, disk)), baseline)
        self._pull()

    def _roll_back_interrupted_run(self) -> None:
        try:
            self._roll_back()
        except QuorumError as error:  # the inventory may still repair the host
            self._warnings.append(f"The change of an interrupted run was not rolled back completely: {error}")
        step = self._rollout()
        self._warnings += step.await_recovery([probe for probe in step.probes if probe.vital])
        checkpoint.discard(self._kernel.disk)
        self._installs = self._missing_packages()
        self._other_changes.append("roll back the change of an interrupted run")

    def _missing_packages(self) -> list[str]:
        wanted = [apt.Package(**entry) for entry in self._steps["packages"]["packages"]]
        return [one.name for one in apt.missing(wanted, apt.installed(self._runner, [one.name for one in wanted]))]

    def _plan(self) -> HostConfig:
        planned = self._new_host(check_mode=True)
        self._configure(planned)
        return planned

    def _configure(self, host: HostConfig) -> None:
        for configuration in self._steps["configurations"]:
            configure(host, configuration)

    def _pull(self) -> None:
        if self._steps["images"]["images"]:
            pulled = pull_missing(self._runner, self._steps["images"], self._check_mode)
            self._other_changes += [f"pull {image}" for image in pulled]

    def _roll_back(self) -> None:
        saved = checkpoint.load(self._kernel.disk) or checkpoint.Checkpoint()
        checkpoint.restore(self._runner, self._new_host(False), self._new_apt(False), saved)

    def _rollout(self, changed_paths: Sequence[str] = ()) -> rollout.Rollout:
        options = self._steps["rollout"]
        peers = {
            probes.API_SERVER: [partial(probes.api_ready, peer) for peer in options["api_server_peers"]],
            probes.HAPROXY: [partial(probes.api_ready, peer) for peer in options["load_balancer_peers"]],
        }
        own = probes.of_host(self._runner, self._kernel.disk, options, changed_paths)
        return rollout.Rollout(own, peers, options["timeout"])

    def _new_apt(self, check_mode: bool) -> Apt:
        return Apt(self._runner, check_mode, self._steps["packages"]["lock_timeout"], time.time())

    def _new_host(self, check_mode: bool) -> HostConfig:
        # An old containerd may refuse the configuration that is meant for its successor.
        return HostConfig(self._runner, self._kernel, check_mode, validates=not (check_mode and self._installs))
