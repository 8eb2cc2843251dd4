# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An intermediate CA is a trust anchor, and its sibling under the same root is not."""

import contextlib
import ssl

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import tls
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from cryptography.x509 import load_pem_x509_certificate

from tests.support.servers.company_pki import intermediate
from tests.support.servers.registry_pki import Identity, issue


def handshake(client_context, server_context):
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = client_context.wrap_bio(down, up, server_hostname="192.0.2.1")
    for side in (client, server_context.wrap_bio(up, down, server_side=True)):
        with contextlib.suppress(ssl.SSLWantReadError):
            side.do_handshake()
    client.do_handshake()


def test_only_the_issuing_intermediate_is_trusted(tmp_path):
    certificate, key = (pem.encode() for pem in intermediate().values())
    leaf = issue(
        "server", Identity(load_pem_x509_certificate(certificate), load_pem_private_key(key, None)), "192.0.2.1"
    )
    (tmp_path / "pem").write_text(leaf.certificate_pem + leaf.key_pem)
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(tmp_path / "pem")
    handshake(tls.trusting(cadata=certificate.decode()), server)
    with pytest.raises(ssl.SSLCertVerificationError):
        handshake(tls.trusting(cadata=intermediate()["certificate"]), server)
