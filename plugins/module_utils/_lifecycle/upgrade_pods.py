# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Upgrade all static pods of a control plane node in one restart, ahead of ``kubeadm upgrade``.

kubeadm replaces one pod after the other, which restarts the API server twice and waits four times for the kubelet.
Here it renders the manifests and renews the certificates in advance. ``kubeadm upgrade`` then finds the manifests up to
date, and replaces any that differs from its own.
"""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable, Iterable, Mapping
from typing import cast

from .._api.direct import DirectKubectl
from .._api.pods import node_name
from .._api.schema import Pod
from .._components import kubelet, manifests, static_pods
from .._components.restart import KUBELET_FIX
from .._components.verification import KUBELET_UNIT, Verifier
from .._core import long_command, paths
from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import warn
from .._core.runner import Runner
from .._core.versions import is_before, parse_package
from .._core.waiter import wait_until
from .._kubeadm import config_facts, disk_facts, drift
from .._kubeadm.journal import Journal
from .reconfiguration import ROLLBACK_FAILED, config_text
from .upgrade import PHASES_SINCE, Versions, manifest_tag
from .upgrade_plan import is_older, tag

DIRECTORY = f"{paths.KUBEADM_SCRATCH}/quorum-upgrade"
NEW, PREVIOUS = f"{DIRECTORY}/new", f"{DIRECTORY}/previous"
START_ORDER = (drift.ETCD, *paths.COMPONENTS)
# The kubelet is stopped while the API server terminates, and its Lease must not expire.
MAX_GRACE_SECONDS = 15
STOP_SECONDS = 30
ROLLED_BACK = Failure(
    "E2561",
    "correct the cause (crictl ps -a, crictl logs ID), which may be a flag in the inventory, and run upgrade.yml "
    "again; a running stacked etcd stays upgraded",
)


def is_applicable(disk: Disk, versions: Versions, version: str) -> bool:
    """Whether the cluster can do without this node. Otherwise kubeadm's rollback of etcd's data is worth the wait."""
    return (
        len(versions.control_planes) >= (3 if drift.ETCD in versions.manifests else 2)
        and not is_before(version, PHASES_SINCE)
        and static_pods.api_server_grace(disk) <= MAX_GRACE_SECONDS
    )


def obstacle(old: Pod, new: Pod) -> str:
    """Why a dry run's manifest cannot be trusted to equal that of ``kubeadm upgrade``; "" if it can."""
    if old["metadata"].get("annotations") != new["metadata"].get("annotations"):
        return "its annotations would change"  # they record its address, which a flag may override
    if "runAsUser" in str(old["spec"]):
        return "it does not run as root"  # a dry run ignores the feature gate RootlessControlPlane
    return "" if all(parse_package(_image_and_command(pod)[0]) for pod in (old, new)) else "its image has no version"


def discard(disk: Disk) -> None:
    disk.clear(DIRECTORY)


