# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wait until an API server has reloaded a configuration file. Its metrics have the SHA-256 of each active file."""

from __future__ import annotations

import hashlib
import re
import time
from collections.abc import Callable
from typing import NamedTuple

from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .kubectl import Kubectl

INTERVAL = 4.0  # the metrics are several megabytes
POLL_SECONDS = 75.0  # an API server rereads its files every minute
_FIX = "read the kube-apiserver log on this host: crictl ps -a, then crictl logs ID"


class Status(NamedTuple):
    sha256: str
    last_failure: float  # in epoch seconds, 0 if no reload has failed


def parse(metrics: str, flag: str) -> Status:
    """Read a file's reload status from the metrics. `flag` identifies the file, such as authentication-config."""
    prefix = f"^apiserver_{flag.partition('-')[0]}_config_controller_"
    active = re.search(prefix + r'last_config_info\{.*\bhash="sha256:(\w+)"', metrics, re.MULTILINE)
    failure = re.search(prefix + r'automatic_reload_last_timestamp_seconds\{.*"failure"\} (\S+)', metrics, re.MULTILINE)
    return Status(active[1] if active else "", float(failure[1]) if failure else 0.0)


def has_read_since(metrics: str, flag: str, written_at: float, now: float) -> bool:
    """For API servers before 1.34, which report no SHA-256. They report no reload if the content is already active."""
    minor = re.search(r'^kubernetes_build_info\{.*\bgit_version="v1\.(\d+)', metrics, re.MULTILINE)
    if not minor or int(minor[1]) >= 34:
        return False
    reloaded = f"apiserver_{flag.partition('-')[0]}_config_controller_automatic_reload_last_timestamp_seconds"
    times = re.findall(rf'^(?:process_start_time_seconds|{reloaded}\{{.*"success"\}}) (\S+)', metrics, re.MULTILINE)
    return max([now - POLL_SECONDS, *map(float, times)]) > written_at


def wait(
    kubectl: Kubectl,
    flag: str,
    content: str,
    written_at: float,
    timeout: float,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> None:
    """Wait until `content` is active. Raises QuorumError as soon as a reload after `written_at` has failed."""

    def pending() -> list[str]:
        response = kubectl.raw("/metrics")
        if not response.ok:
            return [f"the API server's metrics cannot be read: {response.reason()}"]
        status = parse(response.stdout, flag)
        if status.sha256 == hashlib.sha256(content.encode(errors="surrogateescape")).hexdigest():
            return []
        if status.last_failure > written_at:
            raise QuorumError("E2581", f"the API server failed to reload its --{flag} file", _FIX)
        if has_read_since(response.stdout, flag, written_at, time.time()):
            return []
        return [f"the API server has not loaded the latest version of its --{flag} file"]

    wait_until(pending, list, timeout, "E2581", _FIX, INTERVAL, clock, sleep)
