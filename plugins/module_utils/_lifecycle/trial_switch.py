# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Switch a control plane's three components into an upgrade trial, or back. The way back needs no API server."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import cast

from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._components import emulation, kubelet, manifests, static_pods
from .._components.restart import reported_as
from .._components.verification import Verifier
from .._core import paths, versions
from .._core.advice import Route, Run, SetVariable, advise
from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import warn
from .._core.runner import Runner
from .._etcd import client as etcd_client
from .._kubeadm import cluster_facts, disk_facts, pod_manifest, trial
from .._kubeadm.journal import Journal
from .._kubeadm.trial import Trial

ETCD_SECONDS = 20.0  # outlasts a leader election
REJOIN = advise(Route(Run("cluster"), when="to join this host again, after you delete any empty manifest"))
ROLLBACK_FAILED = Failure("E2579", "check the logs on this host (crictl ps -a, crictl logs ID), and run again")


def _existing_manifests(disk: Disk) -> dict[str, str]:
    return {name: text for name in paths.COMPONENTS if (text := manifests.read(disk, name)).strip()}


def _lost_manifests(texts: Mapping[str, str]) -> str:
    return "; ".join(f"{paths.manifest(name)} is missing or empty" for name in paths.COMPONENTS if name not in texts)


def desired_manifests(disk: Disk, version: str, emulated: str = "") -> dict[str, str]:
    """Each component's manifest with the image of `version`, and with the flag if `emulated` is given.

    A lost manifest stops a trial. A rollback leaves it out, so that the other components and hosts can return.
    """
    texts = _existing_manifests(disk)
    if emulated and (problem := _lost_manifests(texts)):
        raise QuorumError("E2562", problem, REJOIN)
    return {name: trial.edited_manifest(text, name, version, emulated) for name, text in texts.items()}


def images_of(texts: Mapping[str, str]) -> dict[str, str]:
    return {name: pod_manifest.images(text)[0] for name, text in texts.items()}


def find(disk: Disk, previous: str) -> Trial | None:
    """This host's trial from the version `previous`. If all its files were deleted, the manifests reveal it."""
    if recorded := trial.read(disk):
        return recorded
    minor = previous.rpartition(".")[0]
    for text in _existing_manifests(disk).values():
        version = versions.parse(pod_manifest.first_image(text).rpartition(":")[2])
        if version and version.line != minor and pod_manifest.flags(text).get(trial.FLAG) == minor:
            return Trial(str(version), minor, previous, time.time())
    return None


def require_reversible(disk: Disk, previous: str) -> None:
    """Raise QuorumError unless each component is at the version `previous`, or in an uncommitted trial from it."""
    current, minor = find(disk, previous), previous.rpartition(".")[0]
    if current and current.committed:
        fix = advise(Route(SetVariable("kube_version", current.version), Run("upgrade")))
        raise QuorumError("E2563", f"the upgrade to {current.version} has been committed", fix)
    for name, text in _existing_manifests(disk).items():
        image, emulated = pod_manifest.images(text)[0], pod_manifest.flags(text).get(trial.FLAG)
        if emulated and not current:
            raise QuorumError("E2562", f"{name} already has --{trial.FLAG}", "remove it, or upgrade without a trial")
        if emulated != minor and not image.endswith(f":v{previous}"):
            problem = f"{image} does not emulate {minor}, and may have stored data that {previous} cannot read"
            raise QuorumError("E2563", problem, "finish the upgrade to that version")


