# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask a component's binary whether it accepts a command line, and a running component which version it emulates."""

from __future__ import annotations

import re
import uuid

from .._api.schema import Container
from .._core import log_lines, paths
from .._core.addresses import server_url
from .._core.errors import QuorumError
from .._core.module import warn
from .._core.runner import Runner
from .._host.runtime import Runtime
from .._kubeadm import pod_manifest

_PORTS = dict(zip(paths.COMPONENTS, (pod_manifest.DEFAULT_API_PORT, "10257", "10259")))
_LOOPBACK = {"0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104 - nothing is bound
_REJECTION = re.compile(r'^Error: (.+)|"command failed" err="(.+)"', re.MULTILINE)
_VERSION_INFO = re.compile(
    r'^version_info\{binary="(\d+\.\d+)[^"]*",component="kube",emulation="([^"]+)"', re.MULTILINE
)


def require_accepted(runner: Runner, runtime: Runtime, container: Container) -> None:
    """Raise QuorumError if the container's binary rejects its flags. Emulation does not restore removed ones.

    With --version, a component parses its flags and feature gates and exits. It gets no network and no volumes.
    """
    image = container["image"]
    # Only the kubelet can expand $(VARIABLE).
    words = [word for word in (*container["command"], *container.get("args", ())) if "$(" not in word]
    ctr = ["ctr", f"--namespace={runtime.namespace}", "run", "--rm", image, f"quorum-{uuid.uuid4().hex}"]
    result = runner.run([*ctr, words[0], "--version", *words[1:]], timeout=120)
    if result.ok:
        return
    if rejection := _REJECTION.search(result.stderr):
        problem = f"{image} rejects this host's flags: {log_lines.sanitized(rejection[1] or rejection[2])}"
        fix = (
            "remove that setting from the inventory, and run cluster.yml with the cluster's current kube_version first"
        )
        raise QuorumError("E2562", problem, fix)
    warn(f"The flags of {image} could not be validated in advance: {result.reason()}")


def problems(runner: Runner, name: str, manifest: str, version: str, emulated: str) -> list[str]:
    """Why a component's metrics do not show that it has the minor version of `version` and emulates `emulated`."""
    flags = pod_manifest.flags(manifest)
    address = flags.get("bind-address", "127.0.0.1")
    server = server_url(_LOOPBACK.get(address, address), flags.get("secure-port", _PORTS[name]))
    # The controller manager and the scheduler have self-signed certificates. The connection stays on this host.
    kubectl = ["kubectl", f"--kubeconfig={paths.ADMIN_CONF}", f"--server={server}", "--insecure-skip-tls-verify"]
    result = runner.run([*kubectl, "get", "--raw=/metrics"], timeout=30)
    if not result.ok:
        return [f"the metrics of {name} cannot be read: {result.reason()}"]
    info = _VERSION_INFO.search(result.stdout)
    if not info:
        return [f"{name} does not report the metric version_info"]
    is_expected = version.startswith(f"{info[1]}.") and info[2] == emulated
    return [] if is_expected else [f"{name} is version {info[1]} and emulates {info[2]}"]
