# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Kubeconfig files on the controller, and the keys of personal ones."""

import base64
import json
import os
import re
import tempfile
from pathlib import Path

import yaml

# ansible-core depends on cryptography, but ansible-test imports plugins without it.
lazy from cryptography import x509
lazy from cryptography.hazmat.primitives import hashes, serialization
lazy from cryptography.hazmat.primitives.asymmetric import ec

from ...module_utils._pki import kubeconfigs
from ...module_utils._pki.x509 import ca_cert_hashes
from .._inventory.model import SavedKubeconfig
from . import git

PRIVATE_MODE = 0o600


def read(path: Path) -> str:
    """The file's text, "" if it cannot be read."""
    return path.read_text(encoding="utf-8", errors="replace") if path.is_file() and os.access(path, os.R_OK) else ""


def is_private(path: Path) -> bool:
    return path.is_file() and path.stat().st_mode & 0o777 == PRIVATE_MODE


def inspect(path: Path) -> SavedKubeconfig:
    text = read(path)
    servers = re.findall(r"""\bserver"?:\s*["']?([^\s"',}]+)""", text)  # also in JSON
    # Further certificates may be shared with other clusters. A merged file belongs to no cluster.
    ca = next(iter(cas(text)), "") if len(servers) == 1 else ""
    return {"path": str(path), "server": ", ".join(servers), "ca": ca, "is_tracked": git.is_tracked(path)}


def cas(text: str) -> list[str]:
    """The hashes of the CAs that a kubeconfig embeds."""
    try:
        return ca_cert_hashes(base64.b64decode(kubeconfigs.ca_data(text)).decode())
    except ValueError:
        return []


def write(path: Path, text: str) -> None:
    """Replace the file atomically. It is never readable by other users, and git ignores it."""
    path = path.resolve()  # preserve a symlink
    git.ignore(path)
    descriptor, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    try:
        with os.fdopen(descriptor, "w", encoding="utf-8") as stream:
            stream.write(text)
        os.replace(name, path)
    except BaseException:
        os.unlink(name)
        raise


def key_and_request(username: str) -> tuple[str, str]:
    """A new private key and its certificate request, in PEM format."""
    key, pem = ec.generate_private_key(ec.SECP256R1()), serialization.Encoding.PEM
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, username)])
    request = x509.CertificateSigningRequestBuilder().subject_name(subject).sign(key, hashes.SHA256())
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return private.decode(), request.public_bytes(pem).decode()


def render(name: str, context: dict[str, str], parts: dict[str, str], key: str) -> str:
    """A kubeconfig with one context. `parts` has the `server`, the `ca` in base64 and the PEM `certificate`."""
    cluster = {"server": parts["server"], "certificate-authority-data": parts["ca"]}
    user = {"client-certificate-data": _base64(parts["certificate"]), "client-key-data": _base64(key)}
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": context["cluster"], "cluster": cluster}],
        "users": [{"name": context["user"], "user": user}],
        "contexts": [{"name": name, "context": context}],
        "current-context": name,
    }
    # The round trip converts Ansible's subclasses of str, which PyYAML cannot represent.
    return yaml.safe_dump(json.loads(json.dumps(document)))


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
