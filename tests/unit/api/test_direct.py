# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Objects are read from a real server with TLS. Whatever is unusual goes to kubectl."""

import base64
import json
import os
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import connection
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.direct import DirectKubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

MAP = {"kind": "ConfigMap", "metadata": {"name": "a"}}
MAPS = "/api/v1/namespaces/shop/configmaps"
ANSWERS = {
    f"{MAPS}/a": (200, MAP),
    f"{MAPS}/slow": (200, MAP),
    f"{MAPS}/forbidden": (403, {"kind": "Status"}),
    f"{MAPS}/of-another-server": (404, {}),
    "/api/v1/nodes": (200, {"apiVersion": "v1", "kind": "NodeList", "items": [{"metadata": {"name": "cp1"}}]}),
    "/api/v1/namespaces/shop/pods": (200, {"apiVersion": "v1", "kind": "PodList", "items": [{}]}),
}
OF_KUBECTL = {"items": [{"metadata": {"name": "of-kubectl"}}]}


class Api(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path.endswith("/slow"):
            time.sleep(0.5)
        status, body = ANSWERS.get(self.path.removesuffix("?limit=500"), (404, {"kind": "Status"}))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


def identity(folder):
    """A self-signed certificate and its key."""
    command = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -addext subjectAltName=IP:127.0.0.1"
    subprocess.run([*command.split(), "-out", "crt", "-keyout", "key"], cwd=folder, capture_output=True, check=True)
    return folder / "crt", folder / "key"


def coded(path):
    return base64.b64encode(path.read_bytes()).decode()


@pytest.fixture(autouse=True)
def memfd(monkeypatch, tmp_path):
    """The distributions' Pythons have it, but portable builds for a controller may not."""
    if not hasattr(os, "memfd_create"):
        monkeypatch.setattr(os, "memfd_create", lambda _name: os.open(tmp_path, os.O_TMPFILE | os.O_RDWR), False)


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    """The kubeconfig cluster and user for a server that requires a client certificate."""
    certificate, key = identity(tmp_path_factory.mktemp("api"))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    context.load_verify_locations(certificate)
    context.verify_mode = ssl.CERT_REQUIRED
    with HTTPServer(("127.0.0.1", 0), Api) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield (
            {"server": f"https://127.0.0.1:{server.server_port}", "certificate-authority-data": coded(certificate)},
            {"client-certificate-data": coded(certificate), "client-key-data": coded(key)},
        )
        server.shutdown()


def kubectl(folder, cluster, *users, server=None):
    kubeconfig = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "c", "cluster": cluster}],
        "contexts": [{"name": "u@c", "context": {"cluster": "c", "user": "u"}}],
        "current-context": "u@c",
        "users": [{"name": "u", "user": dict(user)} for user in users],
    }
    (folder / "admin.conf").write_text(yaml.safe_dump(kubeconfig))
    runner = FakeRunner().on("kubectl", Result(0, json.dumps(OF_KUBECTL)))
    return DirectKubectl(runner, str(folder / "admin.conf"), server)


def test_objects_are_read_without_kubectl(tmp_path, api):
    direct = kubectl(tmp_path, *api)
    assert [direct.get("configmap", name, "shop") for name in ("a", "missing")] == [MAP, None]
    assert direct.get_each("configmap", ["a", "missing"], "shop") == {"a": MAP}
    assert [one["kind"] for one in direct.list("nodes,pods", "shop")] == ["Node", "Pod"]
    assert json.loads(direct.raw(f"{MAPS}/a").stdout) == MAP


def test_the_given_server_is_queried_instead_of_the_endpoint(tmp_path, api):
    cluster, user = api
    direct = kubectl(tmp_path, cluster | {"server": f"{cluster['server']}/elsewhere"}, user, server=cluster["server"])
    assert direct.get("configmap", "a", "shop") == MAP


def test_a_slow_server_is_awaited_unless_the_endpoint_may_lead_to_another(tmp_path, api, monkeypatch):
    monkeypatch.setattr(connection, "TIMEOUT_SECONDS", 0.1)
    assert kubectl(tmp_path, *api).get("configmap", "slow", "shop") == OF_KUBECTL
    assert kubectl(tmp_path, *api, server=api[0]["server"]).get("configmap", "slow", "shop") == MAP


@pytest.mark.parametrize("name", ["forbidden", "of-another-server"])
def test_an_error_is_never_mistaken_for_a_missing_object(tmp_path, api, name):
    direct = kubectl(tmp_path, *api)
    assert direct.get("configmap", name, "shop") == OF_KUBECTL
    assert list(direct.get_each("configmap", ["a", name], "shop")) == ["of-kubectl"]


@pytest.mark.parametrize("question", [("nodes,services",), ("nodes", "", "a=b"), ("nodes", "", "", "a=b"), ("pods",)])
def test_other_lists_fall_back_to_kubectl(tmp_path, api, question):
    assert kubectl(tmp_path, *api).list(*question) == OF_KUBECTL["items"]


def test_other_kubeconfigs_fall_back_to_kubectl(tmp_path, api):
    cluster, user = api
    for users in ([{"token": "x"}], [user, user], [user | {"as": "another"}], [user | {"client-key-data": "broken"}]):
        assert kubectl(tmp_path, cluster, *users).get("configmap", "a", "shop") == OF_KUBECTL


def test_a_server_with_another_ca_is_not_trusted(tmp_path, api):
    cluster, user = api
    other = cluster | {"certificate-authority-data": coded(identity(tmp_path)[0])}
    assert kubectl(tmp_path, other, user).get("configmap", "a", "shop") == OF_KUBECTL


def test_a_python_without_memfd_uses_kubectl(tmp_path, api, monkeypatch):
    monkeypatch.delattr("os.memfd_create")
    assert kubectl(tmp_path, *api).get("configmap", "a", "shop") == OF_KUBECTL


def test_several_objects_of_known_kinds_are_read_without_kubectl(tmp_path, api):
    def named(name, kind="ConfigMap"):
        return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "shop"}}

    direct = kubectl(tmp_path, *api)
    assert direct.get_all([named("missing"), named("a")]) == [MAP]
    assert direct.get_all([named("a"), named("forbidden")]) == OF_KUBECTL["items"]
    assert direct.get_all([named("a", "Endpoints")]) == OF_KUBECTL["items"]
