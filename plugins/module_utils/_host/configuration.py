# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Configures the kernel, files and services of a host, changing only what differs."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext

from .._core.errors import QuorumError
from .._core.paths import KUBELET_CONFIG
from .._core.runner import RC_NOT_FOUND, Runner, run_checked
from . import files as host_files
from . import services
from .files import CurrentFile, DesiredFile
from .kernel import NO_SWAP, NO_SWAP_TEXT, KernelView, same_value, swap_devices, with_swap, without_swap
from .options import ConfigurationOptions
from .services import DesiredService, ServiceStatus

SERVICE_TIMEOUT = 180.0
"""Seconds that a service may take to start, restart or reload."""


class HostConfig:
    """Configures one host. In check mode it only records what would change.

    The `touched_*` lists record what was changed. Pass `validates=False` to skip file validation, for example when the
    validating binary is about to be upgraded. A service is reloaded within the context `around_reload(name)`.
    """

    def __init__(
        self,
        runner: Runner,
        kernel: KernelView,
        check_mode: bool,
        validates: bool = True,
        around_reload: Callable[[str], AbstractContextManager[object]] = nullcontext,
    ) -> None:
        self._runner = runner
        self._around_reload = around_reload
        self._validates = validates
        self._kernel = kernel
        self._check_mode = check_mode
        self.changes: list[str] = []
        self.diff: list[dict[str, str]] = []
        self.services: dict[str, list[str]] = {}
        self.touched_paths: list[str] = []
        self.touched_sysctls: list[str] = []
        self.touched_modules: list[str] = []
        self.known_services: list[DesiredService] = []
        self._changed_paths: set[str] = set()

    def load_modules(self, names: list[str]) -> None:
        for name in names:
            if self._kernel.has_module(name):
                continue
            self.changes.append(f"load the kernel module {name}")
            self.touched_modules.append(name)
            if not self._check_mode:
                fix = f"install the kernel modules package, or a kernel that includes {name}"
                run_checked(self._runner, ["modprobe", name], "E2403", fix, timeout=30)

    def enable_booleans(self, names: list[str]) -> None:
        """Turn SELinux booleans on permanently. A host without SELinux has none."""
        for name in names:
            if self._kernel.disk.read(f"/sys/fs/selinux/booleans/{name}").startswith("0"):
                self.changes.append(f"turn on the SELinux boolean {name}")
                if not self._check_mode:
                    fix = "install policycoreutils, then run again"
                    run_checked(self._runner, ["setsebool", "-P", name, "on"], "E2942", fix, timeout=300)

    def write_files(self, desired: list[DesiredFile]) -> None:
        """Validate all files that differ, then write them."""
        pairs = [(file, host_files.read(file.path)) for file in desired]
        differing = [pair for pair in pairs if host_files.differs(*pair)]
        for file, _current in differing:
            self._validate(file)
        for file, current in differing:
            self._write(file, current)

    def _write(self, file: DesiredFile, current: CurrentFile) -> None:
        verb = "write" if file.content != current.content else "set the owner and mode of"
        self.changes.append(f"{verb} {file.path}")
        self.diff.append(host_files.diff_of(file, current))
        self.touched_paths.append(file.path)
        if file.content != current.content:
            self._changed_paths.add(file.path)
        if not self._check_mode:
            host_files.put(file, current)

    def _validate(self, file: DesiredFile) -> None:
        if not (file.validate and self._validates):
            return
        with tempfile.TemporaryDirectory() as directory:
            candidate = os.path.join(directory, os.path.basename(file.path))
            host_files.put(
                DesiredFile(candidate, file.content, file.mode, file.owner, file.group), CurrentFile(candidate)
            )
            result = self._runner.run([word.replace("%s", candidate) for word in file.validate], timeout=60)
        if result.rc == RC_NOT_FOUND and self._check_mode:
            return
        if not result.ok:
            lines = (result.stderr or result.stdout).replace(candidate, file.path).strip().splitlines()
            reason = host_files.redact(" | ".join(lines[:4]) or result.reason())
            raise QuorumError("E2404", f"the new {file.path} failed validation: {reason}")

    def remove_files(self, paths: list[str]) -> None:
        for path in paths:
            if not os.path.lexists(path):
                continue
            self.changes.append(f"remove {path}")
            self.touched_paths.append(path)
            self._changed_paths.add(path)
            if not self._check_mode:
                host_files.remove(path)

    def set_sysctls(self, desired: dict[str, str]) -> None:
        """Set the sysctls that differ."""
        for name, value in desired.items():
            if same_value(value, self._kernel.sysctl(name)):
                continue
            self.changes.append(f"set {name} to {value}")
            self.touched_sysctls.append(name)
            if self._check_mode:
                continue
            try:
                self._kernel.set_sysctl(name, value)
            except OSError as error:
                raise QuorumError("E2405", f"the kernel rejected {name} = {value}: {error.strerror}") from error

    def turn_swap_off(self) -> None:
        """Turn swap off, now and whenever the kubelet starts."""
        disk = self._kernel.disk
        self._rewrite_fstab(without_swap)
        devices = swap_devices(disk.read("/proc/swaps"))
        # A new node always gets the kubelet drop-in, because inactive swap may be activated at the next boot.
        # An existing node gets it only if swap is active now.
        if devices or not disk.has_content(KUBELET_CONFIG):
            self.write_files([DesiredFile(disk.path(NO_SWAP), NO_SWAP_TEXT)])
        if devices:
            self.changes.append(f"turn off swap on {', '.join(devices)}")
            if not self._check_mode:
                run_checked(self._runner, ["swapoff", "-a"], "E2406", "free up memory, then run again", timeout=300)

    def allow_swap(self) -> None:
        """Stop turning swap off when the kubelet starts."""
        self.remove_files([self._kernel.disk.path(NO_SWAP)])

    def restore_swap(self) -> None:
        """Undo `turn_swap_off`, and activate the swap that the host would have after a boot."""
        previous_count = len(self.changes)
        self._rewrite_fstab(with_swap)
        self.allow_swap()
        if len(self.changes) > previous_count and not self._check_mode:
            self._kernel.disk.remove_if_empty(os.path.dirname(NO_SWAP))
            # Failures are ignored: swap that cannot be activated now returns at the next boot.
            for verb in (["daemon-reload"], ["start", "swap.target"]):
                self._runner.run(["systemctl", *verb], timeout=60)

    def _rewrite_fstab(self, change: Callable[[str], str]) -> None:
        current = host_files.read(self._kernel.disk.path("/etc/fstab"))
        text = current.content or ""
        if change(text) != text:
            self._write(current.edited(change(text)), current)

    def apply_services(self, desired: list[DesiredService]) -> None:
        """Start, stop, restart, reload, enable and disable services where needed."""
        self.known_services += desired
        current = {service.name: self._service_status(service.name) for service in desired}
        if any(services.needs_daemon_reload(one, current[one.name], self._changed_paths) for one in desired):
            self.changes.append("reload systemd")
            if not self._check_mode:
                run_checked(self._runner, ["systemctl", "daemon-reload"], "E2407", timeout=60)
        for service in desired:
            self._apply_service(service, current[service.name])

    def _apply_service(self, service: DesiredService, current: ServiceStatus) -> None:
        if not current.exists and service.state == "stopped":
            return
        verbs = services.actions(service, current, self._changed_paths, services.file_times(service))
        if not verbs:
            return
        self.services[service.name] = verbs
        self.changes.extend(f"{verb} {service.name}" for verb in verbs)
        if self._check_mode:
            return
        for verb in verbs:
            fix = f"read its log: journalctl -u {service.name}"
            with self._around_reload(service.name) if verb == "reload" else nullcontext():
                run_checked(self._runner, ["systemctl", verb, service.name], "E2407", fix, timeout=SERVICE_TIMEOUT)

    def _service_status(self, name: str) -> ServiceStatus:
        fix = "make sure that systemd is running on this host"
        text = run_checked(self._runner, ["systemctl", *services.SHOW, name], "E2407", fix, timeout=30).stdout
        return services.parse_show(text, services.boot_time())


