#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_config."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_config
short_description: Change the configuration of a running cluster, one host at a time
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Changes arguments and mounts of static pods, SANs of the API server's certificate, and the kubelet's configuration
    and flags, with kubeadm's phases where they exist. Correct settings are left alone, so an interrupted run can
    be repeated.
  - Waits until each changed component is healthy; the kubelet must renew the node's Lease. If a component crashes or
    does not start, its previous file is restored and verified, and the module fails with the component's reason.
  - The previous file is saved in C(/etc/kubernetes/tmp/quorum-previous) until the change is verified. After an
    interruption, the next run verifies the change or rolls it back.
  - Refuses to drop flags and mounts that were added to a manifest manually (see O(overwrite)), and to start etcd on
    another data directory.
  - Before a kubeconfig is pointed at a new endpoint, an API server of this cluster must be reachable there.
  - Removes arguments, mounts and SANs that were set earlier and are no longer in O(documents). Other settings of the
    kubelet and kube-proxy, and other flags in C(kubeadm-flags.env), are reset to their defaults, even if set manually.
    The file C(/etc/default/kubelet) is left alone.
options:
  documents:
    description: >-
      kubeadm's configuration for C(init), from P(quorum.kubernetes.kubeadm_documents#filter). The module reads
      ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration.
    type: list
    elements: dict
    required: true
  kubelet_extra_args:
    description: Extra flags of this host's kubelet, each with C(name) and C(value).
    type: list
    elements: dict
    default: []
  part:
    description:
      - V(host) changes this host. A control plane first stores the kubelet's configuration in the cluster, where all
        nodes read it.
      - V(cluster) stores kubeadm's configuration in the cluster, for joins and upgrades, and changes kube-proxy. Use it
        on a control plane after all control planes were changed.
      - V(kubeconfigs) points the kubeconfigs of a control plane at the endpoint. Use it after V(cluster). On workers,
        V(host) includes this step.
      - V(kubelet) changes only this host's kubelet, and does not read or store anything in the cluster. Use it to try a
        setting on a worker before V(host) on the control planes.
      - V(unverified) only verifies or rolls back an interrupted change. All other values do that first.
    type: str
    choices: [host, cluster, kubeconfigs, kubelet, unverified]
    default: host
  overwrite:
    description: Whether to discard manual changes to static pod manifests. A moved etcd data directory is never reset.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for each part.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would be changed.
  diff_mode:
    support: full
    description: Shows the settings that are added and removed, for each part.
"""

EXAMPLES = r"""
- name: Change this host
  quorum.kubernetes.kubeadm_config:
    documents: "{{ settings | quorum.kubernetes.kubeadm_documents(kind='init') }}"
"""

RETURN = r"""
changes:
  description: For each changed part, the settings that were added (C(+)) and removed (C(-)), or would be.
  returned: success
  type: dict
  sample: {"kube-apiserver": ["+ --profiling=false"]}
unverified:
  description: For each interrupted change, V(verified) or why it was rolled back. V(pending) in check mode.
  returned: success
  type: dict
  sample: {"kube-apiserver": "verified"}
