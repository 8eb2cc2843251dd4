# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The proof fails for a server that accepts the retired CA or refuses the current one."""

import http.server
import ssl
import threading

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import proof
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.layout import Pair
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.openssl import OpenSsl
from ansible_collections.quorum.kubernetes.tests.unit.rotation.test_host import pems

from tests.support.servers.registry_pki import issue

OLD, NEW = issue("old"), issue("new")


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


@pytest.fixture
def prove(tmp_path, monkeypatch):
    (tmp_path / "server.pem").write_text("".join(pems(issue("etcd", NEW))))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "server.pem")
    context.verify_mode = ssl.CERT_REQUIRED

    def with_server_trusting(*authorities):
        for ca in authorities:
            context.load_verify_locations(cadata=pems(ca)[0])
        kept, dropped = ({"etcd-client": Pair(*pems(issue("client", ca)))} for ca in (NEW, OLD))
        return proof.prove(Disk(str(tmp_path)), OpenSsl(None, str(tmp_path)), kept, dropped)

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        monkeypatch.setattr(proof, "LOCAL_ENDPOINT", f"https://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield with_server_trusting
        server.shutdown()


def test_a_server_that_trusts_only_the_current_ca_passes(prove):
    assert len(prove(NEW)) == 1


@pytest.mark.parametrize("trusted", [(OLD, NEW), (OLD,), ()])
def test_any_other_server_fails(prove, trusted):
    with pytest.raises(QuorumError, match="E2914"):
        prove(*trusted)
