# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A TCP probe tells an open port from a closed one."""

from __future__ import annotations

import socket

from ansible_collections.quorum.kubernetes.plugins.module_utils._host import tcp


def test_a_port_is_refused_once_nothing_listens():
    with socket.create_server(("127.0.0.1", 0)) as server:
        address = server.getsockname()
        assert tcp.connect(*address) == ""
    assert tcp.connect(*address) == tcp.REFUSED
