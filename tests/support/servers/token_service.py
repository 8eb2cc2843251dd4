# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A token service for docker-registry: it exchanges one user's password for signed JSON Web Tokens."""

from __future__ import annotations

import base64
import json
import ssl
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.serialization import Encoding

from tests.support.servers.registry_pki import Identity

NAME = "quorum-test"
"""The issuer and the audience of the tokens."""


@contextmanager
def serve(address: str, handler: type[BaseHTTPRequestHandler], pem: Path | None = None) -> Iterator[str]:
    """Run a server on a free port and yield its URL. `pem` has the certificate and key for https."""
    with ThreadingHTTPServer((address, 0), handler) as server:
        if pem:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(pem)
            server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        server.socket.listen(64)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield f"{'https' if pem else 'http'}://{address}:{server.server_port}"
        finally:
            server.shutdown()


def handler(signer: Identity, auth: str) -> type[BaseHTTPRequestHandler]:
    """Grants the requested scopes to a client that sends `auth`, which is USER:PASSWORD in base64."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            if self.headers["Authorization"] != f"Basic {auth}":
                self.send_error(401)
                return
            body = json.dumps({"token": _token(signer, parse_qs(urlsplit(self.path).query).get("scope", []))}).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_POST(self) -> None:
            """Decline OAuth 2, so that the client falls back to GET."""
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_error(404)

        def log_message(self, *_arguments: object) -> None:
            """Log nothing."""

    return Handler


def _token(signer: Identity, scopes: list[str]) -> str:
    now = int(time.time())
    access = [{"type": "repository", "name": scope.split(":")[1], "actions": ["pull"]} for scope in scopes]
    header = {"x5c": [base64.b64encode(signer.certificate.public_bytes(Encoding.DER)).decode()]}
    claims = {"iss": NAME, "aud": NAME, "sub": "node", "nbf": now - 60, "exp": now + 300, "access": access}
    return signed(signer, header, claims)


def signed(signer: Identity, header: Mapping[str, object], claims: Mapping[str, object]) -> str:
    """A JSON Web Token."""
    text = ".".join(base64url(json.dumps(part).encode()) for part in ({"alg": "ES256", **header}, claims))
    numbers = utils.decode_dss_signature(signer.key.sign(text.encode(), ec.ECDSA(hashes.SHA256())))
    return f"{text}.{base64url(b''.join(number.to_bytes(32, 'big') for number in numbers))}"


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")
