# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A TCP load balancer on the controller, for clients that must reach the API while the cluster's endpoint moves.

Playbooks cannot drain its backends, so it relies on health checks, like a load balancer that a user operates.
"""

from __future__ import annotations

import contextlib
import random
import select
import socket
import socketserver
import threading
from collections.abc import Callable, Iterator, Sequence

Endpoint = tuple[str, int]

CHECK_INTERVAL = 0.5  # seconds
_CONNECT_TIMEOUT = 1.0  # seconds


@contextlib.contextmanager
def balancer(backends: Sequence[Endpoint], is_ready: Callable[[Endpoint], bool]) -> Iterator[int]:
    """Yield a port on 127.0.0.1. Ready backends are preferred. Connection attempts are retried, requests are not."""
    ready, ended = {backend: is_ready(backend) for backend in backends}, threading.Event()

    def check(backend: Endpoint) -> None:
        while not ended.wait(CHECK_INTERVAL):
            ready[backend] = is_ready(backend)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            for backend in sorted(backends, key=lambda one: (not ready[one], random.random())):
                with contextlib.suppress(OSError), socket.create_connection(backend, _CONNECT_TIMEOUT) as upstream:
                    _relay(self.request, upstream)
                    return

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        server.socket.listen(socket.SOMAXCONN)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for backend in backends:
            threading.Thread(target=check, args=[backend], daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            ended.set()
            server.shutdown()


def _relay(client: socket.socket, upstream: socket.socket) -> None:
    """Copy in both directions until either side closes its connection."""
    peers = {client: upstream, upstream: client}
    with contextlib.suppress(OSError):
        for one in peers:
            one.settimeout(None)
            one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while True:
            for source in select.select(list(peers), [], [])[0]:
                if not (data := source.recv(65536)):
                    return
                peers[source].sendall(data)
