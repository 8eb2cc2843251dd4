# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from urllib.parse import urlsplit

from ansible_collections.quorum.kubernetes.plugins.module_utils._api import kubelet_tls

from tests.support.servers import oidc


def node(name, server, ready="True"):
    status = {
        "conditions": [{"type": "Ready", "status": ready}],
        "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
        "daemonEndpoints": {"kubeletEndpoint": {"Port": urlsplit(server.url).port}},
    }
    return {"metadata": {"name": name}, "status": status}


def test_only_ready_nodes_with_a_certificate_of_another_ca_are_reported(tmp_path):
    with oidc.serve("127.0.0.1") as trusted, oidc.serve("127.0.0.1") as other:
        (tmp_path / "ca.crt").write_text(trusted.ca)
        nodes = [node("w1", trusted), node("w2", other), node("w3", other, "Unknown")]
        (problem,) = kubelet_tls.untrusted(nodes, str(tmp_path / "ca.crt"))
    assert "w2" in problem
