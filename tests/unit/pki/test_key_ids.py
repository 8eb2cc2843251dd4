# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Key IDs of service account keys and tokens."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import key_ids


def test_the_id_of_a_key_is_its_sha256():
    abc = "-----BEGIN PUBLIC KEY-----\nYW\nJj\n-----END PUBLIC KEY-----\n"
    assert key_ids.of_public_keys(abc * 2) == ["ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0"] * 2


@pytest.mark.parametrize(("header", "expected"), [(b'{"kid": "a"}', "a"), (b"{}", ""), (b"[]", ""), (b"text", "")])
def test_the_id_in_a_token(header, expected):
    assert key_ids.of_token(f"{key_ids.base64url(header)}.claims.signature".encode()) == expected