"""

import contextlib
import http.client
import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api.kubectl import Kubectl
from ..module_utils.core import paths
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand, failure
from ..module_utils.core.module import Json, Result, finish
from ..module_utils.core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils.core.waiter import wait_until
from ..module_utils.etcd import data_guard
from ..module_utils.kubeadm import (
    cluster_facts,
    config_facts,
    disk_facts,
    documents,
    drift,
    kubeconfigs,
    kubelet,
    manifests,
    manual_changes,
    pod_manifest,
    static_pods,
)
from ..module_utils.kubeadm.drift import Configuration
from ..module_utils.kubeadm.journal import Journal
from ..module_utils.kubeadm.kube_proxy import KubeProxy
from ..module_utils.kubeadm.verification import KUBELET_UNIT, Verifier

KUBEADM_SECONDS = 300
PREVIOUS_RUN_TIMEOUT = 900  # seconds to wait for commands that an interrupted run has left running
ENDPOINT_SECONDS = 60.0  # the virtual IP and its load balancers may have just started
HOST = "host"
CLUSTER = "cluster"
KUBECONFIGS = "kubeconfigs"
KUBELET = "kubelet"
UNVERIFIED = "unverified"
KUBELET_FIX = "check the kubelet's log: journalctl -u kubelet"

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
# It keeps the name from an earlier release, so that leftovers of that release are removed too.
SCRATCH = f"{paths.KUBEADM_SCRATCH}/quorum-apiserver"
# Workers have no API server, but without an address kubeadm needs a default route, which an air-gapped host may lack.
PLACEHOLDER_API_ADDRESS = ("192.0.2.1", pod_manifest.DEFAULT_API_PORT)
GENERATED_FILE = f"{paths.KUBEADM_SCRATCH}/quorum-generated.yaml"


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

    def running(self) -> drift.Running:
        """The configuration that is in effect on this host."""
        return config_facts.running(Kubectl(self._runner, paths.KUBELET_CONF), self._disk)

    def unverified(self) -> list[str]:
        """The parts (static pods, kubelet files, kube-proxy) whose change was interrupted, in dependency order."""
        return [part for part in (*POD_PHASES, *KUBELET_FILES, drift.PROXY_MAP) if part in self._journal.unverified()]

    def resume(self, part: str) -> str:
        """Keep an interrupted change if the part works, else roll it back. Return the outcome as text."""
        if part == drift.PROXY_MAP:
            self._kube_proxy.roll_back()
            return "rolled back: its rollout was interrupted"
        try:
            if part in POD_PHASES:
                self._verifier.static_pod(part)
            else:
                self._restart_kubelet()  # the kubelet may not have read the changed file yet
                self._verifier.kubelet(ready=False)
        except QuorumError as error:
            self._roll_back(part, error)
            return f"rolled back: {error.problem}"
        self._journal.end(part)
        return "verified"

    def change(self, part: str, desired: Configuration) -> None:
        """Change one part and wait until it works; `desired` is the configuration to store in the cluster."""
        if part == drift.PROXY_MAP:
            self._update_kube_proxy(desired)
        elif part == kubeconfigs.CLUSTER_INFO:
            self._update_cluster_info(desired)
        elif part in kubeconfigs.FILES:
            self._update_kubeconfig(part, desired)
        elif part in drift.CONFIG_MAP_KEYS:
            self._run_phase(UPLOAD_PHASES[part], desired, f"--kubeconfig={paths.ADMIN_CONF}")
        elif part == drift.CERTIFICATE:
            self._reissue_certificate(desired)
            pending, fix = partial(self._missing_sans, desired), "read the API server's log on this host"
            wait_until(pending, list, self._timeout, "E2572", fix, clock=self._clock, sleep=self._sleep)
        elif part == drift.KUBELET:
            self._update_kubelet(part, [["kubeadm", "upgrade", "node", "phase", "kubelet-config"]])
        elif part == drift.KUBELET_FLAGS:
            # kubeadm writes this file during a join, and has no phase for it.
            flags = drift.flags_text(self._disk.read(paths.KUBELET_FLAGS), desired.kubelet_args)
            self._update_kubelet(part, [["cp", self._command.config_path, paths.KUBELET_FLAGS]], flags)
        else:
            self._update_static_pod(part, desired)

    def try_kubelet(self, desired: Configuration) -> None:
        """Try a kubelet configuration on this node only, before it is stored in the cluster for all nodes.

        A dry run of `kubeadm init` generates the file. It uses an empty PKI directory, because workers have no CA key.
        """
        scratch = self._disk.path(SCRATCH)
        scratch_config = replace(desired, cluster={**desired.cluster, "certificatesDir": scratch}, proxy={})
        text = self._dry_run(["kubelet-start"], "config.yaml", scratch_config)
        self._update_kubelet(drift.KUBELET, [["cp", self._command.config_path, paths.KUBELET_CONFIG]], text)

    def wait_for_endpoint(self, desired: Configuration) -> None:
        """Wait until an API server of this cluster is reachable at the endpoint."""
        address = urlsplit(kubeconfigs.url(desired.cluster))
        name, port = address.hostname or "", str(address.port or pod_manifest.DEFAULT_API_PORT)

        def pending() -> list[str]:
            reason = cluster_facts.readyz(name, port, self._disk.path(paths.CA_CERTIFICATE))
            return [f"{address.netloc} does not reach an API server of this cluster: {reason}"] if reason else []

        fix = "correct the new endpoint or route it to the API servers, then run again; the old endpoint still works"
        wait_until(pending, list, min(ENDPOINT_SECONDS, self._timeout), "E2575", fix, 1.0, self._clock, self._sleep)

    def _update_static_pod(self, name: str, desired: Configuration) -> None:
        """Update a static pod's manifest. Nothing is stopped before a dry run of kubeadm has succeeded."""
        # The kubelet authorizes requests through the API server, and caches the result for five minutes. So query it
        # before the change: then it still responds if the new setting stops the API server.
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            kubelet.pods(self._disk)
        if name == drift.ETCD:
            data_guard.protect(self._disk)
            # protect() changes the kubelet's unit. Without a reload, the next run would report a pending change.
            run_checked(self._runner, ["systemctl", "daemon-reload"], "E2573", KUBELET_FIX, timeout=120)
        generated = self._dry_run(POD_PHASES[name], f"{name}.yaml", desired)
        previous = self._disk.read(paths.manifest(name))
        if name == drift.ETCD:
            actual, new = map(data_guard.wal_directory, (previous, generated))
            manual_changes.refuse_moved_data(manual_changes.MovedData(actual, new) if actual != new else None)
        # Record the settings first, so that after an interruption they are not mistaken for a manual change.
        applied, settings = self._journal.applied().get(name, []), drift.component_settings(desired.cluster, name)
        self._journal.record(name, [*applied, *settings])
        self._journal.begin(name, previous)
        try:
            self._replace_manifest(name, lambda: self._run_phase(POD_PHASES[name], desired))
        except QuorumError as error:
            self._roll_back(name, error)
            self._journal.record(name, applied)
            raise with_rollback_note(error) from error
        self._journal.end(name)
        self._journal.record(name, settings)

    def _replace_manifest(self, name: str, write: Callable[[], None]) -> None:
        """Write a manifest, and wait until its pod is ready."""
        self._manifests.replace(name, write)
        self._verifier.static_pod(name)

    def _roll_back(self, part: str, cause: QuorumError) -> None:
        """Restore the previous manifest or kubelet file, and wait until the component is healthy."""
        path = KUBELET_FILES.get(part) or paths.manifest(part)
        restore = partial(self._journal.restore, part, path)
        try:
            if part in KUBELET_FILES:
                restore()
                self._restart_kubelet()
                self._verifier.kubelet(ready=False)
            elif self._disk.read(path) == self._journal.previous(part):
                self._verifier.static_pod(part)
            else:
                self._replace_manifest(part, restore)
                # If the API server was down for long, pods stay NotReady until the kubelet's back-off has ended.
                kubelet.restart(self._runner)
        except QuorumError as error:
            message = f"{cause.problem}; the rollback failed too: {error.problem}"
            fix = "check the logs on this host (crictl ps -a, crictl logs ID, journalctl -u kubelet), and run again"
            raise QuorumError("E2579", message, fix) from error
        finally:
            if self._disk.read(path) == self._journal.previous(part):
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
        self._run_in_scratch([*links, kubeadm, *moves], self._config_text(scratch_config))

    def _update_kubelet(self, part: str, write: Sequence[Sequence[str]], config: str = "") -> None:
        """Write a kubelet file, restart the kubelet and wait until it has renewed the node's Lease.

        One command writes and restarts, and survives if this module is killed. Otherwise the next run would find the
        new file and not know that the kubelet has not read it.
        """
        was_ready = self._verifier.node_is_ready()
        self._journal.begin(part, self._disk.read(KUBELET_FILES[part]))
        try:
            self._run_script([*write, ["systemctl", "restart", KUBELET_UNIT]], config)
            self._verifier.kubelet(ready=was_ready)
        except QuorumError as error:
            self._roll_back(part, error)
            raise with_rollback_note(error) from error
        self._journal.end(part)

    def _update_kube_proxy(self, desired: Configuration) -> None:
        """Change the configuration of kube-proxy and restart its pods, node by node.

        kubeadm is only used to print the ConfigMap. Running its phase would replace the DaemonSet and start a rollout.
        """
        kubeadm = ["kubeadm", "init", "phase", "addon", "kube-proxy", f"--config={self._command.config_path}"]
        print_manifest = f"{shlex.join(kubeadm)} --print-manifest >{shlex.quote(self._disk.path(GENERATED_FILE))}"
        texts = self._generate([["sh", "-c", print_manifest]], desired).split("\n---")  # no newline after the last ---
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

    def _run_phase(self, phase: Sequence[str], desired: Configuration, *options: str) -> None:
        argv = ["kubeadm", "init", "phase", *phase, f"--config={self._command.config_path}", *options]
        self._run(argv, self._config_text(desired))

    def _dry_run(self, phase: Sequence[str], file: str, desired: Configuration) -> str:
        """Return a file that a phase of `kubeadm init` would write. This also validates the configuration."""
        scratch = self._disk.path(SCRATCH)
        kubeadm = ["kubeadm", "init", "phase", *phase, f"--config={self._command.config_path}", "--dry-run"]
        copy = ["cp", f"{scratch}/{file}", self._disk.path(GENERATED_FILE)]
        return self._generate([["env", f"KUBEADM_INIT_DRYRUN_DIR={scratch}", *kubeadm], copy], desired)

    def _generate(self, steps: Sequence[Sequence[str]], desired: Configuration) -> str:
        """Run the steps and return what they write to GENERATED_FILE."""
        try:
            self._run_in_scratch(steps, self._config_text(desired))
            return self._disk.read(GENERATED_FILE)
        finally:
            self._disk.remove(GENERATED_FILE)

    def _config_text(self, desired: Configuration) -> str:
        on_disk = disk_facts.read(self._disk)
        init = documents.node_init_configuration(on_disk.node_name, on_disk.api or PLACEHOLDER_API_ADDRESS)
        configs = [init, *(config for config in (desired.cluster, desired.kubelet, desired.proxy) if config)]
        return documents.to_text(data_guard.with_existing_patches(self._disk, configs))

    def _run(self, argv: list[str], config: str) -> None:
        title = "kubeadm" if argv[0] == "/bin/sh" else " ".join(argv[:5])
        outcome = self._command.run(title, argv, KUBEADM_SECONDS, config=config)
        if not outcome.ok:
            raise failure(title, outcome, self._command.log_path, "E2571")

    def _missing_sans(self, desired: Configuration) -> list[str]:
        missing = config_facts.missing_sans(disk_facts.read(self._disk).api or ("", ""), desired)
        return [f"the certificate that the API server presents lacks the SAN {name}" for name in missing]

    def _restart_kubelet(self) -> None:
        run_checked(self._runner, ["systemctl", "restart", KUBELET_UNIT], "E2573", KUBELET_FIX, timeout=120)


