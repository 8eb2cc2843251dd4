# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A single HTTP GET for probes: no proxy, no redirect and no retry. Downloads need all three, see `download`."""

from __future__ import annotations

import ssl
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection

ERRORS = (OSError, HTTPException)


@contextmanager
def get(
    host: str,
    port: int | None,
    path: str,
    timeout: float,
    context: ssl.SSLContext | None = None,
    headers: Iterable[tuple[str, str]] = (),
) -> Iterator[HTTPResponse]:
    """Yield the unread response, whatever its status, or raise one of ERRORS.

    A `context` selects HTTPS. If `port` is None, `host` may be ``host:port``.
    """
    connection = (
        HTTPSConnection(host, port, timeout=timeout, context=context)
        if context
        else HTTPConnection(host, port, timeout=timeout)
    )
    with closing(connection):
        connection.request("GET", path, headers=dict(headers))
        with connection.getresponse() as response:
            yield response
