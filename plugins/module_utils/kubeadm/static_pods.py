# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The containers of kubeadm's static pods on a host, through crictl.

To restart a static pod, its container is stopped: the kubelet starts it again and it reads its files anew. Moving the
manifest away would do the same, but an interruption could leave the manifest missing.

Left to the kubelet, a changed API server is away for half a minute and a changed etcd for a minute. An API server that
has to end waits for watches, which do not end by themselves, until it is killed after 30 s. And without etcd it holds
requests until they time out. One of them is the kubelet's own: it replaces the mirror pod of etcd before it starts the
new etcd. So the old API server is ended here (genericapiserver.go in k8s.io/apiserver; SyncPod in the kubelet).
"""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable, Sequence

from ..core import paths
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner, run_checked
from .documents import CRI_SOCKET

CRICTL = ("crictl", "--runtime-endpoint", CRI_SOCKET)
NAMESPACE = "kube-system"
NANOSECONDS = 1e9
FIX = "look at the container runtime: journalctl -u containerd"
API_SERVER_SECONDS = 5  # in which an API server that ends can answer the requests that it has
# Components whose change ends the API server, and its seconds for that. Without etcd it answers none.
API_SERVER_GRACE = {"etcd": 1, paths.API_SERVER: API_SERVER_SECONDS}
KEEP_AWAY_TRIES, KEEP_AWAY_INTERVAL = 20, 0.25  # the kubelet needs a second or two


def parse(text: str) -> list[Json]:
    """The containers in crictl's JSON. Raises QuorumError if it is not what crictl prints."""
    try:
        return [one for one in json.loads(text)["containers"] if isinstance(one, dict)]
    except (ValueError, KeyError, TypeError) as error:
        raise QuorumError("E2541", f"crictl's answer cannot be read: {error}", FIX) from error


def of_component(containers: Sequence[Json], name: str) -> list[Json]:
    """Those of these containers that belong to a component of Kubernetes."""
    return [
        one
        for one in containers
        if (one.get("metadata") or {}).get("name") == name
        and (one.get("labels") or {}).get("io.kubernetes.pod.namespace") == NAMESPACE
    ]


def started(containers: Sequence[Json], names: Sequence[str]) -> dict[str, float]:
    """When the running container of each of these components was created, in epoch seconds."""
    created = {name: [int(one.get("createdAt", 0)) for one in of_component(containers, name)] for name in names}
    return {name: max(times) / NANOSECONDS for name, times in created.items() if times}


class Containers:
    """The container runtime of this host."""

    def __init__(self, runner: Runner, sleep: Callable[[float], None] = time.sleep) -> None:
        self._runner = runner
        self._sleep = sleep
        self._hurried: set[str] = set()

    def running(self) -> list[Json]:
        """All running containers."""
        argv = [*CRICTL, "ps", "--output", "json"]
        return parse(run_checked(self._runner, argv, "E2541", FIX, timeout=60).stdout)

    def runs(self, name: str) -> bool:
        """Whether a container of this component runs."""
        return bool(self._ids(name))

    def stop(self, names: Sequence[str], grace: int) -> None:
        """Stop the containers of these components in this order; each is killed after `grace` seconds."""
        ids = {name: self._ids(name) for name in names}
        for name in names:
            self.end(ids[name], grace)

    def end(self, identifiers: Sequence[str], grace: int) -> None:
        """Stop these containers; each is killed after `grace` seconds."""
        for identifier in identifiers:
            self._runner.run([*CRICTL, "stop", "--timeout", str(grace), identifier], timeout=grace + 60.0)

    def hurry(self, pods: Sequence[str]) -> None:
        """Have the kubelet start the pods with these UIDs without a pause, but each only once. Log files stay."""
        for uid in set(pods) - self._hurried:
            self._hurried.add(uid)
            listed = self._runner.run([*CRICTL, "pods", "--quiet", f"--label=io.kubernetes.pod.uid={uid}"], timeout=60)
            if listed.ok and listed.stdout.split():
                self._runner.run([*CRICTL, "rmp", "--force", *listed.stdout.split()], timeout=60)

    def close_connections(self) -> None:
        """End the API server while it can still ask etcd, so that no client loses a request over a kept connection.

        It answers what it was asked, and closes each connection. If its manifest is the same, it starts again at once.
        """
        with contextlib.suppress(QuorumError):  # then they end with etcd
            self.stop([paths.API_SERVER], API_SERVER_SECONDS)

    def make_way(self, changed: str) -> None:
        """End the old API server soon, if the component whose manifest changed waits for that.

        Without an answer of the container runtime the kubelet does it, later.
        """
        if changed in API_SERVER_GRACE:
            with contextlib.suppress(QuorumError):
                self.stop([paths.API_SERVER], API_SERVER_GRACE[changed])
                if changed != paths.API_SERVER:
                    self._keep_away()

    def _keep_away(self) -> None:
        """End the API server that the kubelet starts at once, and that would hold connections until etcd is back.

        After this second end the kubelet waits for ten seconds. In these it starts etcd.
        """
        for _try in range(KEEP_AWAY_TRIES):
            if self.runs(paths.API_SERVER):
                self.stop([paths.API_SERVER], 1)
                break
            self._sleep(KEEP_AWAY_INTERVAL)

    def _ids(self, name: str) -> list[str]:
        return [str(one.get("id")) for one in of_component(self.running(), name)]
