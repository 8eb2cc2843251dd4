# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Configures a host: kernel, files and services. Changes only what differs."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Callable

from ..core.errors import QuorumError
from ..core.module import Json
from ..core.paths import KUBELET_CONFIG
from ..core.runner import RC_NOT_FOUND, Runner, run_checked
from . import files as host_files
from . import services
from .files import SeenFile, WantedFile
from .kernel import NO_SWAP, NO_SWAP_TEXT, KernelView, same_value, swap_devices, with_swap, without_swap
from .services import SeenService, WantedService

SERVICE_TIMEOUT = 180.0
"""Seconds that a service may take to start, restart or reload."""


class HostConfig:
    """Configures one host. In check mode it only says what would change.

    The `touched_*` lists name what it has changed, or would. `validates` is false where the program that would validate
    a file is not yet the one that will read it.
    """

    def __init__(self, runner: Runner, kernel: KernelView, check_mode: bool, validates: bool = True) -> None:
        self._runner = runner
        self._validates = validates
        self._kernel = kernel
        self._check_mode = check_mode
        self.changes: list[str] = []
        self.diff: list[dict[str, str]] = []
        self.services: dict[str, list[str]] = {}
        self.touched_paths: list[str] = []
        self.touched_sysctls: list[str] = []
        self.touched_modules: list[str] = []
        self.known_services: list[WantedService] = []
        self._changed_paths: set[str] = set()

    def load_modules(self, names: list[str]) -> None:
        """Load missing kernel modules."""
        for name in names:
            if self._kernel.has_module(name):
                continue
            self.changes.append(f"load the kernel module {name}")
            self.touched_modules.append(name)
            if not self._check_mode:
                fix = f"install the package with the kernel's modules, or a kernel that has {name}"
                run_checked(self._runner, ["modprobe", name], "E2403", fix, timeout=30)

    def write_files(self, wanted: list[WantedFile]) -> None:
        """Validate all files that differ, then put them in place."""
        pairs = [(file, host_files.read(file.path)) for file in wanted]
        differing = [pair for pair in pairs if host_files.differs(*pair)]
        for file, _seen in differing:
            self._validate(file)
        for file, seen in differing:
            self._write(file, seen)

    def _write(self, file: WantedFile, seen: SeenFile) -> None:
        verb = "write" if host_files.content_differs(file, seen) else "set the owner and mode of"
        self.changes.append(f"{verb} {file.path}")
        self.diff.append(host_files.diff_of(file, seen))
        self.touched_paths.append(file.path)
        if host_files.content_differs(file, seen):
            self._changed_paths.add(file.path)
        if not self._check_mode:
            host_files.put(file, seen)

    def _validate(self, file: WantedFile) -> None:
        if not (file.validate and self._validates):
            return
        with tempfile.TemporaryDirectory() as directory:
            candidate = os.path.join(directory, os.path.basename(file.path))
            host_files.put(WantedFile(candidate, file.content, file.mode, file.owner, file.group), SeenFile(candidate))
            result = self._runner.run([word.replace("%s", candidate) for word in file.validate], timeout=60)
        if result.rc == RC_NOT_FOUND and self._check_mode:
            return
        if not result.ok:
            lines = (result.stderr or result.stdout).replace(candidate, file.path).strip().splitlines()
            reason = host_files.without_logins(" | ".join(lines[:4]) or result.reason())
            raise QuorumError("E2404", f"the new {file.path} is not valid: {reason}")

    def remove_files(self, paths: list[str]) -> None:
        """Remove files that must not exist."""
        for path in paths:
            if not os.path.lexists(path):
                continue
            self.changes.append(f"remove {path}")
            self.touched_paths.append(path)
            self._changed_paths.add(path)
            if not self._check_mode:
                os.unlink(path)

    def set_sysctls(self, wanted: dict[str, str]) -> None:
        """Set kernel values that differ."""
        for name, value in wanted.items():
            if same_value(value, self._kernel.sysctl(name)):
                continue
            self.changes.append(f"set {name} to {value}")
            self.touched_sysctls.append(name)
            if self._check_mode:
                continue
            try:
                self._kernel.set_sysctl(name, value)
            except OSError as error:
                raise QuorumError("E2405", f"the kernel refuses {name} = {value}: {error.strerror}") from error

    def turn_swap_off(self) -> None:
        """Turn swap off, now and whenever the kubelet starts."""
        disk = self._kernel.disk
        self._rewrite_fstab(without_swap)
        devices = swap_devices(disk.read("/proc/swaps"))
        # On a new node always, because swap that is off now may come back at boot. Nodes without swap stay as they are.
        if devices or not disk.filled(KUBELET_CONFIG):
            self.write_files([WantedFile(disk.path(NO_SWAP), NO_SWAP_TEXT)])
        if devices:
            self.changes.append(f"turn off swap on {', '.join(devices)}")
            if not self._check_mode:
                run_checked(self._runner, ["swapoff", "-a"], "E2406", "free memory, then run again", timeout=300)

    def let_swap_be(self) -> None:
        """Let the kubelet start without turning swap off."""
        self.remove_files([self._kernel.disk.path(NO_SWAP)])

    def give_swap_back(self) -> None:
        """Undo `turn_swap_off`, so that the host has the swap that it has after a boot."""
        before = len(self.changes)
        self._rewrite_fstab(with_swap)
        self.let_swap_be()
        if len(self.changes) > before and not self._check_mode:
            self._kernel.disk.remove_if_empty(os.path.dirname(NO_SWAP))
            # Without a check: what cannot be turned on now comes back with the next boot.
            for verb in (["daemon-reload"], ["start", "swap.target"]):
                self._runner.run(["systemctl", *verb], timeout=60)

    def _rewrite_fstab(self, change: Callable[[str], str]) -> None:
        seen = host_files.read(self._kernel.disk.path("/etc/fstab"))
        text = seen.content or ""
        if change(text) != text:
            self._write(WantedFile(seen.path, change(text), seen.mode, seen.owner, seen.group), seen)

    def settle_services(self, wanted: list[WantedService]) -> None:
        """Start, stop, restart, reload, enable and disable services where needed."""
        self.known_services += wanted
        seen = {service.name: self._show(service.name) for service in wanted}
        if any(state.needs_daemon_reload for state in seen.values()):
            self.changes.append("read the unit files again")
            if not self._check_mode:
                run_checked(self._runner, ["systemctl", "daemon-reload"], "E2407", timeout=60)
        for service in wanted:
            self._settle(service, seen[service.name])

    def _settle(self, service: WantedService, seen: SeenService) -> None:
        if not seen.exists and service.state == "stopped":
            return
        verbs = services.actions(service, seen, self._changed_paths, services.file_times(service))
        if not verbs:
            return
        self.services[service.name] = verbs
        self.changes.extend(f"{verb} {service.name}" for verb in verbs)
        if self._check_mode:
            return
        for verb in verbs:
            fix = f"look at: journalctl -u {service.name}"
            run_checked(self._runner, ["systemctl", verb, service.name], "E2407", fix, timeout=SERVICE_TIMEOUT)

    def _show(self, name: str) -> SeenService:
        fix = "systemd must run on this host"
        text = run_checked(self._runner, ["systemctl", *services.SHOW, name], "E2407", fix, timeout=30).stdout
        return services.parse_show(text, services.boot_time())


