# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""TLS contexts that verify servers as Go programs do."""

from __future__ import annotations

import ssl

PARTIAL_CHAIN = 0x80000  # ssl.VERIFY_X509_PARTIAL_CHAIN, which Python 3.9 lacks
UNTRUSTED_CERTIFICATE = "install ca-certificates on this host, add the CA of your mirror or proxy, and check its clock"


def trusting(cafile: str | None = None, cadata: str | None = None) -> ssl.SSLContext:
    """A client context that trusts only these CAs. Unlike OpenSSL's default, they may be intermediate CAs."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.verify_flags |= PARTIAL_CHAIN
    context.load_verify_locations(cafile=cafile, cadata=cadata)
    return context