def with_rollback_note(error: QuorumError) -> QuorumError:
    """Add to an error that the change was rolled back."""
    return QuorumError(error.code, f"{error.problem}; the previous file was restored and verified", error.fix)


def run(params: Json, check_mode: bool, kubectl: Kubectl | None, host: Host) -> Result:
    """Apply the configuration and return the module's result. `kubectl` is None on workers."""
    # Resolve an interrupted change first, because it may have stopped the only API server.
    unverified = {part: "pending" if check_mode else host.resume(part) for part in host.unverified()}
    changes = {} if params["part"] == UNVERIFIED else converge(params, check_mode, kubectl, host)
    lines = [f"{part}: interrupted change: {outcome}\n" for part, outcome in unverified.items()]
    lines += [f"{part}: {line}\n" for part, diff in changes.items() for line in diff]
    return {"changed": bool(lines), "changes": changes, "unverified": unverified, "diff": {"prepared": "".join(lines)}}


def converge(params: Json, check_mode: bool, kubectl: Kubectl | None, host: Host) -> dict[str, list[str]]:
    """Apply the settings that differ from the desired configuration, and return the changes by part."""
    desired = drift.desired_configuration(params["documents"])
    desired = replace(desired, kubelet_args=params["kubelet_extra_args"])
    if params["part"] == KUBELET:
        return try_kubelet(desired, check_mode, host)
    stored = config_facts.stored(kubectl) if kubectl else Configuration()
    config_maps = drift.stored_changes(stored, desired)
    if params["part"] == CLUSTER:
        changes = config_maps
    elif params["part"] == KUBECONFIGS:
        changes = kubeconfigs.differences(host.running().servers, desired.cluster)
    else:
        running = host.running()
        # Kubelets read their configuration from the cluster. The rest is stored after all control planes were changed.
        changes = {name: lines for name, lines in config_maps.items() if name == drift.KUBELET_MAP}
        changes.update(manual_changes.host_changes(running, stored, desired, params["overwrite"]))
        if drift.ETCD in changes:
            manual_changes.refuse_moved_data(manual_changes.moved_data(running, stored))
        lost = {name: edits for name, edits in manual_changes.find(running, stored, desired).items() if name in changes}
        if lost and not params["overwrite"]:
            message = f"manual changes to static pod manifests would be lost: {manual_changes.describe(lost)}"
            raise QuorumError(
                "E2577",
                message,
                f"add these settings to the inventory, or discard them with -e {manual_changes.OVERWRITE}=true",
            )
    if not check_mode:
        apply_changes(changes, stored, drift.to_store(stored, desired), host)
    return changes


