# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The gateway add-on serves TLS by hostname, for Ingresses written for ingress-nginx and for Gateway API routes."""

from __future__ import annotations

import base64
import socket
import ssl
import subprocess
from http.client import HTTPConnection
from typing import Any

import pytest

from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory, node_ip
from tests.support.sites.addons import NAMESPACE, PAGE, READY, serve
from tests.support.waiting import wait_until

NAME = "pages"  # cert-manager manages the Secret `shop` for another test
OLD, NEW = "ingress.example.com", "gateway.example.com"


@pytest.fixture(scope="module")
def address(inventory: Inventory, api: KubeApi) -> str:
    """The Service's external IP, or a node's address if it has none."""
    given = api.get("/api/v1/namespaces/kube-system/services/traefik")["status"]["loadBalancer"].get("ingress")
    return str(given[0]["ip"]) if given else node_ip(inventory.kubernetes_hosts[-1])


@pytest.fixture(scope="module")
def trust(api: KubeApi, folder: str, tmp_path_factory: pytest.TempPathFactory) -> ssl.SSLContext:
    """A TLS context that trusts only the certificate for both hostnames, which is stored in a Secret."""
    serve(api, NAME)
    files = [tmp_path_factory.mktemp("tls") / name for name in ("tls.crt", "tls.key")]
    argv = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"]
    argv += ["-subj", "/CN=example.com", "-addext", f"subjectAltName=DNS:{OLD},DNS:{NEW}"]
    subprocess.run([*argv, "-out", files[0], "-keyout", files[1]], check=True, capture_output=True)
    data = {file.name: base64.b64encode(file.read_bytes()).decode() for file in files}
    put(api, f"{folder}/secrets", "v1", "Secret", type="kubernetes.io/tls", data=data)
    return ssl.create_default_context(cafile=str(files[0]))


def put(api: KubeApi, path: str, version: str, kind: str, notes: dict[str, str] | None = None, **content: Any) -> None:
    """Apply an object that has the name of the service."""
    metadata = {"name": NAME, "annotations": notes or {}}
    api.apply(f"{path}/{NAME}", {"apiVersion": version, "kind": kind, "metadata": metadata, **content})


def ask(address: str, name: str, path: str, trust: ssl.SSLContext | None = None) -> str:
    """Request this hostname, and return the response's status, redirect location and body."""
    with socket.create_connection((address, 443 if trust else 80), timeout=5) as plain:
        connection = HTTPConnection(name)
        connection.sock = trust.wrap_socket(plain, server_hostname=name) if trust else plain
        connection.request("GET", path, headers={"Connection": "close"})
        answer = connection.getresponse()
        return f"{answer.status} {answer.headers.get('Location', '')} {answer.read().decode().strip()}"


def test_an_ingress_of_ingress_nginx_works_as_it_is(
    api: KubeApi, folder: str, address: str, trust: ssl.SSLContext, figure: Figure
) -> None:
    """The annotation rewrites the path, and plain HTTP is redirected to HTTPS."""
    backend = {"service": {"name": NAME, "port": {"number": 80}}}
    path = {"path": "/old(/|$)(.*)", "pathType": "ImplementationSpecific", "backend": backend}
    rules = [{"host": OLD, "http": {"paths": [path]}}]
    spec = {"ingressClassName": "nginx", "tls": [{"hosts": [OLD], "secretName": NAME}], "rules": rules}
    notes = {"nginx.ingress.kubernetes.io/use-regex": "true", "nginx.ingress.kubernetes.io/rewrite-target": "/$2"}
    where = f"/apis/networking.k8s.io/v1/namespaces/{NAMESPACE}/ingresses"
    put(api, where, "networking.k8s.io/v1", "Ingress", notes, spec=spec)

    def missing() -> str:
        found = ask(address, OLD, "/old/index.html", trust)
        return "" if found == f"200  {PAGE}" else found

    seconds = wait_until(missing, timeout=READY, what=f"the page of {OLD}")
    assert ask(address, OLD, "/old/").startswith(f"308 https://{OLD}/old/ ")
    figure(f"an Ingress served its page over TLS {seconds:.1f} s after its creation")


def test_a_route_of_gateway_api_serves_over_tls(
    api: KubeApi, address: str, trust: ssl.SSLContext, figure: Figure
) -> None:
    version = "gateway.networking.k8s.io/v1"
    where = f"/apis/{version}/namespaces/{NAMESPACE}"
    tls = {"certificateRefs": [{"name": NAME}]}
    listener = {"name": "https", "protocol": "HTTPS", "port": 443, "hostname": NEW, "tls": tls}
    put(api, f"{where}/gateways", version, "Gateway", spec={"gatewayClassName": "traefik", "listeners": [listener]})
    rules = [{"backendRefs": [{"name": NAME, "port": 80}]}]
    spec = {"parentRefs": [{"name": NAME}], "hostnames": [NEW], "rules": rules}
    put(api, f"{where}/httproutes", version, "HTTPRoute", spec=spec)

    def missing() -> str:
        found = ask(address, NEW, "/", trust)
        return "" if found == f"200  {PAGE}" else found

    seconds = wait_until(missing, timeout=READY, what=f"the page of {NEW}")
    figure(f"an HTTPRoute served its page over TLS {seconds:.1f} s after its creation")
