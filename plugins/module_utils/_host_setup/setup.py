# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Installs packages, applies configuration and pulls images on a host.

A new host is changed directly. On a cluster node, the change is verified and rolled back if it fails (rollout.py).
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._core import paths
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.runner import Runner
from .._distro import package_backends
from .._distro.package_manager import Package, PackageManager, install, missing
from .._host import files
from .._host.configuration import HostConfig, configure
from .._host.files import redact
from .._host.kernel import KernelView
from .._host.options import STEPS, BackendOptions, ConfigurationOptions, ImageOptions, PackageOptions
from .._host.runtime import CONTAINERD
from .._network import haproxy
from .._runtime import images, registry_login, runtime_backends
from .._runtime.pulls import pull_missing
from .._runtime.registry_access import Access
from . import checkpoint, last_setup, probes, rollout, runtime_handlers

BROKEN, HEALTHY = "broken", "healthy"
# Calico and ipvs need these packages, which the host may have for other reasons.
_TOOLS, TOOL_MARKER = ("ipset", "ipvsadm"), "/var/lib/misc/quorum-installed-"


class Steps(TypedDict):
    """The validated options of host_setup."""

    packages: PackageOptions
    configurations: list[ConfigurationOptions]
    images: ImageOptions
    rollout: probes.Options
    runtimes: dict[str, runtime_handlers.Handler]
    backend: BackendOptions | None


