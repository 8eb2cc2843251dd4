# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Canonical host names and addresses, and server URLs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.addresses import (
    canonical,
    etcd_client_url,
    etcd_peer_url,
    join_host_port,
    server_url,
)


@pytest.mark.parametrize(
    ("name", "expected"),
    [("Etcd1", "etcd1"), ("10.0.0.1", "10.0.0.1"), ("FD00:0:0:0:0:0:0:1", "fd00::1"), ("0:0:0:0:0:0:0:1", "::1")],
)
def test_names_are_canonicalized(name: str, expected: str) -> None:
    assert canonical(name) == expected


def test_ipv6_address_is_bracketed_before_a_port() -> None:
    assert [join_host_port(host, 2380) for host in ("etcd1", "fd00::1")] == ["etcd1:2380", "[fd00::1]:2380"]


def test_server_urls() -> None:
    assert server_url("10.0.0.11", "6443") == "https://10.0.0.11:6443"
    assert etcd_client_url("10.0.0.11") == "https://10.0.0.11:2379"
    assert etcd_peer_url("fd00::1") == "https://[fd00::1]:2380"
