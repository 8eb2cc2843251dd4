# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cert-manager issues certificates from a private CA."""

from __future__ import annotations

import base64
import subprocess
from pathlib import Path

import pytest

from tests.support.clients.kube_api import ApiError, KubeApi
from tests.support.figures import Figure
from tests.support.sites.addons import certificates_object
from tests.support.waiting import wait_until

NAME = "shop.example.com"
READY = 60.0  # seconds for a certificate


def openssl(*arguments: str | Path) -> str:
    """Run openssl, which must succeed, and return its output."""
    done = subprocess.run(["openssl", *map(str, arguments)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_a_private_ca_signs_a_certificate(api: KubeApi, folder: str, tmp_path: Path, figure: Figure) -> None:
    ca, key, issued = (tmp_path / name for name in ("ca.crt", "ca.key", "issued.crt"))
    curve = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")
    openssl("req", "-x509", *curve, "-nodes", "-days", "2", "-subj", "/CN=own", "-keyout", key, "-out", ca)
    pair = {"tls.crt": ca, "tls.key": key}
    data = {name: base64.b64encode(path.read_bytes()).decode() for name, path in pair.items()}
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "ca"},
        "type": "kubernetes.io/tls",
        "data": data,
    }
    api.apply(f"{folder}/secrets/ca", secret)
    api.apply(*certificates_object("Issuer", "own", ca={"secretName": "ca"}))
    path, shop = certificates_object(
        "Certificate", "shop", secretName="shop", dnsNames=[NAME], issuerRef={"name": "own"}
    )
    api.apply(path, shop)

    def missing() -> str:
        status = api.get(path).get("status", {})
        ready = [one for one in status.get("conditions", []) if one["type"] == "Ready" and one["status"] == "True"]
        return "" if ready else str(status)

    seconds = wait_until(missing, timeout=READY, what="the certificate", interval=0.2)
    issued.write_bytes(base64.b64decode(api.get(f"{folder}/secrets/shop")["data"]["tls.crt"]))
    assert "OK" in openssl("verify", "-CAfile", ca, "-verify_hostname", NAME, issued)
    figure(f"a CA signed a certificate {seconds:.1f} s after the request")


def test_the_webhook_rejects_an_invalid_object(api: KubeApi, folder: str) -> None:
    with pytest.raises(ApiError, match="denied the request"):
        api.apply(*certificates_object("Issuer", "nothing"))