def try_kubelet(desired: Configuration, check_mode: bool, host: Host) -> dict[str, list[str]]:
    """Change only the kubelet's configuration and flags, and return the changes by part."""
    differences = drift.host_changes(host.running(), Configuration(), desired)
    changes = {part: differences[part] for part in (drift.KUBELET, drift.KUBELET_FLAGS) if part in differences}
    for part in () if check_mode else changes:
        if part == drift.KUBELET:
            host.try_kubelet(desired)
        else:
            host.change(part, desired)
    return changes


def apply_changes(
    changes: Mapping[str, Sequence[str]], stored: Configuration, desired: Configuration, host: Host
) -> None:
    """Change these parts, one after another."""
    if any(kubeconfigs.changes_server(lines) for lines in changes.values()):
        host.wait_for_endpoint(desired)
    for part in changes:
        try:
            host.change(part, desired)
        except QuorumError:
            # Roll the ConfigMap back, so that new nodes do not get a setting that broke this kubelet.
            if part == drift.KUBELET and drift.KUBELET_MAP in changes:
                host.change(drift.KUBELET_MAP, stored)
            raise


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "documents": {"type": "list", "elements": "dict", "required": True},
            "kubelet_extra_args": {"type": "list", "elements": "dict", "default": []},
            "part": {"type": "str", "choices": [HOST, CLUSTER, KUBECONFIGS, KUBELET, UNVERIFIED], "default": HOST},
            "overwrite": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner, disk = SubprocessRunner(), Disk()
    command = LongCommand(runner)
    is_control_plane = disk.exists(paths.API_SERVER_MANIFEST)

    def run_exclusively() -> Result:
        host = Host(runner, disk, command, module.params["timeout"])
        with command.sequence(PREVIOUS_RUN_TIMEOUT):
            return run(module.params, module.check_mode, Kubectl(runner) if is_control_plane else None, host)

    finish(module, run_exclusively)


if __name__ == "__main__":
    main()
