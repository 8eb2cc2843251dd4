# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Stops a node's pods without a drain, as the kubelet would: each container gets its preStop hook and grace period.

It needs only the container runtime, so it also works without an API server. The kubelet must be stopped. The pods of a
stage stop in parallel, and before those that they may depend on.
"""

from __future__ import annotations

import contextlib
import json
import math
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from .._core import paths
from .._core.disk import Disk
from .._core.module import Json
from .._core.runner import Runner
from .._host import tls, web

DEFAULT_GRACE_SECONDS = 30
#: What the kubelet grants a container whose hook has used up the grace period.
MIN_GRACE_SECONDS = 2
UNMOUNT_SECONDS = 60
_POD, _CONTAINER = "io.kubernetes.pod.", "io.kubernetes.container."
_DAEMON_SET_LABEL = "pod-template-generation"
#: The volume plugins whose storage may be served by other pods, or reached through them.
_REMOTE_PLUGINS = ("/kubernetes.io~csi/", "/kubernetes.io~nfs/", "/kubernetes.io~iscsi/", "/plugins/kubernetes.io/")
_CONTROL_PLANE = ("etcd", *paths.COMPONENTS)


@dataclass
class PodShutdown:
    runner: Runner
    disk: Disk
    crictl: Sequence[str]
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def stop_applications(self) -> None:
        """Stop all but DaemonSets, static pods and kube-system. Volumes are unmounted while their servers still run."""
        mounts = self.disk.mounted_below(paths.KUBELET)
        remote = list(filter(_is_remote, mounts))
        users = {path.partition("/pods/")[2].partition("/")[0] for path in remote} - {""}
        self._stop([one for one in self._others() if _uid(one) in users])  # system pods too
        # A subPath is bound to a pod's mount, and that to the node's global one.
        sub_paths = [path for path in mounts if any(f"/pods/{uid}/volume-subpaths/" in path for uid in users)]
        for path in (*sub_paths, *sorted(remote, key=lambda path: "/pods/" not in path)):
            unmount(self.runner, path)
        system = {one["id"] for one in self._list("pods", "items") if _is_system(one.get("labels") or {})}
        self._stop([one for one in self._others() if one.get("podSandboxId") not in system])

    def stop_all_but_control_plane(self) -> None:
        self.stop_applications()
        self._stop(self._others())

    def _others(self) -> list[Json]:
        running = self._list("ps", "containers")
        return [one for one in running if "-" in _uid(one) or one["metadata"]["name"] not in _CONTROL_PLANE]

    def _list(self, command: str, key: str) -> list[Json]:
        """Empty if the runtime is down."""
        listed = self.runner.run([*self.crictl, command, "--output=json"], timeout=60)
        with contextlib.suppress(ValueError, KeyError, TypeError):
            return list(json.loads(listed.stdout)[key])
        return []

    def _stop(self, containers: Sequence[Json]) -> None:
        with ThreadPoolExecutor(len(containers) or 1) as threads:
            list(threads.map(self._stop_container, containers))

    def _stop_container(self, container: Json) -> None:
        annotations = container.get("annotations") or {}
        grace = int(annotations.get(f"{_POD}terminationGracePeriod", DEFAULT_GRACE_SECONDS))
        deadline = self.clock() + grace
        if grace and (hook := annotations.get(f"{_CONTAINER}preStopHandler")):
            # A failed hook does not prevent the stop.
            with contextlib.suppress(KeyError, TypeError, ValueError, *web.ERRORS):
                self._run_hook(container, json.loads(hook), grace)
        left = max(MIN_GRACE_SECONDS, math.ceil(deadline - self.clock()))
        self.runner.run([*self.crictl, "stop", "--timeout", str(left), container["id"]], timeout=left + 60)

    def _run_hook(self, container: Json, hook: Json, grace: int) -> None:
        if "exec" in hook:
            argv = [*self.crictl, "exec", "--sync", f"--timeout={grace}", container["id"], *hook["exec"]["command"]]
            self.runner.run(argv, timeout=grace + 10)
        elif "sleep" in hook:
            self.sleep(min(grace, hook["sleep"]["seconds"]))
        elif request := hook.get("httpGet"):
            ports = json.loads(container["annotations"].get(f"{_CONTAINER}ports", "[]"))
            port = next((one["containerPort"] for one in ports if one.get("name") == request["port"]), request["port"])
            context = tls.unverified() if request.get("scheme") == "HTTPS" else None
            headers = [(one["name"], one["value"]) for one in request.get("httpHeaders") or ()]
            host, path = request.get("host") or self._address(container), f"/{request.get('path', '').lstrip('/')}"
            with web.get(host, int(port), path, grace, context, headers):
                pass

    def _address(self, container: Json) -> str:
        """A pod in the host's network has none of its own."""
        sandbox = self.runner.run([*self.crictl, "inspectp", "--output=json", container["podSandboxId"]], timeout=30)
        return str((json.loads(sandbox.stdout)["status"].get("network") or {}).get("ip") or "127.0.0.1")


def unmount(runner: Runner, path: str) -> str:
    """Unmount a volume, by force if it is remote and does not respond. Return the error, or ""."""
    umount = ["umount", "--no-canonicalize"]  # resolving the path could hang too
    result = runner.run([*umount, path], timeout=UNMOUNT_SECONDS)
    if not result.ok and _is_remote(path):
        result = runner.run([*umount, "--force", "--lazy", path], timeout=UNMOUNT_SECONDS)
    return "" if result.ok else result.reason()


def _is_remote(mount: str) -> bool:
    return any(one in mount for one in _REMOTE_PLUGINS)


def _uid(container: Json) -> str:
    return str((container.get("labels") or {}).get(f"{_POD}uid", ""))


def _is_system(labels: Json) -> bool:
    """The UID of a static pod has no hyphens."""
    is_static = "-" not in labels.get(f"{_POD}uid", "")
    return is_static or _DAEMON_SET_LABEL in labels or labels.get(f"{_POD}namespace") == "kube-system"
