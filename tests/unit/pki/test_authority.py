# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The accepted forms of a CA. checks/cases/authorities.py has the rejected ones."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.authority import Authority, normalize
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.support.servers.company_pki import intermediate

KEYS = [rsa.generate_private_key(65537, 2048), *map(ec.generate_private_key, (ec.SECP384R1(), ec.SECP521R1()))]


@pytest.mark.parametrize("key", KEYS)
@pytest.mark.parametrize("key_format", [PrivateFormat.PKCS8, PrivateFormat.TraditionalOpenSSL])
@pytest.mark.parametrize("newline", ["\r\n", " "])
def test_line_endings_and_surrounding_text_are_dropped(key, key_format, newline):
    entry = intermediate(key=key) | {"key": key.private_bytes(Encoding.PEM, key_format, NoEncryption()).decode()}
    exported = {name: f"Bag Attributes\n{pem}".strip().replace("\n", newline) for name, pem in entry.items()}
    assert normalize(exported) == Authority(**entry)


def test_key_of_another_algorithm_does_not_match():
    with pytest.raises(QuorumError, match="E1203"):
        normalize(intermediate(key=KEYS[0]) | {"key": intermediate()["key"]})
