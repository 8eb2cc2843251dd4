# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure API availability and lost writes during an operation.

Clients read and write continuously. Every acknowledged write must exist at the end; after a restore, only those from
before the backup may.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import time
from collections.abc import Iterator
from dataclasses import dataclass
from types import TracebackType
from typing import Any

from tests.support.clients.kube_api import KubeApi, KubeConfig
from tests.support.clients.probe import INTERVAL, ApiProbe, KeepAliveProbe, Probe, Report, Request
from tests.support.clients.writer import Writer

NAMESPACE = "quorum-watch"
FOLDER = f"/api/v1/namespaces/{NAMESPACE}/configmaps"
OBJECTS = [f"probe-{number}" for number in range(50)]  # enough to avoid concurrent updates of one object
MAY_FAIL = 40.0  # failed requests per 4,000; loose enough for a machine that runs nine nodes
STEADY = 30  # consecutive successful requests, at 100 ms, after which the API counts as available


@dataclass(frozen=True)
class Seen:
    """The clients' results: a report per request type, and the outcome of the writes."""

    reports: dict[str, Report]
    acknowledged: int
    refused: int
    lost: tuple[str, ...]
    interval: float = INTERVAL

    def __str__(self) -> str:
        requests = "; ".join(f"{kind}: {report}" for kind, report in self.reports.items())
        return f"{requests}; {self.acknowledged} writes acknowledged, {self.refused} refused, {len(self.lost)} lost"

    @property
    def sent(self) -> int:
        """The number of requests of all types."""
        return self.acknowledged + self.refused + sum(report.sent for report in self.reports.values())

    @property
    def failed(self) -> int:
        """The number of failed requests of all types."""
        return self.refused + sum(report.failed for report in self.reports.values())

    @property
    def failed_of_4000(self) -> float:
        """Failures per 4,000 requests, for the worst request type. Fewer requests count as 4,000.

        A slower client's request is weighted by the number that a client at 100 ms would send in its interval.
        """
        fewest = 4000 * INTERVAL / self.interval
        return max(4000 * report.failed / max(report.sent, fewest) for report in self.reports.values())

    @property
    def longest_gap(self) -> float:
        """The longest time without a response, for the worst request type."""
        return max(report.longest_gap for report in self.reports.values())

    def gaps_above(self, rest: Seen) -> dict[str, float]:
        """The longest gap of each request type, minus its longest gap on the idle cluster."""
        return {kind: report.longest_gap - rest.reports[kind].longest_gap for kind, report in self.reports.items()}


class Watch:
    """Probes /readyz, and reads, updates and creates objects through the endpoint during the `with` block."""

    def __init__(self, config: KubeConfig, interval: float = INTERVAL) -> None:
        self._interval = interval
        self._api = KubeApi(config)
        login = config.login()
        reads = [Request(f"{FOLDER}/{name}") for name in OBJECTS]
        self._probes: dict[str, Probe] = {
            "GET /readyz": ApiProbe(config.endpoint, config.trust(), interval=interval),
            "GET": ApiProbe(config.endpoint, login, itertools.cycle(reads), interval),
            "PUT": ApiProbe(config.endpoint, login, updates(), interval),
            # Not /readyz, which fails during a graceful shutdown while other requests still succeed.
            "kept alive": KeepAliveProbe(config.endpoint, login, reads[0].path, interval),
        }
        self._writer = Writer(config, NAMESPACE)
        self._running = contextlib.ExitStack()
        self._begin = 0.0

    def __enter__(self) -> Watch:
        document = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}
        self._api.apply(f"/api/v1/namespaces/{NAMESPACE}", document)
        for name in OBJECTS:
            self._api.apply(f"{FOLDER}/{name}", counter(name))
        for probe in self._probes.values():
            self._running.enter_context(probe)
        self._running.enter_context(self._writer)
        self.wait_stable(timeout=60)
        self._begin = time.monotonic()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._running.close()

    def wait_stable(self, *, timeout: float) -> None:
        """Wait until every request type succeeds consistently."""
        now = time.monotonic()
        for probe in self._probes.values():
            probe.wait_stable(round(STEADY * INTERVAL / self._interval), timeout=timeout, since=now)

    def seen(self) -> Seen:
        """The clients' results since the start of the block."""
        end = time.monotonic()
        reports = {kind: probe.report(self._begin, end) for kind, probe in self._probes.items()}
        lost = tuple(self._writer.lost())
        return Seen(reports, len(self._writer.acknowledged), self._writer.failed, lost, self._interval)


def updates() -> Iterator[Request]:
    """Yield an update request for each object in turn, endlessly."""
    for name in itertools.cycle(OBJECTS):
        yield Request(f"{FOLDER}/{name}", "PUT", json.dumps(counter(name)))


def counter(name: str) -> dict[str, Any]:
    """An object with new content on each call, so that no update is a no-op."""
    metadata = {"name": name, "namespace": NAMESPACE}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"at": str(time.monotonic_ns())}}