class Switch:
    """Restarts the API server, the controller manager and the scheduler of this host with other binaries."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        timeout: float,
        sleep: Callable[[float], None] = time.sleep,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._runner, self._disk, self._sleep, self._clock = runner, disk, sleep, clock
        self._verifier = Verifier(runner, disk, timeout, sleep, clock)

    def validate(self, texts: Mapping[str, str]) -> None:
        """Raise QuorumError if a binary rejects the command line in its manifest. The images must be present."""
        for pod in self._parse(texts).values():
            emulation.require_accepted(self._runner, disk_facts.runtime(self._disk), pod["spec"]["containers"][0])

    def enter(self, desired: Trial) -> None:
        """Start the trial on this host. If that fails, return to the last verified state and raise QuorumError."""
        before = trial.read(self._disk)

        def restore() -> None:
            if before and before.applied:
                self._apply(before)
            else:
                self.leave(desired.previous)

        retry = Route(Run("upgrade", {"kube_upgrade_trial": "true"}), when="once the cause is fixed")
        give_up = Route(SetVariable("kube_version", desired.previous), Run("upgrade"), when="to end the trial")
        with Change(restore, ROLLBACK_FAILED, rolled_back=lambda _cause: Failure("E2564", advise(retry, give_up))):
            self._apply(desired)

    def leave(self, previous: str) -> bool:
        """Return to the version `previous`. Return whether the components are ready, which needs etcd."""
        current = find(self._disk, previous)
        if current is None:
            return True
        texts = desired_manifests(self._disk, previous)
        if problem := _lost_manifests(texts):
            warn(f"The rollback skipped a component: {problem}. Fix: {REJOIN}.")
        has_api_server = paths.API_SERVER in texts
        pods = self._parse(texts) if has_api_server else {}
        was_ready = has_api_server and kubelet.passes_probe(pods[paths.API_SERVER], paths.API_SERVER)
        can_start = was_ready or (has_api_server and self._etcd_serves())
        trial.write_record(self._disk, replace(current, applied=False))
        trial.remove_patches(self._disk)
        written = self._write(texts)
        if can_start:
            with reported_as(ROLLBACK_FAILED):
                self._verifier.restarted_pods(pods, written)
            if not was_ready:
                kubelet.restart(self._runner)  # ends its back-off from the API server
        elif has_api_server:  # a failed etcd member must not keep the other control planes in the trial
            warn("The manifests were rolled back, but this API server has no healthy etcd member. Run check.yml.")
        trial.remove(self._disk)
        return can_start

    def _apply(self, desired: Trial) -> None:
        texts = desired_manifests(self._disk, desired.version, desired.emulated)
        pods = self._parse(texts)
        trial.write_record(self._disk, replace(desired, applied=False))
        trial.write_patches(self._disk, desired.emulated, images_of(texts))
        self._verifier.restarted_pods(
            pods,
            self._write(texts),
            lambda name: emulation.problems(self._runner, name, texts[name], desired.version, desired.emulated),
        )
        trial.write_record(self._disk, replace(desired, applied=True))

    def _parse(self, texts: Mapping[str, str]) -> dict[str, Pod]:
        parsed = Kubectl(self._runner).yaml_to_json(list(texts.values()))
        return {name: cast(Pod, pod) for name, pod in zip(texts, parsed)}

    def _write(self, texts: Mapping[str, str]) -> dict[str, float]:
        """Replace the pods. Return the modification time of each manifest that has changed."""
        journal = Journal(self._disk)
        changed = [name for name, text in texts.items() if text != self._disk.read(paths.manifest(name))]

        def write() -> None:
            for name, text in texts.items():
                journal.end(name)  # a later run must not restore a manifest of the other version
                journal.write(paths.manifest(name), text)

        containers = static_pods.Containers(self._runner, self._sleep)
        order = paths.COMPONENTS[::-1]  # the API server stops last, so that the scheduler can release its Lease
        manifests.Manifests(self._disk, containers, self._sleep, self._clock).replace_together(order, write)
        return {name: self._disk.modified(paths.manifest(name)) for name in changed}

    def _etcd_serves(self) -> bool:
        """Whether one of the etcd members that this host's API server uses is healthy."""
        manifest = self._disk.read(paths.API_SERVER_MANIFEST)
        return cluster_facts.await_api(lambda: _etcd_problem(manifest), ETCD_SECONDS, self._clock, self._sleep)


def _etcd_problem(manifest: str) -> str:
    endpoints, credentials = etcd_client.api_server_connection(manifest) or ([], etcd_client.Credentials())
    for endpoint in endpoints:
        with contextlib.suppress(QuorumError):
            if etcd_client.local_member(etcd_client.HttpGateway(credentials), endpoint).healthy:
                return ""
    return "no etcd member is healthy"
