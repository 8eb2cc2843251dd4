# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replaces an unmanaged containerd with the containerd.io package, on a drained node.

All pods are removed first, so that no shim outlives its daemon. Each intermediate release starts once, to migrate the
metadata. The old binaries are kept as files, so a rollback works even if their package is no longer available.
"""

from __future__ import annotations

import contextlib
import posixpath
from collections.abc import Mapping, Sequence
from functools import partial
from urllib.parse import urlsplit

from .._core import paths, versions
from .._core.errors import QuorumError
from .._distro import package_backends, system
from .._distro.package_manager import Package, PackageManager, conflicts, install, present
from .._etcd.membership import prepare_pod_stop
from .._host import tcp
from .._host.configuration import HostConfig, configure
from .._host.kernel import KernelView
from .._host.options import PackageOptions
from .._host.runtime import CONFLICTING_PACKAGES, CONTAINERD
from .._host_setup import checkpoint, probes, rollout, runtime_handlers
from .._host_setup.setup import Steps
from .._kubeadm import drift, pod_manifest
from .._runtime import images, pod_shutdown, sandboxes
from . import layout
from .machine import Machine
from .transaction import Transaction, write

_BINARIES = ("containerd", "containerd-shim", "containerd-shim-runc-v1", "containerd-shim-runc-v2", "ctr", "runc")
#: These would take precedence over the package's files.
_SHADOWING = (*layout.CONTAINERD_UNITS[:-1], "/usr/local/sbin/runc", *(f"/usr/local/bin/{one}" for one in _BINARIES))
_PACKAGED = (layout.CONTAINERD_UNITS[-1], "/usr/sbin/runc", *(f"/usr/bin/{one}" for one in _BINARIES))
_LIMITS = layout.drop_in_path(layout.CONTAINERD_UNIT)
_PACKAGES, _HOLDS = f"{paths.CONTAINERD_SWAP}/packages.json", f"{paths.CONTAINERD_SWAP}/holds"


def route(current: versions.Version | None, pattern: str) -> list[str]:
    """The version patterns to install one after the other. It never goes to an earlier release line."""
    matched = versions.pattern_range(pattern)
    if current is None or matched is None:
        raise QuorumError("E2970", "the installed or the desired containerd version is unknown", "run check.yml")
    if matched[1] < current:
        return [f"{current.line}.*"]
    return [*(f"{line}.*" for line in versions.containerd_route(current, matched[1])), pattern]


def uninstall(packages: PackageManager, names: Sequence[str], dry_run: bool = False) -> None:
    fix = "remove the packages that depend on them, such as docker.io, or keep this containerd"
    if problem := packages.uninstall(names, dry_run):
        raise QuorumError("E2970", f"{', '.join(names)} cannot be removed: {problem}", fix)


class Swap:
    """`steps` are options of host_setup, and `pattern` is the desired version."""

    def __init__(
        self, machine: Machine, steps: Steps, pattern: str, proxy: Mapping[str, str], check_mode: bool
    ) -> None:
        self._machine, self._runner, self._disk = machine, machine.runner, machine.disk
        self._steps, self._pattern, self._proxy = steps, pattern, proxy
        self._kernel = KernelView(self._disk.path("/"))
        self._files = Transaction(self._disk, f"{paths.CONTAINERD_SWAP}/files.json", "unmanaged-containerd")
        self.packages = package_backends.of_host(
            self._runner, self._kernel, check_mode, steps["packages"]["lock_timeout"]
        )

    def recover(self) -> bool:
        """Roll back an interrupted swap. Return whether there was one."""
        if was_interrupted := bool(self._files.step):
            self._roll_back()
            self.packages.warnings += (step := self._rollout()).await_recovery(
                [one for one in step.probes if one.vital]
            )
        self._discard()
        return was_interrupted

    def prepare(self) -> str:
        """Check that the old packages can be removed, and download the new ones. Return the route as text."""
        uninstall(self.packages, conflicts(self.packages, CONTAINERD.package), dry_run=True)
        self._require_usable_configurations()
        current = self._version()
        patterns = route(current, self._pattern)
        text = f"containerd {current} -> {CONTAINERD.package} {' -> '.join(patterns)}"
        try:
            for pattern in patterns:
                install(self.packages, self._options(pattern, only_fetch=True), self._proxy)
        except QuorumError as error:
            if error.code != "E2416":
                raise
            fix = f"{error.fix}. The repository needs every step of {text}; kube_containerd_version sets the last"
            if "2.0.*" in patterns:
                fix += ". Docker has no package of 2.0: set kube_containerd_version to 2.4.*, which does not need it"
            raise QuorumError(error.code, error.problem, fix) from error
        return text

    def _require_usable_configurations(self) -> None:
        """The drain and a rollback need the old containerd, and the new one must not need the old binaries."""
        contents = "\n".join(file["content"] for one in self._steps["configurations"] for file in one["files"])
        if removed := [path for path in _SHADOWING if f'"{path}"' in contents]:
            problem = f"the new configuration uses {removed[0]}, which the hand-over removes"
            raise QuorumError("E2970", problem, "remove it from kube_containerd_config or kube_runtimes")
        if self._files.step:  # check mode has not rolled back an interrupted swap
            return
        dump = self._runner.run([CONTAINERD.name, "config", "dump"], timeout=60)
        if not dump.ok and self._disk.exists(CONTAINERD.config):  # containerd 1.7 also fails without the file
            problem = f"a rollback would fail, because containerd rejects its configuration: {dump.reason()}"
            raise QuorumError("E2970", problem, f"correct {CONTAINERD.config}")
        if images.present(self._runner, CONTAINERD.cri_socket) is None:
            images.require_crictl(self._runner, "E2970")
            problem = "containerd does not respond, so the node cannot be drained"
            raise QuorumError("E2970", problem, f"start it, or read its log: {CONTAINERD.log_command}")

    def apply(self) -> None:
        """Swap, and verify that every probe that passed before passes again. Otherwise roll back."""
        step, patterns = self._rollout(), route(self._version(), self._pattern)
        # This also waits for other package operations.
        uninstall(self.packages, conflicts(self.packages, CONTAINERD.package), dry_run=True)
        baseline = step.baseline()
        self._protect_quorum()
        self.packages.warnings += step.run(partial(self._replace, patterns), self._roll_back, self._discard, baseline)

    def _replace(self, patterns: Sequence[str]) -> None:
        stored = set(images.present(self._runner, CONTAINERD.cri_socket) or ())
        limits = layout.drop_in(next(filter(None, map(self._disk.read, layout.CONTAINERD_UNITS)), ""))
        self._save()
        self._stop()
        uninstall(self.packages, conflicts(self.packages, CONTAINERD.package))
        for path in _SHADOWING:
            self._disk.remove(path)
        if limits:
            write(self._disk, _LIMITS, limits)
        for pattern in patterns:
            if not pattern.startswith("1."):  # containerd 1 cannot read the new file, and a package starts its service
                self._write_files(check_mode=False)
            install(self.packages, self._options(pattern), self._proxy)
            self._start_containerd()
        if stored and stored.isdisjoint(images.present(self._runner, CONTAINERD.cri_socket) or ()):
            fix = "set its root and snapshotter in kube_containerd_config, then run again"
            raise QuorumError("E2970", "the new containerd has none of the node's images", fix)
        self._machine.run("systemctl", "start", "kubelet")
        timeout = self._steps["rollout"]["timeout"]
        runtime_handlers.verify(self._runner, self._disk, CONTAINERD.crictl, self._steps["runtimes"], timeout)

    def _save(self) -> None:
        installed = self.packages.installed([*CONFLICTING_PACKAGES, CONTAINERD.package])
        packages = {name: package.version for name, package in installed.items() if package.complete}
        checkpoint.save(self._disk, checkpoint.Checkpoint(packages=packages), _PACKAGES)
        write(self._disk, _HOLDS, " ".join(name for name in packages if installed[name].held))
        changing = [*self._write_files(check_mode=True), _LIMITS, *filter(self._disk.exists, (*_SHADOWING, *_PACKAGED))]
        self._files.begin("swap", list(dict.fromkeys(changing)))

    def _roll_back(self) -> None:
        if not self._files.step:
            return
        saved = (checkpoint.load(self._disk, _PACKAGES) or checkpoint.Checkpoint()).packages
        self._protect_quorum()
        self._stop()
        try:
            uninstall(
                self.packages, [] if CONTAINERD.package in saved else present(self.packages, [CONTAINERD.package])
            )
            self._files.restore()  # the old package starts its service
            packages = [Package(name, version, allow_downgrade=True) for name, version in saved.items()]
            self.packages.reconcile([], packages, self._disk.read(_HOLDS).split())
        except QuorumError as error:
            self.packages.warnings.append(f"The old containerd's files are back, but not its package: {error.problem}")
        self._files.restore()
        self._start_containerd()
        self._machine.run("systemctl", "start", "kubelet")

    def _discard(self) -> None:
        self._files.end()
        self._disk.clear(paths.CONTAINERD_SWAP)
        self._disk.remove_if_empty(posixpath.dirname(paths.CONTAINERD_SWAP))

    def _protect_quorum(self) -> None:
        """A member that is down already can be stopped at any time."""
        flags = pod_manifest.flags(self._disk.read(paths.manifest(drift.ETCD)))
        urls = flags.get("advertise-client-urls")
        if urls and not tcp.connect((url := urlsplit(urls.split(",")[0])).hostname or "", url.port or 0, 5):
            prepare_pod_stop(flags, self._machine.timeout)

    def _stop(self) -> None:
        """The API server outlasts the other pods, and etcd the API server. containerd may be down already."""
        containers = self._machine.containers
        self._machine.run("systemctl", "stop", "kubelet")
        pod_shutdown.PodShutdown(self._runner, self._disk, CONTAINERD.crictl).stop_all_but_control_plane()
        with contextlib.suppress(QuorumError):
            containers.stop([name for name in paths.COMPONENTS if name != paths.API_SERVER], 30)
        containers.drain_api_server()
        with contextlib.suppress(QuorumError):
            containers.stop([drift.ETCD], 30)
        if pods := self._runner.run([*CONTAINERD.crictl, "pods", "--quiet"], timeout=60).stdout.split():
            sandboxes.remove(self._runner, self._disk, CONTAINERD.crictl, pods)
        self._runner.run(["systemctl", "stop", CONTAINERD.service], timeout=120)  # its unit may be gone

    def _start_containerd(self) -> None:
        self._machine.run("systemctl", "unmask", CONTAINERD.service)  # the removal of a package may mask it
        self._machine.restart(CONTAINERD.service)
        self._machine.wait(lambda: list(filter(None, [probes.runtime(self._runner, CONTAINERD.crictl)])))

    def _write_files(self, check_mode: bool) -> list[str]:
        host = HostConfig(self._runner, self._kernel, check_mode, validates=False)
        for configuration in self._steps["configurations"]:
            configure(host, {**configuration, "services": []})
        return host.touched_paths

    def _options(self, pattern: str, only_fetch: bool = False) -> PackageOptions:
        base, package = self._steps["packages"], Package(CONTAINERD.package, pattern)._asdict()
        return (
            {**base, "fetch": [package]}
            if only_fetch
            else {**base, "packages": [package], "hold": [CONTAINERD.package]}
        )

    def _rollout(self) -> rollout.Rollout:
        options = self._steps["rollout"]
        found = probes.of_host(self._runner, self._disk, options, [CONTAINERD.config])
        peers = {probes.API_SERVER: [partial(probes.api_ready, peer) for peer in options["api_server_peers"]]}
        return rollout.Rollout([one for one in found if one.name != probes.PODS], peers, options["timeout"])

    def _version(self) -> versions.Version | None:
        return versions.parse_package(system.version(self._runner, CONTAINERD.name))
