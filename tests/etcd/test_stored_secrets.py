# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Overwritten Secrets stay in the databases of real members until they are purged."""

import base64

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import stored_secrets
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership

PLAIN, ENCRYPTED = b"k8s\x00canary", b"k8s:enc:secretbox:v1:"


def put(etcd, name, value):
    entry = {"key": f"/registry/{name}".encode(), "value": value}
    etcd.gateway.call(
        etcd.endpoints[0], "/v3/kv/put", {key: base64.b64encode(data).decode() for key, data in entry.items()}
    )


def has_canary(etcd):
    return [b"canary" in b"".join(etcd.gateway.snapshot(endpoint)) for endpoint in etcd.endpoints]


def purge(etcd, timeout=20):
    stored_secrets.purge_plaintext(etcd.gateway, Membership(etcd.gateway, etcd.endpoints, timeout), "/registry")


def test_all_pages_of_secrets_are_read(etcd, monkeypatch):
    monkeypatch.setattr(stored_secrets, "PAGE_SIZE", 2)
    names = ["a/a", "a/a-", "a/aa", "b/a", "z/z"]
    for key in (*(f"secrets/{name}" for name in names), "secrets.example.com/a", "services/a"):
        put(etcd, key, PLAIN)
    found = stored_secrets.read(etcd.gateway, etcd.endpoints[0], "/registry")
    assert [(secret.name, secret.header) for secret in found] == [(name, PLAIN) for name in names]


def test_the_directory_of_every_resource_is_found(etcd):
    expected = ["a.io/one", "a.io/two", "minions", "secrets.a.io/x", "secrets", "services/endpoints", "services/specs"]
    for key in ("health", *(f"{directory}/{name}" for directory in expected for name in ("a", "b/c"))):
        put(etcd, key, PLAIN)
    assert list(stored_secrets.directories(etcd.gateway, etcd.endpoints[0], "/registry")) == expected


def test_a_purge_succeeds_only_when_no_snapshot_has_plaintext(etcd):
    put(etcd, "secrets/default/a", PLAIN)
    with pytest.raises(QuorumError, match="E2593"):
        purge(etcd)
    put(etcd, "secrets/default/a", ENCRYPTED)
    assert has_canary(etcd) == [True] * 3
    purge(etcd)
    assert has_canary(etcd) == [False] * 3


def test_no_member_is_defragmented_while_another_is_down(etcd):
    put(etcd, "secrets/default/a", PLAIN)
    put(etcd, "secrets/default/a", ENCRYPTED)
    etcd.kill(min({"a", "b"} - {etcd.leader()}))
    with pytest.raises(QuorumError, match="E2307"):
        purge(etcd, timeout=1)
    assert has_canary(etcd) == [True] * 2