class Setup:
    """Applies the options of one host_setup task to this host."""

    def __init__(
        self,
        runner: Runner,
        kernel: KernelView,
        steps: Steps,
        proxy: Mapping[str, str],
        check_mode: bool,
        registries: Sequence[Access] = (),
    ) -> None:
        self._runner, self._kernel, self._steps, self._proxy = runner, kernel, steps, proxy
        self._check_mode, self._registries = check_mode, registries
        self._packages: PackageManager = self._package_manager(check_mode)
        modules = [name for step in steps["configurations"] for name in step["kernel_modules"]]
        desired = [*self._without_skipped(), *(one._asdict() for one in self._packages.module_packages(modules))]
        self._steps = {**steps, "packages": {**steps["packages"], "packages": desired}}
        self._to_install = self._missing_packages()
        self._host = self._new_host_config(check_mode)
        self._backend = runtime_backends.of(runner, kernel.disk, steps.get("backend"), proxy, registries)
        self._other_changes: list[str] = []
        self._warnings: list[str] = []
        self.restarts: list[str] = []  # the services that a staged change restarts

    @property
    def changes(self) -> list[str]:
        """The changes that were made, or would be in check mode."""
        return [*self._packages.changes, *self._host.changes, *self._other_changes]

    @property
    def diff(self) -> list[dict[str, str]]:
        return self._packages.diff + self._host.diff

    @property
    def warnings(self) -> list[str]:
        return self._packages.warnings + self._warnings

    def apply_directly(self) -> None:
        """Apply everything without a checkpoint, probes or rollback."""
        registries = self._changing_registries()
        self._prepare_backend()
        self._mark_tools()
        install(self._packages, self._steps["packages"], self._proxy)
        # Only warn: no working credentials are overwritten here, and an expired password must not block a restore.
        self._warnings += registry_login.verify(registries, self._proxy, strict=False)
        self._configure(self._host)
        self._pull()
        if not self._check_mode and self._steps["rollout"]["step"] == "none":
            self._verify_runtimes()

    def stage(self) -> str:
        """Validate the change. Return BROKEN or HEALTHY if the host needs a rollout step, otherwise "".

        If no rollout step is needed, changes to repositories, holds and images are applied now: they disrupt nothing.
        """
        if checkpoint.load(self._kernel.disk):
            return BROKEN
        self._changing_registries()  # refuses manual settings before any host is changed
        self._prepare_backend()
        planned = self._plan()
        self.restarts = [name for name, verbs in planned.services.items() if "restart" in verbs]
        if planned.changes or self._to_install:
            return BROKEN if rollout.is_broken(self._rollout().probes) else HEALTHY
        install(self._packages, self._steps["packages"], self._proxy)
        self._pull()
        return ""

    def is_converged(self) -> bool:
        """In check mode: whether `stage` would neither change nor report anything. Docker Engine is not compared."""
        if self._backend or self._to_install or checkpoint.load(self._kernel.disk) or self._plan().changes:
            return False
        from .._distro import signing_keys  # loaded with the package manager

        try:
            with signing_keys.offline():  # the inventory may have another mirror or proxy by now
                install(self._packages, self._steps["packages"], self._proxy)
        except signing_keys.DownloadNeededError:
            return False
        return not (self.changes or self.warnings)

    def apply(self) -> None:
        """Make the change and verify it, or roll it back. The change of an interrupted run is rolled back first."""
        disk = self._kernel.disk
        interrupted = checkpoint.load(disk)
        if interrupted:
            self._roll_back_interrupted_run()
        planned = self._plan()
        if not (planned.changes or self._to_install):
            self.apply_directly()
            return
        self._prepare_backend()
        self._warnings += registry_login.verify(self._changing_registries(), self._proxy, strict=True)
        step = self._rollout(planned.touched_paths)
        baseline = step.baseline(interrupted.probes if interrupted else ())

        def change() -> None:
            snapshot = checkpoint.take(self._package_manager(True), self._kernel, planned, self._to_install)
            checkpoint.save(disk, replace(snapshot, probes=[probe.name for probe in baseline.required]))
            self._mark_tools()
            install(self._packages, self._steps["packages"], self._proxy)
            self._configure(self._host)
            if self._to_install or self._kernel.disk.path(CONTAINERD.config) in planned.touched_paths:
                self._verify_runtimes()

        self._warnings += step.run(change, self._roll_back, partial(checkpoint.discard, disk), baseline)
        self._pull()

    def _roll_back_interrupted_run(self) -> None:
        try:
            self._roll_back()
        except QuorumError as error:  # applying the inventory may still repair the host
            self._warnings.append(f"The change of an interrupted run was not rolled back completely: {error}")
        step = self._rollout()
        self._warnings += step.await_recovery([probe for probe in step.probes if probe.vital])
        checkpoint.discard(self._kernel.disk)
        self._to_install = self._missing_packages()
        self._other_changes.append("roll back the change of an interrupted run")

    def _without_skipped(self) -> list[Json]:
        entries, names = self._steps["packages"]["packages"], self._packages.skipped()
        skipped = [Package(**entry) for entry in entries if entry["name"] in names and not entry["version"]]
        for package in missing(skipped, self._packages.installed(names)):
            problem = f"{package} is not installed, and no bundle that this host has received contains it"
            self._packages.warnings.append(str(QuorumError("W2461", problem, "build the bundle again")))
        return [entry for entry in entries if Package(**entry) not in skipped]

    def _missing_packages(self) -> list[str]:
        desired = [Package(**entry) for entry in self._steps["packages"]["packages"]]
        installed = self._packages.installed([package.name for package in desired])
        return [package.name for package in missing(desired, installed)]

    def _mark_tools(self) -> None:
        """Record which of these packages are about to be installed, so that a reset removes only those."""
        names = [] if self._check_mode else [name for name in _TOOLS if name in self._to_install]
        present = (
            {name for name, package in self._packages.installed(names).items() if package.unpacked} if names else ()
        )
        for name in (name for name in names if name not in present):
            files.replace(self._kernel.disk.path(TOOL_MARKER + name), f"{name}\n".encode(), lambda _new: None)

    def _changing_registries(self) -> list[Access]:
        contents = {file["path"]: file["content"] for step in self._steps["configurations"] for file in step["files"]}
        return registry_login.changing(self._registries, contents)

    def _prepare_backend(self) -> None:
        if self._backend:
            self._backend.validate(self._plan())
            self._warnings += self._backend.warnings()
            self._backend.prepare(self._host, self._check_mode)

    def _plan(self) -> HostConfig:
        planned = self._new_host_config(check_mode=True)
        self._configure(planned)
        return planned

    def _configure(self, host: HostConfig) -> None:
        for configuration in self._steps["configurations"]:
            configure(host, configuration)
        if self._backend:
            self._backend.configure(host)

    def _pull(self) -> None:
        if self._steps["images"]["images"]:
            pulled = pull_missing(self._runner, self._steps["images"], self._check_mode)
            self._other_changes += [f"pull {image}" for image in pulled]

    def _verify_runtimes(self) -> None:
        crictl, timeout = images.crictl(self._steps["images"]["cri_socket"]), self._steps["rollout"]["timeout"]
        runtime_handlers.verify(self._runner, self._kernel.disk, crictl, self._steps["runtimes"], timeout)

    def _roll_back(self) -> None:
        saved = checkpoint.load(self._kernel.disk) or checkpoint.Checkpoint()
        checkpoint.restore(self._runner, self._new_host_config(False), self._package_manager(False), saved)

    def _rollout(self, changed_paths: Sequence[str] = ()) -> rollout.Rollout:
        options = self._steps["rollout"]
        peers = {
            probes.API_SERVER: [partial(probes.api_ready, peer) for peer in options["api_server_peers"]],
            probes.HAPROXY: [partial(probes.api_ready, peer) for peer in options["load_balancer_peers"]],
        }
        host_probes = probes.of_host(self._runner, self._kernel.disk, options, changed_paths)
        return rollout.Rollout(host_probes, peers, options["timeout"])

    def _package_manager(self, check_mode: bool) -> PackageManager:
        return package_backends.of_host(self._runner, self._kernel, check_mode, self._steps["packages"]["lock_timeout"])

    def _new_host_config(self, check_mode: bool) -> HostConfig:
        # The installed containerd may reject a configuration that is meant for the version to be installed.
        validates = not (check_mode and self._to_install)
        return HostConfig(self._runner, self._kernel, check_mode, validates, haproxy.around_reload)


def converged_fingerprint(runner: Runner, kernel: KernelView) -> str:
    """The fingerprint of the stored options if the host still matches them, otherwise "". It changes nothing."""
    text = kernel.disk.read(paths.LAST_SETUP)
    validation = ArgumentSpecValidator(STEPS).validate(json.loads(text))
    if validation.error_messages:  # another version has stored them
        return ""
    setup = Setup(runner, kernel, validation.validated_parameters, {}, check_mode=True)
    return last_setup.fingerprint(text) if setup.is_converged() else ""


class RedactingModule(AnsibleModule):  # type: ignore[misc]  # Ansible ships no types
    """Redacts its syslog messages, because Ansible's own masking misses a token in a URL."""

    def log(self, msg: str, log_args: object = None) -> None:
        """Log the redacted message. Drop `log_args`, which holds the same values unredacted."""
        super().log(redact(msg))
