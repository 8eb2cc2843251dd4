# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Upgrade all static pods of a control plane node in one restart, ahead of ``kubeadm upgrade``.

kubeadm replaces one pod after the other, which restarts the API server twice and waits four times for the kubelet.
Here it renders the manifests and renews the certificates in advance. ``kubeadm upgrade`` then finds the manifests up to
date, and replaces any that differs from its own.
"""

from __future__ import annotations

import shlex
import shutil
import time
from collections.abc import Callable, Mapping, Sequence
from typing import cast

from .._api.direct import DirectKubectl
from .._api.pods import node_name
from .._api.schema import Pod
from .._components import kubelet, manifests, static_pods
from .._components.verification import KUBELET_UNIT, Verifier
from .._core import long_command, paths
from .._core.change import Change, Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.versions import is_before
from .._core.waiter import wait_until
from .._kubeadm import config_facts, disk_facts, drift
from .._kubeadm.journal import Journal
from .reconfiguration import ROLLBACK_FAILED, config_text
from .upgrade import PHASES_SINCE, Versions, manifest_tag
from .upgrade_plan import is_older, tag

STAGED = f"{paths.KUBEADM_SCRATCH}/quorum-upgrade"
START_ORDER = (drift.ETCD, *paths.COMPONENTS)
# The kubelet is stopped while the API server terminates, and its Lease must not expire.
MAX_GRACE_SECONDS = 15
STOP_SECONDS = 30
ROLLED_BACK = Failure("E2561", "correct the cause (crictl ps -a, crictl logs ID), and run again")


def is_applicable(disk: Disk, versions: Versions, version: str) -> bool:
    """Whether to use this. On the only control plane node, kubeadm's rollback of etcd's data is worth the wait."""
    return (
        len(versions.control_planes) > 1
        and not is_before(version, PHASES_SINCE)
        and static_pods.api_server_grace(disk) <= MAX_GRACE_SECONDS
    )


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
        self._journal = Journal(disk)
        self._verifier = Verifier(runner, disk, timeout, sleep, clock)
        self._previous = {name: text for name in START_ORDER if (text := manifests.read(disk, name))}

    def run(self, version: str) -> bool:
        """Restart the pods with this version, or roll back and raise QuorumError. False if it is left to kubeadm."""
        cluster = {**config_facts.stored(DirectKubectl(self._runner)).cluster, "kubernetesVersion": f"v{version}"}
        config = config_text(self._disk, drift.Configuration(cluster))
        texts = self._render(config)
        if texts == self._previous:  # an interrupted run has replaced them
            self._await_mirror_pods()
            return True
        renew = ["kubeadm", "certs", "renew", "all", f"--config={self._command.config_path}"]
        if not (texts and self._run([renew], config).ok):
            return False
        for name, text in self._previous.items():
            self._journal.begin(name, text)
        with Change(self._restore, ROLLBACK_FAILED, discard=self._commit, rolled_back=lambda _cause: ROLLED_BACK):
            self._replace(texts)
            self._await_mirror_pods()
        return True

    def _render(self, config: str) -> dict[str, str]:
        """The manifests from a dry run of kubeadm. Empty if it fails."""
        staged, option = self._disk.path(STAGED), f"--config={self._command.config_path}"
        render = ["env", f"KUBEADM_INIT_DRYRUN_DIR={staged}", "kubeadm", "init", "phase"]
        steps = [
            ["rm", "-rf", staged],
            ["mkdir", "-p", "-m", "700", staged],
            [*render, "control-plane", "all", "--dry-run", option],
            [*render, "etcd", "local", "--dry-run", option],
        ]
        outcome = self._run(steps, config)
        texts = {name: self._disk.read(_staged(name)) for name in self._previous}
        shutil.rmtree(self._disk.path(STAGED), ignore_errors=True)
        if not (outcome.ok and all(texts.values())):
            return {}
        if drift.ETCD in texts and is_older(manifest_tag(texts[drift.ETCD]), manifest_tag(self._previous[drift.ETCD])):
            texts[drift.ETCD] = self._previous[drift.ETCD]
        return texts

    def _replace(self, texts: Mapping[str, str]) -> None:
        """Restart these pods, also those whose manifest is unchanged, which have new certificates.

        A running kubelet would delay each new pod by 10 to 15 s. The script survives this module, and always starts it.
        """
        containers = static_pods.Containers(self._runner)
        running, started = containers.running(), time.time()
        steps = [["trap", f"systemctl start {KUBELET_UNIT}", "EXIT"], ["trap", "exit 1", "TERM"]]
        steps.append(["systemctl", "stop", KUBELET_UNIT])
        for name in reversed(list(texts)):
            self._journal.write(_staged(name), texts[name])
            grace = STOP_SECONDS if name == drift.ETCD else static_pods.api_server_grace(self._disk)
            stop = [*containers.runtime.crictl, "stop", f"--timeout={grace}"]
            steps += [[*stop, one["id"]] for one in static_pods.component_containers(running, name)]
        steps += [["mv", self._disk.path(_staged(name)), self._disk.path(paths.manifest(name))] for name in texts]
        outcome = self._run(steps)
        shutil.rmtree(self._disk.path(STAGED), ignore_errors=True)
        if not outcome.ok:
            raise long_command.failure("the restart of the static pods", outcome, self._command.log_path, "E2561")
        pods = self._pods(texts)
        if drift.ETCD in pods:
            self._verifier.restarted_pods({drift.ETCD: pods[drift.ETCD]}, {drift.ETCD: started})
            self._journal.end(drift.ETCD)  # the member may now migrate its data, so it is never rolled back
        self._verifier.restarted_pods(pods, dict.fromkeys(pods, started))
        kubelet.restart(self._runner)  # ends its back-off from the API server

    def _await_mirror_pods(self) -> None:
        """kubeadm upgrades the add-ons if the API shows the same image for this API server as for all others."""
        kubectl, node = DirectKubectl(self._runner), disk_facts.read(self._disk).node_name
        expected = self._pods({name: manifests.read(self._disk, name) for name in self._previous})

        def pending() -> list[str]:
            try:
                mirrors = kubectl.pods(static_pods.NAMESPACE, "tier=control-plane")
            except QuorumError as error:
                return [error.problem]
            shown = [_image_and_command(pod) for pod in mirrors if node_name(pod) == node]
            outdated = (name for name, pod in expected.items() if _image_and_command(pod) not in shown)
            return [f"the kubelet has not replaced the mirror pod of {name}" for name in outdated]

        fix = "read the kubelet's log: journalctl -u kubelet"
        wait_until(pending, list, self._timeout, "E2561", fix, 1.0, self._clock, self._sleep)

    def _restore(self) -> None:
        self._replace({name: text for name, text in self._previous.items() if name in self._journal.unverified()})

    def _commit(self) -> None:
        for name in self._previous:
            self._journal.end(name)

    def _pods(self, texts: Mapping[str, str]) -> dict[str, Pod]:
        return dict(zip(texts, cast("list[Pod]", DirectKubectl(self._runner).yaml_to_json(list(texts.values())))))

    def _run(self, steps: Sequence[Sequence[str]], config: str = "") -> long_command.Outcome:
        script = " && ".join(map(shlex.join, steps))
        return self._command.run("static pod upgrade", ["/bin/sh", "-c", script], self._timeout, config=config)


def _staged(name: str) -> str:
    return f"{STAGED}/{name}.yaml"


def _image_and_command(pod: Pod) -> tuple[str, list[str]]:
    """Only the image's tag counts, because admission may rewrite the registry of a mirror pod."""
    container = pod["spec"]["containers"][0]
    return tag(container["image"]), container.get("command") or []
