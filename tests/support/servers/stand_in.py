# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's mirror under the names of the public repositories. Only the given nodes resolve and trust it.

As on pkgs.k8s.io, the key of the Kubernetes packages has expired, and only the newest minor has an extended copy.
"""

from __future__ import annotations

import http.client
import shlex
import shutil
import ssl
import tempfile
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from ipaddress import IPv4Network
from pathlib import Path
from socketserver import TCPServer
from urllib.parse import unquote

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions

from lab import isolation
from lab.cache import write_file
from lab.debian import apt_settings, mirror_url
from lab.openpgp import ExpiredKey
from lab.process import run
from lab.repository import CONTAINERD_PATH, FILES, KEY_FILE, KUBERNETES_KEY, kubernetes_path
from lab.servers import FILE_SERVER, REGISTRY
from lab.topology import GATEWAY_HOST, address
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host

SERVERS = {
    "pkgs.k8s.io": FILE_SERVER,
    "download.docker.com": FILE_SERVER,
    "registry.k8s.io": REGISTRY,
    "ghcr.io": REGISTRY,
    "registry-1.docker.io": REGISTRY,
}
#: Files in this directory are served instead of the mirror's.
_OVERLAY = "stand-in"
_PATHS = {f"/{CONTAINERD_PATH}/gpg": f"/{CONTAINERD_PATH}/{KEY_FILE}"}
# The lab lets a cluster with public sources use HTTPS. The nftables rule keeps this node inside all the same.
_REDIRECT = """
set -e
nft -f - <<END
add table ip stand_in
add chain ip stand_in out {{ type filter hook postrouting priority 0; }}
flush chain ip stand_in out
add rule ip stand_in out oifname eth0 ip daddr != {{ {allowed} }} tcp dport 443 drop
END
grep -qxF '{hosts}' /etc/hosts || echo '{hosts}' >>/etc/hosts
printf %s {certificate} | tee /usr/local/share/ca-certificates/stand-in.crt >>/etc/ssl/certs/ca-certificates.crt
"""


@contextmanager
def serving(node: Host, directory: Path, *more_nodes: Host) -> Iterator[Path]:
    """Serve HTTPS on the nodes' gateway. Yield the log, which has the URL of each successful request."""
    gateway = address(IPv4Network(f"{node.address}/24", strict=False), GATEWAY_HOST)
    log = directory / "stand-in.log"
    certificate, key = _identity(directory)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    allowed = {gateway, *(one.address for one in isolation.package_sources(mirror_url(), apt_settings()))}
    hosts, trusted = " ".join([gateway, *SERVERS]), shlex.quote(certificate.read_text(encoding="utf-8"))
    for host in (node, *more_nodes):
        remote.output(host, _REDIRECT.format(allowed=", ".join(allowed), hosts=hosts, certificate=trusted))
    _expire_key(directory)
    with ThreadingHTTPServer((gateway, 443), _handler(log, directory / _OVERLAY), bind_and_activate=False) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        TCPServer.server_bind(server)  # HTTPServer would look the address up in DNS
        server.socket.listen()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield log
        finally:
            server.shutdown()


def key_file(directory: Path, minor: str = versions.SUPPORTED[-1]) -> Path:
    """The file that is served as the key of a minor version."""
    return directory / _OVERLAY / kubernetes_path(minor) / KEY_FILE


def _expire_key(directory: Path) -> None:
    with tempfile.TemporaryDirectory() as home:
        key = ExpiredKey(KUBERNETES_KEY, Path(home))
        write_file(key_file(directory), key.extended)
        for minor in versions.SUPPORTED[:-1]:
            target, index = key_file(directory, minor), FILES / kubernetes_path(minor) / "Release"
            write_file(target, key.expired)
            if index.exists():
                key.sign_inline(index, target.with_name("InRelease"))
                key.sign_detached(index, target.with_name("Release.gpg"))


def _identity(directory: Path) -> tuple[Path, Path]:
    """A self-signed certificate and its key. They are kept, because containerd reads the trusted ones only once."""
    certificate, key = directory / "stand-in.crt", directory / "stand-in.key"
    if not certificate.exists():
        names = ",".join(f"DNS:{name}" for name in SERVERS)
        request = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=stand-in"]
        run([*request, "-addext", f"subjectAltName={names}", "-keyout", str(key), "-out", str(certificate)])
    return certificate, key


def _handler(log: Path, overlay: Path) -> type[BaseHTTPRequestHandler]:
    files = {f"/{path.relative_to(overlay)}": path for path in overlay.rglob("*") if path.is_file()}

    class Proxy(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            name = self.headers["Host"].partition(":")[0]
            file = files.get(unquote(self.path))
            if (self._send(file.read_bytes()) if file else self._forward(name)) == http.client.OK:
                with log.open("a", encoding="utf-8") as stream:
                    stream.write(f"https://{name}{self.path}\n")

        def _send(self, content: bytes) -> int:
            self.send_response_only(http.client.OK)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(content)
            return http.client.OK

        def _forward(self, name: str) -> int:
            with closing(http.client.HTTPConnection("127.0.0.1", SERVERS[name].port(), timeout=60)) as mirror:
                mirror.request(self.command, _PATHS.get(self.path, self.path), headers=dict(self.headers))
                response = mirror.getresponse()
                self.send_response_only(response.status)
                for header, value in response.getheaders():
                    self.send_header(header, value)
                self.end_headers()
                shutil.copyfileobj(response, self.wfile)
            return response.status

        def do_HEAD(self) -> None:
            self.do_GET()

    return Proxy
