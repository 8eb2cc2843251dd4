# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""tests/etcd/test_stored_secrets.py has the tests with real members."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.stored_secrets import has_plaintext

ENTRY = b"\n\x1b/registry/secrets/default/a\x10\x8a\x01\x18\n\x20\x01\x2a\xc8\x01"


def test_plaintext_is_found_across_any_chunk_boundary():
    data = bytes(2000) + ENTRY + b"k8s\x00"
    assert all(has_plaintext([data[:at], data[at:]], "/registry") for at in range(1990, len(data)))


def test_encrypted_secrets_and_other_resources_are_not_plaintext():
    assert not has_plaintext(
        [ENTRY + b"k8s:enc:secretbox:", ENTRY.replace(b"secrets", b"pods") + b"k8s\x00"], "/registry"
    )