def configure(host: HostConfig, parameters: Json) -> None:
    """Do all steps in the right order: sysctls need their kernel modules, services need their files."""
    files = [_wanted_file(entry) for entry in parameters["files"]]
    services = [WantedService(**entry) for entry in parameters["services"]]
    others = [entry["path"] for entry in parameters["theirs"] if _is_theirs(entry)]
    if others and files:
        fix = "use another host for this, or move that file away if nobody needs it"
        raise QuorumError("E2420", f"{others[0]} serves others too, and would be replaced", fix)
    if others:
        return
    host.load_modules(parameters["kernel_modules"])
    host.write_files(files)
    host.remove_files([*parameters["absent"], *_left_files(files, parameters["purge"])])
    host.set_sysctls({name: str(value) for name, value in parameters["sysctls"].items()})
    if parameters["swap_off"] is not None:
        (host.turn_swap_off if parameters["swap_off"] else host.let_swap_be)()
    host.settle_services(services)


def _wanted_file(entry: Json) -> WantedFile:
    """Read one entry of `files`."""
    try:
        return WantedFile(**{**entry, "mode": int(entry["mode"], 8)})
    except ValueError as error:
        raise QuorumError("E2408", f"mode {entry['mode']!r} of {entry['path']} is not octal") from error


def _left_files(files: list[WantedFile], purge: list[dict[str, str]]) -> list[str]:
    """Leftovers: files that earlier runs wrote."""
    wanted = {file.path for file in files}
    return [path for entry in purge for path in host_files.left(entry["pattern"], entry["first_line"], wanted)]


def _is_theirs(entry: dict[str, str]) -> bool:
    """Whether the file shows that the program serves others."""
    return host_files.serves_others(host_files.read(entry["path"]).content or "", entry["pattern"])