class PodUpgrade:
    """The static pods of this host. Each wait takes at most `timeout` seconds."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        command: long_command.LongCommand,
        timeout: float,
        sleep: Callable[[float], None] = time.sleep,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._runner, self._disk, self._command = runner, disk, command
        self._timeout, self._sleep, self._clock = timeout, sleep, clock
        self._verifier = Verifier(runner, disk, timeout, sleep, clock)
        self._containers = static_pods.Containers(runner)

    def run(self, version: str) -> bool:
        """Restart the pods with this version, or roll back and raise QuorumError. False if it is left to kubeadm."""
        cluster = {**config_facts.stored(DirectKubectl(self._runner)).cluster, "kubernetesVersion": f"v{version}"}
        config, current = config_text(self._disk, drift.Configuration(cluster)), self._installed()
        problem = self._render(config, current)
        is_installed = self._read(NEW) == current
        if is_installed and not self._read(PREVIOUS):
            discard(self._disk)
            self._await_mirror_pods()
            return True
        if not is_installed and (problem := problem or self._prepare(config, current)):
            warn(f"The static pods are upgraded one at a time, which is slower: {problem}")
            discard(self._disk)
            return False
        with self._change():
            self._restart(NEW)  # also if an interrupted run has installed them without verifying them
            self._await_mirror_pods()
        return True

    def recover(self) -> None:
        """Verify the pods of an interrupted restart, or roll back and raise QuorumError. Needs no API server."""
        pods = self._pods(self._installed()) if self._read(PREVIOUS) else {}
        if not all(kubelet.passes_probe(pod, name) for name, pod in pods.items()):
            with self._change():
                kubelet.restart(self._runner)  # ends the back-off of a pod that crashes
                self._verifier.restarted_pods(pods, {})

    def _change(self) -> Change:
        return Change(
            self._restore, ROLLBACK_FAILED, discard=lambda: discard(self._disk), rolled_back=lambda _: ROLLED_BACK
        )

    def _render(self, config: str, current: Mapping[str, str]) -> str:
        """Let a dry run of kubeadm write the manifests to NEW. Return its error, or ""."""
        directory = self._disk.path(NEW)
        render = ["env", f"KUBEADM_INIT_DRYRUN_DIR={directory}", "kubeadm", "init", "phase"]
        phases = [["control-plane", "all"], *[["etcd", "local"]] * (drift.ETCD in current)]
        steps = [["rm", "-rf", directory], ["mkdir", "-p", "-m", "700", directory]]
        steps += [[*render, *phase, "--dry-run", f"--config={self._command.config_path}"] for phase in phases]
        outcome, texts = self._run(map(shlex.join, steps), config), self._read(NEW)
        if not outcome.ok or texts.keys() != current.keys():
            return f"kubeadm did not render them: {long_command.reason(outcome)}"
        if drift.ETCD in texts and is_older(manifest_tag(texts[drift.ETCD]), manifest_tag(current[drift.ETCD])):
            texts[drift.ETCD] = current[drift.ETCD]
        self._write(NEW, texts)  # kubeadm does not flush them to disk
        return ""

    def _prepare(self, config: str, current: Mapping[str, str]) -> str:
        """Renew the certificates and save the manifests. Return why the pods cannot restart together, or ""."""
        new = self._pods(self._read(NEW))
        for name, pod in self._pods(current).items():
            if problem := obstacle(pod, new[name]) if kubelet.passes_probe(pod, name) else "it passes no HTTP probe":
                return f"{name}: {problem}"
        kubelet.restart(self._runner)  # one that no longer starts must be noticed while the pods still run
        renewal = self._run([f"kubeadm certs renew all --config={self._command.config_path}"], config)
        self._wait(
            lambda: [f"the kubelet is not healthy: {error}"] if (error := kubelet.health_error(self._disk)) else []
        )
        if not renewal.ok:
            return f"kubeadm did not renew the certificates: {long_command.reason(renewal)}"
        self._write(PREVIOUS, current)
        return ""

    def _restart(self, directory: str) -> None:
        """Move these manifests into place, which needs no free space, and restart their pods, changed or not.

        A running kubelet would delay each new pod by 10 to 15 s. The script survives this module, and always starts it.
        """
        pods, running, started = self._pods(self._read(directory)), self._containers.running(), time.time()
        lines = [f"trap 'systemctl start {KUBELET_UNIT}' EXIT", "trap 'exit 1' TERM", f"systemctl stop {KUBELET_UNIT}"]
        for name in reversed(pods):
            grace = STOP_SECONDS if name == drift.ETCD else static_pods.api_server_grace(self._disk)
            stop = shlex.join([*self._containers.runtime.crictl, "stop", f"--timeout={grace}"])
            # The container may be gone already. One that survives fails the verification, or the kubelet stops it.
            lines += [f"{stop} {one['id']} || true" for one in static_pods.component_containers(running, name)]
        moves = ((f"{directory}/{name}.yaml", paths.manifest(name)) for name in pods)
        outcome = self._run([*lines, *(shlex.join(["mv", *map(self._disk.path, move)]) for move in moves)])
        if not outcome.ok:
            raise long_command.failure("the restart of the static pods", outcome, self._command.log_path, "E2561")
        self._verifier.restarted_pods(pods, dict.fromkeys(pods, started))
        kubelet.restart(self._runner)  # ends its back-off from the API server

    def _restore(self) -> None:
        # A running member may have migrated its data. If it is not ready, the cause can be another member.
        if self._containers.is_running(drift.ETCD):
            self._disk.remove(f"{PREVIOUS}/{drift.ETCD}.yaml")
        self._restart(PREVIOUS)

    def _await_mirror_pods(self) -> None:
        """kubeadm upgrades the add-ons if the API shows the same image for this API server as for all others."""
        kubectl, node = DirectKubectl(self._runner), disk_facts.read(self._disk).node_name
        expected = self._pods(self._installed())

        def pending() -> list[str]:
            try:
                mirrors = kubectl.pods(static_pods.NAMESPACE, "tier=control-plane")
            except QuorumError as error:
                return [error.problem]
            shown = [_image_and_command(pod) for pod in mirrors if node_name(pod) == node]
            outdated = (name for name, pod in expected.items() if _image_and_command(pod) not in shown)
            return [f"the kubelet has not replaced the mirror pod of {name}" for name in outdated]

        self._wait(pending)

    def _wait(self, pending: Callable[[], list[str]]) -> None:
        wait_until(pending, list, self._timeout, "E2561", KUBELET_FIX, 0.5, self._clock, self._sleep)

    def _installed(self) -> dict[str, str]:
        return {name: text for name in START_ORDER if (text := manifests.read(self._disk, name))}

    def _read(self, directory: str) -> dict[str, str]:
        return {name: text for name in START_ORDER if (text := self._disk.read(f"{directory}/{name}.yaml"))}

    def _write(self, directory: str, texts: Mapping[str, str]) -> None:
        for name, text in texts.items():
            Journal(self._disk).write(f"{directory}/{name}.yaml", text)

    def _pods(self, texts: Mapping[str, str]) -> dict[str, Pod]:
        return dict(zip(texts, cast("list[Pod]", DirectKubectl(self._runner).yaml_to_json(list(texts.values())))))

    def _run(self, lines: Iterable[str], config: str = "") -> long_command.Outcome:
        argv = ["/bin/sh", "-ec", "; ".join(lines)]
        return self._command.run("static pod upgrade", argv, self._timeout, config=config)


def _image_and_command(pod: Pod) -> tuple[str, list[str]]:
    """Only the image's tag counts, because admission may rewrite the registry of a mirror pod."""
    container = pod["spec"]["containers"][0]
    return tag(container["image"]), container.get("command") or []
