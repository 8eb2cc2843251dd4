# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controller's load balancer avoids failed backends, but hides no failed request."""

from __future__ import annotations

import select
import socket
from collections.abc import Iterator

import pytest

from tests.support.clients.failover import balancer

Sockets = tuple[socket.socket, socket.socket, int]


@pytest.fixture
def sockets() -> Iterator[Sockets]:
    """A ready backend, one that is not ready, and the port of their load balancer."""
    with socket.create_server(("127.0.0.1", 0)) as ready, socket.create_server(("127.0.0.1", 0)) as unready:
        ready.settimeout(10)
        unready.settimeout(10)
        backends = [unready.getsockname(), ready.getsockname()]
        with balancer(backends, lambda backend: backend == backends[1]) as port:
            yield ready, unready, port


def test_a_refused_connection_goes_to_another_backend(sockets: Sockets) -> None:
    ready, unready, port = sockets
    ready.close()
    with socket.create_connection(("127.0.0.1", port), 10) as client, unready.accept()[0] as server:
        server.sendall(b"response")
        assert client.recv(100) == b"response"


def test_requests_go_to_the_ready_backend_and_are_not_retried(sockets: Sockets) -> None:
    ready, unready, port = sockets
    for _attempt in range(10):
        with socket.create_connection(("127.0.0.1", port), 10) as client:
            client.sendall(b"request")
            with ready.accept()[0] as server:
                assert server.recv(100) == b"request"
            assert client.recv(100) == b""
    assert select.select([unready], [], [], 0)[0] == []
