# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Probes a TCP port or a Unix socket."""

from __future__ import annotations

import socket

REFUSED = "connection refused"


def connect(address: str, port: int, timeout: float = 2.0) -> str:
    """Try to connect. Return the error, or "" on success. REFUSED means that the host itself is reachable."""
    try:
        socket.create_connection((address, port), timeout=timeout).close()
    except ConnectionRefusedError:
        return REFUSED
    except OSError as error:
        return str(error) or type(error).__name__
    return ""


def is_listening(path: str) -> bool:
    """Whether a Unix socket accepts a connection."""
    with socket.socket(socket.AF_UNIX) as stream:
        stream.settimeout(2.0)
        return stream.connect_ex(path) == 0