def configure(host: HostConfig, options: ConfigurationOptions) -> None:
    """Apply a task's options. The order matters: sysctls need their kernel modules, and services need their files."""
    files = [_desired_file(**entry) for entry in options["files"]]
    unmanaged_patterns = options["unmanaged_patterns"]
    for entry in unmanaged_patterns:
        if host_files.has_unmanaged_config(host_files.read(entry["path"]).content or "", entry["pattern"]):
            if not files:
                return
            fix = "back up and remove that file if it is unused, or use another host"
            raise QuorumError(
                "E2420", f"{entry['path']} contains unmanaged configuration that would be overwritten", fix
            )
    host.load_modules(options["kernel_modules"])
    host.enable_booleans(options["selinux_booleans"])
    host.write_files(files)
    paths = {file.path for file in files}
    stale = [
        path for rule in options["purge"] for path in host_files.leftovers(rule["pattern"], rule["first_line"], paths)
    ]
    host.remove_files([*options["absent"], *stale])
    host.set_sysctls({name: str(value) for name, value in options["sysctls"].items()})
    if options["swap_off"] is not None:
        (host.turn_swap_off if options["swap_off"] else host.allow_swap)()
    host.apply_services([DesiredService(**entry) for entry in options["services"]])


def _desired_file(path: str, content: str, mode: str, owner: str, group: str, validate: list[str]) -> DesiredFile:
    try:
        return DesiredFile(path, content, int(mode, 8), owner, group, validate)
    except ValueError as error:
        raise QuorumError(
            "E2408", f"mode {mode!r} of {path} is not octal", "use a quoted octal mode, such as '0644'"
        ) from error
