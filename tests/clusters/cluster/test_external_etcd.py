# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""File permissions on external etcd hosts."""

from __future__ import annotations

import pytest
import testinfra.host

from tests.support.hosts.inventory import Host, Inventory


def test_only_the_etcd_user_can_read_data_and_keys(
    inventory: Inventory, etcd_host: Host, system: testinfra.host.Host
) -> None:
    if not inventory.group("etcd"):
        pytest.skip("etcd is stacked")
    data = system.file("/var/lib/etcd")
    assert (data.user, data.mode) == ("etcd", 0o700)
    for name in ("server", "peer"):
        key = system.file(f"/etc/etcd/pki/{name}.key")
        assert (key.user, key.mode) == ("etcd", 0o600)
    ca = system.file("/etc/etcd/pki/ca.key")
    assert (ca.user, ca.mode) == ("root", 0o600)
    public_key = system.check_output("openssl pkey -in /etc/etcd/pki/ca.key -pubout")
    assert public_key == system.check_output("openssl x509 -in /etc/etcd/pki/ca.crt -noout -pubkey")
    assert system.check_output("ps -o user= -C etcd").strip() == "etcd"
    assert system.check_output("ss -Hltn sport = :2381").split()[3] == "127.0.0.1:2381"
