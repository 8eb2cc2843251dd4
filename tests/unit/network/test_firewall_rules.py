# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests are validated, and only what concerns a host changes its fingerprint."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._network.firewall_rules import (
    Request,
    fingerprint,
    rules,
)


def request(*sources: str, port: int = 10250, protocol: str = "tcp", pods: str = "") -> Request:
    ports = [{"protocol": protocol, "port": port, "clients": ["nodes"]}]
    return Request(ports=ports, sources={"nodes": list(sources)}, pod_cidrs=pods.split(), interfaces=["eth0"])


def test_sources_are_written_as_firewalls_print_them() -> None:
    found = rules(request("10.0.0.1/32", "FD00:0::1", "10.1.0.0/255.255.0.0"))
    assert {rule.source for rule in found} == {"10.0.0.1", "fd00::1", "10.1.0.0/16"}


@pytest.mark.parametrize(
    "wrong",
    [
        request("any"),
        request(""),
        request("10.0.0.1/8"),
        request(port=0),
        request(protocol="vrrp"),
        {**request(), "sources": {}},
    ],
)
def test_an_invalid_request_is_refused(wrong: Request) -> None:
    with pytest.raises(QuorumError, match="E2950"):
        rules(wrong)


def test_unused_sources_do_not_change_the_fingerprint() -> None:
    more = request("10.0.0.1")
    more["sources"]["etcd"] = ["10.0.0.2"]
    assert fingerprint(more) == fingerprint(request("10.0.0.1")) != fingerprint(request("10.0.0.2"))
