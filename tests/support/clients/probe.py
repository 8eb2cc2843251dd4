# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Send an API request every 100 ms, and report the failures and the longest gap between responses.

python -m tests.support.clients.probe --endpoint HOST:PORT --ca FILE --seconds 30
"""

from __future__ import annotations

import argparse
import asyncio
import http.client
import itertools
import json
import re
import select
import ssl
import sys
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from types import TracebackType
from typing import Self

INTERVAL = 0.1  # seconds between the starts of two requests
MOMENTS = 12  # failure times shown in a report
TIMEOUT = 5.0  # seconds after which a request counts as failed
FAILED_CHECK = re.compile(r"^\[-\](\S+) failed", re.MULTILINE)  # in the response of /readyz


@dataclass(frozen=True)
class Attempt:
    """One request. Times are from the monotonic clock, and `error` is "" on success."""

    begin: float
    end: float
    error: str = ""


@dataclass(frozen=True)
class Report:
    """The results of a period. A gap is the time without a successful request.

    `moments` are the times (UTC) of the failures, for searching the nodes' logs. `gap_began` is the start of the
    longest gap.
    """

    sent: int
    failed: int
    longest_gap: float
    errors: tuple[str, ...]
    moments: tuple[str, ...] = ()
    gap_began: str = ""

    def __str__(self) -> str:
        kinds = f" ({', '.join((*self.errors, *self.moments[:MOMENTS]))})" if self.errors else ""
        when = f" at {self.gap_began}" if self.gap_began else ""
        return f"failed/sent {self.failed}/{self.sent}, longest gap {self.longest_gap:.2f} s{when}{kinds}"


def summarise(attempts: list[Attempt], begin: float, end: float) -> Report:
    """Summarize the requests that started in [begin, end].

    A gap is the time between two successful responses. The start and the end of the period delimit gaps too.
    """
    ours = [attempt for attempt in attempts if begin <= attempt.begin <= end]
    answered = sorted(attempt.end for attempt in ours if not attempt.error)
    marks = [begin, *answered]
    if not answered or answered[-1] < end:
        marks.append(end)
    longest, began = max((later - earlier, earlier) for earlier, later in itertools.pairwise(marks))
    failed = sorted((attempt for attempt in ours if attempt.error), key=lambda attempt: attempt.begin)
    errors = tuple(sorted({attempt.error for attempt in failed}))
    moments = tuple(dict.fromkeys(_clock(attempt.begin) for attempt in failed))
    return Report(len(ours), len(failed), longest, errors, moments, _clock(began))


def _clock(begin: float) -> str:
    """Format a monotonic time as in logs (UTC)."""
    return time.strftime("%H:%M:%S", time.gmtime(time.time() - time.monotonic() + begin))


def refusal(status: int, body: str) -> str:
    """Summarize an error response: its status, and any failed health checks that it lists."""
    return " ".join((f"HTTP {status}", *FAILED_CHECK.findall(body)))


class Probe(ABC):
    """Sends requests from a background thread during the `with` block."""

    def __init__(self, interval: float) -> None:
        self._interval = interval
        self._attempts: list[Attempt] = []
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._work, daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stop.set()
        self._thread.join(timeout=TIMEOUT + 5)

    @abstractmethod
    def _work(self) -> None:
        """Record one attempt per interval until `_stop` is set."""

    def report(self, begin: float, end: float | None = None) -> Report:
        """Summarize the requests that started between `begin` and `end` (monotonic times).

        Waits for the requests in flight, so that all are counted.
        """
        until = time.monotonic() if end is None else end
        time.sleep(max(0.0, until + TIMEOUT + 2 * INTERVAL - time.monotonic()))
        return summarise(list(self._attempts), begin, until)

    def wait_stable(self, count: int, *, timeout: float, since: float | None = None) -> float:
        """Wait for `count` consecutive successful requests after `since` (default: now), and return the seconds.

        Raises TimeoutError after `timeout` seconds.
        """
        asked = time.monotonic() if since is None else since
        while (now := time.monotonic()) - asked <= timeout:
            later = sorted((a for a in list(self._attempts) if a.begin > asked), key=lambda attempt: attempt.begin)
            if len(later) >= count and not any(attempt.error for attempt in later[-count:]):
                return now - asked
            time.sleep(INTERVAL)
        raise TimeoutError(f"no {count} answers in a row of the API within {timeout:g} s")


@dataclass(frozen=True)
class Request:
    """An API request."""

    path: str = "/readyz"
    method: str = "GET"
    body: str = ""

    def text(self, host: str) -> str:
        """The raw HTTP request, with `Connection: close`."""
        head = (
            f"{self.method} {self.path} HTTP/1.1",
            f"Host: {host}",
            "Connection: close",
            "Content-Type: application/json",
            f"Content-Length: {len(self.body)}",
        )
        return "\r\n".join((*head, "", self.body))


class ApiProbe(Probe):
    """Sends each request on a new connection, without waiting for the previous one. `context` enables TLS."""

    def __init__(
        self,
        endpoint: tuple[str, int],
        context: ssl.SSLContext | None,
        requests: Iterator[Request] | None = None,
        interval: float = INTERVAL,
    ) -> None:
        super().__init__(interval)
        self._endpoint = endpoint
        self._context = context
        self._requests = requests or itertools.repeat(Request())

    def _work(self) -> None:
        asyncio.run(self._send())

    async def _send(self) -> None:
        pending: set[asyncio.Task[None]] = set()
        tick = time.monotonic()
        while not self._stop.is_set():
            task = asyncio.create_task(self._ask())
            pending.add(task)
            task.add_done_callback(pending.discard)
            tick += self._interval
            await asyncio.sleep(max(0.0, tick - time.monotonic()))
        if pending:
            await asyncio.wait(pending)

    async def _ask(self) -> None:
        begin = time.monotonic()
        try:
            error = await asyncio.wait_for(self._status(), TIMEOUT)
        except TimeoutError:
            error = "no answer in time"
        except (OSError, ssl.SSLError, asyncio.IncompleteReadError) as failure:
            error = type(failure).__name__
        self._attempts.append(Attempt(begin, time.monotonic(), error))

    async def _status(self) -> str:
        host, port = self._endpoint
        reader, writer = await asyncio.open_connection(host, port, ssl=self._context)
        try:
            writer.write(next(self._requests).text(f"{host}:{port}").encode())
            line = (await reader.readuntil(b"\r\n")).split()
            status = int(line[1]) if line[1:2] and line[1].isdigit() else 0
            return await self._judge(status, reader)
        finally:
            writer.close()

    async def _judge(self, status: int, reader: asyncio.StreamReader) -> str:
        """Describe a bad response; "" for a good one."""
        return "" if status == http.client.OK else refusal(status, (await reader.read()).decode(errors="replace"))


class KeepAliveProbe(Probe):
    """Reads over a persistent connection, and reconnects if it was closed between requests.

    Go's HTTP client does the same. A connection that closes during a request is a failure.
    """

    def __init__(
        self, endpoint: tuple[str, int], context: ssl.SSLContext, path: str = "/readyz", interval: float = INTERVAL
    ) -> None:
        super().__init__(interval)
        self._path = path
        self._connection = http.client.HTTPSConnection(*endpoint, context=context, timeout=TIMEOUT)

    def _work(self) -> None:
        tick = time.monotonic()
        while not self._stop.is_set():
            begin = time.monotonic()
            try:
                error = self._status()
            except (OSError, http.client.HTTPException) as failure:
                self._connection.close()
                error = type(failure).__name__
            self._attempts.append(Attempt(begin, time.monotonic(), error))
            tick = max(tick + self._interval, time.monotonic())
            time.sleep(max(0.0, tick - time.monotonic()))
        self._connection.close()

    def _status(self) -> str:
        socket = self._connection.sock
        if socket is not None and select.select([socket], [], [], 0)[0]:  # readable while idle means closed
            self._connection.close()
        self._connection.request("GET", self._path)
        answer = self._connection.getresponse()
        body = answer.read().decode(errors="replace")
        return "" if answer.status == http.client.OK else refusal(answer.status, body)


def main() -> int:
    """Probe, and print the report as JSON. The exit status is 1 if no request succeeded."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--endpoint", required=True)
    parser.add_argument("--ca", required=True)
    parser.add_argument("--seconds", type=float, default=30.0)
    arguments = parser.parse_args()
    host, _, port = arguments.endpoint.rpartition(":")
    begin = time.monotonic()
    with ApiProbe((host, int(port)), ssl.create_default_context(cafile=arguments.ca)) as probe:
        time.sleep(arguments.seconds)
        report = probe.report(begin)
    print(json.dumps(asdict(report)))
    return 0 if report.sent > report.failed else 1


if __name__ == "__main__":
    sys.exit(main())
