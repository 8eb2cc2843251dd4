# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A small OIDC issuer: it serves discovery and its public key over TLS, and signs ID tokens."""

from __future__ import annotations

import json
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from tests.support.servers import token_service
from tests.support.servers.registry_pki import Identity, issue

AUDIENCE = "kubernetes"


@dataclass(frozen=True)
class Issuer:
    url: str
    ca: str
    signer: Identity

    def entry(self, **keys: object) -> dict[str, object]:
        """Its entry in kube_oidc."""
        return {"url": self.url, "audiences": [AUDIENCE], "ca": self.ca, "groups_claim": "groups", **keys}

    def token(self, **claims: object) -> str:
        defaults = {"iss": self.url, "aud": AUDIENCE, "sub": "carol", "exp": time.time() + 300}
        return token_service.signed(self.signer, {}, defaults | claims)


@contextmanager
def serve(address: str) -> Iterator[Issuer]:
    """Run an issuer with new keys on a free port."""
    documents: dict[str, object] = {}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = json.dumps(documents.get(self.path)).encode()
            self.send_response(200 if self.path in documents else 404)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_arguments: object) -> None:
            """Log nothing."""

    ca, signer = issue("ca"), issue("signer")
    server, point = issue("issuer", ca, address), signer.key.public_key().public_numbers()
    x, y = (token_service.base64url(number.to_bytes(32, "big")) for number in (point.x, point.y))
    with tempfile.NamedTemporaryFile() as file:
        Path(file.name).write_text(server.certificate_pem + server.key_pem)
        with token_service.serve(address, Handler, Path(file.name)) as url:
            documents["/.well-known/openid-configuration"] = {"issuer": url, "jwks_uri": f"{url}/keys"}
            documents["/keys"] = {"keys": [{"kty": "EC", "crv": "P-256", "alg": "ES256", "use": "sig", "x": x, "y": y}]}
            yield Issuer(url, ca.certificate_pem, signer)
