# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply a configuration change to a host, verify it, and roll it back if it fails.

Changes are applied one part at a time. A part is a unit of configuration, such as a static pod manifest, a kubelet
file, a ConfigMap or a group of control plane files.
"""

from __future__ import annotations

import contextlib
import http.client
import shlex
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from urllib.parse import urlsplit

from .._api import config_reload, kubelet_tls
from .._api.kubectl import Kubectl
from .._components import kubelet, manifests, static_pods
from .._components.restart import KUBELET_FIX, Restart, restart_kubelet
from .._components.verification import KUBELET_UNIT, Verifier
from .._core import paths, versions
from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import LongCommand, failure
from .._core.runner import Runner, run_checked
from .._core.waiter import wait_until
from .._encryption import secret_store
from .._etcd import data_guard
from .._kubeadm import (
    cluster_facts,
    config_facts,
    control_plane_files,
    disk_facts,
    documents,
    drift,
    kubelet_patch,
    manual_changes,
    node_name,
    pod_manifest,
)
from .._kubeadm.control_plane_files import RELOAD, RESTART, WRITE, File
from .._kubeadm.drift import Configuration
from .._kubeadm.journal import Journal
from .._pki import kubeconfigs
from . import addon_images, addon_manifests
from .file_change import FileChange
from .kube_proxy import KubeProxy

KUBEADM_SECONDS = 300
ENDPOINT_SECONDS = 60.0  # the virtual IP and its load balancers may have just started
METRICS_SECONDS = 30
ROLLBACK_FAILED = Failure(
    "E2579", "check the logs on this host (crictl ps -a, crictl logs ID, journalctl -u kubelet), and run again"
)

UPLOAD_PHASES = {
    drift.KUBEADM_MAP: ["upload-config", "kubeadm"],
    drift.KUBELET_MAP: ["upload-config", "kubelet"],
}
POD_PHASES = {
    "etcd": ["etcd", "local"],
    "kube-apiserver": ["control-plane", "apiserver"],
    "kube-controller-manager": ["control-plane", "controller-manager"],
    "kube-scheduler": ["control-plane", "scheduler"],
}
KUBELET_FILES = {
    drift.KUBELET: paths.KUBELET_CONFIG,
    drift.KUBELET_FLAGS: paths.KUBELET_FLAGS,
    "kubelet.conf": paths.KUBELET_CONF,
}
# Scratch directory for all components. It is on the same file system as the PKI, so certificates move atomically.
SCRATCH = f"{paths.KUBEADM_SCRATCH}/quorum-apiserver"
# Workers have no API server, but without an address kubeadm needs a default route, which an air-gapped host may lack.
PLACEHOLDER_API_ADDRESS = ("192.0.2.1", pod_manifest.DEFAULT_API_PORT)
GENERATED_FILE = f"{paths.KUBEADM_SCRATCH}/quorum-generated.yaml"


def with_running_etcd(desired: Configuration, manifest: str) -> Configuration:
    """Pin the tag in a member's manifest unless another is pinned. kubeadm's own tag could be a downgrade."""
    tag = pod_manifest.first_image(manifest).partition("@")[0].rpartition("/")[2].partition(":")[2]
    if not tag or drift.value_at(desired.cluster, ("etcd", "local", "imageTag")):
        return desired
    return drift.with_etcd_tag(desired, tag)


def config_text(disk: Disk, desired: Configuration, patched: bool = True) -> str:
    """The configuration file for the phases of `kubeadm init` on this host."""
    on_disk = disk_facts.read(disk)
    init = documents.node_init_configuration(on_disk.node_name, on_disk.api or PLACEHOLDER_API_ADDRESS, on_disk.runtime)
    configs = [init, *(config for config in (desired.cluster, desired.kubelet, desired.proxy) if config)]
    return documents.to_text(data_guard.with_existing_patches(disk, configs) if patched else configs)


class Host:
    """The configuration of this host."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        command: LongCommand,
        timeout: float,
        sleep: Callable[[float], None] = time.sleep,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._runner = runner
        self._disk = disk
        self._command = command
        self._timeout = timeout
        self._sleep = sleep
        self._clock = clock
        self._journal = Journal(disk)
        self._verifier = Verifier(runner, disk, timeout, sleep, clock)
        self._manifests = manifests.Manifests(disk, static_pods.Containers(runner, sleep), sleep, clock)
        self._kube_proxy = KubeProxy(Kubectl(runner), self._journal, timeout, sleep, clock)
        self._addon_images = addon_images.AddonImages(Kubectl(runner), self._journal, timeout, sleep, clock)

    def running(self) -> drift.Running:
        """The configuration that is in effect on this host."""
        return config_facts.running(Kubectl(self._runner, paths.KUBELET_CONF), self._disk)

    def unverified(self) -> list[str]:
        """The parts (static pods, kubelet files, kube-proxy) whose change was interrupted, in dependency order."""
        parts = (*POD_PHASES, RELOAD, *KUBELET_FILES, drift.PROXY_MAP, addon_images.PART)
        return [part for part in parts if part in self._journal.unverified()]

    def resume(self, part: str) -> str:
        """Keep an interrupted change if the part works, else roll it back. Return the outcome as text."""
        if part in (drift.PROXY_MAP, addon_images.PART):
            (self._kube_proxy if part == drift.PROXY_MAP else self._addon_images).roll_back()
            return "rolled back: its rollout was interrupted"
        try:
            if part == RELOAD:
                self._await_reload()
            elif self._files_of(part).is_pending:
                self._restart_pod(part)  # it may not have read the changed files yet
                self._restart_other_readers(part)
            elif part in POD_PHASES:
                self._verifier.static_pod(part)
            else:
                restart_kubelet(self._runner)  # the kubelet may not have read the changed file yet
                self._verifier.kubelet(ready=False)
        except QuorumError as error:
            self._change_of(part).roll_back(error)
            return f"rolled back: {error.problem}"
        self._commit(part)
        return "verified"

    def file_changes(self, files: Sequence[File], running: drift.Running) -> dict[str, list[File]]:
        """Group the changed files by part. Raises QuorumError if a change would make Secrets unreadable."""
        api_server = running.components.get(paths.API_SERVER, ())
        key_file = control_plane_files.files_by_flag(api_server).get(control_plane_files.ENCRYPTION_FLAG)
        for file in (file for file in files if file["path"] == key_file):
            store, kubectl = secret_store.SecretStore(self._disk, self._timeout), Kubectl(self._runner)
            secret_store.require_keys_in_use(store, kubectl, self._disk.read(file["path"]), file["content"])
        states = control_plane_files.states(self._disk, (file["path"] for file in files))
        return control_plane_files.changes(files, states, running.components)

    def describe(self, files: Sequence[File]) -> list[str]:
        return [line for file in files for line in control_plane_files.describe(self._disk, file)]

    def change(self, part: str, desired: Configuration, files: Sequence[File] = ()) -> None:
        """Change one part and wait until it works; `desired` is the configuration to store in the cluster."""
        if part == WRITE:
            for file in files:
                control_plane_files.write(self._disk, file)
            control_plane_files.record(self._disk, files)
        elif part == RELOAD:
            with self._transaction(part, "", files):
                self._await_reload()
        elif part in RESTART.values():
            name = next(name for name in RESTART if RESTART[name] == part)
            with self._transaction(name, paths.manifest(name), files):
                self._restart_pod(name)
        elif part == drift.PROXY_MAP:
            self._update_kube_proxy(desired)
        elif part == kubeconfigs.CLUSTER_INFO:
            self._update_cluster_info(desired)
        elif part in kubeconfigs.FILES:
            self._update_kubeconfig(part, desired)
        elif part in drift.CONFIG_MAP_KEYS:
            self.run_phase(UPLOAD_PHASES[part], desired, f"--kubeconfig={paths.ADMIN_CONF}")
        elif part == drift.CERTIFICATE:
            self._reissue_certificate(desired)
            pending, fix = partial(self._missing_sans, desired), "read the API server's log on this host"
            wait_until(pending, list, self._timeout, "E2572", fix, clock=self._clock, sleep=self._sleep)
        elif part == drift.KUBELET:
            patch = kubelet_patch.text(desired.kubelet_patch)
            self._update_kubelet(part, kubelet_patch.commands(self._command.config_path if patch else ""), patch)
            kubelet_patch.write(self._disk, desired.kubelet_patch)
        elif part == drift.KUBELET_FLAGS:
            # kubeadm writes this file during a join, and has no phase for it.
            node_name.pin(self._disk)
            flags = drift.flags_text(self._disk.read(paths.KUBELET_FLAGS), desired.kubelet_args)
            self._update_kubelet(part, [["cp", self._command.config_path, paths.KUBELET_FLAGS]], flags)
        else:
            self._update_static_pod(part, desired, files)

    def move_addon_images(self, stored: Configuration, desired: Configuration) -> None:
        self._addon_images.move(stored.cluster, desired.cluster)

    def record_dropped(self, stored: Configuration, desired: Configuration) -> None:
        """Once they are no longer stored, the settings that this host still runs with would count as manual changes."""
        for name in drift.COMPONENTS:
            old, new = (drift.component_settings(one.cluster, name) for one in (stored, desired))
            if dropped := [one for one in old if one not in new]:
                self._journal.record(name, [*self._journal.applied().get(name, []), *dropped])

    def edit_manifest(self, name: str, text: str, *settings: str) -> None:
        """Restart a static pod with a manifest that adds these settings. Needs neither kubeadm nor the API."""
        self._journal.record(name, [*self._journal.applied().get(name, []), *settings])
        with self._transaction(name, paths.manifest(name)):
            self._replace_manifest(name, partial(self._journal.write, paths.manifest(name), text))

    def manifest(self, name: str, desired: Configuration) -> str:
        """The static pod manifest that kubeadm would write."""
        return self._dry_run(POD_PHASES[name], f"{name}.yaml", desired)

    def kubelet_file(self, desired: Configuration) -> str:
        """The kubelet's file from a dry run of `kubeadm init`, with an empty PKI because workers have no CA key."""
        scratch = self._disk.path(SCRATCH)
        scratch_config = replace(desired, cluster={**desired.cluster, "certificatesDir": scratch}, proxy={})
        scratch_config = replace(scratch_config, kubelet=drift.node_kubelet(desired))
        # The patch on disk still has the node's previous settings.
        return self._dry_run(["kubelet-start"], "config.yaml", scratch_config, patched=False)

    def try_kubelet(self, desired: Configuration) -> None:
        """Try a kubelet configuration on this node only, before it is stored in the cluster for all nodes."""
        text = self.kubelet_file(desired)
        self._update_kubelet(drift.KUBELET, [["cp", self._command.config_path, paths.KUBELET_CONFIG]], text)
        kubelet_patch.write(self._disk, desired.kubelet_patch)

    def node_kubelet_settings(self) -> dict[str, object]:
        return kubelet_patch.read(self._disk)

    def wait_for_endpoint(self, desired: Configuration) -> None:
        """Wait until an API server of this cluster is reachable at the endpoint."""
        address = urlsplit(kubeconfigs.url(desired.cluster))
        name, port = address.hostname or "", str(address.port or pod_manifest.DEFAULT_API_PORT)

        def pending() -> list[str]:
            reason = cluster_facts.readyz(name, port, self._disk.path(paths.CA_CERTIFICATE))
            return [f"{address.netloc} does not reach an API server of this cluster: {reason}"] if reason else []

        fix = "correct the new endpoint or route it to the API servers, then run again; the old endpoint still works"
        wait_until(pending, list, min(ENDPOINT_SECONDS, self._timeout), "E2575", fix, 1.0, self._clock, self._sleep)

    def wait_for_kubelet_certificates(self) -> None:
        """Wait until the kubelets of all Ready nodes serve a certificate signed by the cluster CA."""

        def pending() -> list[str]:
            return kubelet_tls.untrusted(Kubectl(self._runner).nodes(), self._disk.path(paths.CA_CERTIFICATE))[:3]

        fix = "include these nodes in the run, and check their certificate requests: kubectl get csr"
        wait_until(pending, list, self._timeout, "E2582", fix, 2.0, self._clock, self._sleep)

    def _update_static_pod(self, name: str, desired: Configuration, files: Sequence[File]) -> None:
        """Update a static pod's manifest. Nothing is stopped before a dry run of kubeadm has succeeded."""
        # The kubelet authorizes requests through the API server, and caches the result for five minutes. So query it
        # before the change: then it still responds if the new setting stops the API server.
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            kubelet.pods(self._disk)
        if name == drift.ETCD:
            desired = with_running_etcd(desired, self._disk.read(paths.manifest(name)))
            data_guard.protect(self._disk)
            # protect() changes the kubelet's unit. Without a reload, the next run would report a pending change.
            run_checked(self._runner, ["systemctl", "daemon-reload"], "E2573", KUBELET_FIX, timeout=120)
        generated = self.manifest(name, desired)
        previous = self._disk.read(paths.manifest(name))
        if name == drift.ETCD:
            actual, new = map(data_guard.wal_directory, (previous, generated))
            manual_changes.refuse_moved_data(manual_changes.MovedData(actual, new) if actual != new else None)
        # Record the settings first, so that after an interruption they are not mistaken for a manual change.
        if pod_manifest.repository(generated) != pod_manifest.repository(previous):
            self._journal.record_repository(pod_manifest.repository(generated))
        applied, settings = self._journal.applied().get(name, []), drift.component_settings(desired.cluster, name)
        self._journal.record(name, [*applied, *settings])
        try:
            with self._transaction(name, paths.manifest(name), files):
                self._replace_manifest(name, lambda: self.run_phase(POD_PHASES[name], desired))
        except QuorumError:
            if name not in self._journal.unverified():
                self._journal.record(name, applied)
            raise
        self._journal.record(name, settings)

    @contextlib.contextmanager
    def _transaction(self, part: str, path: str, files: Sequence[File] = ()) -> Iterator[None]:
        """Back up the file at `path`, if given, and write `files`. Roll everything back if the `with` block fails."""
        self._journal.begin(part, self._disk.read(path) if path else "")
        with self._change_of(part):
            self._files_of(part).begin(files)
            yield
            self._restart_other_readers(part)
        self._commit(part)

    def _change_of(self, part: str) -> Change:
        return Change(partial(self._restore, part), ROLLBACK_FAILED)

    def _commit(self, part: str) -> None:
        self._files_of(part).commit()
        self._journal.end(part)

    def _files_of(self, part: str) -> FileChange:
        return FileChange(self._disk, f"{part}.files")

    def _restart_pod(self, name: str) -> None:
        """Restart a component with its current manifest, and wait until it is ready."""
        manifest = self._verifier.manifest(name)
        restart = Restart(self._runner, self._disk, self._timeout, self._sleep, self._clock)
        restart.stop([name])
        # The pod's status may still describe the old container.
        restart.wait([name], lambda: [] if kubelet.passes_probe(manifest, name) else [f"{name} is not ready"])

    def _restart_other_readers(self, part: str) -> None:
        """Restart the components that share a changed file with this one."""
        files = self._files_of(part).current_files() if part in RESTART else []
        components = self.running().components if files else {}
        readers = {name for file in files for name in control_plane_files.readers(file["path"], components)}
        for name in sorted(readers - {part}):
            self._restart_pod(name)

    def _await_reload(self) -> None:
        """Wait until this host's API server uses the files of the pending change."""
        settings = self.running().components[paths.API_SERVER]
        kubectl = cluster_facts.own_api_server(self._runner, self._disk, METRICS_SECONDS)
        for file in self._files_of(RELOAD).current_files():
            flag, written = control_plane_files.reload_flag(file["path"], settings), self._disk.modified(file["path"])
            config_reload.wait(kubectl, flag, file["content"], written, self._timeout, self._clock, self._sleep)

    def _replace_manifest(self, name: str, write: Callable[[], None]) -> None:
        """Write a manifest, and wait until its pod is ready."""
        self._manifests.replace(name, write)
        self._verifier.static_pod(name)

    def _restore(self, part: str) -> None:
        """Restore the previous files of a part, and wait until the component is healthy."""
        path = KUBELET_FILES.get(part) or paths.manifest(part)
        restore = partial(self._journal.restore, part, path)
        files = self._files_of(part)
        files.restore()
        try:
            if part == RELOAD:
                self._await_reload()
            elif part in KUBELET_FILES:
                restore()
                restart_kubelet(self._runner)
                self._verifier.kubelet(ready=False)
            elif self._disk.read(path) != self._journal.previous(part):
                self._replace_manifest(part, restore)
                # If the API server was down for long, pods stay NotReady until the kubelet's back-off has ended.
                kubelet.restart(self._runner)
            elif files.is_pending:
                self._restart_pod(part)
                kubelet.restart(self._runner)
            else:
                self._verifier.static_pod(part)
            self._restart_other_readers(part)
        finally:
            if part == RELOAD or self._disk.read(path) == self._journal.previous(part):
                files.discard_backup()
                self._journal.end(part)

    def _update_cluster_info(self, desired: Configuration) -> None:
        """Publish the endpoint for joining hosts. The controller manager signs the ConfigMap again for each token."""
        kubectl = Kubectl(self._runner)
        data = (kubectl.config_map(kubeconfigs.CLUSTER_INFO, "kube-public") or {}).get("data") or {}
        text = kubeconfigs.with_server(data.get("kubeconfig") or "", kubeconfigs.url(desired.cluster))
        kubectl.patch("configmap", kubeconfigs.CLUSTER_INFO, {"data": {"kubeconfig": text}}, "kube-public", "merge")

    def _update_kubeconfig(self, name: str, desired: Configuration) -> None:
        """Point a kubeconfig at the endpoint. The write is atomic, because the file may hold the only copy of a key."""
        path = kubeconfigs.FILES[name]
        text = kubeconfigs.with_server(self._disk.read(path), kubeconfigs.url(desired.cluster))
        write = [["cp", self._command.config_path, f"{path}.new"], ["mv", f"{path}.new", path]]
        if path == paths.KUBELET_CONF:
            self._update_kubelet(name, write, text)
        else:
            self._run_script(write, text)

    def _reissue_certificate(self, desired: Configuration) -> None:
        """Issue a new certificate for the API server, which reloads it without a restart.

        kubeadm keeps an existing certificate, so the new one is created in a directory that only has the CA.
        """
        scratch, pki = self._disk.path(SCRATCH), self._disk.path(paths.PKI)
        scratch_config = replace(desired, cluster={**desired.cluster, "certificatesDir": scratch})
        kubeadm = ["kubeadm", "init", "phase", "certs", "apiserver", f"--config={self._command.config_path}"]
        links = [["ln", "-s", f"{pki}/{name}", scratch] for name in ("ca.crt", "ca.key")]
        moves = [["mv", f"{scratch}/apiserver.{suffix}", pki] for suffix in ("key", "crt")]
        self._run_in_scratch([*links, kubeadm, *moves], config_text(self._disk, scratch_config))

    def _update_kubelet(self, part: str, write: Sequence[Sequence[str]], config: str = "") -> None:
        """Write a kubelet file, restart the kubelet and wait until it has renewed the node's Lease.

        One command writes and restarts, and survives if this module is killed. Otherwise the next run would find the
        new file and not know that the kubelet has not read it.
        """
        was_ready = self._verifier.node_is_ready()
        node_name.pin(self._disk)
        with self._transaction(part, KUBELET_FILES[part]):
            self._run_script([*write, ["systemctl", "restart", KUBELET_UNIT]], config)
            self._verifier.kubelet(ready=was_ready)

    def _update_kube_proxy(self, desired: Configuration) -> None:
        """Change the configuration of kube-proxy and restart its pods, node by node.

        kubeadm is only used to print the ConfigMap. Running its phase would replace the DaemonSet and start a rollout.
        """
        kubeadm = ["kubeadm", "init", "phase", "addon", "kube-proxy", f"--config={self._command.config_path}"]
        argv = ["env", f"KUBEADM_INIT_DRYRUN_DIR={self._disk.path(SCRATCH)}", *kubeadm, addon_manifests.option(desired)]
        print_manifest = f"{shlex.join(argv)} >{shlex.quote(self._disk.path(GENERATED_FILE))}"
        texts = addon_manifests.parse(self._generate([["sh", "-c", print_manifest]], desired))
        config_maps = Kubectl(self._runner).yaml_to_json(
            [text for text in texts if "\nkind: ConfigMap\n" in f"\n{text}"]
        )
        if not config_maps:
            raise QuorumError("E2571", "kubeadm printed no ConfigMap for kube-proxy", "report this as a bug")
        self._kube_proxy.change(config_maps[0]["data"])

    def _run_script(self, steps: Sequence[Sequence[str]], config: str) -> None:
        self._run(["/bin/sh", "-c", " && ".join(shlex.join(step) for step in steps)], config)

    def _run_in_scratch(self, steps: Sequence[Sequence[str]], config: str) -> None:
        """Run steps that write into SCRATCH. It is emptied first and removed afterwards, even on failure."""
        scratch = self._disk.path(SCRATCH)
        remove = ["rm", "-rf", scratch]
        prepare = [["trap", shlex.join(remove), "EXIT"], remove, ["mkdir", "-p", "-m", "700", scratch]]
        self._run_script([*prepare, *steps], config)

    def run_phase(self, phase: Sequence[str], desired: Configuration, *options: str) -> None:
        argv = ["kubeadm", "init", "phase", *phase, f"--config={self._command.config_path}", *options]
        self._run(argv, config_text(self._disk, desired))

    def _dry_run(self, phase: Sequence[str], file: str, desired: Configuration, patched: bool = True) -> str:
        """Return a file that a phase of `kubeadm init` would write. This also validates the configuration."""
        scratch = self._disk.path(SCRATCH)
        kubeadm = ["kubeadm", "init", "phase", *phase, f"--config={self._command.config_path}", "--dry-run"]
        copy = ["cp", f"{scratch}/{file}", self._disk.path(GENERATED_FILE)]
        if versions.is_before(str(desired.cluster.get("kubernetesVersion")), "1.32"):  # it adds a random subdirectory
            copy = ["sh", "-c", 'cp "$(find "$0" -name "$1")" "$2"', scratch, file, copy[-1]]
        return self._generate([["env", f"KUBEADM_INIT_DRYRUN_DIR={scratch}", *kubeadm], copy], desired, patched)

    def _generate(self, steps: Sequence[Sequence[str]], desired: Configuration, patched: bool = True) -> str:
        """Run the steps and return what they write to GENERATED_FILE."""
        try:
            self._run_in_scratch(steps, config_text(self._disk, desired, patched))
            return self._disk.read(GENERATED_FILE)
        finally:
            self._disk.remove(GENERATED_FILE)

    def _run(self, argv: list[str], config: str) -> None:
        title = "kubeadm" if argv[0] == "/bin/sh" else " ".join(argv[:5])
        outcome = self._command.run(title, argv, KUBEADM_SECONDS, config=config)
        if not outcome.ok:
            raise failure(title, outcome, self._command.log_path, "E2571")

    def _missing_sans(self, desired: Configuration) -> list[str]:
        missing = config_facts.missing_sans(disk_facts.read(self._disk).api or ("", ""), desired)
        return [f"the certificate that the API server presents lacks the SAN {name}" for name in missing]
